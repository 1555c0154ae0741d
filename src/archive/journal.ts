import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { describeError } from '../engine/errors.ts';
import { MIB } from '../engine/limited-file.ts';
import { DAY_MS, WEEK_MS } from '../engine/units.ts';
import type { Period } from './calendar.ts';
import { disk, isNotFound, readBytes } from './disk.ts';
import { archiveFile, createArchive } from './folder.ts';
import { parseStoredJson } from './stored-json.ts';

const ALWAYS: Period = { fromMs: 0, toMs: Number.POSITIVE_INFINITY };
/** 13 months. */
export const KEPT_MS = 397 * DAY_MS;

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

export const checksumOf = (text: string | Buffer): string => crc32(text).toString(16).padStart(8, '0');

function toLine(record: object): string {
  const json = JSON.stringify(record);
  return `["${checksumOf(json)}",${json}]\n`;
}

/** Undefined for a line that is cut or changed. */
function parseLine(line: Buffer): unknown {
  // A power failure can leave zeros before a line, and an editor a byte order mark.
  const start = line.indexOf(0x5b);
  const json = line.subarray(start + '["01234567",'.length, line.lastIndexOf(0x5d));
  const isIntact = json.length > 0 && line.toString('latin1', start + 2, start + 10) === checksumOf(json);
  return isIntact ? parseStoredJson(json.toString()) : undefined;
}

interface Pending {
  readonly atMs: number;
  readonly file: string;
  readonly lines: string;
}

/** Files of records in one folder per week. They are only appended to, and only whole weeks are deleted. */
export class Journal {
  /** Set when a hang makes a read incomplete. */
  hasMissedReads = false;
  readonly #stateFile: string;
  readonly #warn: (file: string, reason: string) => void;
  readonly #limits: typeof archiveLimits;
  /** By name: the file and its size after the last append. */
  readonly #ends = new Map<string, string>();
  /** How much can be appended before the size of the archive is measured again. */
  #freeBytes = 0;
  readonly #pending: Pending[] = [];
  /** The last list, which stays in use during a hang. */
  #folders: readonly string[] = [];

  /** @param warn called for a file in which records are skipped */
  constructor(stateFile: string, warn: (file: string, reason: string) => void, limits = archiveLimits) {
    this.#stateFile = stateFile;
    this.#warn = warn;
    this.#limits = limits;
  }

