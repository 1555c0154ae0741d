import type { Logger } from 'pino';
import * as z from 'zod';
import { disk } from '../../archive/disk.ts';
import { parseStoredJson } from '../../archive/stored-json.ts';
import { describeError } from '../../engine/errors.ts';
import { FileLimitError } from '../../engine/limited-file.ts';
import { invalidName } from './invalid-files.ts';
import { type FileFailures, readStored } from './stored-file.ts';

const versionSchema = z.object({ version: z.number().default(1) });

class VersionError extends Error {}

/** Any other error says nothing about the content of the file. */
const isInvalidContent = (error: unknown): boolean =>
  [SyntaxError, z.ZodError, VersionError, FileLimitError].some((type) => error instanceof type);

/** Reads a JSON file of version 1. Returns undefined if it does not exist. @throws if it is unreadable, invalid or newer */
export function readVersioned<T>(file: string, schema: z.ZodType<T>): T | undefined {
  if (!disk.call('exists', file)) return undefined;
  const content = parseStoredJson(readStored(file));
  const { version } = versionSchema.parse(content);
  if (version !== 1) throw new VersionError(`it has version ${version}, and this release reads version 1`);
  return schema.parse(content);
}

/** Like `readVersioned`, but renames an invalid or newer file, so that no write replaces it. @throws an error of `Disk` */
export function readOrSetAside<T>(file: string, schema: z.ZodType<T>, user: Omit<FileUser, 'failures'>): T | undefined {
  try {
    return readVersioned(file, schema);
  } catch (error) {
    if (!isInvalidContent(error)) throw error;
    const kept = user.isWriter ? invalidName(file) : undefined;
    if (kept) disk.call('rename', file, kept);
    user.log.warn({ file, kept, reason: describeError(error) }, 'a stored file is invalid: starting without it');
    return undefined;
  }
}

export interface FileFormat<Content> {
  /** For messages, such as `the history`. */
  readonly name: string;
  readonly schema: z.ZodType<Content>;
}

export interface FileUser {
  readonly log: Logger;
  /** False for a process that only reads the state. It leaves an invalid file in place. */
  readonly isWriter: boolean;
  readonly failures: FileFailures;
}

/**
 * A JSON file that is read once, and then replaced as a whole. Only a file that does not exist is empty. One that
 * can't be read stays as it is, and is tried again by `failures.retry`. No method throws.
 */
export class VersionedFile<Content> {
  readonly path: string;
  /** Set while the process doesn't know the content. */
  isUnread = true;
  readonly #format: FileFormat<Content>;
  readonly #user: FileUser;

  constructor(path: string, format: FileFormat<Content>, user: FileUser) {
    this.path = path;
    this.#format = format;
    this.#user = user;
  }

  /**
   * Undefined if the file is missing, invalid or unreadable.
   * @param onLateRead gets the content if a later attempt succeeds
   */
  read(onLateRead?: (content: Content) => void): Content | undefined {
    let content: Content | undefined;
    const read = () => {
      content = readOrSetAside(this.path, this.#format.schema, this.#user);
      this.isUnread = false;
    };
    this.isUnread = true;
    this.#user.failures.attempt(`read ${this.#format.name}`, read, () => {
      read();
      if (content !== undefined) onLateRead?.(content);
    });
    return content;
  }

  /** @returns false if it has not tried, because that would replace content that was never read */
  write(replace: (path: string) => void): boolean {
    if (this.isUnread) return false;
    this.#user.failures.attempt(`write ${this.#format.name}`, () => replace(this.path));
    return true;
  }
}
