import type * as NodeFs from 'node:fs';

/**
 * All access to the state folder. Each write can be repeated, because its caller may have stopped waiting for it.
 *
 * The thread of `Disk` gets this class as text. It must not use anything else of this module, or named inner functions.
 */
export class FileOperations {
  readonly #fs: typeof NodeFs;

  constructor(fs: typeof NodeFs) {
    this.#fs = fs;
  }

  /** Unlike `existsSync`, it throws if it can't tell. */
  exists(file: string): boolean {
    return this.#fs.statSync(file, { throwIfNoEntry: false }) !== undefined;
  }

  /** 0 if the file does not exist. */
  size(file: string): number {
    return this.#fs.statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  }

  /** Changes whenever one of the files does. */
  fingerprint(...files: string[]): string {
    const all = files.map((file) => this.#fs.statSync(file, { throwIfNoEntry: false }));
    return all.map((stats) => `${stats?.ino} ${stats?.size} ${stats?.ctimeMs}`).join();
  }

  /** Empty if the folder does not exist. */
  listNames(folder: string): string[] {
    return this.exists(folder) ? this.#fs.readdirSync(folder) : [];
  }

  listFolders(folder: string): string[] {
    const entries = this.#fs.readdirSync(folder, { withFileTypes: true });
    return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  }

  sizeOfFolder(folder: string): number {
    return this.#fs.readdirSync(folder).reduce((sum, name) => sum + this.size(`${folder}/${name}`), 0);
  }

  /** Undefined if the file is larger, or a device without an end. */
  read(file: string, maxBytes: number): Uint8Array | undefined {
    return this.#withFile(file, this.#fs.constants.O_RDONLY, (descriptor, stats) => {
      if (stats.size > maxBytes) return undefined;
      const bytes = this.#readAt(descriptor, 0, stats.isFile() ? stats.size : maxBytes + 1);
      return bytes.length > maxBytes ? undefined : bytes;
    });
  }

  createFolder(folder: string): void {
    if (this.exists(folder)) return;
    this.#fs.mkdirSync(folder, { mode: 0o700 });
    this.#giveToService(folder);
  }

  rename(file: string, name: string): void {
    this.#fs.renameSync(file, name);
  }

  remove(path: string): void {
    this.#fs.rmSync(path, { recursive: true, force: true });
  }

