import { type FactsView, factsView } from '../engine/insight.ts';
import type { Snapshot } from '../engine/snapshot.ts';
import type { TargetView } from '../engine/target.ts';
import { DAY_MS, HOUR_MS } from '../engine/units.ts';
import { instanceName, knownInstances } from '../model/instances/index-of-instances.ts';
import { Increase } from './increase.ts';
import { hasGraph, isNamedAfterInstance, type Measure } from './measures.ts';
import { recordHostMemories } from './read-host.ts';
import { recordVolumes } from './read-lxd.ts';
import { readers } from './readers.ts';
import type { Recording } from './recording.ts';
import { type RangeInMemory, ranges, sumTraces, type Trace } from './ring.ts';
import { Series } from './series.ts';
import { recordTotals } from './totals.ts';

/** The series that one read of a target has provided. */
interface Round {
  readonly number: number;
  /** Identifies the snapshot without keeping it in memory. */
  readonly takenAt: number | undefined;
  readonly series: Series[];
}

const PRUNE_INTERVAL_MS = 600_000;
/** All targets have been read within this time after the start. */
const STARTUP_MS = 600_000;
const TOTALS = 'totals';

/** The current values that the pages show, and their last hour and day. */
export class Usage {
  /** Values before this time may be missing. */
  startedAtMs: number | undefined;
  /** Of the counters of the instances, and of their memory times seconds. */
  readonly increases = new Map<Measure, Map<string, Increase>>();
  readonly #series = new Map<Measure, Map<string, Series>>();
  /** By source and target. */
  #rounds = new Map<string, Round>();
  #roundCount = 0;
  #prunedAtMs = 0;

