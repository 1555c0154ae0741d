import { X509Certificate } from 'node:crypto';
import type { CertificateFacts } from '../protocols/tls/certificate-facts.ts';
import { normalizeFingerprint, shortFingerprint } from '../protocols/tls/fingerprint.ts';
import { tryReadText } from './configured-file.ts';
import type { Config } from './schema.ts';

/** The sources `lxd` and `incus` report their main certificate themselves. */
const reportedKeys = ['sources.lxd', 'sources.incus'];

/** The client certificates of the configuration. One that is used several times is named by its first key. */
export function listOwnCertificates({ links, sources }: Config): readonly CertificateFacts[] {
  const certificates = findFiles({ sources, links }, []).flatMap(({ file, name }) => readCertificate(file, name) ?? []);
  const isReported = ({ name }: CertificateFacts) => reportedKeys.includes(name);
  return [...certificates.filter(isReported), ...certificates]
    .filter(({ fingerprint }, index, all) => all.findIndex((other) => other.fingerprint === fingerprint) === index)
    .filter((certificate) => !isReported(certificate));
}

function findFiles(
  value: unknown,
  path: readonly string[],
): readonly { readonly name: string; readonly file: string }[] {
  if (typeof value === 'string' && path.at(-1) === 'certificate')
    return [{ name: path.slice(0, -1).join('.'), file: value }];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, child]) => findFiles(child, [...path, key]));
}

/** Undefined for an invalid file, which its source reports. */
function readCertificate(file: string, name: string): CertificateFacts | undefined {
  try {
    const { fingerprint256, validTo } = new X509Certificate(tryReadText(file).text ?? '');
    const fingerprint = shortFingerprint({ fingerprint: normalizeFingerprint(fingerprint256) });
    return { kind: 'own', name, fingerprint, expiresAt: Date.parse(validTo) / 1000 };
  } catch {
    return undefined;
  }
}
