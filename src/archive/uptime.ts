import { sum } from '../engine/lists.ts';
import { MINUTE_MS } from '../engine/units.ts';
import { daysOf, overlapMs, type Period, unite } from './calendar.ts';
import { tryAll } from './journal.ts';
import type { Journals } from './journals.ts';
import { type RowKind, type Rows, Table } from './table.ts';
import { startOfWeek } from './week-folders.ts';

/** In the order in which they are stored. `planned`: down for a maintenance. `stopped`: by its owner. */
export const conditions = ['up', 'down', 'planned', 'stopped'] as const;
export type Condition = (typeof conditions)[number];

/** Milliseconds in each condition. The rest of a period has no data. */
export type Times = Record<Condition, number>;

export const noTimes = (): Times => ({ up: 0, down: 0, planned: 0, stopped: 0 });

export function sumTimes(all: readonly Readonly<Times>[]): Times {
  const total = noTimes();
  for (const times of all) for (const condition of conditions) total[condition] += times[condition];
  return total;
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

/** After the conditions, a day has the monitored time in which the subject existed. */
const EXISTED = conditions.length;
const SLOTS = EXISTED + 1;

/** The times of some subjects on some days. */
export class UptimeByDay {
  readonly days: readonly Period[];
  /** The periods of the rows in which the cluster was read. */
  monitored: readonly Period[] = [];
  /** The time of the first record. Nothing is missing before it. */
  firstMs = Number.POSITIVE_INFINITY;
  /** By key: the slots of the first day, of the second, and so on. */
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
  add(key: string, day: number, times: readonly number[], existedMs = 0): void {
    if (day < 0) return;
    const all = this.#times.get(key) ?? new Int32Array(SLOTS * this.days.length);
    this.#times.set(key, all);
    for (let slot = 0, at = SLOTS * day; slot < SLOTS; slot++, at++)
      all[at] = (all[at] ?? 0) + (slot === EXISTED ? existedMs : (times[slot] ?? 0));
  }

  /** Takes the times of some subjects from a table of the same days. */
  copyFrom(other: UptimeByDay, keys: Iterable<string>): this {
    this.monitored = other.monitored;
    this.firstMs = other.firstMs;
    for (const key of keys) {
      const times = other.#times.get(key);
      if (times) this.#times.set(key, times.slice());
    }
    return this;
  }

  /** The sum of all days, or of those from the index `first` to `last`. */
  of(subject: Subject, first?: number, last?: number): Times {
    const total = noTimes();
    for (const [slot, condition] of conditions.entries()) total[condition] = this.#sum(subject, slot, first, last);
    return total;
  }

  /** The time since the first record in which the subject may have existed, and has no condition. */
  noDataMs(subject: Subject, nowMs: number): number {
    const elapsedMs = this.days.reduce(
      (total, day) => total + overlapMs(day, { fromMs: this.firstMs, toMs: nowMs }),
      0,
    );
    const absentMs = this.#sum(MONITORING, EXISTED) - this.#sum(subject, EXISTED);
    const knownMs = sum(listTimes(this.of(subject)));
    return Math.max(0, elapsedMs - absentMs - knownMs);
  }

  #sum(subject: Subject, slot: number, first = 0, last = this.days.length - 1): number {
    const all = this.#times.get(keyOfSubject(subject)) ?? [];
    let ms = 0;
    for (let day = first; day <= last; day++) ms += all[SLOTS * day + slot] ?? 0;
    return ms;
  }
}

export const listTimes = (times: Readonly<Times>): readonly number[] => conditions.map((condition) => times[condition]);

interface Cells {
  /** The columns that were not up all the time, each with its times. */
  readonly others: readonly (readonly [column: number, ...times: number[]])[];
}

/** What one row tells about the instances. */
export interface UptimeRow extends Period {
  /** The time in which the cluster was read. Only one of the rows of a period has it. */
  readonly readMs: number;
  /** For the instances whose state was unknown in a part of that time. */
  readonly unread: readonly (readonly [instance: string, ms: number])[];
  upMsOf(instance: string): number;
}

const INSTANCE = keyOfSubject({ kind: 'instance', name: '' });

function toUptimeRows({ names, rows }: Rows<Cells>, hasReadTime = true): readonly UptimeRow[] {
  const columns = new Map(names.map((name, column) => [name, column]));
  return rows.map(({ fromMs, others, toMs }) => {
    const upMsOf = (key: string) => {
      const column = columns.get(key);
      const [, upMs = 0] = others.find((cell) => cell[0] === column) ?? [
        column,
        column === undefined ? 0 : toMs - fromMs,
      ];
      return upMs;
    };
    const readMs = upMsOf(keyOfSubject(MONITORING));
    const unread: [string, number][] = [];
    for (const [column, ...times] of others) {
      const [name = '', ms] = [names[column], readMs - sum(times)];
      if (times.length > 0 && ms > 0 && name.startsWith(INSTANCE)) unread.push([name.slice(INSTANCE.length), ms]);
    }
    return { fromMs, toMs, readMs: hasReadTime ? readMs : 0, unread, upMsOf: (name) => upMsOf(INSTANCE + name) };
  });
}

