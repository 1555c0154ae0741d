import type { Logger } from 'pino';
import { affectsState } from '../../checks/finding.ts';
import { HOUR_MS, MINUTE_MS } from '../../engine/units.ts';
import { findingsOf } from '../incidents/verdict.ts';
import { replaceFile } from './line-file.ts';
import { FileFailures } from './stored-file.ts';
import { formatVerdict, type StoredVerdict, verdictSchema } from './verdict-format.ts';
import { readOrMoveAside, readVersioned } from './versioned-file.ts';

/** A command reads once, so it could not refute what a service has found long ago. */
const MAX_AGE_FOR_COMMANDS_MS = HOUR_MS;

/** After `kill -9`, the evidence of a fault counts as this much older than it is. */
const INTERVAL_WITH_FAULTS_MS = MINUTE_MS;
const INTERVAL_MS = 10 * MINUTE_MS;

/** A separate file, because earlier releases must be able to read the state file. */
const verdictFile = (stateFile: string): string => `${stateFile}.verdict`;

/** The file with the last verdict, and with the counts on which it rests. */
export class LastVerdict {
  readonly #log: Logger;
  readonly #isWriter: boolean;
  #writtenChanges = '';
  #writtenAtMs = 0;
  #readFile: string | undefined;
  readonly failures: FileFailures;

  constructor(log: Logger, isWriter = true) {
    this.#isWriter = isWriter;
    this.#log = log;
    this.failures = new FileFailures(log);
  }

  read(stateFile: string | undefined, nowMs: number): StoredVerdict | undefined {
    if (stateFile === undefined) return undefined;
    this.#readFile = stateFile;
    const file = verdictFile(stateFile);
    const stored = readOrMoveAside(file, () => readVersioned(file, verdictSchema), this.#log, this.#isWriter);
    return stored && (this.#isWriter || Math.abs(nowMs - stored.atMs) < MAX_AGE_FOR_COMMANDS_MS) ? stored : undefined;
  }

  /** Writes the verdict if it has changed, and otherwise at intervals. */
  update(stateFile: string | undefined, stored: StoredVerdict): void {
    const intervalMs = findingsOf(stored.verdict).some(affectsState) ? INTERVAL_WITH_FAULTS_MS : INTERVAL_MS;
    const isDue = Math.abs(stored.atMs - this.#writtenAtMs) >= intervalMs;
    if (isDue || describeChanges(stored) !== this.#writtenChanges) this.write(stateFile, stored);
  }

  write(stateFile: string | undefined, stored: StoredVerdict): void {
    if (stateFile === undefined) return;
    // After a reload, an unreadable file at the new path is moved aside too.
    if (stateFile !== this.#readFile) this.read(stateFile, stored.atMs);
    this.#writtenChanges = describeChanges(stored);
    this.#writtenAtMs = stored.atMs;
    this.failures.attempt('write the last verdict', () => replaceFile(verdictFile(stateFile), formatVerdict(stored)));
  }
}

/** Omits what changes at each read, such as measured values in texts, and the count of the writes of a healthy Ceph. */
function describeChanges({ counts = [], endedAlerts, outages, switchedOff = [], verdict }: StoredVerdict): string {
  const findings = [...findingsOf(verdict), ...switchedOff];
  const checks = new Set<string>(findings.map(({ check }) => check));
  return JSON.stringify([
    findings.map(({ items, key, oldEvidence, sinceMs, state }) => [key, state, sinceMs, items, oldEvidence?.unread]),
    counts.filter(({ check }) => checks.has(check)).map(({ sinceMs }) => sinceMs),
    outages?.list.map(({ endedAtMs, id, isCritical }) => [id, isCritical, endedAtMs]),
    endedAlerts?.map(({ ending }) => ending.reason),
  ]);
}
