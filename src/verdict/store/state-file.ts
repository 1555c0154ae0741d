import type { Logger } from 'pino';
import type * as z from 'zod';
import { disk } from '../../archive/disk.ts';
import { replaceFile } from './line-file.ts';
import { FileFailures } from './stored-file.ts';
import { readOrMoveAside, readVersioned } from './versioned-file.ts';

export interface StateFormat<Content> {
  /** Is appended to `expectations.state_file`. */
  readonly suffix: string;
  /** For messages, such as `the history`. */
  readonly name: string;
  readonly schema: z.ZodType<Content>;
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
  readonly #log: Logger;
  readonly #isWriter: boolean;
  #readPath: string | undefined;
  #written: { readonly changeKey: string; readonly atMs: number } | undefined;
  #fingerprint = '';

  /** @param isWriter false for a process that only reads the state. It leaves an unreadable file in place. */
  constructor(format: StateFormat<Content>, log: Logger, isWriter = true) {
    this.#format = format;
    this.#log = log;
    this.#isWriter = isWriter;
    this.failures = new FileFailures(log);
  }

  /** Undefined if the file is missing or unreadable. An unreadable file is moved aside, so that no write replaces it. */
  read(stateFile: string): Content | undefined {
    const path = stateFile + this.#format.suffix;
    this.#readPath = path;
    this.#written = undefined;
    return readOrMoveAside(path, () => readVersioned(path, this.#format.schema), this.#log, this.#isWriter);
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
    const { changeKeyOf, name, serialize = JSON.stringify, suffix } = this.#format;
    const path = stateFile + suffix;
    // After a reload, an unreadable file at the new path is moved aside too.
    if (path !== this.#readPath) this.read(stateFile);
    this.#written = { changeKey: changeKeyOf(content), atMs: content.atMs };
    this.failures.attempt(`write ${name}`, () => replaceFile(path, serialize(content)));
  }
}
