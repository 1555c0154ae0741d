import type { FactsView } from '../../engine/insight.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import {
  ANSWERED_PORT,
  MAX_PROBES,
  matchesWildcard,
  type ProbeTarget,
  parseAnsweredPort,
  probesFacts,
} from '../../sources/probes/facts.ts';
import type { Remembered } from '../inventories/things.ts';
import { thingId } from '../things.ts';
import { knowsPublications } from './published.ts';
import { matchesTarget, selectionOf } from './targets.ts';

/**
 * Returns probes for the ports that have answered before, for the case that rackwatch starts while one of LXD's lists
 * cannot be read. The protocols are not stored, so these probes only open a TCP connection.
 */
export function rememberedTargets(facts: FactsView, remembered: Remembered): readonly ProbeTarget[] | undefined {
  const asked = facts.reachability(lxdFacts).filter(({ target }) => target === 'cluster' || target === 'instances');
  const results = facts.of(probesFacts).find(({ target }) => target === 'derived')?.facts.results;
  const { derived, exclude_projects, exclude_targets } = selectionOf(facts);
  if (!derived || results?.length || asked.length < 2 || knowsPublications(facts)) return undefined;
  const targets = new Map<string, ProbeTarget>();
  for (const { host: address, name, owner, port } of remembered(ANSWERED_PORT).flatMap(
    (storedName) => parseAnsweredPort(storedName) ?? [],
  )) {
    const isExcluded =
      exclude_targets.some((pattern) => matchesTarget(pattern, { name, publication: { address } })) ||
      exclude_projects.some((pattern) => matchesWildcard(`*.${pattern}.*`, owner));
    const isProxied = owner.startsWith(thingId('instance', ''));
    if (!isExcluded) targets.set(name, { name, protocol: 'tcp', host: address, port, owner, isProxied });
  }
  return targets.size > 0 ? [...targets.values()].slice(0, MAX_PROBES) : undefined;
}
