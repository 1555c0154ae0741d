import type { Logger } from 'pino';
import * as z from 'zod';
import { type DatedFinding, findingStates, verdictStates } from '../checks/finding.ts';
import { clusterParts } from '../engine/cluster-part.ts';
import { opaqueThing } from '../model/things.ts';
import { replaceFile } from './line-file.ts';
import { FileFailures } from './stored-file.ts';
import { findingsOf, type PreviousVerdict, type Verdict } from './verdict.ts';
import { readOrMoveAside, readVersioned } from './versioned-file.ts';

// The schemas only check the fields that the next verdict requires. `looseObject` keeps the others.
const findingSchema = z.looseObject({
  key: z.string(),
  check: z.string(),
  thing: z.string(),
  subject: z.object({ kind: z.string(), keys: z.array(z.string()), id: z.string() }).optional(),
  name: z.string(),
  text: z.string(),
  part: z.enum(clusterParts),
  state: z.enum(findingStates),
  sinceMs: z.number(),
});
const partSchema = z.looseObject({
  part: z.enum(clusterParts),
  state: z.enum(verdictStates),
  sinceMs: z.number(),
  findings: z.array(findingSchema.transform((one) => ({ ...one, subject: one.subject ?? opaqueThing(one.thing) }))),
});
const fileSchema = z.object({
  atMs: z.number(),
  verdict: z.looseObject({ state: z.enum(verdictStates), sinceMs: z.number(), parts: z.array(partSchema) }),
});

/** Fields of a finding that have another name in the file, which all releases must be able to read. */
const storedNames = new Map<keyof DatedFinding, string>([
  ['possibleCauses', 'lost'],
  ['plural', 'many'],
  ['isOutOfService', 'isAbsent'],
]);
const internalNames = new Map([...storedNames].map(([internal, stored]) => [stored, internal]));

/** Renames fields of all findings, and keeps their other fields. */
function renameFields(
  verdict: { readonly parts: readonly { readonly findings: readonly object[] }[] },
  names: ReadonlyMap<string, string>,
): object {
  const rename = (finding: object) =>
    Object.fromEntries(Object.entries(finding).map(([field, value]) => [names.get(field) ?? field, value]));
  return { ...verdict, parts: verdict.parts.map((part) => ({ ...part, findings: part.findings.map(rename) })) };
}

/** A stored verdict that is older than this is ignored after a restart. */
const MAX_AGE_MS = 3_600_000;
const WRITE_INTERVAL_MS = 600_000;

/** A separate file, because earlier releases must be able to read the state file. */
const verdictFile = (stateFile: string): string => `${stateFile}.verdict`;

/**
 * Keeps the last verdict across restarts, so that faults keep their start time. Known faults are then still
 * reported if no new data arrives, for example while an outage blocks the Ceph managers.
 */
export class LastVerdict {
  readonly #log: Logger;
  readonly #isWriter: boolean;
  /** Keys and states of the findings in the file. */
  #writtenFindings = '';
  #writtenAtMs = 0;
  #readFile: string | undefined;
  readonly failures: FileFailures;

  constructor(log: Logger, isWriter = true) {
    this.#isWriter = isWriter;
    this.#log = log;
    this.failures = new FileFailures(log);
  }

  read(stateFile: string | undefined, nowMs: number): PreviousVerdict | undefined {
    if (stateFile === undefined) return undefined;
    this.#readFile = stateFile;
    const file = verdictFile(stateFile);
    const stored = readOrMoveAside(file, () => readVersioned(file, fileSchema), this.#log, this.#isWriter);
    if (!stored || Math.abs(nowMs - stored.atMs) >= MAX_AGE_MS) return undefined;
    return { ...(renameFields(stored.verdict, internalNames) as PreviousVerdict), atMs: stored.atMs, isStored: true };
  }

  /** Writes the verdict if its findings have changed, and every ten minutes. */
  write(stateFile: string | undefined, { parts, sentence, sinceMs, state, unwatched }: Verdict, nowMs: number): void {
    const verdict = { state, sentence, sinceMs, parts, unwatched };
    const findings = findingsOf(verdict)
      .map(({ key, state }) => `${key} ${state}`)
      .join('\n');
    const isDue = findings !== this.#writtenFindings || Math.abs(nowMs - this.#writtenAtMs) >= WRITE_INTERVAL_MS;
    if (stateFile === undefined || !isDue) return;
    // After a reload, an unreadable file at the new path is moved aside too.
    if (stateFile !== this.#readFile) this.read(stateFile, nowMs);
    this.#writtenFindings = findings;
    this.#writtenAtMs = nowMs;
    const text = JSON.stringify({ atMs: nowMs, verdict: renameFields(verdict, storedNames) });
    this.failures.attempt('write the last verdict', () => replaceFile(verdictFile(stateFile), text));
  }
}
