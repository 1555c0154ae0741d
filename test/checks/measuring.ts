import { createLimits, type LimitSettings } from '../../src/checks/framework/limits.ts';
import type { TargetView } from '../../src/engine/target.ts';
import { start, viewsOf } from '../verdict/assessing.ts';

/** What a target returns in one minute: samples by their series, and further facts. Undefined if it doesn't answer. */
export type Read = (minute: number) => (Readonly<Record<string, number | object>> & { facts?: object }) | undefined;

export interface History {
  readonly source: string;
  readonly read: Read;
  readonly minutes?: number;
  readonly stepMinutes?: number;
  /** As with a long `min_age`. The steps between two reads get the values of the first. */
  readonly readMinutes?: number;
}

function viewOf(source: string, read: ReturnType<Read>, ageSeconds: number): TargetView {
  const { facts = {}, ...samples } = read ?? {};
  const [view] = viewsOf({ [source]: [{ target: 'a', up: read !== undefined, facts }] }) as [TargetView];
  const lines = Object.entries(samples).map(([series, value]) => `${series} ${value}\n`);
  const families = Map.groupBy(lines, (line) => /^\w+/.exec(line)?.[0]);
  const texts = [new Map([...families].map(([name, chunks]) => [name, { chunks }]))];
  return (read ? { ...view, ageSeconds, snapshot: { ...view.snapshot, texts } } : view) as TargetView;
}

/** Returns the minutes in which the alert fires. */
export function listFiring(
  alert: string,
  { minutes = 75, read, readMinutes = 1, source, stepMinutes = 1 }: History,
  limits: LimitSettings = {},
) {
  const evaluator = start(undefined, undefined, [], createLimits(limits));
  const firing: { minute: number; summary: string; isRepaired: boolean }[] = [];
  for (let minute = 0; minute <= minutes; minute += stepMinutes) {
    const age = minute % readMinutes;
    evaluator.update([viewOf(source, read(minute - age), 60 * age)], Date.UTC(2026, 0) + 60_000 * minute);
    for (const { endReason, fault, texts } of evaluator.reportAlerts([])?.firing ?? [])
      if (fault.name === alert)
        firing.push({ minute, summary: texts.summary, isRepaired: endReason?.reason === 'repaired' });
  }
  return firing;
}
