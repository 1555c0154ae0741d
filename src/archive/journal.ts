import { dirname, join } from 'node:path';
import { WEEK_MS } from '../engine/units.ts';
import type { Period } from './calendar.ts';
import { disk, ifExists } from './disk.ts';
import { parseLines, toLines } from './lines.ts';
import { archiveLimits, startOfWeek, type Warn, WeekFolders } from './week-folders.ts';

const ALWAYS: Period = { fromMs: 0, toMs: Number.POSITIVE_INFINITY };

interface Pending {
  readonly atMs: number;
  readonly file: string;
  readonly lines: string;
}

/** The records that would be appended to a file if its open row ended now. */
interface Draft extends Period {
  readonly name: string;
  readonly records: readonly object[];
}

/** Files of records in one folder per week. They are only appended to, and only whole weeks are deleted. */
export class Journal {
  readonly folders: WeekFolders;
  readonly #warn: Warn;
  readonly #limits: typeof archiveLimits;
  readonly #draftFile: string;
  /** By name: the file and its size after the last append. */
  readonly #ends = new Map<string, string>();
  readonly #pending: Pending[] = [];
  /** The files and folders that have changed since the last checkpoint. */
  readonly #unsynced = new Set<string>();
  readonly #drafts: Draft[] = [];
  #isRecovered = false;

  /** @param subfolder of the archive */
  constructor(stateFile: string, warn: Warn, limits = archiveLimits, subfolder = '') {
    this.folders = new WeekFolders(stateFile, subfolder, warn, limits);
    this.#warn = warn;
    this.#limits = limits;
    this.#draftFile = join(this.folders.root, 'open.v1.jsonl');
  }

  /**
   * @param create returns the records. It learns whether they directly follow the previous ones of this name.
   * @throws an error of `Disk`. The records then wait for `flush`, and `read` includes them.
   */
  append(name: string, atMs: number, create: (isContinued: boolean) => readonly object[]): void {
    const file = this.#fileOf(name, atMs);
    const lines = toLines(create(this.#isContinued(name, file)));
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

  /** Like `append`, for a row that has not ended. The next checkpoint stores it, and only a crash appends it. */
  draft(name: string, { fromMs, toMs }: Period, create: (isContinued: boolean) => readonly object[]): void {
    const records = create(this.#isContinued(name, this.#fileOf(name, fromMs)));
    this.#drafts.push({ name, fromMs, toMs, records });
  }

  /** Makes the appended records and the drafts since the last call survive a power failure. @throws an error of `Disk` */
  checkpoint(): void {
    const drafts = this.#drafts.splice(0);
    this.recover();
    // The earlier drafts are the only durable copy of these rows, and the new ones need their headers.
    for (const path of this.#unsynced) {
      ifExists(() => disk.call('sync', path));
      this.#unsynced.delete(path);
    }
    this.folders.replace(this.#draftFile, drafts);
  }

  /** Appends the drafts of an earlier process, once. @throws an error of `Disk` */
  recover(): void {
    if (this.#isRecovered) return;
    for (const { fromMs, name, records, toMs } of this.folders.read<Draft>(this.#draftFile)) {
      const file = this.#fileOf(name, fromMs);
      const rows = this.folders.read<Partial<Period>>(file);
      // The crash can come between the end of a row and the next checkpoint.
      if (rows.some((row) => row.fromMs === fromMs && (row.toMs ?? 0) >= toMs)) continue;
      this.#write({ atMs: fromMs, file, lines: toLines(records) });
    }
    this.#isRecovered = true;
  }

  /** Writes the records that wait. @throws the first error, after it has tried all files */
  flush(): void {
    tryAll(new Set(this.#pending.map(({ file }) => file)), (file) => this.#flushFile(file));
  }

  /** The intact records of the week of `atMs`. Never throws; `folders` keeps the error. */
  read<T>(name: string, atMs: number): T[] {
    const file = this.#fileOf(name, atMs);
    const stored = this.folders.attemptRead(file, () => this.folders.read<T>(file)) ?? [];
    const pending = this.#pending.filter((one) => one.file === file).map(({ lines }) => lines);
    return stored.concat(parseLines<T>(Buffer.from(pending.join('')), () => undefined));
  }

  /** The starts of the weeks that have records and touch the period, oldest first. */
  weeks({ fromMs, toMs }: Period = ALWAYS): readonly number[] {
    const all = new Set([...this.folders.list(), ...this.#pending.map(({ atMs }) => startOfWeek(atMs))]);
    return [...all].filter((atMs) => atMs < toMs && atMs + WEEK_MS > fromMs).sort((a, b) => a - b);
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
    if (size === 0) this.folders.create(atMs);
    this.folders.reserve(bytes, atMs);
    const newSize = disk.call('append', file, lines);
    this.#unsynced.add(file);
    if (size === 0) this.#unsynced.add(dirname(file));
    return newSize;
  }

  #fileOf(name: string, atMs: number): string {
    return join(this.folders.folderOf(atMs), `${name}.v1.jsonl`);
  }
}

/** @throws the first error, after it has tried all items */
export function tryAll<T>(items: Iterable<T>, run: (item: T) => void): void {
  const errors: unknown[] = [];
  for (const item of items)
    try {
      run(item);
    } catch (error) {
      errors.push(error);
    }
  if (errors.length > 0) throw errors[0];
}
