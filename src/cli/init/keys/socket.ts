import type { ServerInfo } from '../../../protocols/lxd/api.ts';
import { shakeHands } from '../../../protocols/tls/handshake.ts';
import type { LxdAccess } from '../lxd-access.ts';
import { addPendingKeys, lendPendingKey } from '../pending-key.ts';
import { type Client, trustKey } from './client.ts';
import { createKey } from './key-files.ts';

/** Where the server of a socket takes keys. Loopback comes first, because the addresses of bridges change. */
export async function findHttpsEndpoint({ environment }: ServerInfo): Promise<Client | undefined> {
  const addresses = environment?.addresses ?? [];
  const pin = environment?.certificate_fingerprint;
  const onLoopback = addresses.slice(0, 1).map((address) => address.replace(/.*:/, '127.0.0.1:'));
  for (const endpoint of [...onLoopback, ...addresses].map((address) => `https://${address}`)) {
    const answer = await shakeHands(endpoint).catch(() => undefined);
    if (answer && answer.fingerprint === pin) return { endpoint, pin };
  }
  return undefined;
}

/** Trusts a temporary key, as a token would, so that `init` finds the endpoints that a key reaches. */
export async function leaveSocket(socket: Client, https: Client, folder: string): Promise<LxdAccess> {
  const identity = await createKey();
  await addPendingKeys(folder, https, { identity });
  await trustKey(socket, identity);
  return lendPendingKey(folder, https, identity);
}