  /** Takes the values of the snapshots that are new. Those of targets that do not answer become unknown. */
  record(views: readonly TargetView[], nowMs: number): void {
    this.startedAtMs ??= nowMs;
    const facts = factsView(views);
    const previous = this.#rounds;
    this.#rounds = new Map();
    for (const { ageSeconds = 0, snapshot, source, target, up } of views) {
      const [key, read] = [`${source} ${target}`, readers[source]];
      if (!up || !snapshot || !read) continue;
      const round = previous.get(key);
      if (round?.takenAt === snapshot.takenAt) this.#rounds.set(key, round);
      else read(snapshot, this.#startRound(key, nowMs - 1000 * ageSeconds, snapshot), facts);
    }
    recordHostMemories(facts, this.#startRound('memory', nowMs));
    for (const [key, round] of previous) if (key !== TOTALS && this.#rounds.get(key) !== round) interruptRest(round);
    const derived = this.#startRound(TOTALS, nowMs);
    recordVolumes(facts, derived);
    recordTotals(facts, this, derived);
    interruptRest(previous.get(TOTALS));
    if (Math.abs(nowMs - this.#prunedAtMs) >= PRUNE_INTERVAL_MS) {
      this.#prune(facts, nowMs);
      this.#pruneIncreases(nowMs);
    }
  }

  /** Starts all rates anew, so that none is divided by a time that includes a step of the clock. */
  interrupt(): void {
    for (const round of this.#rounds.values()) interruptRest(round);
    this.#rounds.clear();
    this.startedAtMs = undefined;
  }

  /** Undefined if the value is not known at present. */
  now(measure: Measure, id: string): number | undefined {
    const value = this.#series.get(measure)?.get(id)?.current;
    return Number.isNaN(value) ? undefined : value;
  }

  /** Undefined if the value has not been reported within the last day. */
  trace(measure: Measure, id: string, range: RangeInMemory, nowMs: number): Trace | undefined {
    return this.#series.get(measure)?.get(id)?.trace(range, nowMs);
  }

  sum(measure: Measure, ids: readonly string[], range: RangeInMemory, nowMs: number): Trace {
    return sumTraces(this.#traces(measure, ids, range, nowMs), ranges[range].steps);
  }

  /** Each trace overwrites the previous one, because a new typed array costs more than its sum. */
  *#traces(measure: Measure, ids: readonly string[], range: RangeInMemory, nowMs: number): Iterable<Trace> {
    const buffer = new Float32Array(ranges[range].steps);
    for (const id of ids) {
      const trace = this.#series.get(measure)?.get(id)?.trace(range, nowMs, buffer);
      if (trace) yield trace;
    }
  }

  has(measure: Measure, id: string): boolean {
    return this.#series.get(measure)?.has(id) === true;
  }

  /** Whether the series has appeared after the start, and has been reported for less than a day. */
  isYoung(measure: Measure, id: string): boolean {
    const { atMs = 0, createdAtMs = 0 } = this.#series.get(measure)?.get(id) ?? {};
    return createdAtMs > (this.startedAtMs ?? atMs) + STARTUP_MS && atMs - createdAtMs < DAY_MS;
  }

  increaseOf(measure: Measure, id: string): Increase {
    const byId = this.increases.getOrInsertComputed(measure, () => new Map());
    return byId.get(id) ?? byId.getOrInsert(Buffer.from(id).toString(), new Increase());
  }

  resetIncreases(): void {
    for (const byId of this.increases.values()) for (const increase of byId.values()) increase.amount = 0;
  }

  /** @param newNames of instances, by their old ones */
  rename(newNames: ReadonlyMap<string, string>): void {
    for (const byId of this.increases.values()) renameKeys(byId, newNames);
    for (const [measure, byId] of this.#series)
      if (newNames.keys().some((name) => isNamedAfterInstance(measure, name))) renameKeys(byId, newNames);
  }

  ids(measure: Measure): Iterable<string> {
    return this.#series.get(measure)?.keys() ?? [];
  }

  /** The ids with the highest current values, highest first. */
  top(measure: Measure, count: number): readonly string[] {
    const top: { readonly id: string; readonly value: number }[] = [];
    for (const [id, { current: value }] of this.#series.get(measure) ?? []) {
      if (!(value > (top[count - 1]?.value ?? -1))) continue;
      top.splice(top.findLastIndex((other) => other.value >= value) + 1, 0, { id, value });
      top.length = Math.min(top.length, count);
    }
    return top.map(({ id }) => id);
  }

  /** Replaces the past of every known value. @param pastOf returns one value per minute up to now, NaN for gaps */
  restore(pastOf: (measure: Measure, id: string, current: number) => ArrayLike<number>): void {
    this.startedAtMs = 0;
    for (const [measure, byId] of this.#series)
      for (const [id, series] of hasGraph(measure) ? byId : [])
        if (!Number.isNaN(series.current)) series.restore(pastOf(measure, id, series.current));
  }

  #startRound(key: string, atMs: number, snapshot?: Snapshot): Recording {
    const round: Round = { number: ++this.#roundCount, takenAt: snapshot?.takenAt, series: [] };
    this.#rounds.set(key, round);
    const open = (measure: Measure, id: string): Series => {
      const series = this.#series.get(measure)?.get(id) ?? this.#create(measure, id, atMs);
      series.round = round.number;
      round.series.push(series);
      return series;
    };
    return {
      gauge: (measure, id, value) => void (value !== undefined && open(measure, id).set(atMs, value)),
      increase: (measure, id, { steady, total }, startedAtMs) =>
        this.increaseOf(measure, id).add({ atMs, total, steady }, startedAtMs),
      counter(measure, id, { parts, total }, per) {
        const series = open(measure, id);
        series.count({ atMs, total, parts, per });
        return series.current;
      },
    };
  }

  #create(measure: Measure, id: string, atMs: number): Series {
    const series = new Series(hasGraph(measure), atMs);
    const byId = this.#series.getOrInsertComputed(measure, () => new Map<string, Series>());
    // A substring would keep the whole metrics text in memory.
    byId.set(Buffer.from(id).toString(), series);
    return series;
  }

  /** The archive has taken them by then. */
  #pruneIncreases(nowMs: number): void {
    for (const byId of this.increases.values())
      for (const [id, { amount, last }] of byId)
        if (last ? nowMs - last.atMs > 2 * HOUR_MS : amount === 0) byId.delete(id);
  }

  /** Removes the values of deleted instances, and all that have been unknown for a day. */
  #prune(facts: FactsView, nowMs: number): void {
    this.#prunedAtMs = nowMs;
    const instances = knownInstances(facts);
    const names = instances && new Set(instances.map(instanceName));
    for (const [measure, byId] of this.#series)
      for (const [id, { atMs, current }] of byId) {
        const isDeleted = isNamedAfterInstance(measure, id) && names?.has(id) === false;
        // The archive takes the values at the end of their hour.
        const isArchived = Math.floor(atMs / HOUR_MS) !== Math.floor(nowMs / HOUR_MS);
        if (Number.isNaN(current) && ((isDeleted && isArchived) || nowMs - atMs > DAY_MS)) byId.delete(id);
      }
  }
}

/** Moves all values at once, so two keys can swap. An earlier value of a new key is dropped. */
export function renameKeys<T>(map: Map<string, T>, newKeys: ReadonlyMap<string, string>): void {
  const moved = [...newKeys].map(([from, to]) => ({ to, value: map.get(from) }));
  for (const key of [...newKeys.keys(), ...newKeys.values()]) map.delete(key);
  for (const { to, value } of moved) if (value !== undefined) map.set(to, value);
}

/** Interrupts the series of a round that no later round has provided. */
function interruptRest(round: Round | undefined): void {
  for (const series of round?.series ?? []) if (series.round === round?.number) series.interrupt();
}