  /**
   * @param create returns the records. It learns whether they directly follow the previous ones of this name.
   * @throws an error of `Disk`. The records then wait for `flush`, and `read` includes them.
   */
  append(name: string, atMs: number, create: (isContinued: boolean) => readonly object[]): void {
    const file = this.#fileOf(name, atMs);
    const lines = create(this.#isContinued(name, file)).map(toLine).join('');
    this.#ends.delete(name);
    const added = { atMs, file, lines };
    try {
      this.#flushFile(file);
      this.#ends.set(name, `${file} ${this.#write(added)}`);
    } catch (error) {
      const pendingBytes = this.#pending.reduce((sum, one) => sum + one.lines.length, lines.length);
      if (pendingBytes <= this.#limits.pendingBytes) this.#pending.push(added);
      else this.#warn(file, 'too many records wait for the disk');
      throw error;
    }
  }

  /** Writes the records that wait. @throws the first error, after it has tried all files */
  flush(): void {
    const errors: unknown[] = [];
    for (const file of new Set(this.#pending.map(({ file }) => file)))
      try {
        this.#flushFile(file);
      } catch (error) {
        errors.push(error);
      }
    if (errors.length > 0) throw errors[0];
  }

  /** The intact records of the week of `atMs`. Their checksums prove that `append` has written them. Never throws. */
  read<T>(name: string, atMs: number): T[] {
    const [file, records] = [this.#fileOf(name, atMs), [] as T[]];
    const pending = this.#pending.filter((one) => one.file === file).map(({ lines }) => Buffer.from(lines));
    try {
      for (const bytes of [this.#readFile(file), ...pending])
        for (let start = 0, end = 0; start < bytes.length; start = end) {
          end = bytes.indexOf(0x0a, start) + 1 || bytes.length;
          if (end - start <= '\r\n'.length) continue;
          const record = parseLine(bytes.subarray(start, end));
          if (record) records.push(record as T);
          else this.#warn(file, 'a line is damaged');
        }
    } catch (error) {
      this.#warn(file, describeError(error));
    }
    return records;
  }

  /** The starts of the weeks that have records and touch the period, oldest first. */
  weeks({ fromMs, toMs }: Period = ALWAYS): readonly number[] {
    const all = new Set([...this.#storedWeeks(), ...this.#pending.map(({ atMs }) => startOfWeek(atMs))]);
    return [...all].filter((atMs) => atMs < toMs && atMs + WEEK_MS > fromMs).sort((a, b) => a - b);
  }

  #storedWeeks(): readonly number[] {
    try {
      this.#folders = disk.call('listFolders', archiveFile(this.#stateFile, ''));
    } catch {
      // The next append reports a folder that exists and cannot be used.
      if (disk.hang) this.hasMissedReads = true;
      else this.#folders = [];
    }
    const dates = this.#folders.filter((name) => /^\d{4}-\d\d-\d\d$/.test(name)).sort();
    return dates.map(Date.parse).filter((atMs) => atMs === startOfWeek(atMs));
  }

  #readFile(file: string): Buffer {
    try {
      const bytes = readBytes(file, this.#limits.bytesOfFile);
      if (bytes) return bytes;
      this.#warn(file, 'it exceeds its size limit');
    } catch (error) {
      if (disk.hang) this.hasMissedReads = true;
      else if (!isNotFound(error)) this.#warn(file, describeError(error));
    }
    return Buffer.alloc(0);
  }

  #isContinued(name: string, file: string): boolean {
    try {
      return this.#ends.get(name) === `${file} ${disk.call('size', file)}`;
    } catch {
      return false;
    }
  }

  #flushFile(file: string): void {
    for (const one of this.#pending.filter((other) => other.file === file)) {
      this.#write(one);
      this.#pending.splice(this.#pending.indexOf(one), 1);
    }
  }

  /** @returns the new size, or undefined if the file is full */
  #write({ atMs, file, lines }: Pending): number | undefined {
    const size = disk.call('size', file);
    const bytes = Buffer.byteLength(lines);
    if (size + bytes > this.#limits.bytesOfFile) return void this.#warn(file, 'it has reached its size limit');
    if (size === 0 && !disk.call('exists', this.#folderOf(atMs))) {
      createArchive(this.#stateFile);
      disk.call('createFolder', this.#folderOf(atMs));
      this.#deleteOldWeeks(atMs);
    }
    if (bytes > this.#freeBytes) this.#makeRoom(bytes, atMs);
    const newSize = disk.call('append', file, lines);
    this.#freeBytes -= bytes;
    return newSize;
  }

  #folderOf(atMs: number): string {
    return archiveFile(this.#stateFile, new Date(startOfWeek(atMs)).toISOString().slice(0, 10));
  }

  #fileOf(name: string, atMs: number): string {
    return join(this.#folderOf(atMs), `${name}.v1.jsonl`);
  }

  #deleteOldWeeks(nowMs: number): void {
    const past = this.#storedWeeks().filter((atMs) => atMs <= nowMs);
    for (const atMs of past.slice(0, -this.#limits.weeks)) disk.call('remove', this.#folderOf(atMs));
  }

  #makeRoom(neededBytes: number, nowMs: number): void {
    const weeks = this.#storedWeeks().map((atMs) => {
      const folder = this.#folderOf(atMs);
      return { folder, bytes: disk.call('sizeOfFolder', folder) };
    });
    this.#freeBytes = weeks.reduce((free, { bytes }) => free - bytes, this.#limits.bytes);
    for (const { bytes, folder } of weeks) {
      if (this.#freeBytes >= neededBytes || folder === this.#folderOf(nowMs)) continue;
      this.#warn(folder, 'it is deleted, because the archive has reached its size limit');
      disk.call('remove', folder);
      this.#freeBytes += bytes;
    }
  }
}
