import { createHash } from 'node:crypto';
import { existsSync, readFileSync, renameSync } from 'node:fs';
import { join, relative } from 'node:path';
import * as z from 'zod';
import { invalidName } from '../../verdict/store/invalid-files.ts';

export interface ChecksumLocation {
  readonly folder: string;
  /** File in `folder` with the checksums of the last run, by which edits are recognised. */
  readonly checksumFile: string;
}

/** By path. */
const checksumsSchema = z.record(z.string(), z.string());
export type Checksums = Readonly<z.output<typeof checksumsSchema>>;

const pendingSchema = z
  .object({ version: z.literal(1), checksums: checksumsSchema })
  .transform(({ checksums }) => checksums);

/** Has the checksums of the files that a run is about to write. It only remains after an interruption. */
export const pendingFileOf = ({ checksumFile }: ChecksumLocation): string => `${checksumFile}.pending`;

export const checksumOf = (content: string | Buffer): string => createHash('sha256').update(content).digest('hex');
export const checksumOfFile = (file: string) => (existsSync(file) ? checksumOf(readFileSync(file)) : undefined);

/** `checksums` is undefined if the content is invalid. */
function read(file: string, schema: z.ZodType<Checksums>): { readonly file: string; readonly checksums?: Checksums } {
  if (!existsSync(file)) return { file, checksums: {} };
  const text = readFileSync(file, 'utf8').trim();
  try {
    return { file, checksums: schema.parse(JSON.parse(text)) };
  } catch {
    return { file };
  }
}

const readBoth = (location: ChecksumLocation) =>
  [
    read(join(location.folder, location.checksumFile), checksumsSchema),
    read(join(location.folder, pendingFileOf(location)), pendingSchema),
  ] as const;

/** The checksums of the last complete run, and of the files that an interrupted one has written since. */
export function readChecksums(location: ChecksumLocation): Checksums {
  const [complete, pending] = readBoth(location);
  const written = Object.entries(pending.checksums ?? {}).filter(
    ([path, checksum]) => checksumOfFile(join(location.folder, path)) === checksum,
  );
  return { ...complete.checksums, ...Object.fromEntries(written) };
}

/** Whether the file exists, and is as the last run has written it. */
export function isUnedited(location: ChecksumLocation, path: string): boolean {
  const checksum = checksumOfFile(join(location.folder, path));
  return checksum !== undefined && checksum === readChecksums(location)[path];
}

/** The files that an interrupted run wanted to write. */
export const listPending = (location: ChecksumLocation): readonly string[] =>
  Object.keys(readBoth(location)[1].checksums ?? {});

/** @returns the new paths */
export const moveUnreadableAside = (location: ChecksumLocation): readonly string[] =>
  readBoth(location).flatMap(({ checksums, file }) => {
    if (checksums) return [];
    const kept = invalidName(file);
    renameSync(file, kept);
    return [relative(location.folder, kept)];
  });
