import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { findScenario } from '../../../src/demo/scenarios/index.ts';
import type { RackState } from '../../../src/demo/state.ts';

/** A fault that was recorded from a real daemon, and that the demo plays. */
export interface RecordedFault {
  /** Alerts that rest on the fields which the fault changes. */
  readonly alerts: readonly string[];
  /** Scenario of the demo whose first step causes the fault. */
  readonly scenario: string;
  /** Recordings without and with the fault: files or folders in test/fixtures. */
  readonly good: string;
  readonly bad: string;
}

/** The faults of one source. tables/index.ts lists all tables. */
export interface FaultTable {
  readonly recorded: readonly RecordedFault[];
  /** For each critical alert without a recording, the reason. */
  readonly unrecorded?: Readonly<Record<string, string>>;
}

/** Fields of a daemon's response, under names that fit the recording and the demo: `state of the session`. */
export type Fields = Readonly<Record<string, string | number | boolean | undefined>>;

export const fixturePath = (path: string): string => fileURLToPath(new URL(`../../fixtures/${path}`, import.meta.url));

export const readFixture = (path: string): string => readFileSync(fixturePath(path), 'utf8');

/** Plays the first step of a scenario. */
export function causeFault(state: RackState, scenario: string): void {
  findScenario(scenario).steps[0]?.act(state);
}

type GoodAndBad = readonly [good: Fields, bad: Fields];

/** The fields that differ, as `up → down`. */
function changesOf([good, bad]: GoodAndBad): Record<string, string> {
  const changed = Object.keys({ ...good, ...bad }).filter((name) => good[name] !== bad[name]);
  return Object.fromEntries(changed.map((name) => [name, `${good[name] ?? 'absent'} → ${bad[name] ?? 'absent'}`]));
}

/**
 * Expects that the fault changes a field of the real daemon, and the same fields in the same way in the demo. Read the
 * fields of both with one function that uses no code of the product.
 */
export function expectSameChanges(real: GoodAndBad, demo: GoodAndBad): void {
  expect(changesOf(real), 'changes in the recording').not.toEqual({});
  expect(changesOf(demo)).toEqual(changesOf(real));
}
