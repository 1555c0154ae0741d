import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import type { ProbeResult } from '../../sources/probes/facts.ts';
import { timing } from '../timing.ts';
import { bootEndOf } from './boot.ts';

/* A site can have two probes: one of its public name, as a visitor reaches it, and one of its origin, the published port. */

interface SiteProbe extends ProbeResult {
  readonly condition: string;
  readonly instances: readonly InstanceFacts[];
}

/** For a configured probe whose name leads to no instance: the probes that ask a fixed address for the same name. */
export function originsOf<P extends SiteProbe>(probe: P, all: readonly P[]): readonly P[] {
  if (probe.owner || probe.bypassesDns || probe.instances.length > 0 || !probe.protocol.startsWith('http')) return [];
  return all.filter(
    ({ bypassesDns, host, protocol }) => bypassesDns && host === probe.host && protocol.startsWith('http'),
  );
}

/** A cache can keep the name working for a long time. A name that failed before its origin has a fault of its own. */
function findFailingOrigin<P extends SiteProbe>(probe: P, origins: readonly P[]): P | undefined {
  if (probe.condition !== 'fails' || probe.failure?.step === 'resolve') return undefined;
  return origins.find(
    ({ condition, passedAtMs = 0 }) =>
      (condition === 'fails' || condition === 'idle') &&
      (probe.passedAtMs ?? 0) > passedAtMs - timing.finding.probeLead,
  );
}

function hasProbedTarget({ redirectTarget }: ProbeResult, all: readonly ProbeResult[]): boolean {
  const host = redirectTarget && new URL(redirectTarget.origin).hostname;
  return host !== undefined && all.some((other) => other.host === host && other.protocol.startsWith('http'));
}

/**
 * A name that fails with its origin gets the origin's instances and condition, so that both have the same cause and
 * the same excuse. A name that passes proves nothing about those instances.
 */
export const linkSiteProbes = <P extends SiteProbe>(all: readonly P[]): readonly P[] =>
  all.map((probe) => {
    const origins = originsOf(probe, all);
    const origin = findFailingOrigin(probe, origins);
    // The requests that a restart of the origin has cost don't count.
    const bootEndMs = Math.max(0, ...origins.map(bootEndOf));
    return {
      ...probe,
      ...(origin && { failingOrigin: origin, instances: origin.instances, condition: origin.condition }),
      ...(hasProbedTarget(probe, all) && { redirectsElsewhere: false }),
      lossesAtMs: probe.lossesAtMs.filter((atMs) => atMs > bootEndMs),
    };
  });
