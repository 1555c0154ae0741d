import type { Logger } from 'pino';
import * as z from 'zod';
import { disk } from '../../../archive/disk.ts';
import { FileLimitError } from '../../../engine/limited-file.ts';
import { HOUR_MS } from '../../../engine/units.ts';
import { timing } from '../../../model/timing.ts';
import { appendLines, compactExpired, parseLines, readIfExists, splitLines } from '../../store/line-file.ts';
import { FileFailures } from '../../store/stored-file.ts';
import type { PlannedWork } from './work.ts';

/** A line of `STATE.planned`. The last one of a thing counts. */
const schema = z.object({ version: z.literal(1), thing: z.string(), name: z.string(), untilMs: z.number() });

const fileOf = (stateFile: string): string => `${stateFile}.planned`;

/** Each announcement is compared with the findings in every update, and shown on the pages. */
const MAX_LINES = 10_000;

/** @throws unless the file, with the added lines, is within the limit */
function readLines(file: string, addedCount = 0): string {
  const text = readIfExists(file);
  if (splitLines(text).length + addedCount > MAX_LINES)
    throw new FileLimitError(
      file,
      `${addedCount > 0 ? 'has reached' : 'has more than'} the limit of ${MAX_LINES} lines`,
    );
  return text;
}

const latest = (lines: readonly PlannedWork[]) => new Map(lines.map((line) => [line.thing, line]));

/** A clock that is far behind must not mute anything for months. */
const inForce = (lines: readonly PlannedWork[], nowMs: number): readonly PlannedWork[] =>
  [...latest(lines).values()].filter(
    ({ untilMs }) => nowMs < untilMs && untilMs - nowMs < timing.silence.maxWork + HOUR_MS,
  );

export const readPlannedWork = (stateFile: string, nowMs: number): readonly PlannedWork[] =>
  inForce(parseLines(schema, readLines(fileOf(stateFile))), nowMs);

/** Replaces the announcement for the same thing. With the end 0, it only ends that one. */
export function appendPlannedWork(stateFile: string, { name, thing, untilMs }: PlannedWork): void {
  readLines(fileOf(stateFile), 1);
  appendLines(fileOf(stateFile), [{ version: 1, thing, name, untilMs }]);
}

/** Reads the announcements when their file has changed. No error of the file is thrown. */
export class PlannedWorkStore {
  readonly failures: FileFailures;
  readonly #log: Logger;
  #lines: readonly PlannedWork[] = [];
  #hasInvalid = false;
  #fingerprint: string | undefined;

  constructor(log: Logger) {
    this.#log = log;
    this.failures = new FileFailures(log);
  }

  read(stateFile: string, nowMs: number): readonly PlannedWork[] {
    this.failures.attempt('read the planned work', () => this.#refresh(fileOf(stateFile)));
    return inForce(this.#lines, nowMs);
  }

  compact(stateFile: string, nowMs: number): void {
    this.failures.attempt('write the planned work', () =>
      compactExpired<PlannedWork>(
        fileOf(stateFile),
        this.#lines,
        { schema, latest, hasInvalid: this.#hasInvalid },
        nowMs,
      ),
    );
  }

  #refresh(file: string): void {
    const fingerprint = disk.call('fingerprint', file);
    if (fingerprint === this.#fingerprint) return;
    const text = readLines(file);
    this.#lines = parseLines(schema, text);
    this.#fingerprint = fingerprint;
    this.#hasInvalid = this.#lines.length < splitLines(text).length;
    if (this.#hasInvalid) this.#log.warn('ignoring invalid lines of the planned work');
  }
}
