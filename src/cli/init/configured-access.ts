import type { Config } from '../../config/schema.ts';
import { describeError, isPinMismatch } from '../../engine/errors.ts';
import { findSuccessorSocket } from '../../protocols/lxd/sockets.ts';
import { fingerprintOfFile, normalizeFingerprint } from '../../protocols/tls/fingerprint.ts';
import { shakeHands } from '../../protocols/tls/handshake.ts';
import type { LxdConfig } from '../../sources/lxd/config.ts';
import { print } from '../print.ts';
import { printable } from '../printable.ts';
import { askEndpoint, readEndpoint } from './endpoints.ts';
import type { Lookups } from './lookups.ts';
import { connectionOf, type LxdAccess } from './lxd-access.ts';

export interface ConfiguredAccess extends Omit<LxdAccess, 'endpoint'> {
  readonly endpoints: readonly string[];
}

/** Undefined if the configuration has neither LXD nor Incus, or uses a bearer token. */
export function configuredAccess({ sources }: Config): ConfiguredAccess | undefined {
  const source = (sources['lxd'] ?? sources['incus']) as LxdConfig | undefined;
  if (!source) return undefined;
  const { certificate, endpoints, key_file: keyFile, server_certificate: pinned, server_fingerprint: pin } = source;
  if (!certificate || !keyFile) {
    const sockets = endpoints.filter((endpoint) => endpoint.startsWith('unix://'));
    return sockets.length > 0 ? { endpoints: sockets } : undefined;
  }
  const fingerprint = pinned ? fingerprintOfFile(pinned) : pin && normalizeFingerprint(pin);
  return { endpoints, certificate, keyFile, fingerprint, serverName: source.server_name, caFile: source.ca_file };
}

const accessAt = (endpoint: string, { endpoints: _, ...keys }: ConfiguredAccess): LxdAccess =>
  endpoint.startsWith('unix://') ? { endpoint } : { ...keys, endpoint };

/** Takes the first endpoint that answers. */
export async function reachConfigured(known: ConfiguredAccess, lookups: Lookups): Promise<LxdAccess> {
  const candidates = known.endpoints.map((endpoint) => accessAt(endpoint, known));
  for (const access of candidates) if (await askEndpoint(access.endpoint, connectionOf(access), lookups)) return access;
  // The second attempt waits longer, and gets the reasons.
  const attempts = await Promise.allSettled(candidates.map((one) => readEndpoint(one.endpoint, connectionOf(one))));
  const slow = candidates.find((_, index) => attempts[index]?.status === 'fulfilled');
  if (slow) return slow;
  const reasons = attempts.map((attempt) => describeError((attempt as PromiseRejectedResult).reason));
  const socket = findSuccessorSocket(known.endpoints, lookups.exists);
  if (socket) {
    print(printable(`${known.endpoints.join(', ')} is gone.`));
    return { endpoint: `unix://${socket.path}` };
  }
  const advice = reasons.some(isPinMismatch)
    ? 'If the cluster has a new certificate, run "rackwatch trust".'
    : 'If the cluster has new addresses, add --endpoint HOST:PORT with one of them, or --token with a new token.';
  throw new Error(`no configured endpoint answers:${reasons.map((reason) => `\n  ${reason}`).join('')}\n${advice}`);
}

/** The configured key at the given address. Undefined unless the configured server answers there, and trusts the key. */
export async function reachAt(
  endpoint: string,
  known: ConfiguredAccess,
  lookups: Lookups,
): Promise<LxdAccess | undefined> {
  if (!known.certificate) return undefined;
  const access = accessAt(endpoint, known);
  return (await askEndpoint(endpoint, connectionOf(access), lookups))?.server ? access : undefined;
}

/** Whether a token is for another server than the configured one. @param endpoints those of the token */
export async function hasOtherCertificate(known: ConfiguredAccess, fingerprint: string, endpoints: readonly string[]) {
  if (known.fingerprint !== undefined) return known.fingerprint !== fingerprint;
  const trust = connectionOf({ ...known, endpoint: '' });
  const all = [...new Set([...known.endpoints, ...endpoints])].filter((url) => url.startsWith('https:'));
  const attempts = await Promise.all(all.map((url) => shakeHands(url, trust).catch(() => undefined)));
  const answers = attempts.filter((answer) => answer !== undefined);
  const configured = answers.filter(({ endpoint }) => known.endpoints.includes(endpoint));
  const witnesses = configured.length > 0 ? configured : answers.filter(({ isVerified }) => isVerified);
  return answers.length > 0 && !witnesses.some((answer) => answer.fingerprint === fingerprint);
}
