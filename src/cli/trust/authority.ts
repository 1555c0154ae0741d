import { resolve } from 'node:path';
import { rootCertificates } from 'node:tls';
import { tryReadText } from '../../config/configured-file.ts';
import { type Handshake, shakeHands } from '../../protocols/tls/handshake.ts';

/** Verification that outlasts a renewal. */
export interface Authority {
  readonly serverName: string;
  /** Undefined for a public CA. */
  readonly caFile: string | undefined;
}

/** The CAs of the host on Debian and on Red Hat. */
const systemFiles = ['/etc/ssl/certs/ca-certificates.crt', '/etc/pki/tls/certs/ca-bundle.crt'];

/**
 * Finds a name and the CAs that verify a certificate which the user trusts. A private CA is named by its file, because
 * the service may have another environment than this command.
 * @param domains names to prefer, if the certificate has several
 */
export async function findAuthority(
  trusted: Handshake,
  domains: readonly string[] = [],
): Promise<Authority | undefined> {
  const { certificate, endpoint, fingerprint } = trusted;
  const listed = (certificate.subjectAltName ?? '').split(', ').map((entry) => entry.replace(/^DNS:/, ''));
  const serverName = [...domains, new URL(endpoint).hostname, ...listed].find(
    (name) => /^\w[\w.-]*$/.test(name) && certificate.checkHost(name),
  );
  if (serverName === undefined) return undefined;
  const { NODE_EXTRA_CA_CERTS: extra } = process.env;
  for (const caFile of [undefined, ...(extra ? [resolve(extra)] : []), ...systemFiles]) {
    const ca = caFile === undefined ? rootCertificates.join('\n') : tryReadText(caFile).text;
    const seen = ca ? await shakeHands(endpoint, { ca, serverName }).catch(() => undefined) : undefined;
    if (seen?.isVerified && seen.fingerprint === fingerprint) return { serverName, caFile };
  }
  return undefined;
}

export const describeAuthority = ({ caFile, serverName }: Authority): string =>
  `the name ${serverName} and ${caFile === undefined ? 'the public CAs' : `the CAs in ${caFile}`}`;
