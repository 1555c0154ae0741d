import { onTestFinished, vi } from 'vitest';
import { noTimes, type Subject } from '../../src/archive/uptime.ts';
import { MINUTE_MS } from '../../src/engine/units.ts';
import { reportOf } from '../../src/report/report.ts';
import { findWeek } from '../../src/report/weeks.ts';
import type { LatestResult } from '../../src/verdict/records.ts';
import type { ObservedCluster } from '../insights/targets.ts';
import { temporaryFile } from '../support/temporary.ts';
import { renderRecords } from '../ui/render.ts';
import { start, viewsOf } from '../verdict/assessing.ts';
import { instance, lxd } from '../verdict/small-cluster.ts';

export function useTimeZone(zone: string): void {
  vi.stubEnv('TZ', zone);
  onTestFinished(() => void vi.unstubAllEnvs());
}

/** The instances p/web and p/old on the member a, of which the second is stopped, and p/db on b. */
export const clusterWith = (web: object = {}, facts: object = {}, statuses = {}) =>
  lxd(
    {
      instances: [
        instance('web', 'a', web),
        instance('old', 'a', { state: 'stopped', lastPowerRunning: false }),
        instance('db', 'b'),
      ],
      ...facts,
    },
    statuses,
  );

export const withMemory = (bytes: number) =>
  clusterWith({}, { instanceUsage: [{ project: 'p', name: 'web', memoryBytes: bytes }] });

/** A `serve` with a clock that the test moves. By default, it starts on Monday of 2026-W52. */
export class Serving {
  readonly stateFile = temporaryFile('state.json');
  evaluator = start(this.stateFile);
  nowMs: number;

  constructor(zone = 'UTC', localTime = '2026-12-21T00:00') {
    useTimeZone(zone);
    this.nowMs = Date.parse(localTime);
    onTestFinished(() => this.evaluator.close());
  }

  get records() {
    return this.evaluator.records;
  }

  read(observed: ObservedCluster): this {
    const views = viewsOf(structuredClone(observed)).map((view) => ({
      ...view,
      ...(view.snapshot && {
        snapshot: { ...view.snapshot, source: view.source, target: view.target, texts: [], takenAt: this.nowMs },
      }),
    }));
    this.evaluator.update(views, this.nowMs);
    return this;
  }

  pass(minutes: number, observed = clusterWith(), step = 1): this {
    if (!this.records.latest) this.read(observed);
    for (let passed = 0; passed < minutes; passed += step) {
      this.nowMs += step * MINUTE_MS;
      this.read(observed);
    }
    return this;
  }

  restart(minutes: number, signal: 'TERM' | 'KILL' = 'TERM'): this {
    if (signal === 'TERM') this.records.close();
    this.evaluator = start(this.stateFile);
    this.nowMs += minutes * MINUTE_MS;
    return this;
  }

  stepClock(stepMs: number): this {
    this.evaluator.followClock(stepMs);
    this.nowMs += stepMs;
    return this;
  }

  /** The minutes in each condition that has any. */
  minutesOf(name: string, kind: Subject['kind'] = 'instance', day?: number) {
    const times = this.records.uptime([{ kind, name }], this.nowMs)?.of({ kind, name }, day, day) ?? noTimes();
    return Object.fromEntries(
      Object.entries(times).flatMap(([condition, ms]) => (ms === 0 ? [] : [[condition, ms / MINUTE_MS]])),
    );
  }

  report(week = '') {
    return reportOf(this.records, this.records.latest as LatestResult, findWeek(week, this.nowMs));
  }

  page(url: string): string {
    return renderRecords(url, this.records);
  }
}
