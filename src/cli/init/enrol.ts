import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { codeOf, describeError } from '../../engine/errors.ts';
import type { ServerInfo } from '../../protocols/lxd/api.ts';
import { LxdServer } from '../../protocols/lxd/server.ts';
import { shakeHands } from '../../protocols/tls/handshake.ts';
import { type Identity, readIdentity } from '../../protocols/tls/identity.ts';
import { createIdentity } from '../../self-signed.ts';
import { isLoopback, splitAddress } from '../listen-address.ts';
import { createKeyFile, hasOtherText, keepAsOld } from './files.ts';
import { type LxdAccess, MAX_BODY_BYTES } from './lxd-access.ts';
import { type PendingKey, readPendingKey, setPendingKey } from './pending-key.ts';
import { listenHint, newTokenHint, type TrustToken } from './token.ts';

const TIMEOUT_MS = 30_000;

/**
 * Creates a key, and makes the server of the token trust it. The token is only sent to a server with its fingerprint.
 * If the token is used up, a trusted key of an earlier run in `folder` takes its place.
 */
export async function enrol(token: TrustToken, endpoints: readonly string[], folder: string): Promise<LxdAccess> {
  const { fingerprint: pin } = token;
  const endpoint = await findServer(endpoints, token);
  const tokenDigest = createHash('sha256').update(token.text).digest('hex');
  const earlier = readPendingKey(folder);
  const isRepeated = earlier?.tokenDigest === tokenDigest;
  const identity = isRepeated ? earlier.identity : await createIdentity({ commonName: 'rackwatch', usage: 'client' });
  const key: PendingKey = { version: 1, endpoint, pin, tokenDigest, identity };
  setPendingKey(folder, key);
  const refusal = await withServer(endpoint, pin, identity, (server) => redeem(token, server));
  // The server also refuses the token if an interrupted run has spent it on this key.
  const access = await installIfTrusted(key, folder);
  if (access) return access;
  if (refusal === undefined) throw new Error('the server accepted the token, but does not trust the new key');
  setPendingKey(folder, earlier);
  const files = await findTrustedKey(endpoint, pin, folder);
  if (!files) throw new Error(refusal);
  process.stdout.write(`The token was not accepted, but the server already trusts ${files.certificate}.\n`);
  return { endpoint, fingerprint: pin, ...files };
}

/** The access of a run that was interrupted after the server had accepted its token. */
export async function resumeEnrolment(folder: string): Promise<LxdAccess | undefined> {
  const key = readPendingKey(folder);
  return key && installIfTrusted(key, folder);
}

async function installIfTrusted(
  { endpoint, identity, pin }: PendingKey,
  folder: string,
): Promise<LxdAccess | undefined> {
  const { auth, environment } = await withServer(endpoint, pin, identity, readInfo);
  if (auth !== 'trusted') return undefined;
  const files = keyFiles(folder, environment?.server === 'incus' ? 'incus' : 'lxd');
  for (const [file, text] of [
    [files.keyFile, identity.key],
    [files.certificate, identity.certificate],
  ] as const) {
    if (hasOtherText(file, text)) keepAsOld(file);
    createKeyFile(file, text);
  }
  return { endpoint, fingerprint: pin, ...files, isNew: true };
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

async function withServer<T>(
  endpoint: string,
  pin: string,
  identity: Identity,
  use: (server: LxdServer) => Promise<T>,
) {
  const server = new LxdServer({ endpoint, pin, identity, maxBodyBytes: MAX_BODY_BYTES, title: 'the server' });
  try {
    return await use(server);
  } finally {
    await server.close();
  }
}

const readInfo = (server: LxdServer) => server.get<ServerInfo>('/1.0', AbortSignal.timeout(TIMEOUT_MS));

/** @returns the reason if the server refuses the token */
async function redeem(token: TrustToken, server: LxdServer): Promise<string | undefined> {
  // Incus 7.5 shows no extensions to an untrusted client.
  const extensions = (await readInfo(server)).api_extensions ?? [];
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
    await server.send({ method: 'POST', ...request }, AbortSignal.timeout(TIMEOUT_MS));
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

function explainRefusal({ expiresAtMs }: TrustToken, error: unknown): string {
  const reason = describeError(error);
  // The server forgets an expired token after a while, and then treats it like an unknown one.
  const isUnknown = codeOf(error) === 'forbidden' || /pending (TLS )?identity/i.test(reason);
  if (/expired/.test(reason) || (isUnknown && expiresAtMs !== undefined && expiresAtMs < Date.now()))
    return `the token has expired: ${newTokenHint}`;
  return isUnknown
    ? `the server does not recognize the token: it was already used or revoked, or the server has restarted; ${newTokenHint}`
    : `the server did not accept the token: ${reason}`;
}

const keyFiles = (folder: string, name: string) => ({
  certificate: join(folder, `${name}.crt`),
  keyFile: join(folder, `${name}.key`),
});

async function findTrustedKey(endpoint: string, fingerprint: string, folder: string) {
  for (const files of ['lxd', 'incus'].map((name) => keyFiles(folder, name))) {
    try {
      const identity = readIdentity(files.certificate, files.keyFile);
      if ((await withServer(endpoint, fingerprint, identity, readInfo)).auth === 'trusted') return files;
    } catch {
      // There is no such key, or the server no longer answers. The caller reports the refusal of the token.
    }
  }
  return undefined;
}
