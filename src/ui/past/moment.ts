import type { Period } from '../../archive/calendar.ts';
import { gridUntil, periodOf } from '../../archive/means.ts';
import { HOUR_MS } from '../../engine/units.ts';
import { formatMinute } from '../../usage/format.ts';
import type { Measure } from '../../usage/measures.ts';
import { isInMemory, ranges } from '../../usage/ring.ts';
import { chosenTimeOf, type Page, rangeOf } from '../context.ts';
import { changeQuery } from '../urls.ts';

/** By the values of the parameter `by`. The measures are added up. */
export const resources = {
  cpu: { title: 'CPU cores', measures: ['instanceCpu'] },
  memory: { title: 'Memory', measures: ['instanceMemory'] },
  disk: { title: 'Disk I/O', measures: ['instanceRead', 'instanceWrite'] },
  network: { title: 'Network', measures: ['instanceReceive', 'instanceSend'] },
} as const satisfies Record<string, { title: string; measures: readonly Measure[] }>;
export type Resource = keyof typeof resources;
export const resourceNames = Object.keys(resources) as readonly Resource[];

/** Only the pages of servers have graphs of all resources. Storage has that of Ceph, and the others that of the WAN. */
export function chosenResource({ path, query }: Page): Resource {
  if (path.startsWith('servers')) return resourceNames.find((name) => name === query.get('by')) ?? 'cpu';
  return path === 'storage' ? 'disk' : 'network';
}

export function momentUrl(page: Page, by: Resource, atMs: number): string {
  const range = rangeOf(page);
  return `${changeQuery(page, { range: range === 'hour' ? undefined : range, at: formatMinute(atMs), by })}#moment`;
}

export interface Moment extends Period {
  /** The chosen step of the graphs. */
  readonly step: number;
  /** The step is from before the start of rackwatch. The period is then its whole hour. */
  readonly isOnlyHourly: boolean;
}

function hoursOf({ fromMs, toMs }: Period): Period {
  return { fromMs: Math.floor(fromMs / HOUR_MS) * HOUR_MS, toMs: Math.ceil(toMs / HOUR_MS) * HOUR_MS };
}

/** Undefined unless the address has a time within the graphs. */
export function momentOf(page: Page): Moment | undefined {
  const atMs = chosenTimeOf(page);
  const range = rangeOf(page);
  const { fromMs, stepMs } = gridUntil(ranges[range], page.atMs);
  if (atMs === undefined || atMs < fromMs || atMs > page.nowMs) return undefined;
  const step = Math.floor((atMs - fromMs) / stepMs);
  const period = periodOf({ fromMs: fromMs + step * stepMs, stepMs, steps: 1 });
  const isBeforeStart = period.toMs <= (page.usage.startedAtMs ?? page.atMs);
  const isOnlyHourly = isInMemory(range) && isBeforeStart;
  return { ...(isOnlyHourly ? hoursOf(period) : period), step, isOnlyHourly };
}

export interface Reading {
  readonly value: number;
  /** Set if the value is not the mean of exactly the period. */
  readonly caveat?: 'hourly mean' | 'part of the time' | undefined;
}

const MIN_KNOWN_SHARE = 0.75;

function readArchive({ atMs, records }: Page, period: Period, measure: Measure): ReadonlyMap<string, Reading> {
  const minKnownMs = MIN_KNOWN_SHARE * (Math.min(atMs, period.toMs) - period.fromMs);
  const readings = new Map<string, Reading>();
  for (const [id, { knownMs, mean: value }] of records.archive.values.ofInstances(measure, period))
    if (value !== undefined) readings.set(id, { value, caveat: knownMs < minKnownMs ? 'part of the time' : undefined });
  return readings;
}

function readMeasure(page: Page, moment: Moment, measure: Measure): ReadonlyMap<string, Reading> {
  const { atMs, usage } = page;
  const range = rangeOf(page);
  const stored = readArchive(page, hoursOf(moment), measure);
  if (!isInMemory(range) || moment.isOnlyHourly) return stored;
  const readings = new Map<string, Reading>();
  for (const id of usage.ids(measure)) {
    const value = usage.trace(measure, id, range, atMs)?.values[moment.step] ?? Number.NaN;
    if (!Number.isNaN(value)) readings.set(id, { value });
  }
  // Only the archive still has deleted instances.
  for (const [id, { value }] of stored) if (!usage.has(measure, id)) readings.set(id, { value, caveat: 'hourly mean' });
  return readings;
}

/** By instance. Those with an unknown value are absent. */
export function readResource(page: Page, moment: Moment, resource: Resource): ReadonlyMap<string, Reading> {
  const [measure, second] = resources[resource].measures;
  const readings = readMeasure(page, moment, measure);
  if (!second) return readings;
  const sums = new Map<string, Reading>();
  for (const [id, { value }] of readMeasure(page, moment, second)) {
    const first = readings.get(id);
    if (first) sums.set(id, { ...first, value: first.value + value });
  }
  return sums;
}