  /** Replaces a file atomically. After a power failure, it has the old or the new content. */
  replace(file: string, text: string): void {
    const { O_CREAT, O_EXCL, O_WRONLY } = this.#fs.constants;
    // A leftover may belong to another user.
    this.#fs.rmSync(`${file}.new`, { force: true });
    this.#withFile(`${file}.new`, O_WRONLY | O_CREAT | O_EXCL, (descriptor) => {
      this.#fs.writeFileSync(descriptor, text);
      this.#fs.fsyncSync(descriptor);
    });
    this.rename(`${file}.new`, file);
  }

  /** The same, but it has the new content. A repetition does not wait for the disk again. */
  replaceDurably(file: string, text: string, folder: string): void {
    const bytes = Buffer.from(text);
    const stored = this.size(file) === bytes.length && this.read(file, bytes.length);
    if (stored && bytes.equals(stored)) return;
    this.replace(file, text);
    try {
      this.#withFile(folder, this.#fs.constants.O_RDONLY, (descriptor) => this.#fs.fsyncSync(descriptor));
    } catch {
      // Some file systems and Windows cannot sync a directory. Then the old file may remain after a power failure.
    }
  }

  /** Replaces the first `length` bytes, and keeps what another process appends meanwhile. */
  replaceStart(file: string, length: number, text: string): void {
    this.#withFile(file, this.#fs.constants.O_RDONLY, (old) => {
      this.replace(file, text);
      const appended = this.#readAt(old, length, this.#fs.fstatSync(old).size - length);
      if (appended.length > 0) this.appendDurably(file, appended.toString());
    });
  }

  /** Waits until the file or folder is on the disk. Some file systems cannot sync a folder. */
  sync(path: string): void {
    this.#withFile(path, this.#fs.constants.O_RDONLY, (descriptor, stats) => {
      try {
        this.#fs.fsyncSync(descriptor);
      } catch (error) {
        if (!stats.isDirectory()) throw error;
      }
    });
  }

  /** @throws unless each file in the folder can be read */
  assertReadable(folder: string): void {
    for (const name of this.#fs.readdirSync(folder))
      this.#withFile(`${folder}/${name}`, this.#fs.constants.O_RDONLY, (descriptor) => this.#readAt(descriptor, 0, 1));
  }

  /** Appends lines, unless the file ends with them. @returns its new size */
  append(file: string, lines: string): number {
    const { O_APPEND, O_CREAT, O_RDWR } = this.#fs.constants;
    this.#withFile(file, O_RDWR | O_APPEND | O_CREAT, (descriptor, { size }) => this.#add(descriptor, size, lines));
    return this.size(file);
  }

  appendDurably(file: string, lines: string): void {
    const { O_APPEND, O_CREAT, O_RDWR } = this.#fs.constants;
    this.#withFile(file, O_RDWR | O_APPEND | O_CREAT, (descriptor, { size }) => {
      if (this.#add(descriptor, size, lines)) this.#fs.fsyncSync(descriptor);
    });
  }

  /** If run as root, gives a new file the owner of the file that it is named after, or else that of its folder. */
  #giveToService(path: string): void {
    if (process.getuid?.() !== 0 || this.#fs.lstatSync(path).uid !== 0) return;
    const nameStart = path.lastIndexOf('/') + 1;
    const models: string[] = [];
    // `state.json.verdict.new` is named after `state.json.verdict`, and that after `state.json`.
    for (let end = path.lastIndexOf('.'); end > nameStart; end = path.lastIndexOf('.', end - 1))
      models.push(path.slice(0, end));
    for (const model of [...models, `${path.slice(0, nameStart)}.`]) {
      const stats = this.#fs.lstatSync(model, { throwIfNoEntry: false });
      if (!stats || stats.uid === 0) continue;
      try {
        this.#fs.lchownSync(path, stats.uid, stats.gid);
      } catch {
        // The root user of a container can lack this capability. It then is the service.
      }
      return;
    }
  }

  #add(descriptor: number, size: number, lines: string): boolean {
    const length = Math.min(size, Buffer.byteLength(lines) + 1);
    const end = `\n${this.#readAt(descriptor, size - length, length)}`;
    if (end.endsWith(`\n${lines}`)) return false;
    // A full disk or an editor can leave the last line without its end.
    this.#fs.writeFileSync(descriptor, end.endsWith('\n') ? lines : `\n${lines}`);
    return true;
  }

  #readAt(descriptor: number, position: number, length: number): Buffer {
    // Not from Node's pool, whose memory cannot move to another thread.
    const bytes = Buffer.allocUnsafeSlow(Math.max(0, length));
    let total = 0;
    for (let count = 1; count > 0 && total < length; total += count)
      count = this.#fs.readSync(descriptor, bytes, total, length - total, position + total);
    return bytes.subarray(0, total);
  }

  #withFile<T>(file: string, flags: number, use: (descriptor: number, stats: NodeFs.Stats) => T): T {
    const { O_CREAT, O_NOFOLLOW, O_NONBLOCK } = this.#fs.constants;
    const isWrite = (flags & O_CREAT) !== 0;
    // Opening a pipe would block forever. Root must not write through a link that the user of the service has created.
    const descriptor = this.#fs.openSync(file, flags | O_NONBLOCK | (isWrite ? O_NOFOLLOW : 0), 0o600);
    try {
      const stats = this.#fs.fstatSync(descriptor);
      if (stats.isFIFO()) throw new Error(`${file} is a pipe`);
      if (isWrite) this.#giveToService(file);
      return use(descriptor, stats);
    } finally {
      this.#fs.closeSync(descriptor);
    }
  }
}
