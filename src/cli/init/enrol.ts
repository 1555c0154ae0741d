import { createHash } from 'node:crypto';
import { codeOf, describeError } from '../../engine/errors.ts';
import { shakeHands } from '../../protocols/tls/handshake.ts';
import { readIdentity } from '../../protocols/tls/identity.ts';
import { isLoopback, splitAddress } from '../listen-address.ts';
import { print } from '../print.ts';
import { type Client, hasKey, isTrusted, readInfo, send } from './keys/client.ts';
import { createKey, keyFilesIn, tryReadIdentity } from './keys/key-files.ts';
import type { LxdAccess } from './lxd-access.ts';
import { addPendingKeys, lendPendingKey, readPendingKey, setPendingKey } from './pending-key.ts';
import { listenHint, newTokenHint, type TrustToken } from './token.ts';

/** Throws to keep the token from being sent to this server. */
export type TokenCheck = (server: Client) => Promise<void>;

interface Options {
  readonly check?: TokenCheck;
  readonly configured?: Pick<LxdAccess, 'certificate' | 'keyFile'> | undefined;
}

/**
 * Creates a pending key, and makes the server of the token trust it. The token is only sent to a server with its
 * fingerprint. If the token is used up, a trusted key of an earlier run takes its place.
 */
export async function enrol(
  token: TrustToken,
  endpoints: readonly string[],
  folder: string,
  { check, configured }: Options = {},
): Promise<LxdAccess> {
  const server = { endpoint: await findServer(endpoints, token), pin: token.fingerprint };
  await check?.(server);
  const tokenDigest = createHash('sha256').update(token.text).digest('hex');
  const earlier = readPendingKey(folder);
  const identity = (earlier?.tokenDigest === tokenDigest && earlier.identity) || (await createKey());
  await addPendingKeys(folder, server, { tokenDigest, identity });
  const refusal = await redeem(token, { ...server, identity });
  // The server also refuses the token if an interrupted run has spent it on this key.
  if (await isTrusted({ ...server, identity })) return lendPendingKey(folder, server, identity);
  if (refusal === undefined) throw new Error('the server accepted the token, but does not trust the new key');
  setPendingKey(folder, earlier);
  const resumed = earlier?.pin === server.pin && (await resumeEnrolment(folder, configured));
  if (resumed) return resumed;
  const files = await findTrustedKey(server, [
    configured ?? {},
    keyFilesIn(folder, 'lxd'),
    keyFilesIn(folder, 'incus'),
  ]);
  if (!files) throw new Error(refusal);
  print(`The token was not accepted, but the server already trusts ${files.certificate}.`);
  if (refusal === NAME_IN_USE) print(`! No key was created with the token, because ${refusal}.`);
  return { endpoint: server.endpoint, fingerprint: server.pin, ...files };
}

/** The access of a run that was interrupted after the server had accepted its token, unless that is the configured key. */
export async function resumeEnrolment(folder: string, configured: Omit<LxdAccess, 'endpoint'> = {}) {
  const pending = readPendingKey(folder);
  const current = tryReadIdentity(configured);
  if (!pending?.identity || (current && hasKey(pending, current)) || !(await isTrusted(pending))) return undefined;
  const access = lendPendingKey(folder, pending, pending.identity);
  return pending.pin === undefined ? { ...access, caFile: configured.caFile, serverName: pending.serverName } : access;
}

/** The first address at which the server of the token answers. */
async function findServer(endpoints: readonly string[], { addresses, fingerprint }: TrustToken): Promise<string> {
  const verify = async (endpoint: string) => {
    const { fingerprint: actual } = await shakeHands(endpoint);
    if (actual === fingerprint) return endpoint;
    const [seen, expected] = [actual, fingerprint].map((text) => text.slice(0, 12));
    throw new Error(`${endpoint} has the certificate ${seen}, but the token is for the fingerprint ${expected}`);
  };
  return Promise.any(endpoints.map(verify)).catch(({ errors }: AggregateError) => {
    const reasons = errors.map((error) => `\n  ${describeError(error)}`).join('');
    const isLocal = addresses.length > 0 && addresses.every((address) => isLoopback(splitAddress(address).host));
    const advice = isLocal
      ? 'The server only listens on loopback: run init on that server, or make it listen on the network and create a new token.\n'
      : '';
    throw new Error(
      `could not find the server that issued the token, so the token was not sent:${reasons}\n${advice}If the server has another address, add --endpoint HOST:PORT.\n${listenHint}`,
    );
  });
}

/** @returns the reason if the server refuses the token */
async function redeem(token: TrustToken, client: Client): Promise<string | undefined> {
  // Incus 6.0.7 and newer show no extensions to an untrusted client.
  const extensions = (await readInfo(client)).api_extensions ?? [];
  // Incus has always used `trust_token`, and has no extension for it. LXD 5.0 takes the token as the password.
  const mayBeOldLxd = extensions.length > 0 && !extensions.includes('explicit_trust_token');
  const keys = mayBeOldLxd ? ['trust_token', 'password'] : ['trust_token'];
  const request = token.isForIdentity
    ? { path: '/1.0/auth/identities/tls', body: { trust_token: token.text } }
    : {
        path: '/1.0/certificates',
        body: { type: 'client', ...Object.fromEntries(keys.map((key) => [key, token.text])) },
      };
  try {
    await send(client, { method: 'POST', ...request });
    return undefined;
  } catch (error) {
    // Without an answer, the server may have taken the key.
    if (['timeout', 'connect'].includes(codeOf(error)))
      throw new Error(
        `the server did not respond when init sent the token: ${describeError(error)}; run the same command again`,
      );
    return explainRefusal(token, error);
  }
}

/** LXD 5.21.7 requires unique names. */
const NAME_IN_USE =
  'the server already has a certificate with the name in this token: create a token with another --name';

function explainRefusal({ expiresAtMs }: TrustToken, error: unknown): string {
  const reason = describeError(error);
  if (/answered 409/.test(reason)) return NAME_IN_USE;
  // The server forgets an expired token after a while, and then treats it like an unknown one.
  const isUnknown = codeOf(error) === 'forbidden' || /pending (TLS )?identity/i.test(reason);
  if (/expired/.test(reason) || (isUnknown && expiresAtMs !== undefined && expiresAtMs < Date.now()))
    return `the token has expired: ${newTokenHint}`;
  return isUnknown
    ? `the server does not recognize the token: it was already used or revoked, or the server has restarted; ${newTokenHint}`
    : `the server did not accept the token: ${reason}`;
}

async function findTrustedKey(server: Client, candidates: readonly NonNullable<Options['configured']>[]) {
  for (const { certificate = '', keyFile = '' } of candidates) {
    try {
      if (await isTrusted({ ...server, identity: readIdentity(certificate, keyFile) })) return { certificate, keyFile };
    } catch {
      // There is no such key, or the server no longer answers. The caller reports the refusal of the token.
    }
  }
  return undefined;
}
