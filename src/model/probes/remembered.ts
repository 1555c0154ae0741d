import type { FactsView } from '../../engine/insight.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { MAX_PROBES, matchesWildcard, type ProbeTarget, probesFacts } from '../../sources/probes/facts.ts';
import { ANSWERED_PORT } from '../inventories/probe-things.ts';
import type { Remembered } from '../inventories/things.ts';
import { matchesTarget, selectionOf } from './targets.ts';

/**
 * The ports that have answered before, if the probes start while LXD is silent. Their protocols are not stored, so they
 * only get a connection.
 */
export function rememberedTargets(facts: FactsView, remembered: Remembered): readonly ProbeTarget[] | undefined {
  const ofLxd = facts.reachability(lxdFacts);
  const results = facts.of(probesFacts).find(({ target }) => target === 'derived')?.facts.results;
  if (results?.length !== 0 || ofLxd.length === 0 || ofLxd.some(({ up }) => up)) return undefined;
  const { exclude_projects, exclude_targets } = selectionOf(facts);
  const targets = new Map<string, ProbeTarget>();
  for (const stored of remembered(ANSWERED_PORT)) {
    const [, name, address, port, owner] = /^(\[?(\S+?)\]?:(\d+)) (.+)$/.exec(stored) ?? [];
    if (!name || !address || !owner) continue;
    const isExcluded =
      exclude_targets.some((pattern) => matchesTarget(pattern, { name, publication: { address } })) ||
      exclude_projects.some((pattern) => matchesWildcard(`*.${pattern}.*`, owner));
    if (!isExcluded) targets.set(name, { name, protocol: 'tcp', host: address, port: Number(port), owner });
  }
  return targets.size > 0 ? [...targets.values()].slice(0, MAX_PROBES) : undefined;
}
