import { isClusterPinMismatch } from '../../engine/errors.ts';
import { thingOf } from '../../model/things.ts';
import type { CheckInput, WatchedTarget } from '../framework/check.ts';
import { defineFault } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { awaitedIf } from '../framework/missing-input.ts';
import { delay, template } from '../framework/template.ts';

const pin = thingOf('program', 'rackwatch', 'pin');

export const refusesCluster = ({ tlsError }: WatchedTarget): boolean => isClusterPinMismatch(tlsError?.message ?? '');

/** For the `possibleCauses` of a read that has failed. */
export const newCertificateOf = (target: WatchedTarget): readonly string[] => (refusesCluster(target) ? [pin.id] : []);

const isOfLxd = ({ source }: WatchedTarget): boolean => source === 'lxd' || source === 'incus';

/** One member with another certificate may have been reinstalled, which `trust` does not repair. */
const isOfOneMember = (watched: WatchedTarget): boolean =>
  isOfLxd(watched) && (watched.target !== 'cluster' || watched.up);

/** Open connections keep the old certificate, so a source that runs commands in instances can notice it long before LXD. */
function findNewCertificate({ targets }: CheckInput): readonly Fault[] {
  const refused = targets.find((target) => refusesCluster(target) && !isOfOneMember(target));
  if (!refused?.tlsError) return [];
  const name = targets.find(isOfLxd)?.profile.title ?? 'LXD or Incus';
  const text = `${name} has another certificate than the pinned one (run "rackwatch trust")`;
  return [{ state: 'degraded', thing: pin, name, text, details: [refused.tlsError.message] }];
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
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'critical',
    for: ['2m', 'same as FrrAllRoutersSilent, the fastest alert that it replaces'],
    summary: '{{ $labels.name }} has a new certificate',
    description: template`
      rackwatch has refused it for ${delay}, so it misses faults. Run rackwatch trust on its host, and compare
      the fingerprint with that of lxc (or incus) info.
    `,
    dashboard: ['rackwatch-cluster', 'Faults'],
  },
});
