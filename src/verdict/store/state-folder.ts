import type { Logger } from 'pino';
import { disk } from '../../archive/disk.ts';
import type { ExpectationsConfig } from '../../config/expectations.ts';
import { EventList } from '../events/event-list.ts';
import { Expectations, type ExpectationsOptions } from '../expectations/expectations.ts';
import type { Records } from '../records.ts';
import { SeenFaults } from '../silences/acceptances/seen-faults.ts';
import { AcceptanceStore } from '../silences/acceptances/store.ts';
import { PlannedWorkStore } from '../silences/planned-work/file.ts';
import { LastVerdict } from './last-verdict.ts';
import { StateLock } from './state-lock.ts';
import { FileFailures, unreadFiles } from './stored-file.ts';
import type { StoredVerdict } from './verdict-format.ts';

export type StateFolderOptions = Pick<ExpectationsOptions, 'log' | 'writesStateFile' | 'clock'>;

export interface Stores {
  readonly isWriter: boolean;
  readonly expectations: Expectations;
  readonly acceptances: AcceptanceStore;
  readonly plannedWork: PlannedWorkStore;
  readonly seenFaults: SeenFaults;
  readonly verdictFile: LastVerdict;
  readonly events: EventList;
}

/**
 * Opens what is stored beside the state file. It does so again, as after a restart, when the process gains or loses
 * the lock, and when a hang ends that has prevented the first read of a file.
 */
export class StateFolder {
  stores: Stores;
  /** The sender of the weekly report keeps its current errors here, for the checks. */
  readonly weeklyReport: { error?: string | undefined; isSentByOther?: boolean; readonly failures: FileFailures };
  readonly #options: StateFolderOptions;
  readonly #log: Logger;
  readonly #records: Records;
  readonly #lockFailures: FileFailures;
  #config: ExpectationsConfig;
  #lock: StateLock | undefined;

  constructor(config: ExpectationsConfig, records: Records, options: StateFolderOptions) {
    this.#config = config;
    this.#records = records;
    this.#options = options;
    this.#log = options.log;
    this.#lockFailures = new FileFailures(options.log);
    this.weeklyReport = { failures: new FileFailures(options.log) };
    this.#moveLock();
    this.stores = this.#open();
    this.#renewLock();
  }

  /** What is not stored, and why. */
  get errors(): readonly string[] {
    const messages = this.#failures.flatMap(({ messages }) => messages);
    return this.#sharingWarning ? [this.#sharingWarning, ...messages] : messages;
  }

  configure(config: ExpectationsConfig): void {
    const hasMoved = config.state_file !== this.#config.state_file;
    this.#config = config;
    this.stores.expectations.configure(config);
    this.stores.events.storeBeside(config.state_file);
    if (hasMoved) this.#moveLock();
  }

  /**
   * Call it before each update. Follows the lock, and repeats the writes that have failed.
   * @returns the errors that remain, because one slow write is no fault
   */
  refresh(): readonly string[] {
    disk.resume();
    this.#lock?.check();
    if (this.#isWriter && !this.stores.isWriter) this.#log.info('taking over the state folder');
    if (this.#isWriter !== this.stores.isWriter || (unreadFiles.size > 0 && !disk.hang)) this.stores = this.#open();
    for (const failures of this.#failures) failures.retry();
    const { errors } = this;
    this.#renewLock();
    return errors;
  }

  close(lastVerdict: StoredVerdict | undefined): void {
    disk.waitUntilIdle();
    disk.resume();
    this.#lock?.check();
    if (!this.#isWriter || !this.stores.isWriter) return;
    for (const failures of this.#failures) failures.retry();
    if (lastVerdict) this.stores.verdictFile.write(this.#config.state_file, lastVerdict);
    this.stores.seenFaults.close();
    this.#records.close();
    this.stores.expectations.close();
    this.#lock?.release();
  }

  get #isWriter(): boolean {
    return this.#options.writesStateFile && !this.#lock?.other;
  }

  get #sharingWarning(): string | undefined {
    const other = this.#lock?.other;
    return (
      other &&
      `another process (pid ${other.pid} on ${other.host}) uses the same state_file, so this one stores nothing`
    );
  }

  get #failures(): readonly Pick<FileFailures, 'messages' | 'retry'>[] {
    const { acceptances, events, expectations, plannedWork, seenFaults, verdictFile } = this.stores;
    const all = [this.weeklyReport, expectations, this.#records, verdictFile, seenFaults, events, acceptances];
    return [...all.map(({ failures }) => failures), plannedWork.failures, this.#lockFailures];
  }

  #open(): Stores {
    const isWriter = this.#isWriter;
    const isFollower = this.#lock?.other !== undefined;
    if (this.#sharingWarning) this.#log.warn(this.#sharingWarning);
    unreadFiles.clear();
    this.weeklyReport.isSentByOther = isFollower;
    this.#records.reopen(isFollower ? 'follower' : isWriter ? 'writer' : 'command');
    const events = new EventList(this.#log, isWriter);
    events.storeBeside(this.#config.state_file);
    const acceptances = new AcceptanceStore(this.#log, isWriter);
    const plannedWork = new PlannedWorkStore(this.#log);
    // Before the first write, which may hang.
    acceptances.read(this.#config.state_file);
    plannedWork.read(this.#config.state_file, Date.now());
    return {
      isWriter,
      plannedWork,
      events,
      acceptances,
      expectations: new Expectations({ ...this.#options, config: this.#config, writesStateFile: isWriter }),
      seenFaults: new SeenFaults(this.#log),
      verdictFile: new LastVerdict(this.#log, isWriter),
    };
  }

  #moveLock(): void {
    const { state_file } = this.#config;
    this.#lock?.release();
    this.#lock = this.#options.writesStateFile ? new StateLock(state_file) : undefined;
    this.#lock?.check();
  }

  #renewLock(): void {
    this.#lockFailures.attempt('write the lock', () => this.#lock?.renew());
  }
}
