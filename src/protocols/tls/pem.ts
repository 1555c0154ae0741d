import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';

/** Returns an error message, or undefined for valid certificates. Ignores the validity period. */
export function faultOfCertificates(pem: string): string | undefined {
  const blocks = splitCertificates(pem);
  if (blocks.length > 0) return blocks.every(isCertificate) ? undefined : 'contains an unreadable certificate';
  if (pem.includes('PRIVATE KEY-----')) return 'contains a private key, not a certificate';
  if (pem.includes('-----BEGIN CERTIFICATE REQUEST')) return 'contains a certificate request, not a certificate';
  return pem.trim() === '' ? 'is empty' : 'contains no certificate in PEM';
}

/** Returns an error message, or undefined for a valid private key. The message contains no secrets. */
export function faultOfKey(pem: string): string | undefined {
  if (/-----BEGIN ENCRYPTED PRIVATE KEY|^Proc-Type: .*ENCRYPTED/m.test(pem) || isEncryptedSsh(pem))
    return 'is protected by a passphrase: remove it with `openssl pkey` or `ssh-keygen -p`';
  if (pem.includes('PRIVATE KEY-----'))
    return pem.includes(sshHeader) || readKey(pem) ? undefined : 'contains an unreadable private key';
  if (pem.includes('-----BEGIN CERTIFICATE')) return 'contains a certificate, not a private key';
  return pem.trim() === '' ? 'is empty' : 'contains no private key in PEM';
}

/** Returns an error message if certificate and key do not match, or undefined if they match or either is invalid. */
export function faultOfPair(certificate: string, key: string): string | undefined {
  const certificateBlock = splitCertificates(certificate)[0];
  const privateKey = readKey(key);
  if (certificateBlock === undefined || !isCertificate(certificateBlock) || privateKey === undefined) return undefined;
  const x509 = new X509Certificate(certificateBlock);
  if (x509.checkPrivateKey(privateKey)) return undefined;
  const keyTypes = [privateKey.asymmetricKeyType, x509.publicKey.asymmetricKeyType].map((type) =>
    (type ?? '').toUpperCase(),
  );
  return keyTypes[0] === keyTypes[1]
    ? 'is the key of another certificate'
    : `is the key of another certificate: the key is ${keyTypes[0]}, the certificate ${keyTypes[1]}`;
}

export const splitCertificates = (pem: string): readonly string[] =>
  pem.match(/-----BEGIN (?:X509 |TRUSTED )?CERTIFICATE-----[\s\S]+?-----END (?:X509 |TRUSTED )?CERTIFICATE-----/g) ??
  [];

export function isCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).serialNumber !== '';
  } catch {
    return false;
  }
}

function readKey(pem: string): KeyObject | undefined {
  try {
    return createPrivateKey(pem);
  } catch {
    return undefined;
  }
}

const sshHeader = '-----BEGIN OPENSSH PRIVATE KEY-----';
/** The cipher name follows the NUL-terminated magic string and a 4-byte length (OpenSSH, PROTOCOL.key). */
const CIPHER_NAME_OFFSET = 'openssh-key-v1'.length + 1 + 4;

function isEncryptedSsh(pem: string): boolean {
  if (!pem.includes(sshHeader)) return false;
  const base64 = pem.slice(pem.indexOf(sshHeader) + sshHeader.length).replace(/-----END[\s\S]*$/, '');
  const bytes = Buffer.from(base64, 'base64');
  return bytes.subarray(CIPHER_NAME_OFFSET, CIPHER_NAME_OFFSET + 4).toString('latin1') !== 'none';
}
