import type { Logger } from 'pino';
import { disk } from '../../archive/disk.ts';
import { FileFailures } from './stored-file.ts';
import { type FileFormat, type FileUser, readVersioned, VersionedFile } from './versioned-file.ts';

export interface StateFormat<Content> extends FileFormat<Content> {
  /** Is appended to `expectations.state_file`. */
  readonly suffix: string;
  /** The default is `JSON.stringify`. */
  readonly serialize?: (content: Content) => string;
  /** The part of the content whose change is written at once. */
  readonly changeKeyOf: (content: Content) => string;
  /** The longest time for which all other changes stay unwritten. */
  readonly intervalMsOf: (content: Content) => number;
}

/** A JSON file beside the state file, which is replaced when its content has changed or a write is due. No method throws. */
export class StateFile<Content extends { readonly atMs: number }> {
  readonly failures: FileFailures;
  readonly #format: StateFormat<Content>;
  readonly #user: FileUser;
  #file: VersionedFile<Content> | undefined;
  #written: { readonly changeKey: string; readonly atMs: number } | undefined;
  #fingerprint = '';

  constructor(format: StateFormat<Content>, log: Logger, isWriter = true) {
    this.#format = format;
    this.failures = new FileFailures(log);
    this.#user = { log, isWriter, failures: this.failures };
  }

  /** See `VersionedFile.read`. */
  read(stateFile: string, onLateRead?: (content: Content) => void): Content | undefined {
    this.#file = new VersionedFile(stateFile + this.#format.suffix, this.#format, this.#user);
    this.#written = undefined;
    return this.#file.read(onLateRead);
  }

  /** Reads what another process writes. Undefined if that has not changed. */
  readIfChanged(stateFile: string): Content | undefined {
    const { name, schema, suffix } = this.#format;
    let content: Content | undefined;
    this.failures.attempt(`read ${name}`, () => {
      const fingerprint = disk.call('fingerprint', stateFile + suffix);
      if (fingerprint !== this.#fingerprint) content = readVersioned(stateFile + suffix, schema);
      this.#fingerprint = fingerprint;
    });
    return content;
  }

  /** Writes the content if it has changed, or if its interval has passed. */
  update(stateFile: string, content: Content): void {
    const { changeKeyOf, intervalMsOf } = this.#format;
    const isCurrent =
      this.#written?.changeKey === changeKeyOf(content) &&
      Math.abs(content.atMs - this.#written.atMs) < intervalMsOf(content);
    if (!isCurrent) this.write(stateFile, content);
  }

  write(stateFile: string, content: Content): void {
    const { changeKeyOf, serialize = JSON.stringify, suffix } = this.#format;
    // After a reload, the file at the new path may be unreadable or invalid too.
    if (stateFile + suffix !== this.#file?.path) this.read(stateFile);
    if (this.#file?.write((path) => disk.call('replace', path, serialize(content))))
      this.#written = { changeKey: changeKeyOf(content), atMs: content.atMs };
  }
}
