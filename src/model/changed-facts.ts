import type { FactsOf, FactsView, TargetFacts } from '../engine/insight.ts';
import { type InstanceFacts, lxdFacts } from '../sources/lxd/facts.ts';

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

/** Returns a view in which `change` is applied to each instance. Returns the same view if no instance has changed. */
export function changeInstances(facts: FactsView, change: (instance: InstanceFacts) => InstanceFacts): FactsView {
  const changed = changeTargets(facts, lxdFacts, (target) => {
    const instances = target.facts.instances?.map(change);
    const hasChanged = instances?.some((instance, index) => instance !== target.facts.instances?.[index]);
    return instances && hasChanged ? changeFacts(target, () => ({ instances })) : target;
  });
  return changed.of(lxdFacts).every((target, index) => target === facts.of(lxdFacts)[index]) ? facts : changed;
}
