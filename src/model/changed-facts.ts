import type { FactsOf, FactsView, TargetFacts } from '../engine/insight.ts';

type Change<F extends object> = (target: TargetFacts<F>) => TargetFacts<F>;

/** Returns a view of the facts in which `change` is applied to each target of one source. */
export function changeTargets<F extends object>(facts: FactsView, source: FactsOf<F>, change: Change<F>): FactsView {
  const changed = facts.of(source).map(change);
  return {
    of: <G extends object>(other: FactsOf<G>) =>
      other.source === source.source ? (changed as unknown as readonly TargetFacts<G>[]) : facts.of(other),
    reachability: (other) => facts.reachability(other),
  };
}

/** Returns a copy of the target, with the result of `change` merged into its facts. */
export const changeFacts = <F extends object>(
  target: TargetFacts<F>,
  change: (facts: Partial<F>) => Partial<F>,
): TargetFacts<F> => ({ ...target, facts: { ...target.facts, ...change(target.facts) } });
