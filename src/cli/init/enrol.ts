import { existsSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { codeOf, describeError } from '../../engine/errors.ts';
import type { ServerInfo } from '../../protocols/lxd/api.ts';
import { LxdServer } from '../../protocols/lxd/server.ts';
import { type Identity, readIdentity } from '../../protocols/tls/identity.ts';
import { createIdentity } from '../../self-signed.ts';
import { type LxdAccess, MAX_BODY_BYTES } from './lxd-access.ts';
import { readFingerprint } from './server-fingerprint.ts';
import { newTokenHint, type TrustToken } from './token.ts';

const TIMEOUT_MS = 30_000;

/**
 * Creates a key, and makes the server of the token trust it. The token is only sent to a server with its fingerprint.
 * If the token is used up, a trusted key of an earlier run in `folder` takes its place.
 */
export async function enrol(token: TrustToken, endpoints: readonly string[], folder: string): Promise<LxdAccess> {
  const { fingerprint } = token;
  const endpoint = await findServer(endpoints, fingerprint);
  const identity = createIdentity({ commonName: 'rackwatch', usage: 'client' });
  try {
    const { environment } = await withServer(endpoint, fingerprint, identity, (server) => redeem(token, server));
    const files = keyFiles(folder, environment?.server === 'incus' ? 'incus' : 'lxd');
    save(files.keyFile, identity.key, 0o640);
    save(files.certificate, identity.certificate, 0o644);
    return { endpoint, fingerprint, ...files, isNew: true };
  } catch (error) {
    const files = await findTrustedKey(endpoint, fingerprint, folder);
    if (!files) throw error;
    process.stdout.write(`The token was not accepted, but the server already trusts ${files.certificate}.\n`);
    return { endpoint, fingerprint, ...files };
  }
}

/** The first address at which the server with this certificate answers. */
async function findServer(endpoints: readonly string[], fingerprint: string): Promise<string> {
  const verify = async (endpoint: string) => {
    const actual = await readFingerprint(endpoint);
    if (actual === fingerprint) return endpoint;
    const [seen, expected] = [actual, fingerprint].map((text) => text.slice(0, 12));
    throw new Error(`${endpoint} has the certificate ${seen}, but the token is for the fingerprint ${expected}`);
  };
  return Promise.any(endpoints.map(verify)).catch(({ errors }: AggregateError) => {
    const reasons = errors.map((error) => `\n  ${describeError(error)}`).join('');
    throw new Error(
      `the server of the token was not found, and the token was not sent:${reasons}\nIf the server has another address, add --endpoint HOST:PORT.`,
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

async function redeem(token: TrustToken, server: LxdServer): Promise<ServerInfo> {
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
  await server.send({ method: 'POST', ...request }, AbortSignal.timeout(TIMEOUT_MS)).catch((error: unknown) => {
    throw new Error(explainRefusal(token, error));
  });
  const info = await readInfo(server);
  if (info.auth !== 'trusted') throw new Error('the server has accepted the token, but does not trust the new key');
  return info;
}

function explainRefusal({ expiresAtMs }: TrustToken, error: unknown): string {
  const reason = describeError(error);
  // The server forgets an expired token after a while, and then treats it like an unknown one.
  const isUnknown = codeOf(error) === 'forbidden' || /pending (TLS )?identity/i.test(reason);
  if (/expired/.test(reason) || (isUnknown && expiresAtMs !== undefined && expiresAtMs < Date.now()))
    return `the token has expired: ${newTokenHint}`;
  return isUnknown
    ? `the server does not know the token: it was used or revoked, or the server has restarted; ${newTokenHint}`
    : `the server did not accept the token: ${reason}`;
}

const keyFiles = (folder: string, name: string) => ({
  certificate: join(folder, `${name}.crt`),
  keyFile: join(folder, `${name}.key`),
});

/** Keeps an existing file as `NAME.old`, or `NAME.old.old`. */
function save(file: string, text: string, mode: number): void {
  const moveAside = (path: string): void => {
    if (!existsSync(path)) return;
    moveAside(`${path}.old`);
    renameSync(path, `${path}.old`);
  };
  moveAside(file);
  writeFileSync(file, text, { flag: 'wx', mode });
}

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
