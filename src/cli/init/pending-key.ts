import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { describeError } from '../../engine/errors.ts';
import { uniqueBy } from '../../engine/lists.ts';
import { readText } from '../../protocols/text-file.ts';
import { shortFingerprint } from '../../protocols/tls/fingerprint.ts';
import type { Identity } from '../../protocols/tls/identity.ts';
import { print } from '../print.ts';
import { printable } from '../printable.ts';
import { replaceFile } from '../replace-file.ts';
import { keepAsOld } from './files.ts';
import { type Client, fingerprintOf } from './keys/client.ts';
import { deleteKeys } from './keys/key-files.ts';
import { describeRemoval, removeKeys } from './keys/trust-store.ts';
import type { LxdAccess } from './lxd-access.ts';

const identity = z.object({ certificate: z.string(), key: z.string() });

const schema = z.object({
  version: z.literal(1),
  endpoint: z.string(),
  /** SHA-256 of the server's certificate. */
  pin: z.string().optional(),
  /** Without a pin, these verify the server. */
  ca: z.string().optional(),
  serverName: z.string().optional(),
  /** SHA-256 of the token. */
  tokenDigest: z.string().optional(),
  /** The key with which the next run continues. A token works only once. */
  identity: identity.optional(),
  /** Replaced keys, and the new read-only one. */
  otherKeys: z.array(identity).optional(),
});

/** The keys of an unfinished `init`. Each is saved before the server trusts it, and removed unless the configuration names it. */
export type PendingKey = z.output<typeof schema>;

const fileIn = (folder: string): string => join(folder, '.pending-key.json');
const pemIn = (folder: string): string => join(folder, '.pending-key.pem');

export const hasPendingKeys = (folder: string): boolean => existsSync(fileIn(folder));

export function readPendingKey(folder: string): PendingKey | undefined {
  const file = fileIn(folder);
  if (!existsSync(file)) return undefined;
  const text = readText(file);
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    keepAsOld(file);
    print(`! ${file} is damaged or from a newer release, and was moved to ${file}.old.`);
    return undefined;
  }
}

/** Without a key, it deletes the files. */
export function setPendingKey(folder: string, key: PendingKey | undefined): void {
  if (key) replaceFile(fileIn(folder), JSON.stringify(key), 0o600);
  else for (const file of [pemIn(folder), fileIn(folder)]) rmSync(file, { force: true });
}

export const listPendingKeys = ({ identity: first, otherKeys = [] }: Partial<PendingKey> = {}): readonly Identity[] =>
  uniqueBy([...(first ? [first] : []), ...otherKeys], fingerprintOf);

/** Adds keys to those of earlier runs. The server is that of `client`. */
export async function addPendingKeys(
  folder: string,
  { ca, endpoint, pin, serverName }: Client,
  added: Pick<PendingKey, 'identity' | 'otherKeys' | 'tokenDigest'>,
): Promise<void> {
  const found = readPendingKey(folder);
  const isOtherServer = found?.pin !== undefined && pin !== undefined && found.pin !== pin;
  if (isOtherServer) await removePendingKeys(folder);
  const earlier = isOtherServer ? undefined : found;
  const otherKeys = uniqueBy([...listPendingKeys(earlier), ...(added.otherKeys ?? [])], fingerprintOf);
  setPendingKey(folder, { ...earlier, version: 1, endpoint, pin, ca, serverName, ...added, otherKeys });
}

/** Sources only take files. The service cannot read this one, and a configured key stays as it is. */
export function lendPendingKey(folder: string, { endpoint, pin }: Client, { certificate, key }: Identity): LxdAccess {
  const file = pemIn(folder);
  replaceFile(file, `${certificate}\n${key}`, 0o600);
  return { endpoint, fingerprint: pin, certificate: file, keyFile: file, isNew: true };
}

/**
 * Removes the keys from the server and from the disk. If the server doesn't answer, they stay for the next run.
 * @param inUse fingerprints of the keys that the configuration names
 */
export async function removePendingKeys(folder: string, inUse: readonly string[] = [], admin?: Client): Promise<void> {
  const pending = readPendingKey(folder);
  if (!pending) return;
  const keys = listPendingKeys(pending).filter((key) => !inUse.includes(fingerprintOf(key)));
  const remover = pending.pin === undefined || pending.pin === admin?.pin ? admin : undefined;
  const server = remover ?? pending;
  try {
    for (const key of await removeKeys(server, keys, remover))
      print(`! The server refused to remove an unused key of rackwatch. Run: ${await describeRemoval(server, key)}`);
    deleteKeys(folder, keys);
    setPendingKey(folder, undefined);
  } catch (error) {
    print(printable(`! init could not remove its unused keys from ${pending.endpoint}: ${describeError(error)}`));
  }
}

/** For the end of a run that has failed or was interrupted. */
export function mentionPendingKeys(folder: string): void {
  const ids = listPendingKeys(readPendingKey(folder)).map((key) =>
    shortFingerprint({ fingerprint: fingerprintOf(key) }),
  );
  if (ids.length === 0) return;
  print(
    `! init has not finished, so a key in ${fileIn(folder)} may still have full access (${ids.join(', ')}).`,
    '  Repeat the command to finish. It needs no new token.',
  );
}
