import { dirname } from 'node:path';
import type { Logger } from 'pino';
import { disk } from '../../archive/disk.ts';
import type { StateProblems } from '../../checks/framework/check.ts';
import { EventList } from '../events/event-list.ts';
import { Expectations, type ExpectationsOptions } from '../expectations/expectations.ts';
import type { Records } from '../records.ts';
import type { EvaluatorSettings } from '../settings.ts';
import { SeenFaults } from '../silences/acceptances/seen-faults.ts';
import { AcceptanceStore } from '../silences/acceptances/store.ts';
import { PlannedWorkStore } from '../silences/planned-work/file.ts';
import { type InvalidFile, listInvalidFiles } from './invalid-files.ts';
import { LastVerdict } from './last-verdict.ts';
import { StateLock } from './state-lock.ts';
import { FileFailures } from './stored-file.ts';
import type { StoredVerdict } from './verdict-format.ts';

export interface StateFolderOptions extends Pick<ExpectationsOptions, 'log' | 'writesStateFile' | 'clock'> {
  /** The only folder that is created. A configured one that is missing may be a disk that is not mounted. */
  readonly defaultFolder?: string | undefined;
}

type Settings = Pick<EvaluatorSettings, 'digests' | 'expectations'>;

export interface Stores {
  readonly isWriter: boolean;
  readonly expectations: Expectations;
  readonly acceptances: AcceptanceStore;
  readonly plannedWork: PlannedWorkStore;
  readonly seenFaults: SeenFaults;
  readonly verdictFile: LastVerdict;
  readonly events: EventList;
}

/** Opens what is stored beside the state file. It does so again, as after a restart, when the process gains or loses the lock. */
export class StateFolder {
  stores: Stores;
  /** The sender of the weekly report keeps its current errors here, for the checks. */
  readonly weeklyReport: { error?: string | undefined; isSentByOther?: boolean; readonly failures: FileFailures };
  readonly #options: StateFolderOptions;
  readonly #log: Logger;
  readonly #records: Records;
  readonly #folderFailures: FileFailures;
  #settings: Settings;
  #lock: StateLock | undefined;
  #invalidFiles: readonly InvalidFile[] = [];
  /** Stays when the invalid file is deleted. */
  #memoryLostAtMs: number | undefined;

  constructor(settings: Settings, records: Records, options: StateFolderOptions) {
    this.#settings = settings;
    this.#records = records;
    this.#options = options;
    this.#log = options.log;
    this.#folderFailures = new FileFailures(options.log);
    this.weeklyReport = { failures: new FileFailures(options.log) };
    this.#moveLock();
    this.stores = this.#open();
    this.#findInvalidFiles();
    this.#renewLock();
  }

  /** What is not read or stored, and why. */
  get problems(): StateProblems {
    const messages = this.#failures.flatMap(({ messages }) => messages);
    return {
      stateErrors: this.#sharingWarning ? [this.#sharingWarning, ...messages] : messages,
      invalidStateFiles: this.#invalidFiles.map(({ path }) => path),
      memoryLostAtMs: this.#memoryLostAtMs,
    };
  }

