import type { Scenario, Step } from '../scenario.ts';
import type { RackState } from '../state.ts';

/** Time from a fault to its repair, long enough for every alert to fire. */
export const REPAIR_SECONDS = 30 * 60;

/** The action that causes a fault, and the action that repairs it. */
type Changes = readonly [cause: Step['act'], repair: Step['act']];

/** Creates a scenario that causes a fault and repairs it after half an hour. */
export const fault = (
  name: string,
  help: string,
  [cause, repair]: Changes,
  faultMessage: string,
  repairMessage: string,
): Scenario => ({
  name,
  help,
  steps: [
    { afterSeconds: 10, message: faultMessage, act: cause },
    { afterSeconds: REPAIR_SECONDS, message: repairMessage, act: repair },
  ],
});

/** The fault calls `cause` for each item, and the repair calls `repair` for each item. */
export const forEach = <T>(
  items: readonly T[],
  cause: (state: RackState, item: T) => void,
  repair: (state: RackState, item: T) => void,
): Changes => [
  (state) => {
    for (const item of items) cause(state, item);
  },
  (state) => {
    for (const item of items) repair(state, item);
  },
];

/** The fault adds the items to a set, and the repair removes them. */
export const toggle = <T>(faultsOf: (state: RackState) => Set<T>, ...items: readonly T[]): Changes =>
  forEach(
    items,
    (state, item) => faultsOf(state).add(item),
    (state, item) => faultsOf(state).delete(item),
  );

/** The fault sets a value in a map, and the repair removes it. */
export const assign = <K, V>(faultsOf: (state: RackState) => Map<K, V>, key: K, value: V): Changes => [
  (state) => faultsOf(state).set(key, value),
  (state) => faultsOf(state).delete(key),
];
