import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { connect } from 'node:tls';
import { describeError } from '../../engine/errors.ts';
import { normalizeHost } from '../address.ts';
import type { TlsOptions } from './connector.ts';
import { normalizeFingerprint } from './fingerprint.ts';
import { trustFor } from './trust.ts';

const TIMEOUT_MS = 15_000;

export interface Handshake {
  readonly endpoint: string;
  readonly certificate: X509Certificate;
  /** SHA-256. */
  readonly fingerprint: string;
  /** Whether CA, name and validity period are correct. */
  readonly isVerified: boolean;
}

/** Reads the certificate of a server, also an untrusted one. Sends no credentials and no request. */
export function shakeHands(
  endpoint: string,
  { ca, serverName }: Pick<TlsOptions, 'ca' | 'serverName'> = {},
): Promise<Handshake> {
  const { hostname, port } = new URL(endpoint);
  const host = normalizeHost(hostname);
  // SNI does not allow an IP address.
  const servername = serverName ?? (isIP(host) === 0 ? host : '');
  return new Promise((resolve, reject) => {
    const socket = connect({
      host,
      port: Number(port || 443),
      servername,
      secureContext: trustFor({ ca }).context,
      rejectUnauthorized: false,
      timeout: TIMEOUT_MS,
    });
    const fail = (reason: string) => {
      socket.destroy();
      reject(new Error(`cannot reach ${endpoint}: ${reason}`));
    };
    socket.once('secureConnect', () => {
      const certificate = socket.getPeerX509Certificate() as X509Certificate;
      const fingerprint = normalizeFingerprint(certificate.fingerprint256);
      resolve({ endpoint, certificate, fingerprint, isVerified: socket.authorized });
      socket.destroy();
    });
    socket.once('timeout', () => fail('timed out'));
    socket.once('error', (error) => fail(describeError(error)));
  });
}
