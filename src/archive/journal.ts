import { appendFileSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { DAY_MS } from '../checks/units.ts';
import { describeError } from '../engine/errors.ts';
import { MIB } from '../engine/limited-file.ts';
import type { Period } from './calendar.ts';
import { archiveFile, createArchive } from './folder.ts';

const WEEK_MS = 7 * DAY_MS;
const ALWAYS: Period = { fromMs: 0, toMs: Number.POSITIVE_INFINITY };
/** 13 months. */
export const KEPT_MS = 397 * DAY_MS;

export const archiveLimits = {
  /** Weeks are counted and not compared with the date, so that a wrong clock cannot delete them all. One is spare. */
  weeks: Math.ceil(KEPT_MS / WEEK_MS) + 2,
  bytes: 512 * MIB,
  bytesOfFile: 8 * MIB,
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
  return isIntact ? JSON.parse(json.toString()) : undefined;
}

const sizeOf = (file: string): number => statSync(file, { throwIfNoEntry: false })?.size ?? 0;

/** Files of records in one folder per week. They are only appended to, and only whole weeks are deleted. */
export class Journal {
  readonly #stateFile: string;
  readonly #warn: (file: string, reason: string) => void;
  readonly #limits: typeof archiveLimits;
  /** By name: the file and its size after the last append. */
  readonly #ends = new Map<string, string>();
  /** How much can be appended before the size of the archive is measured again. */
  #freeBytes = 0;

  /** @param warn called for a file in which records are skipped */
  constructor(stateFile: string, warn: (file: string, reason: string) => void, limits = archiveLimits) {
    this.#stateFile = stateFile;
    this.#warn = warn;
    this.#limits = limits;
  }

  /**
   * @param create returns the records. It learns whether they directly follow the previous ones of this name.
   * @throws an error of the system
   */
  append(name: string, atMs: number, create: (isContinued: boolean) => readonly object[]): void {
    const file = this.#fileOf(name, atMs);
    const size = sizeOf(file);
    const isContinued = this.#ends.get(name) === `${file} ${size}`;
    this.#ends.delete(name);
    // The last line may lack its end.
    const bytes = Buffer.from((isContinued || size === 0 ? '' : '\n') + create(isContinued).map(toLine).join(''));
    if (size + bytes.length > this.#limits.bytesOfFile) return void this.#warn(file, 'it has reached its size limit');
    if (size === 0) createArchive(this.#stateFile);
    const isNewWeek = size === 0 && mkdirSync(this.#folderOf(atMs), { recursive: true, mode: 0o700 }) !== undefined;
    if (isNewWeek) this.#deleteOldWeeks(atMs);
    if (bytes.length > this.#freeBytes) this.#makeRoom(bytes.length, atMs);
    this.#freeBytes -= bytes.length;
    appendFileSync(file, bytes, { mode: 0o600 });
    this.#ends.set(name, `${file} ${size + bytes.length}`);
  }

  /** The intact records of the week of `atMs`. Their checksums prove that `append` has written them. Never throws. */
  read<T>(name: string, atMs: number): T[] {
    const [file, records] = [this.#fileOf(name, atMs), [] as T[]];
    try {
      const size = sizeOf(file);
      if (size > this.#limits.bytesOfFile) throw new Error('it exceeds its size limit');
      const bytes = size === 0 ? Buffer.alloc(0) : readFileSync(file);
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

  /** The starts of the weeks that have a folder and touch the period, oldest first. */
  weeks({ fromMs, toMs }: Period = ALWAYS): readonly number[] {
    try {
      return readdirSync(archiveFile(this.#stateFile, ''), { withFileTypes: true })
        .flatMap((entry) => (entry.isDirectory() && /^\d{4}-\d\d-\d\d$/.test(entry.name) ? Date.parse(entry.name) : []))
        .filter((atMs) => atMs === startOfWeek(atMs) && atMs < toMs && atMs + WEEK_MS > fromMs)
        .sort((a, b) => a - b);
    } catch {
      // The next append reports a folder that exists and cannot be used.
      return [];
    }
  }

  #folderOf(atMs: number): string {
    return archiveFile(this.#stateFile, new Date(startOfWeek(atMs)).toISOString().slice(0, 10));
  }

  #fileOf(name: string, atMs: number): string {
    return join(this.#folderOf(atMs), `${name}.v1.jsonl`);
  }

  #deleteOldWeeks(nowMs: number): void {
    const past = this.weeks().filter((atMs) => atMs <= nowMs);
    for (const atMs of past.slice(0, -this.#limits.weeks)) rmSync(this.#folderOf(atMs), { recursive: true });
  }

  #makeRoom(neededBytes: number, nowMs: number): void {
    const weeks = this.weeks().map((atMs) => {
      const folder = this.#folderOf(atMs);
      return { folder, bytes: readdirSync(folder).reduce((sum, name) => sum + sizeOf(join(folder, name)), 0) };
    });
    this.#freeBytes = weeks.reduce((free, { bytes }) => free - bytes, this.#limits.bytes);
    for (const { bytes, folder } of weeks) {
      if (this.#freeBytes >= neededBytes || folder === this.#folderOf(nowMs)) continue;
      this.#warn(folder, 'it is deleted, because the archive has reached its size limit');
      rmSync(folder, { recursive: true });
      this.#freeBytes += bytes;
    }
  }
}
