import type { X509Certificate } from 'node:crypto';
import { connect } from 'node:tls';
import { describeError } from '../../engine/errors.ts';
import { normalizeFingerprint } from '../../protocols/tls/fingerprint.ts';
import { stripBrackets } from '../listen-address.ts';

const TIMEOUT_MS = 5000;

/** Reads the SHA-256 fingerprint of the server's certificate from the TLS handshake. */
export function readFingerprint(endpoint: string): Promise<string> {
  const { hostname, port } = new URL(endpoint);
  return new Promise((resolve, reject) => {
    const socket = connect({
      host: stripBrackets(hostname),
      port: Number(port || 443),
      rejectUnauthorized: false,
      timeout: TIMEOUT_MS,
    });
    const fail = (reason: string) => {
      socket.destroy();
      reject(new Error(`cannot reach ${endpoint}: ${reason}`));
    };
    socket.once('secureConnect', () => {
      const { fingerprint256 } = socket.getPeerX509Certificate() as X509Certificate;
      socket.destroy();
      resolve(normalizeFingerprint(fingerprint256));
    });
    socket.once('timeout', () => fail('timed out'));
    socket.once('error', (error) => fail(describeError(error)));
  });
}
