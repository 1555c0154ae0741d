import { X509Certificate } from 'node:crypto';
import { readText } from '../text-file.ts';
import { normalizeFingerprint } from './fingerprint.ts';
import { faultOfCertificates, faultOfKey, faultOfPair } from './pem.ts';

/** Client certificate and private key, both in PEM. */
export interface Identity {
  readonly certificate: string;
  readonly key: string;
}

/**
 * Reads and validates a client certificate and its key. If they did not match, OpenSSL would send no certificate, which
 * would look as if the server had rejected it.
 * @throws if a file is unreadable or invalid, or they do not match
 */
export function readIdentity(certificateFile: string, keyFile: string): Identity {
  const certificate = readText(certificateFile);
  const key = readText(keyFile);
  const certificateFault = faultOfCertificates(certificate);
  if (certificateFault !== undefined) throw new Error(`${certificateFile} ${certificateFault}`);
  const keyFault = faultOfKey(key) ?? faultOfPair(certificate, key);
  if (keyFault !== undefined) throw new Error(`${keyFile} ${keyFault}`);
  return { certificate, key };
}

/** Returns subject and fingerprint, so that an operator can find the certificate on the server. Neither is secret. */
export function describeIdentity({ certificate }: Identity): string {
  const { fingerprint256, subject } = new X509Certificate(certificate);
  const name = `${subject?.replaceAll('\n', ', ') ?? 'no subject'} (${normalizeFingerprint(fingerprint256).slice(0, 12)})`;
  const fault = faultOfValidity(certificate);
  return fault === undefined ? name : `${name}, ${fault}`;
}

/** Returns a message if the certificate has expired or is not valid yet, otherwise undefined. */
export function faultOfValidity(certificate: string): string | undefined {
  const { validFrom, validTo } = new X509Certificate(certificate);
  if (Date.now() > Date.parse(validTo)) return `expired on ${validTo}`;
  return Date.now() < Date.parse(validFrom) ? `not valid before ${validFrom}` : undefined;
}
