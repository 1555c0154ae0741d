import { createHmac } from 'node:crypto';

/** Algorithm numbers as sent in the Open Session Request (IPMI 2.0 §13.28). */
export interface CipherSuite {
  readonly authentication: number;
  readonly integrity: number;
  readonly confidentiality: number;
}

/** Supported suites by number (§22.15.2, table 22-20). All others lack encryption or use MD5 or RC4. */
export const cipherSuites = {
  3: { authentication: 0x01, integrity: 0x01, confidentiality: 0x01 },
  17: { authentication: 0x03, integrity: 0x04, confidentiality: 0x01 },
} as const satisfies Record<number, CipherSuite>;

export type CipherSuiteId = keyof typeof cipherSuites;

export const suitesByStrength: readonly CipherSuite[] = [cipherSuites[17], cipherSuites[3]];

interface HashAlgorithm {
  readonly name: string;
  /** Length to which the authentication codes of RAKP 4 and of packets are truncated (§13.28.1, §13.28.4). */
  readonly authCodeBytes: number;
}

const sha1: HashAlgorithm = { name: 'sha1', authCodeBytes: 12 };
const sha256: HashAlgorithm = { name: 'sha256', authCodeBytes: 16 };
const authenticationAlgorithms: Readonly<Record<number, HashAlgorithm>> = { 1: sha1, 3: sha256 };
const integrityAlgorithms: Readonly<Record<number, HashAlgorithm>> = { 1: sha1, 4: sha256 };

/** Whether all algorithms are supported: HMAC with SHA-1 or SHA-256, and AES-CBC-128. */
export const isSupported = ({ authentication, integrity, confidentiality }: CipherSuite): boolean =>
  authentication in authenticationAlgorithms && integrity in integrityAlgorithms && confidentiality === 1;

export const authenticationHmac = ({ authentication }: CipherSuite, key: Uint8Array, ...chunks: Uint8Array[]): Buffer =>
  hmac(authenticationAlgorithms[authentication] as HashAlgorithm, key, chunks);

export const rakp4Length = ({ authentication }: CipherSuite): number =>
  (authenticationAlgorithms[authentication] as HashAlgorithm).authCodeBytes;

export const authCodeLength = ({ integrity }: CipherSuite): number =>
  (integrityAlgorithms[integrity] as HashAlgorithm).authCodeBytes;

export const authCode = (suite: CipherSuite, key: Uint8Array, bytes: Uint8Array): Buffer =>
  hmac(integrityAlgorithms[suite.integrity] as HashAlgorithm, key, [bytes]).subarray(0, authCodeLength(suite));

function hmac({ name }: HashAlgorithm, key: Uint8Array, chunks: readonly Uint8Array[]): Buffer {
  const digest = createHmac(name, key);
  for (const chunk of chunks) digest.update(chunk);
  return digest.digest();
}

/**
 * Decodes the records of Get Channel Cipher Suites (§22.15.1). A record has a start byte (C0h standard, C1h OEM), the
 * suite id, a 3-byte enterprise number (OEM only), and one byte per algorithm, with its type in the top two bits.
 * Returns the supported suites, strongest first. Ignores invalid records.
 */
export function decodeCipherSuites(records: Uint8Array): CipherSuite[] {
  const suites: CipherSuite[] = [];
  for (let i = 0; i < records.length;) {
    const startByte = records[i] as number;
    if (startByte !== 0xc0 && startByte !== 0xc1) {
      i++;
      continue;
    }
    i += startByte === 0xc0 ? 2 : 5;
    const algorithms: [number, number, number, ...number[]] = [0, 0, 0];
    for (; i < records.length && (records[i] as number) < 0xc0; i++) {
      const byte = records[i] as number;
      algorithms[byte >> 6] = byte & 0x3f;
    }
    const [authentication, integrity, confidentiality] = algorithms;
    suites.push({ authentication, integrity, confidentiality });
  }
  return suites.filter(isSupported).sort((a, b) => b.authentication - a.authentication || b.integrity - a.integrity);
}
