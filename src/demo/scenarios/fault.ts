import type { Scenario, Step } from '../scenario.ts';
import type { RackState } from '../state.ts';

/** Time from a fault to its repair, long enough for every alert to fire. */
export const REPAIR_SECONDS = 30 * 60;

/** The action that causes a fault, and the action that repairs it. */
type FaultActions = readonly [cause: Step['act'], repair: Step['act']];

/** Creates a scenario that causes a fault and repairs it after half an hour. */
export const faultScenario = (
  name: string,
  help: string,
  [cause, repair]: FaultActions,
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

/** Returns two actions: one calls `cause` for each item, and the other calls `repair` for each item. */
export const forEach = <T>(
  items: readonly T[],
  cause: (state: RackState, item: T) => void,
  repair: (state: RackState, item: T) => void,
): FaultActions => [
  (state) => {
    for (const item of items) cause(state, item);
  },
  (state) => {
    for (const item of items) repair(state, item);
  },
];

/** Causes a fault by adding the items to a set, and repairs it by removing them. */
export const addToSet = <T>(faultsOf: (state: RackState) => Set<T>, ...items: readonly T[]): FaultActions =>
  forEach(
    items,
    (state, item) => faultsOf(state).add(item),
    (state, item) => faultsOf(state).delete(item),
  );

/** Causes a fault by setting a key in a map, and repairs it by deleting the key. */
export const setInMap = <K, V>(faultsOf: (state: RackState) => Map<K, V>, key: K, value: V): FaultActions => [
  (state) => faultsOf(state).set(key, value),
  (state) => faultsOf(state).delete(key),
];