/** @param times by the key of their subject */
export const toOpenRow = (period: Period, times: ReadonlyMap<string, Readonly<Times>>): readonly UptimeRow[] =>
  toUptimeRows({ names: [...times.keys()], rows: [{ ...period, ...encode(period, [...times.values()]) }] });

/** Returns the rows in which the cluster was read. */
function addRows(uptime: UptimeByDay, day: number, { names, rows }: Rows<Cells>, isWanted: (key: string) => boolean) {
  const monitoring = names.indexOf(keyOfSubject(MONITORING));
  const monitored: Period[] = [];
  let allMs = 0;
  let allReadMs = 0;
  for (const { fromMs, others, toMs } of rows) {
    const [, readMs = 0] = others.find(([column]) => column === monitoring) ?? [monitoring, toMs - fromMs];
    if (readMs > 0) monitored.push({ fromMs, toMs });
    allMs += toMs - fromMs;
    allReadMs += readMs;
    for (const cell of others) {
      const name = names[cell[0]] as string;
      if (!isWanted(name)) continue;
      // A column without times is a subject that is gone.
      const [, up, ...rest] = cell;
      uptime.add(name, day, [(up ?? 0) - (toMs - fromMs), ...rest], up === undefined ? -readMs : 0);
    }
  }
  for (const name of names.filter(isWanted)) uptime.add(name, day, [allMs], allReadMs);
  return monitored;
}

/** Two processes, or a clock that was set back, record some time twice. A step of seconds costs no row. */
function withoutOverlaps<Row extends Period>(rows: readonly Row[]): readonly Row[] {
  const kept: Row[] = [];
  for (const row of rows.toSorted((a, b) => a.fromMs - b.fromMs || b.toMs - a.toMs)) {
    const repeatedMs = (kept.at(-1)?.toMs ?? 0) - row.fromMs;
    if (repeatedMs < Math.min(MINUTE_MS, (row.toMs - row.fromMs) / 2)) kept.push(row);
  }
  return kept;
}

const encode = ({ fromMs, toMs }: Period, columns: readonly (Readonly<Times> | undefined)[]): Cells => ({
  others: columns.flatMap((times, column) =>
    times?.up === toMs - fromMs && times.down === 0 ? [] : [[column, ...(times ? listTimes(times) : [])] as const],
  ),
});

export class UptimeFile {
  readonly #journals: Journals;
  readonly #isYoung: (instance: string) => boolean;
  readonly #lasting: Table<Cells>;
  /** It repeats the column of `MONITORING`, which tells for how long its instances could be read. */
  readonly #young: Table<Cells>;

  constructor(journals: Journals, isYoung: (instance: string) => boolean = () => false) {
    this.#journals = journals;
    this.#isYoung = isYoung;
    this.#lasting = new Table(journals.lasting, 'uptime', journals.renames);
    this.#young = new Table(journals.young, 'uptime', journals.renames);
  }

  /** @param period within one day. @param times by the key of their subject */
  append(period: Period, times: ReadonlyMap<string, Readonly<Times>>, kind: RowKind = 'final'): void {
    const rows = Map.groupBy(times, ([key]) => {
      const subject = parseKey(key);
      return subject.kind === 'instance' && this.#isYoung(subject.name) ? this.#young : this.#lasting;
    });
    const monitoring = keyOfSubject(MONITORING);
    rows.get(this.#young)?.push([monitoring, times.get(monitoring) ?? noTimes()]);
    tryAll(rows, ([table, row]) => table.append(period, new Map(row), (columns) => encode(period, columns), kind));
  }

  rows(period: Period): readonly UptimeRow[] {
    return [this.#lasting, this.#young].flatMap((table) =>
      [...table.read(period, withoutOverlaps)].flatMap((group) => toUptimeRows(group, table === this.#lasting)),
    );
  }

  /** @param keys of the wanted subjects. By default, all are read. */
  read(period: Period, keys?: ReadonlySet<string>): UptimeByDay {
    const uptime = new UptimeByDay(period);
    if (this.#journals.lasting.weeks().some((weekMs) => weekMs < startOfWeek(period.fromMs))) uptime.firstMs = 0;
    const isWanted = (key: string) => keys?.has(key) ?? true;
    uptime.monitored = unite(addTable(uptime, this.#lasting, period, isWanted));
    const isInstance = (key: string) => key.startsWith('instance ');
    if (keys?.keys().some(isInstance) ?? true)
      addTable(uptime, this.#young, period, (key) => isInstance(key) && isWanted(key));
    return uptime;
  }
}

/** Returns the rows in which the cluster was read. */
function addTable(uptime: UptimeByDay, table: Table<Cells>, period: Period, isWanted: (key: string) => boolean) {
  const groups = table.read(period, (rows) => {
    for (const { fromMs } of rows) uptime.firstMs = Math.min(uptime.firstMs, fromMs);
    return withoutOverlaps(rows);
  });
  const monitored: Period[] = [];
  for (const { names, rows } of groups)
    for (const [day, ofDay] of Map.groupBy(rows, ({ fromMs }) => uptime.dayAt(fromMs)))
      monitored.push(...addRows(uptime, day, { names, rows: ofDay }, isWanted));
  return monitored;
}
