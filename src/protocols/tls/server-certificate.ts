import type { Duplex } from 'node:stream';
import { TLSSocket } from 'node:tls';
import { normalizeFingerprint } from './fingerprint.ts';

export interface ServerCertificate {
  /** SHA-256. */
  readonly fingerprint: string;
  /** Expiry as Unix time in seconds. */
  readonly expiresAt: number;
  /** `O` of the subject. */
  readonly organization?: string;
}

/**
 * Returns undefined if the stream does not use TLS or the certificate is unreadable. Uses `getPeerCertificate`, because
 * `getPeerX509Certificate` returns the certificate only on the first call.
 */
export function readCertificate(stream: Duplex | null): ServerCertificate | undefined {
  if (!(stream instanceof TLSSocket)) return undefined;
  try {
    const { fingerprint256, subject, valid_to: validTo } = stream.getPeerCertificate();
    const end = Date.parse(validTo) / 1000;
    if (!Number.isFinite(end)) return undefined;
    const organization = subject?.O && { organization: String(subject.O) };
    return { fingerprint: normalizeFingerprint(fingerprint256), expiresAt: end, ...organization };
  } catch {
    return undefined;
  }
}
