import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';

/** Converts a SHA-256 certificate fingerprint to lowercase hexadecimal without colons. */
export const normalizeFingerprint = (fingerprint: string): string => fingerprint.replaceAll(':', '').toLowerCase();

/** The first twelve digits, as the `lxc` and `incus` commands print them. */
export const shortFingerprint = ({ fingerprint }: { readonly fingerprint: string }): string => fingerprint.slice(0, 12);

/** SHA-256 of the first certificate. */
export const fingerprintOfPem = (pem: string | Buffer): string =>
  normalizeFingerprint(new X509Certificate(pem).fingerprint256);

/** SHA-256 of the first certificate in a PEM file. @throws an error that names the file */
export function fingerprintOfFile(file: string): string {
  try {
    return fingerprintOfPem(readFileSync(file));
  } catch (error) {
    const isReadError = error instanceof Error && 'syscall' in error;
    throw new Error(`${file}: ${isReadError ? 'cannot be read' : 'not a certificate in PEM'}`, { cause: error });
  }
}
