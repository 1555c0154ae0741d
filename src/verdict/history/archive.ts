import type { Logger } from 'pino';
import { deleteCounters, loadCounters, saveCounters } from '../../archive/counter-file.ts';
import { disk } from '../../archive/disk.ts';
import { InstanceRegister } from '../../archive/instance-register.ts';
import { tryAll } from '../../archive/journal.ts';
import { Journals } from '../../archive/journals.ts';
import type { Renames } from '../../archive/renames.ts';
import { UptimeRecorder } from '../../archive/uptime-recorder.ts';
import { UsageReader } from '../../archive/usage-reader.ts';
import { ValueRecorder } from '../../archive/value-recorder.ts';
import { MINUTE_MS } from '../../engine/units.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import type { RangeName } from '../../usage/ring.ts';
import type { Usage } from '../../usage/usage.ts';
import { FileFailures } from '../store/stored-file.ts';
import { IncidentArchive } from './incident-archive.ts';

/** Further damaged files are skipped without a message. */
const MAX_WARNINGS = 100;
/** A power failure costs at most this much of the values and the uptime. */
const CHECKPOINT_MS = 5 * MINUTE_MS;

/** The values, uptime and incidents beside one state file. No error of a file is thrown. */
export class Archive {
  readonly values: ValueRecorder;
  readonly uptime: UptimeRecorder;
  readonly usage: UsageReader;
  readonly incidents: IncidentArchive;
  readonly failures: FileFailures;
  readonly #journals: Journals;
  readonly #register: InstanceRegister;
  readonly #usage: Usage;
  /** The start of the minute of the first result. */
  #startedAtMs: number | undefined;
  /** A file that could not be read must not be replaced. */
  #hasLoadedCounters = false;
  /** The number of the five minutes that have the last checkpoint. */
  #checkpoint: number | undefined;

  constructor(stateFile: string, usage: Usage, log: Logger) {
    const warned = new Set<string>();
    this.#journals = new Journals(stateFile, (file, reason) => {
      if (warned.has(file) || warned.size >= MAX_WARNINGS) return;
      warned.add(file);
      log.warn({ file, reason }, 'skipping records of the archive');
    });
    this.failures = new FileFailures(log);
    this.#register = new InstanceRegister(this.#journals.lasting.folders);
    this.#usage = usage;
    this.values = new ValueRecorder(this.#journals, usage, this.isYoung, this.#writerOf('values'));
    this.uptime = new UptimeRecorder(this.#journals, this.isYoung, this.#writerOf('uptime'));
    const { uptime, values } = this;
    this.usage = new UsageReader({ journals: this.#journals, values, uptime, write: this.#writerOf('usage') });
    this.incidents = new IncidentArchive(this.#journals, this.#writerOf('incidents'));
  }

  /** Whether an instance has been listed for less than a day. */
  readonly isYoung = (name: string): boolean => {
    // A process that does not write never gets to `beginResult`.
    if (this.#startedAtMs === undefined) this.#register.load();
    return this.#register.isYoung(name);
  };

  /** Defined while a page lacks values, because a long range is still being read. */
  pendingRead(range: RangeName): Promise<unknown> | undefined {
    const reads = [this.values.pendingRead(range), this.usage.pendingRead].filter((read) => read !== undefined);
    return reads.length > 0 ? Promise.all(reads) : undefined;
  }

  get renames(): Renames {
    return this.#journals.renames;
  }

  /** Whether some records are left out, because their file cannot be read. */
  get hasFailedReads(): boolean {
    return this.#journals.all.some(({ folders }) => folders.hasFailedReads);
  }

  /** No record is older. Undefined before the first one. */
  get fromMs(): number | undefined {
    return this.#journals.lasting.weeks()[0];
  }

  /**
   * Call it before a result is recorded.
   * @param instances undefined while they cannot be listed
   * @returns the new names of the renamed instances, by their old ones
   */
  beginResult(instances: readonly InstanceFacts[] | undefined, nowMs: number): ReadonlyMap<string, string> {
    if (this.#startedAtMs === undefined) this.failures.attempt('recover the archive', () => this.#recover());
    this.#startedAtMs ??= Math.floor(nowMs / MINUTE_MS) * MINUTE_MS;
    const missed = this.#register.load();
    const listed = instances && new Map(instances.map((instance) => [instanceName(instance), instance.uuid]));
    const found = listed ? this.#register.update(listed, nowMs, this.#startedAtMs) : [];
    const newNames = new Map(found.map(({ from, to }) => [from, to]));
    if (missed.length + found.length === 0) return newNames;
    this.#writerOf('renames')(() => this.renames.add([...missed, ...found], this.isYoung));
    this.#usage.rename(newNames);
    this.uptime.rename(newNames);
    this.values.invalidate();
    // After a crash, an older register would reveal these renames a second time.
    this.#checkpoint = undefined;
    return newNames;
  }

  /** Call it after a result is recorded. */
  endResult(nowMs: number): void {
    const checkpoint = Math.floor(nowMs / CHECKPOINT_MS);
    if (checkpoint === this.#checkpoint) return;
    this.#checkpoint = checkpoint;
    this.#save();
  }

  /** Repeats the reads and writes that have failed. */
  retry(): void {
    if (disk.hang) return;
    this.failures.retry();
    // A write to one file can succeed while records wait for another.
    if (this.failures.messages.length === 0) this.failures.attempt('write the archive', () => this.#flushJournals());
    if (this.hasFailedReads) this.failures.attempt('read the archive', () => this.#retryReads());
  }

  /** Writes the hour that has begun. */
  flush(): void {
    // Another process records the past.
    if (this.#startedAtMs === undefined) return;
    this.values.flush();
    this.uptime.flush();
    this.#save('final');
  }

  #save(kind?: 'final'): void {
    this.failures.attempt('write the checkpoint of the archive', () => {
      const { folders } = this.#journals.lasting;
      // After a crash, readings that are older than the checkpoint would count some usage twice.
      if (this.#hasLoadedCounters) deleteCounters(folders);
      this.values.draft();
      this.uptime.draft();
      tryAll(this.#journals.all, (journal) => journal.checkpoint());
      this.#register.save();
      if (this.#hasLoadedCounters && kind === 'final') saveCounters(folders, this.#usage);
    });
  }

  #recover(): void {
    tryAll(this.#journals.all, (journal) => journal.recover());
    loadCounters(this.#journals.lasting.folders, this.#usage);
    this.#hasLoadedCounters = true;
    this.#invalidate();
  }

  #retryReads(): void {
    tryAll(this.#journals.all, ({ folders }) => folders.retryReads());
    this.#invalidate();
  }

  #invalidate(): void {
    for (const cache of [this.renames, this.values, this.uptime]) cache.invalidate();
  }

  #flushJournals(): void {
    tryAll(this.#journals.all, (journal) => journal.flush());
  }

  #writerOf(part: string): (append: () => void) => void {
    return (append) => this.failures.attempt(`write the archive of ${part}`, append, () => this.#flushJournals());
  }
}
