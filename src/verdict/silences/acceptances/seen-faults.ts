import { readFileSync, readlinkSync } from 'node:fs';
import { hostname } from 'node:os';
import type { Logger } from 'pino';
import * as z from 'zod';
import { type DatedFinding, type FindingId, findingKey, findingStates } from '../../../checks/framework/finding.ts';
import { parseJson, readIfExists } from '../../store/line-file.ts';
import { StateFile, type StateFormat } from '../../store/state-file.ts';
import type { FileFailures } from '../../store/stored-file.ts';
import type { WorkScope } from '../planned-work/work.ts';
import type { Situation } from './reconcile.ts';

type Observed = Omit<Situation, 'previousFindings'> & { readonly scopes?: readonly WorkScope[] };

const findingId = z.object({ check: z.string(), thing: z.string() });

const faultSchema = findingId.extend({
  name: z.string(),
  /** Absent while the fault is unconfirmed. */
  state: z.enum(findingStates).optional(),
  items: z.array(z.string()).readonly().optional(),
  formerId: findingId.optional(),
  cause: findingId.optional(),
  acceptedUntilMs: z.number().optional(),
  /** Absent while the fault lasts. */
  endedMs: z.number().optional(),
});

const fileSchema = z.object({
  version: z.literal(1).optional(),
  atMs: z.number(),
  /** Absent after the process has stopped. */
  process: z.object({ pid: z.number().int().positive(), namespace: z.string() }).optional(),
  /** The sources whose faults are all listed. */
  completeSources: z.array(z.string()),
  faults: z.array(faultSchema),
  /** The things for which work can be announced. */
  scopes: z
    .array(z.object({ thing: z.string(), name: z.string() }))
    .readonly()
    .optional(),
});

export type SeenFault = z.output<typeof faultSchema>;
export type SeenFile = z.output<typeof fileSchema>;

/** How long a fault that has ended can still be accepted. */
const MEMORY_MS = 24 * 3_600_000;
const MAX_FAULTS = 10_000;
const HEARTBEAT_MS = 5 * 60_000;

const seenFormat: StateFormat<SeenFile> = {
  suffix: '.seen',
  name: 'the recent faults',
  schema: fileSchema,
  changeKeyOf: ({ completeSources, faults, scopes }) => JSON.stringify([completeSources, faults, scopes]),
  intervalMsOf: () => HEARTBEAT_MS,
};

/** Returns undefined if the file does not exist or is invalid. */
export function readSeenFaults(stateFile: string, nowMs: number): SeenFile | undefined {
  const { data } = fileSchema.safeParse(parseJson(readIfExists(stateFile + seenFormat.suffix)));
  return data && recentPart(data, nowMs);
}

function recentPart(data: SeenFile, nowMs: number): SeenFile {
  const isRunning = isAlive(data, nowMs);
  const faults = data.faults
    .map((fault) => (isRunning ? fault : { endedMs: data.atMs, ...fault }))
    .filter(({ endedMs = nowMs }) => nowMs - endedMs < MEMORY_MS);
  return isRunning ? { ...data, faults } : { atMs: data.atMs, completeSources: [], faults, scopes: data.scopes };
}

/** A process id only has a meaning on one host, during one boot, and in one container. */
function pidNamespace(): string {
  try {
    return `${readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()} ${readlinkSync('/proc/self/ns/pid')}`;
  } catch {
    return hostname();
  }
}

/** In another namespace, a process that was killed counts as running until it has missed three heartbeats. */
function isAlive({ atMs, process: writer }: SeenFile, nowMs: number): boolean {
  if (!writer || Math.abs(nowMs - atMs) > 3 * HEARTBEAT_MS) return false;
  if (writer.namespace !== pidNamespace()) return true;
  try {
    return process.kill(writer.pid, 0);
  } catch (error) {
    // The process of another user exists, but may not be signalled.
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

function toSeenFault(finding: DatedFinding): SeenFault {
  const { acceptedUntilMs, cause, check, formerId, isUnconfirmed, items, name, state, thing } = finding;
  return { check, thing, name, state: isUnconfirmed ? undefined : state, items, formerId, cause, acceptedUntilMs };
}

/** Lists the faults of the last day in a file, with which `rackwatch accept` verifies its arguments. */
export class SeenFaults {
  readonly #file: StateFile<SeenFile>;
  readonly #process = { pid: process.pid, namespace: pidNamespace() };
  #stateFile: string | undefined;
  #faults: readonly SeenFault[] = [];
  #scopes: SeenFile['scopes'];
  #updatedAtMs = 0;
  readonly failures: FileFailures;

  constructor(log: Logger) {
    this.#file = new StateFile(seenFormat, log);
    this.failures = this.#file.failures;
  }

  /** Writes the file if the faults have changed, and as a heartbeat. @param sources the sources of this process */
  update(stateFile: string, { findings, nowMs, scopes, targets }: Observed, sources: readonly string[]): void {
    if (stateFile !== this.#stateFile) this.#open(stateFile, nowMs);
    this.#updatedAtMs = nowMs;
    this.#scopes = scopes;
    const current = findings.filter(({ awaitsFirstRead }) => !awaitsFirstRead).map(toSeenFault);
    const keys = new Set(current.map(findingKey));
    // The faults stay sorted by their end, so the limit removes the oldest ones.
    const ended = this.#faults
      .filter((fault) => !keys.has(findingKey(fault)) && nowMs - (fault.endedMs ?? nowMs) < MEMORY_MS)
      .map((fault) => (fault.endedMs === undefined ? { ...fault, endedMs: nowMs } : fault));
    this.#faults = [...current, ...ended].slice(0, MAX_FAULTS);
    // Checks combine several sources, so one that has not been read can hide faults of all.
    const isComplete = current.length <= MAX_FAULTS && !targets.some(({ lacksRecentRead }) => lacksRecentRead);
    const content = { completeSources: isComplete ? [...sources] : [], faults: [...this.#faults], scopes };
    this.#file.update(stateFile, { atMs: nowMs, process: this.#process, ...content });
  }

  /** The display name of a fault of the last day. */
  nameOf({ check, thing }: FindingId): string | undefined {
    return this.#faults.find((fault) => fault.check === check && fault.thing === thing)?.name;
  }

  /** Records that the process has stopped. */
  close(): void {
    const content = { atMs: this.#updatedAtMs, completeSources: [], faults: [...this.#faults], scopes: this.#scopes };
    if (this.#stateFile !== undefined) this.#file.write(this.#stateFile, content);
    this.#stateFile = undefined;
  }

  #open(stateFile: string, nowMs: number): void {
    this.close();
    this.#stateFile = stateFile;
    const stored = this.#file.read(stateFile, (late) => {
      const keys = new Set(this.#faults.map(findingKey));
      this.#faults = this.#faults.concat(
        recentPart(late, nowMs).faults.filter((fault) => !keys.has(findingKey(fault))),
      );
    });
    this.#faults = stored ? recentPart(stored, nowMs).faults : [];
  }
}
