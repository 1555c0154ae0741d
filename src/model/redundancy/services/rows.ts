import { countLeft } from './remainder.ts';
import type { Component, Copies, Service, Unit } from './service.ts';
/** The redundancy of one service, as exported in the `rackwatch_redundancy_*` metrics. */
export interface RedundancyRow {
  readonly component: Component;
  readonly member?: string | undefined;
  readonly name?: string | undefined;
  /** Replaces `name` in texts, if users know the component under another name. */
  readonly title?: string | undefined;
  /** Working units. */
  readonly current: number;
  /** Configured units, whether they work or not. */
  readonly expected: number;
  /** Number of units that the service requires. */
  readonly minimum: number;
}

export interface ServiceRow extends RedundancyRow {
  readonly service: Service;
}

type Counts = Pick<RedundancyRow, 'current' | 'expected' | 'minimum'>;

/** Number of units that may still fail. Negative if the service already has too few. */
export const toleratedFailures = ({ current, minimum }: Omit<Counts, 'expected'>): number => current - minimum;

export function rowOf(service: Service): ServiceRow | undefined {
  const {
    alias: title,
    copies,
    isUncounted,
    member,
    name,
    of: { component },
  } = service;
  if (!component || isUncounted) return undefined;
  const counts = copies ? countGroups(service, copies) : countUnits(service);
  return counts && { component, member, name, title, service, ...counts };
}

function countUnits({ isServing, minimum = 1, units, expected = units.length }: Service): Counts {
  const working = units.filter(({ works }) => works).length;
  if (!isServing || working >= minimum) return { current: working, expected, minimum };
  // The service works, so either some units with an unknown state work, or it needs fewer units than rackwatch assumes.
  const current = Math.min(minimum, units.filter(({ works }) => works !== false).length);
  return { current, expected, minimum: current };
}

/** Undefined if the result depends on something that is unknown. */
function countGroups(service: Service, { countedGroups, groups }: Copies<Unit>): Counts | undefined {
  const working = groups.filter(({ length }) => length > 0);
  const spare = countSpareGroups(service, working, true);
  if (spare !== countSpareGroups(service, working, false)) return undefined;
  const expected = countedGroups.length;
  // During an outage, at least one group counts as failed, even if all units work.
  const current = Math.min(countedGroups.filter(({ length }) => length > 0).length, expected - (spare < 0 ? 1 : 0));
  return { current, expected, minimum: current - spare };
}

/** Counts how many groups can fail before an outage, starting with the group whose loss costs the most copies. */
function countSpareGroups(service: Service, groups: Copies<Unit>['groups'], isWorst: boolean): number {
  const { isServing, minimum = 1, units } = service;
  if (isServing === false) return -1;
  const down = units.filter(({ works }) => !works);
  const spareWithout = (lost: readonly Unit[]) =>
    countLeft(service, { how: 'fails', isWorst, down, lost, moving: [] }) - minimum;
  if (spareWithout([]) < 0) return isServing ? 0 : spareWithout([]);
  const order = groups.map((group) => ({ group, spare: spareWithout(group) })).sort((a, b) => a.spare - b.spare);
  const fatal = order.findIndex(
    (_, index) => spareWithout(order.slice(0, index + 1).flatMap(({ group }) => group)) < 0,
  );
  return fatal < 0 ? order.length : fatal;
}
