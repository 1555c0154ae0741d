import type { Logger } from 'pino';
import { affectsState } from '../../checks/framework/finding.ts';
import { HOUR_MS, MINUTE_MS } from '../../engine/units.ts';
import { findingsOf } from '../incidents/verdict.ts';
import { StateFile, type StateFormat } from './state-file.ts';
import type { FileFailures } from './stored-file.ts';
import { formatVerdict, type StoredVerdict, verdictSchema } from './verdict-format.ts';

/** A command reads once, so it could not refute what a service has found long ago. */
const MAX_AGE_FOR_COMMANDS_MS = HOUR_MS;

/** After `kill -9`, the evidence of a fault counts as this much older than it is. */
const INTERVAL_WITH_FAULTS_MS = MINUTE_MS;
const INTERVAL_MS = 10 * MINUTE_MS;

/** The last verdict, with the counts on which it rests. */
const verdictFormat: StateFormat<StoredVerdict> = {
  suffix: '.verdict',
  name: 'the last verdict',
  schema: verdictSchema,
  serialize: formatVerdict,
  changeKeyOf: describeChanges,
  intervalMsOf: ({ verdict }) => (findingsOf(verdict).some(affectsState) ? INTERVAL_WITH_FAULTS_MS : INTERVAL_MS),
};

export class LastVerdict {
  readonly #file: StateFile<StoredVerdict>;
  readonly #isWriter: boolean;
  #late: StoredVerdict | undefined;
  readonly failures: FileFailures;

  constructor(log: Logger, isWriter = true) {
    this.#isWriter = isWriter;
    this.#file = new StateFile(verdictFormat, log, isWriter);
    this.failures = this.#file.failures;
  }

  read(stateFile: string, nowMs: number): StoredVerdict | undefined {
    const stored = this.#file.read(stateFile, (late) => (this.#late = late));
    return stored && (this.#isWriter || Math.abs(nowMs - stored.atMs) < MAX_AGE_FOR_COMMANDS_MS) ? stored : undefined;
  }

  /** Returns the stored verdict once, if `read` has failed and a later attempt has succeeded. */
  takeLateRead(): StoredVerdict | undefined {
    const late = this.#late;
    this.#late = undefined;
    return late;
  }

  update(stateFile: string, stored: StoredVerdict): void {
    this.#file.update(stateFile, stored);
  }

  write(stateFile: string, stored: StoredVerdict): void {
    this.#file.write(stateFile, stored);
  }
}

/** Omits what changes at each read, such as measured values in texts, and the count of the writes of a healthy Ceph. */
function describeChanges(stored: StoredVerdict): string {
  const { counts = [], notifiedAlerts, outages, pendingAlerts, resolvingAlerts, switchedOff = [], verdict } = stored;
  const findings = [...findingsOf(verdict), ...switchedOff];
  const checks = new Set<string>(findings.map(({ check }) => check));
  return JSON.stringify([
    findings.map(({ items, key, oldEvidence, sinceMs, state }) => [key, state, sinceMs, items, oldEvidence?.unread]),
    counts.filter(({ check, readings }) => checks.has(check) && !readings).map(({ sinceMs }) => sinceMs),
    outages?.list.map(({ endedAtMs, id, isCritical }) => [id, isCritical, endedAtMs]),
    resolvingAlerts?.map(({ ending }) => ending?.reason),
    notifiedAlerts?.length,
    pendingAlerts?.length,
  ]);
}
