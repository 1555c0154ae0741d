import { affectsState, isWorse, type VerdictState } from '../checks/finding.ts';
import type { Verdict } from '../verdict/verdict.ts';
import type { Item, StatelessItem } from './item.ts';

export type AddState = (item: StatelessItem) => Item;

/**
 * Returns a function that sets the state of an item to the worst state of the active findings about the item or its
 * components (`ID.*`). An item that is out of service is `broken`, even if the cluster tolerates that.
 */
export function createStateAdder(verdict: Verdict): AddState {
  const states = new Map<string, VerdictState>();
  const failedTargets = new Set<string>();
  const setIfWorse = (id: string, state: VerdictState) => {
    const current = states.get(id);
    if (current === undefined || isWorse(state, current)) states.set(id, state);
  };
  for (const finding of verdict.parts.flatMap(({ findings }) => findings)) {
    const { isOutOfService, state, thing } = finding;
    if (thing.startsWith('target.')) failedTargets.add(thing);
    if (state === 'info' || !affectsState(finding)) continue;
    setIfWorse(thing, isOutOfService && state !== 'unknown' ? 'broken' : state);
    for (let end = thing.lastIndexOf('.'); end > 0; end = thing.lastIndexOf('.', end - 1))
      setIfWorse(thing.slice(0, end), state);
  }
  return ({ details = [], target, ...item }) => ({
    ...item,
    details: details.flatMap(([label, value]) => (value ? [[label, value] as const] : [])),
    state: states.get(item.id) ?? (failedTargets.has(target) ? 'unknown' : 'ok'),
  });
}
