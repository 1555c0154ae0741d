import { isClusterPinMismatch } from '../../engine/errors.ts';
import { thingOf } from '../../model/things.ts';
import type { CheckInput, WatchedTarget } from '../framework/check.ts';
import { defineFault } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { awaitedIf } from '../framework/missing-input.ts';

const pin = thingOf('program', 'rackwatch', 'pin');

export const hasClusterPinMismatch = ({ tlsError }: WatchedTarget): boolean =>
  isClusterPinMismatch(tlsError?.message ?? '');

/** Returns the changed certificate as a possible cause, for a read that has failed. */
export const newCertificateOf = (target: WatchedTarget): readonly string[] =>
  hasClusterPinMismatch(target) ? [pin.id] : [];

const isLxdTarget = ({ source }: WatchedTarget): boolean => source === 'lxd' || source === 'incus';

/** If only one member has a different certificate, it may have been reinstalled. `rackwatch trust` doesn't fix that. */
const affectsOneMember = (watched: WatchedTarget): boolean =>
  isLxdTarget(watched) && (watched.target !== 'cluster' || watched.up);

/**
 * Looks at the targets of all sources. Open connections keep the old certificate, so a source that runs commands in
 * instances can notice the new one long before the LXD source does.
 */
function findNewCertificate({ targets }: CheckInput): readonly Fault[] {
  const mismatched = targets.find((target) => hasClusterPinMismatch(target) && !affectsOneMember(target));
  if (!mismatched?.tlsError) return [];
  const name = targets.find(isLxdTarget)?.profile.title ?? 'LXD or Incus';
  const text = `${name} has another certificate than the pinned one (run "rackwatch trust")`;
  return [{ state: 'degraded', thing: pin, name, text, details: [mismatched.tlsError.message] }];
}

export const clusterCertificateChanged = defineFault({
  name: 'ClusterCertificateChanged',
  action: 'Compare the fingerprint, and pin the new certificate',
  check: {
    part: 'watching',
    find: findNewCertificate,
    lacksInput: awaitedIf((_previous, { targets }) => targets.some(({ lacksRecentRead }) => lacksRecentRead)),
  },
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'critical',
    for: ['2m', 'same as FrrAllRoutersSilent, the fastest alert that it replaces'],
    dashboard: ['rackwatch-cluster', 'Faults'],
  },
});
