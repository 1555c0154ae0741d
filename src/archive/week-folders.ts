import { dirname, join } from 'node:path';
import { MIB } from '../engine/limited-file.ts';
import { DAY_MS, WEEK_MS } from '../engine/units.ts';
import { disk, ifExists, isNotFound, readBytes } from './disk.ts';
import { archiveFile, createArchive } from './folder.ts';
import { parseLines, toLines } from './lines.ts';

/** 13 months. */
export const KEPT_MS = 397 * DAY_MS;

/** Each journal has these limits to itself. */
export const archiveLimits = {
  /** Weeks are counted and not compared with the date, so that a wrong clock cannot delete them all. One is spare. */
  weeks: Math.ceil(KEPT_MS / WEEK_MS) + 2,
  bytes: 512 * MIB,
  bytesOfFile: 8 * MIB,
  /** Of the records that wait in memory for the disk. Further ones are lost. */
  pendingBytes: 8 * MIB,
};

/** Monday at 00:00 UTC. The epoch is a Thursday. */
export const startOfWeek = (atMs: number): number => Math.floor((atMs + 3 * DAY_MS) / WEEK_MS) * WEEK_MS - 3 * DAY_MS;

/** Called for a file in which records are skipped. */
export type Warn = (file: string, reason: string) => void;

/** The folders and files of one journal. What cannot be read is neither deleted nor forgotten. */
export class WeekFolders {
  readonly root: string;
  readonly #stateFile: string;
  readonly #warn: Warn;
  readonly #limits: typeof archiveLimits;
  /** The reads that have failed, by path. */
  readonly #failedReads = new Map<string, () => unknown>();
  /** How much can be appended before the size of the folders is measured again. */
  #freeBytes = 0;
  /** The last list, which stays in use while the root cannot be read. */
  #names: readonly string[] = [];

  /** @param subfolder of the archive, or empty */
  constructor(stateFile: string, subfolder: string, warn: Warn, limits: typeof archiveLimits) {
    this.root = archiveFile(stateFile, subfolder);
    this.#stateFile = stateFile;
    this.#warn = warn;
    this.#limits = limits;
  }

  get hasFailedReads(): boolean {
    return this.#failedReads.size > 0;
  }

  /** Repeats the reads that have failed. @throws the first error that remains */
  retryReads(): void {
    for (const [path, read] of this.#failedReads) {
      ifExists(read);
      this.#failedReads.delete(path);
    }
  }

  folderOf(atMs: number): string {
    return join(this.root, new Date(startOfWeek(atMs)).toISOString().slice(0, 10));
  }

  /** The starts of the weeks, oldest first. */
  list(): readonly number[] {
    const list = () => ifExists(() => disk.call('listFolders', this.root)) ?? [];
    this.#names = this.attemptRead(this.root, list) ?? this.#names;
    const dates = this.#names.filter((name) => /^\d{4}-\d\d-\d\d$/.test(name)).sort();
    return dates.map(Date.parse).filter((atMs) => atMs === startOfWeek(atMs));
  }

  /** A missing file has no records. @throws any other error of `Disk` */
  read<T>(file: string): T[] {
    const bytes = ifExists(
      () => readBytes(file, this.#limits.bytesOfFile) ?? this.#warn(file, 'it exceeds its size limit'),
    );
    return bytes ? parseLines(bytes, () => this.#warn(file, 'a line is damaged')) : [];
  }

  /** Replaces a file beside the weeks, or deletes it if there are no records. */
  replace(file: string, records: readonly object[]): void {
    if (records.length === 0) return void disk.call('remove', file);
    this.#createRoot();
    disk.call('replaceDurably', file, toLines(records), dirname(file));
  }

  /** Undefined after an error, which `retryReads` then reports. */
  attemptRead<T>(path: string, read: () => T): T | undefined {
    try {
      return read();
    } catch (error) {
      if (!isNotFound(error)) this.#failedReads.set(path, read);
      return undefined;
    }
  }

  /** Creates the folder of a week, and deletes the oldest one if there are too many. */
  create(nowMs: number): void {
    if (disk.call('exists', this.folderOf(nowMs))) return;
    this.#createRoot();
    disk.call('createFolder', this.folderOf(nowMs));
    const past = this.list().filter((atMs) => atMs <= nowMs);
    for (const atMs of past.slice(0, -this.#limits.weeks)) this.#removeIfReadable(this.folderOf(atMs));
  }

  /** Deletes the oldest weeks if these bytes would exceed the size limit. */
  reserve(bytes: number, nowMs: number): void {
    if (bytes > this.#freeBytes) this.#makeRoom(bytes, nowMs);
    this.#freeBytes -= bytes;
  }

  #createRoot(): void {
    createArchive(this.#stateFile);
    disk.call('createFolder', this.root);
  }

  #makeRoom(neededBytes: number, nowMs: number): void {
    const weeks = this.list().map((atMs) => {
      const folder = this.folderOf(atMs);
      return { folder, bytes: this.attemptRead(folder, () => disk.call('sizeOfFolder', folder)) ?? 0 };
    });
    if (disk.hang) throw disk.hang;
    this.#freeBytes = weeks.reduce((free, { bytes }) => free - bytes, this.#limits.bytes);
    for (const { bytes, folder } of weeks) {
      if (this.#freeBytes >= neededBytes || folder === this.folderOf(nowMs)) continue;
      if (!this.#removeIfReadable(folder)) continue;
      this.#warn(folder, 'it is deleted, because the archive has reached its size limit');
      this.#freeBytes += bytes;
    }
  }

  #removeIfReadable(folder: string): boolean {
    const isReadable = this.attemptRead(folder, () => {
      disk.call('assertReadable', folder);
      return true;
    });
    if (isReadable) disk.call('remove', folder);
    return isReadable === true;
  }
}
