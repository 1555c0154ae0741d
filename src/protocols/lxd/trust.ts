import { describeOtherServer, SourceError } from '../../engine/errors.ts';
import { describeIdentity, type Identity } from '../tls/identity.ts';
import { type ServerInfo, type ServerName, serverTitles } from './api.ts';
import type { ServerOptions } from './server.ts';

const trustCommands: Readonly<Record<ServerName, string>> = {
  lxd: 'lxc config trust add',
  incus: 'incus config trust add-certificate',
};

/** Returns the error for an untrusted client whose certificate is missing, expired or not yet valid. */
export function explainInvalidClient(
  { authorization, identity }: Pick<ServerOptions, 'authorization' | 'identity'>,
  server: ServerName,
): SourceError {
  if (identity)
    return new SourceError(
      'auth',
      `${serverTitles[server]} rejects the client certificate ${describeIdentity(identity)}`,
    );
  const client = authorization ? 'the token' : 'this process on its unix socket';
  return new SourceError('auth', `${serverTitles[server]} does not trust ${client}`);
}

/** `/1.0` returns "untrusted" for both metrics certificates and unknown ones; `canReadMetrics` distinguishes them. */
export function explainUntrusted(identity: Identity, server: ServerName, canReadMetrics: boolean): SourceError {
  const certificate = `the client certificate ${describeIdentity(identity)}`;
  if (canReadMetrics)
    return new SourceError('forbidden', `${certificate} can only read /1.0/metrics: is its type metrics?`);
  const advice = `add it with "${trustCommands[server]}" (a metrics certificate that is restricted to projects belongs under "metrics")`;
  return new SourceError('auth', `${serverTitles[server]} does not trust ${certificate}: ${advice}`);
}

/** @throws SourceError unsupported if the server is not of the expected type, or neither LXD nor Incus */
export function checkServerType<T extends { readonly server: string }>(
  environment: T | undefined,
  expected: ServerName | undefined,
): asserts environment is T {
  const actual = environment?.server ?? 'nothing';
  const isKnown = Object.hasOwn(serverTitles, actual);
  if (expected === undefined ? isKnown : actual === expected) return;
  const advice = expected && isKnown ? `: it belongs under "sources: ${actual}:"` : '';
  throw new SourceError('unsupported', describeOtherServer(actual, expected ?? 'lxd') + advice);
}

/** A server that is reached over the network has this key. One that only has its socket may have no keys at all. */
export const canReadConfig = ({ config }: ServerInfo, endpoint = ''): boolean =>
  config?.['core.https_address'] !== undefined || (Boolean(config) && endpoint.startsWith('unix:'));
