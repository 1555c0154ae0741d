import { X509Certificate } from 'node:crypto';
import { codeOf } from '../../../engine/errors.ts';
import type { ServerInfo } from '../../../protocols/lxd/api.ts';
import { type Rights, readRights } from '../../../protocols/lxd/rights.ts';
import { keyNameOf } from '../../../protocols/lxd/scriptlet.ts';
import { type LxdRequest, LxdServer, type ServerOptions } from '../../../protocols/lxd/server.ts';
import { fingerprintOfPem } from '../../../protocols/tls/fingerprint.ts';
import type { Identity } from '../../../protocols/tls/identity.ts';
import { connectionOf, type LxdAccess, MAX_BODY_BYTES } from '../lxd-access.ts';

const TIMEOUT_MS = 30_000;

/** A server, and a key for it. Unlike an `LxdAccess`, it still works after the key's files have been replaced. */
export type Client = Pick<ServerOptions, 'ca' | 'endpoint' | 'identity' | 'pin' | 'serverName'>;

export const clientOf = (access: LxdAccess): Client => ({ endpoint: access.endpoint, ...connectionOf(access) });

export const fingerprintOf = ({ certificate }: Identity): string => fingerprintOfPem(certificate);

export const hasKey = (client: Client | undefined, key: Identity): boolean =>
  client?.identity !== undefined && fingerprintOf(client.identity) === fingerprintOf(key);

export async function withServer<T>(client: Client, use: (server: LxdServer, signal: AbortSignal) => Promise<T>) {
  const server = new LxdServer({ ...client, maxBodyBytes: MAX_BODY_BYTES, title: 'the server' });
  try {
    return await use(server, AbortSignal.timeout(TIMEOUT_MS));
  } finally {
    await server.close();
  }
}

export const get = <T>(client: Client, path: string): Promise<T> =>
  withServer(client, (server, signal) => server.get<T>(path, signal));

export const send = (client: Client, request: LxdRequest) =>
  withServer(client, (server, signal) => server.send(request, signal));

/** Adds the key to the trust store, in the encoding that all releases accept. */
export async function trustKey(admin: Client, key: Identity): Promise<void> {
  const certificate = new X509Certificate(key.certificate).raw.toString('base64');
  const body = { type: 'client', name: keyNameOf(fingerprintOf(key)), certificate };
  await send(admin, { method: 'POST', path: '/1.0/certificates', body });
}

export const readInfo = (client: Client): Promise<ServerInfo> => get(client, '/1.0');

export const isTrusted = async (client: Client): Promise<boolean> => (await readInfo(client)).auth === 'trusted';

export function readRightsOf(client: Client, info: ServerInfo): Promise<Rights> {
  const read = <T>(path: string) => get<T>(client, path).catch(ignore('forbidden', 'not_found'));
  const usesSocket = client.endpoint.startsWith('unix:');
  return readRights(read, { clientCertificate: client.identity?.certificate, usesSocket }, info);
}

/** For `catch`: throws all errors again that have none of these codes. */
export const ignore =
  (...codes: readonly ReturnType<typeof codeOf>[]) =>
  (error: unknown): undefined => {
    if (!codes.includes(codeOf(error))) throw error;
    return undefined;
  };

/** Tries a change of the server's settings that has no `config`. If the server allows it, nothing changes. */
export const isWriteRefused = (client: Client): Promise<boolean> =>
  send(client, { method: 'PATCH', path: '/1.0', body: {} }).then(
    () => false,
    (error: unknown) => codeOf(error) === 'forbidden',
  );

/** @param instance `PROJECT/NAME` */
export function pathOfInstance(instance: string, below = ''): string {
  const [project = '', name = ''] = instance.split('/');
  return `/1.0/instances/${encodeURIComponent(name)}${below}?${new URLSearchParams({ project })}`;
}