  /** The checks may miss a fault of an earlier process that began before this time, because its memory is lacking. */
  get lacksMemoryBeforeMs(): number {
    const { events, expectations } = this.stores;
    return events.isUnread || expectations.isUnread ? Infinity : (this.#lastLossAtMs ?? -Infinity);
  }

  configure(settings: Settings): void {
    const hasMoved = settings.expectations.state_file !== this.#stateFile;
    this.#settings = settings;
    this.stores.expectations.configure(settings.expectations);
    this.stores.events.storeBeside(this.#stateFile);
    if (hasMoved) this.#moveLock();
  }

  /**
   * Call it before each update. Follows the lock, and repeats the reads and writes that have failed.
   * @returns the problems that remain, because one slow write is no fault
   */
  refresh(): StateProblems {
    disk.resume();
    this.#lock?.check();
    if (this.#isWriter && !this.stores.isWriter) this.#log.info('taking over the state folder');
    if (this.#isWriter !== this.stores.isWriter) this.stores = this.#open();
    for (const failures of this.#failures) failures.retry();
    this.#findInvalidFiles();
    const { problems } = this;
    this.#renewLock();
    return problems;
  }

  close(lastVerdict: StoredVerdict | undefined): void {
    disk.waitUntilIdle();
    disk.resume();
    this.#lock?.check();
    if (!this.#isWriter || !this.stores.isWriter) return;
    for (const failures of this.#failures) failures.retry();
    if (lastVerdict) this.stores.verdictFile.write(this.#stateFile, lastVerdict);
    this.stores.seenFaults.close();
    this.#records.close();
    this.stores.expectations.close();
    this.#lock?.release();
  }

  get #isWriter(): boolean {
    return this.#options.writesStateFile && !this.#lock?.other;
  }

  get #stateFile(): string {
    return this.#settings.expectations.state_file;
  }

  get #setup(): string {
    return Object.values(this.#settings.digests).join();
  }

  get #lastLossAtMs(): number | undefined {
    const times = this.#invalidFiles.filter(({ isMemory }) => isMemory).map(({ setAsideAtMs }) => setAsideAtMs);
    return times.length === 0 ? undefined : Math.max(...times);
  }

  /** A replica stores the same as this process would, so that is no fault. */
  get #sharingWarning(): string | undefined {
    const other = this.#lock?.other;
    if (!other || other.setup === this.#setup) return undefined;
    return `another process (pid ${other.pid} on ${other.host}) uses the same state_file for other sources, so this one stores nothing`;
  }

  get #failures(): readonly Pick<FileFailures, 'messages' | 'retry'>[] {
    const { acceptances, events, expectations, plannedWork, seenFaults, verdictFile } = this.stores;
    const all = [this.weeklyReport, expectations, this.#records, verdictFile, seenFaults, events, acceptances];
    // The folder comes first, because the other writes need it.
    return [this.#folderFailures, ...all.map(({ failures }) => failures), plannedWork.failures];
  }

  #open(): Stores {
    const isWriter = this.#isWriter;
    const isFollower = this.#lock?.other !== undefined;
    if (this.#sharingWarning) this.#log.warn(this.#sharingWarning);
    else if (isFollower) this.#log.info({ holder: this.#lock?.other?.pid }, 'another replica writes the state folder');
    this.weeklyReport.isSentByOther = isFollower;
    this.#records.reopen(isFollower ? 'follower' : isWriter ? 'writer' : 'command');
    const events = new EventList(this.#log, isWriter);
    events.storeBeside(this.#stateFile);
    const acceptances = new AcceptanceStore(this.#log, isWriter);
    const plannedWork = new PlannedWorkStore(this.#log);
    // Before the first write, which may hang.
    acceptances.read(this.#stateFile);
    plannedWork.read(this.#stateFile, Date.now());
    return {
      isWriter,
      plannedWork,
      events,
      acceptances,
      expectations: new Expectations({
        ...this.#options,
        config: this.#settings.expectations,
        writesStateFile: isWriter,
      }),
      seenFaults: new SeenFaults(this.#log),
      verdictFile: new LastVerdict(this.#log, isWriter),
    };
  }

  #findInvalidFiles(): void {
    this.#folderFailures.attempt('list the stored files', () => {
      this.#invalidFiles = listInvalidFiles(this.#stateFile);
      this.#memoryLostAtMs = this.#lastLossAtMs ?? this.#memoryLostAtMs;
    });
  }

  #moveLock(): void {
    this.#lock?.release();
    this.#lock = this.#options.writesStateFile ? new StateLock(this.#stateFile) : undefined;
    this.#lock?.check();
  }

  #renewLock(): void {
    this.#folderFailures.attempt('create the state folder or its lock', () => {
      const folder = dirname(this.#stateFile);
      if (this.#lock && folder === this.#options.defaultFolder) disk.call('createFolder', folder);
      this.#lock?.renew(this.#setup);
    });
  }
}
