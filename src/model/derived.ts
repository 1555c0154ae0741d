import type { FactsView } from '../engine/insight.ts';
import type { Derived, MemberNames } from '../engine/source.ts';
import { probesFacts } from '../sources/probes/facts.ts';
import type { Remembered } from './inventories/things.ts';
import { matchMembers } from './members/joins/match-members.ts';
import { rememberedTargets } from './probes/remembered.ts';
import { probeTargets } from './probes/targets.ts';

/** The data that each source needs from the facts of other sources, by source name. */
export function deriveForSources(
  facts: FactsView,
  earlier: MemberNames,
  remembered: Remembered,
): ReadonlyMap<string, Derived> {
  const restored = rememberedTargets(facts, remembered);
  return new Map<string, Derived>([
    ...[...matchMembers(facts, earlier)].map(([source, members]) => [source, { members }] as const),
    [probesFacts.source, { targets: probeTargets(facts, restored) ?? restored }],
  ]);
}
