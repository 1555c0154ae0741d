import { resolve } from 'node:path';
import { rootCertificates } from 'node:tls';
import { tryReadText } from '../../config/configured-file.ts';
import { type Handshake, shakeHands } from '../../protocols/tls/handshake.ts';
import { authorityPaths, readAuthorities } from '../../protocols/tls/host-authorities.ts';

/** Verification that outlasts a renewal. */
export interface Authority {
  readonly serverName: string;
  /** Undefined for a CA of the host. */
  readonly caFile: string | undefined;
}

/**
 * Finds a name and the CAs that verify a certificate which the user trusts. A CA that only a variable adds is named by
 * its file, because the service may have another environment than this command.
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
  const { NODE_EXTRA_CA_CERTS: extra, SSL_CERT_FILE: bundle } = process.env;
  const ofHost = [...rootCertificates, ...readAuthorities(authorityPaths({}))].join('\n');
  for (const file of new Set([undefined, extra, bundle])) {
    const caFile = file && resolve(file);
    const ca = caFile === undefined ? ofHost : tryReadText(caFile).text;
    const seen = ca ? await shakeHands(endpoint, { ca, serverName }).catch(() => undefined) : undefined;
    if (seen?.isVerified && seen.fingerprint === fingerprint) return { serverName, caFile };
  }
  return undefined;
}

export const describeAuthority = ({ caFile, serverName }: Authority): string =>
  `the name ${serverName} and ${caFile === undefined ? 'the CAs of this host' : `the CAs in ${caFile}`}`;
