import { codeOf } from '../../../engine/errors.ts';
import type { Rights } from '../../../protocols/lxd/rights.ts';
import { shortFingerprint } from '../../../protocols/tls/fingerprint.ts';
import type { Identity } from '../../../protocols/tls/identity.ts';
import {
  type Client,
  fingerprintOf,
  get,
  hasKey,
  ignore,
  isTrusted,
  isWriteRefused,
  pathOfInstance,
  readInfo,
  readRightsOf,
} from './client.ts';
import { addToIncus, removeFromIncus } from './incus-scriptlet.ts';
import { addToLxd, removeFromLxd } from './lxd-group.ts';

const isIncus = async (client: Client): Promise<boolean> => (await readInfo(client)).environment?.server === 'incus';

/**
 * Makes the server trust the key, and tests its limits.
 * @param execIn as `PROJECT/NAME`
 * @param ownKey fingerprint of the configured key
 */
export async function addReadOnlyKey(admin: Client, key: Identity, execIn: readonly string[], ownKey?: string) {
  await ((await isIncus(admin)) ? addToIncus(admin, key, execIn, ownKey) : addToLxd(admin, key, execIn));
  return proveLimits({ ...admin, identity: key }, execIn);
}

async function proveLimits(client: Client, execIn: readonly string[]): Promise<Rights> {
  const info = await readInfo(client);
  if (info.auth !== 'trusted') throw new Error('the server does not trust the new key');
  const rights = await readRightsOf(client, info);
  if (rights.scope !== 'read-only' || !(await isWriteRefused(client)))
    throw new Error('the server does not refuse a write with the new key');
  // This list needs the same permission as running a program. Its member may be offline.
  for (const instance of execIn)
    await get(client, pathOfInstance(instance, '/logs/exec-output')).catch((error: unknown) => {
      if (codeOf(error) === 'forbidden') throw new Error(`the new key may not run programs in ${instance}`);
    });
  return rights;
}

/**
 * Uses `admin` or one of the keys, if it has full access. Otherwise, each key tries to remove itself.
 * @returns the keys that the server still trusts
 */
export async function removeKeys(server: Client, keys: readonly Identity[], admin?: Client) {
  const clientWith = (identity: Identity): Client => ({ ...server, identity });
  const remover = await findAdmin([...(admin ? [admin] : []), ...keys.map(clientWith)]);
  const isRemover = (key: Identity) => hasKey(remover, key);
  const remaining: Identity[] = [];
  for (const key of keys.toSorted((a, b) => Number(isRemover(a)) - Number(isRemover(b)))) {
    const client = remover ?? clientWith(key);
    const remove = (await isIncus(client)) ? removeFromIncus : removeFromLxd;
    await remove(client, fingerprintOf(key)).catch(ignore('forbidden'));
    if (await isTrusted(clientWith(key))) remaining.push(key);
  }
  return remaining;
}

async function findAdmin(clients: readonly Client[]): Promise<Client | undefined> {
  for (const client of clients) if ((await isTrusted(client)) && !(await isWriteRefused(client))) return client;
  return undefined;
}

/** The command with which an administrator removes the trusted key of this client. */
export async function describeRemoval(client: Client, key: Identity): Promise<string> {
  const withKey = { ...client, identity: key };
  const fingerprint = fingerprintOf(key);
  if (await isIncus(withKey)) return `incus config trust remove ${shortFingerprint({ fingerprint })}`;
  const identity = await get<{ fine_grained?: boolean }>(withKey, '/1.0/auth/identities/current').catch(
    () => undefined,
  );
  return identity?.fine_grained
    ? `lxc auth identity delete tls/${fingerprint}`
    : `lxc config trust remove ${shortFingerprint({ fingerprint })}`;
}
