import { readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import type { Logger } from 'pino';
import { z } from 'zod';
import { type DatedFinding, findingKey, findingStates, isWorse } from '../checks/finding.ts';
import { describeError } from '../engine/errors.ts';
import { appendLines, parseLines } from './expectations/state-file.ts';

const acceptanceSchema = z.strictObject({
  check: z.string(),
  thing: z.string(),
  /** Milliseconds since the epoch. */
  untilMs: z.number(),
  /** State of the fault when rackwatch first applied the acceptance. */
  state: z.enum(findingStates).optional(),
});

/** An operator's decision to ignore a known fault. It ends at `untilMs`, or when the fault clears or gets worse. */
export type Acceptance = z.output<typeof acceptanceSchema>;

/** Acceptances by the key of their finding. */
export type AcceptanceList = ReadonlyMap<string, Acceptance>;

/** A separate file, because earlier releases must be able to read the state file. */
const acceptanceFile = (stateFile: string): string => `${stateFile}.accepted`;

const toLine = (acceptance: Acceptance): string => `${JSON.stringify(acceptance)}\n`;

export function replaceFile(file: string, text: string): void {
  writeFileSync(`${file}.new`, text, { mode: 0o600 });
  renameSync(`${file}.new`, file);
}

/** Appends an acceptance to the file. The running rackwatch process reads it from there. */
export const appendAcceptance = (stateFile: string, acceptance: Acceptance): void =>
  appendLines(acceptanceFile(stateFile), [acceptance], stateFile);

export function readAcceptances(stateFile: string): AcceptanceList {
  try {
    const acceptances = parseLines(acceptanceSchema, readFileSync(acceptanceFile(stateFile), 'utf8'));
    return new Map(acceptances.map((acceptance) => [findingKey(acceptance), acceptance]));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return new Map();
    throw error;
  }
}

export const covers = ({ state, untilMs }: Acceptance, finding: Pick<DatedFinding, 'state'>, nowMs: number): boolean =>
  nowMs < untilMs && (state === undefined || !isWorse(finding.state, state));

/** Manages the file of acceptances: reads it when it has changed, and removes acceptances that have ended. */
export class Acceptances {
  readonly #log: Logger;
  #acceptances: AcceptanceList = new Map();
  /** Modification time of the file when it was last read. */
  #modifiedAtMs = 0;
  /** When each accepted finding was last seen, by finding key. Not kept across restarts. */
  readonly #seenAtMs = new Map<string, number>();

  constructor(log: Logger) {
    this.#log = log;
  }

  /** Returns the current acceptances; none without a state file. */
  read(stateFile: string | undefined): AcceptanceList {
    if (stateFile === undefined) return new Map();
    const modifiedAtMs = statSync(acceptanceFile(stateFile), { throwIfNoEntry: false })?.mtimeMs ?? 0;
    if (modifiedAtMs === this.#modifiedAtMs) return this.#acceptances;
    try {
      this.#acceptances = readAcceptances(stateFile);
      this.#modifiedAtMs = modifiedAtMs;
    } catch (error) {
      this.#log.warn({ reason: describeError(error) }, 'cannot read the accepted findings');
    }
    return this.#acceptances;
  }

  /**
   * Stores the state of newly accepted findings, and removes acceptances that have ended. If a finding has disappeared
   * but data has gone missing since it was last seen, its acceptance is kept, because the fault may still exist.
   */
  update(stateFile: string | undefined, findings: readonly DatedFinding[], nowMs: number): void {
    if (stateFile === undefined || this.#acceptances.size === 0) return;
    const findingsByKey = new Map(findings.map((finding) => [finding.key, finding]));
    const dataMissingSinceMs = Math.max(
      ...findings.flatMap(({ part, sinceMs, state }) => (state === 'unknown' || part === 'watching' ? sinceMs : [])),
    );
    const updated = [...this.#acceptances].flatMap(([key, acceptance]): [string, Acceptance][] => {
      const finding = findingsByKey.get(key);
      if (!finding) {
        const mayStillExist = dataMissingSinceMs >= (this.#seenAtMs.get(key) ?? 0);
        return mayStillExist && nowMs < acceptance.untilMs ? [[key, acceptance]] : [];
      }
      this.#seenAtMs.set(key, nowMs);
      if (!covers(acceptance, finding, nowMs)) return [];
      return [[key, acceptance.state === undefined ? { ...acceptance, state: finding.state } : acceptance]];
    });
    const isUnchanged =
      updated.length === this.#acceptances.size &&
      updated.every(([key, acceptance]) => this.#acceptances.get(key) === acceptance);
    if (!isUnchanged) this.#write(stateFile, new Map(updated));
  }

  #write(stateFile: string, acceptances: AcceptanceList): void {
    const file = acceptanceFile(stateFile);
    try {
      replaceFile(file, [...acceptances.values()].map(toLine).join(''));
      this.#acceptances = acceptances;
      this.#modifiedAtMs = statSync(file).mtimeMs;
    } catch (error) {
      this.#log.warn({ reason: describeError(error) }, 'cannot write the accepted findings');
    }
  }
}
