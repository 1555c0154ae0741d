import { groupBy } from '../engine/list-at.ts';
import { daysOf, type Period } from './calendar.ts';
import type { Journal } from './journal.ts';
import { type Rows, Table } from './table.ts';

/** In the order in which they are stored. `planned`: down for a maintenance. `stopped`: by its owner. */
export const conditions = ['up', 'down', 'planned', 'stopped'] as const;
export type Condition = (typeof conditions)[number];

/** Milliseconds in each condition. The rest of a period has no data. */
export type Times = Record<Condition, number>;

export const noTimes = (): Times => ({ up: 0, down: 0, planned: 0, stopped: 0 });

export function sumTimes(all: readonly Readonly<Times>[]): Times {
  const sum = noTimes();
  for (const times of all) for (const condition of conditions) sum[condition] += times[condition];
  return sum;
}

/** Rounded down to three decimals, so only a thing that was never down has 100. Undefined without data. */
export const uptimePercent = ({ down, up }: Readonly<Times>): number | undefined =>
  up + down === 0 ? undefined : Math.min(Math.floor((100_000 * up) / (up + down)), down > 0 ? 99_999 : 100_000) / 1000;

/** What has an uptime. `dns` stands for the queries to a DNS server. `monitoring` is up while the cluster is read. */
export interface Subject {
  readonly kind: 'instance' | 'probe' | 'dns' | 'monitoring';
  readonly name: string;
}

export const MONITORING: Subject = { kind: 'monitoring', name: '' };

export const keyOfSubject = ({ kind, name }: Subject): string => `${kind} ${name}`;

function parseKey(key: string): Subject {
  const space = key.indexOf(' ');
  return { kind: key.slice(0, space) as Subject['kind'], name: key.slice(space + 1) };
}

/** The times of all subjects on some days. */
export class UptimeByDay {
  readonly days: readonly Period[];
  /** The periods of the rows in which the cluster was read. */
  readonly monitored: Period[] = [];
  /** By key: the conditions of the first day, of the second, and so on. */
  readonly #times = new Map<string, Int32Array>();

  constructor(period: Period) {
    this.days = daysOf(period);
  }

  get subjects(): readonly Subject[] {
    return [...this.#times.keys()].map(parseKey);
  }

  /** -1 if it is none of the days. */
  dayAt(atMs: number): number {
    return this.days.findIndex(({ fromMs, toMs }) => atMs >= fromMs && atMs < toMs);
  }

  /** @param times in the order of `conditions` */
  add(key: string, day: number, times: readonly number[]): void {
    if (day < 0) return;
    const all = this.#times.get(key) ?? new Int32Array(conditions.length * this.days.length);
    this.#times.set(key, all);
    for (let i = 0, at = conditions.length * day; i < times.length; i++, at++)
      all[at] = (all[at] ?? 0) + (times[i] ?? 0);
  }

  addMonitored({ fromMs, toMs }: Period): void {
    const previous = this.monitored.at(-1)?.toMs === fromMs ? this.monitored.pop() : undefined;
    this.monitored.push({ fromMs: previous?.fromMs ?? fromMs, toMs });
  }

  /** The sum of all days, or of those from the index `first` to `last`. */
  of(subject: Subject, first = 0, last = this.days.length - 1): Times {
    const [all = [], sum] = [this.#times.get(keyOfSubject(subject)), noTimes()];
    for (const [index, condition] of conditions.entries()) {
      let ms = 0;
      for (let day = first; day <= last; day++) ms += all[conditions.length * day + index] ?? 0;
      sum[condition] = ms;
    }
    return sum;
  }
}

export const listTimes = (times: Readonly<Times>): readonly number[] => conditions.map((condition) => times[condition]);

interface Cells {
  /** The columns that were not up all the time, each with its times. */
  readonly others: readonly (readonly [column: number, ...times: number[]])[];
}

function addRows(uptime: UptimeByDay, day: number, { names, rows }: Rows<Cells>): void {
  const upMs = rows.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);
  for (const name of names) uptime.add(name, day, [upMs]);
  const monitoring = names.indexOf(keyOfSubject(MONITORING));
  for (const row of rows)
    if (!row.others.some(([column, up]) => column === monitoring && !up)) uptime.addMonitored(row);
  for (const { fromMs, others, toMs } of rows)
    for (const [column, up = 0, ...rest] of others)
      uptime.add(names[column] as string, day, [up - (toMs - fromMs), ...rest]);
}

export class UptimeFile {
  readonly #table: Table<Cells>;

  constructor(journal: Journal) {
    this.#table = new Table(journal, 'uptime');
  }

  /** @param period within one day. @param times by the key of their subject */
  append(period: Period, times: ReadonlyMap<string, Readonly<Times>>): void {
    this.#table.append(period, times, (columns) => ({
      others: columns.flatMap((own, column) =>
        own?.up === period.toMs - period.fromMs && own.down === 0
          ? []
          : [[column, ...(own ? listTimes(own) : [])] as const],
      ),
    }));
  }

  read(period: Period): UptimeByDay {
    const uptime = new UptimeByDay(period);
    for (const { names, rows } of this.#table.read(period))
      for (const [day, ofDay] of groupBy(rows, ({ fromMs }) => uptime.dayAt(fromMs)))
        addRows(uptime, day, { names, rows: ofDay });
    return uptime;
  }
}
