import { isActive, isWorse, type VerdictState } from '../../checks/finding.ts';
import type { Verdict } from '../../checks/verdict.ts';
import type { Item, StatelessItem } from './item.ts';

export type AddState = (item: StatelessItem) => Item;

/**
 * Returns a function that gives an item the worst state among the findings about it or its components, except
 * accepted findings. An item that is out of service is `broken`, even if the cluster tolerates that.
 */
export function stateAdder(verdict: Verdict): AddState {
  const states = new Map<string, VerdictState>();
  const silentTargets = new Set<string>();
  const worsen = (id: string, state: VerdictState) => {
    const known = states.get(id);
    if (known === undefined || isWorse(state, known)) states.set(id, state);
  };
  for (const finding of verdict.parts.flatMap(({ findings }) => findings)) {
    const { isAbsent, state, thing } = finding;
    if (thing.startsWith('target.')) silentTargets.add(thing);
    if (state === 'info' || !isActive(finding)) continue;
    worsen(thing, isAbsent && state !== 'unknown' ? 'broken' : state);
    for (let end = thing.lastIndexOf('.'); end > 0; end = thing.lastIndexOf('.', end - 1))
      worsen(thing.slice(0, end), state);
  }
  return ({ details = [], target, ...item }) => ({
    ...item,
    details: details.flatMap(([label, value]) => (value ? [[label, value] as const] : [])),
    state: states.get(item.id) ?? (silentTargets.has(target) ? 'unknown' : 'ok'),
  });
}
