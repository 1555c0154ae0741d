import type { Logger } from 'pino';
import * as z from 'zod';
import { disk } from '../../archive/disk.ts';
import { parseStoredJson } from '../../archive/stored-json.ts';
import { describeError } from '../../engine/errors.ts';
import { readStored, unreadFiles } from './stored-file.ts';

const versionSchema = z.object({ version: z.number().default(1) });

/** Reads a JSON file of version 1. Returns undefined if it does not exist. @throws if it is invalid or newer */
export function readVersioned<T>(file: string, schema: z.ZodType<T>): T | undefined {
  if (!disk.call('exists', file)) return undefined;
  const content = parseStoredJson(readStored(file));
  const { version } = versionSchema.parse(content);
  if (version !== 1) throw new Error(`it has version ${version}, and this release reads version 1`);
  return schema.parse(content);
}

export const unreadableName = (file: string): string =>
  `${file}.unreadable-${new Date().toISOString().replaceAll(':', '')}`;

/**
 * Returns the result of `read`. If that throws, logs the file and renames it, so that no write replaces it.
 * @param isWriter false for commands that only read the state; they leave the file in place
 */
export function readOrMoveAside<T>(file: string, read: () => T, log: Logger, isWriter = true): T | undefined {
  try {
    return read();
  } catch (error) {
    if (disk.hang) return void unreadFiles.add(file);
    const kept = isWriter ? moveAside(file) : undefined;
    log.warn({ file, kept, reason: describeError(error) }, 'a stored file cannot be read: starting without it');
    return undefined;
  }
}

/** Returns undefined if the file cannot be renamed. Such a file cannot be replaced either. */
function moveAside(file: string): string | undefined {
  try {
    const name = unreadableName(file);
    disk.call('rename', file, name);
    return name;
  } catch {
    return undefined;
  }
}
