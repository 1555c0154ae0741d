import { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { getCACertificates } from 'node:tls';
import { parseSubjectAltNames } from '../../http/web-tls.ts';

/** How a Go program verifies a server. */
export interface ServerTrust {
  /** PEM. Undefined for a public CA, which every Prometheus has. */
  readonly ca: string | undefined;
  /** Undefined if the certificate has no subject alternative name, without which Go refuses it. */
  readonly name: string | undefined;
}

const parseAll = (pem: string): readonly X509Certificate[] =>
  (pem.match(/-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----/gs) ?? []).map(
    (text) => new X509Certificate(text),
  );

/**
 * Prefers an issuer to the server's own certificate, because it stays the same after a renewal.
 * @param chain PEM, starting with the server's certificate
 * @param clientCa PEM of the CA for clients, which often issues the server's certificate too
 */
export function chooseTrust(chain: string, host: string, clientCa = ''): ServerTrust {
  const leaf = new X509Certificate(chain);
  const certificates = parseAll(chain);
  const last = certificates.at(-1) ?? leaf;
  const findIssuer = (pems: readonly string[], issued: readonly X509Certificate[]) =>
    parseAll(pems.join('\n')).find((ca) =>
      issued.some((certificate) => certificate.checkIssued(ca) && certificate.verify(ca.publicKey)),
    );
  const name = chooseName(leaf, host);
  if (findIssuer(getCACertificates('bundled'), certificates)) return { ca: undefined, name };
  return { ca: String(findIssuer([clientCa, ...getCACertificates('system')], [last]) ?? last), name };
}

/** The certificate rarely has the address at which Prometheus connects. */
function chooseName(certificate: X509Certificate, host: string): string | undefined {
  const isCovered = (name: string) =>
    isIP(name) === 0 ? certificate.checkHost(name, { subject: 'never' }) : certificate.checkIP(name);
  const names = parseSubjectAltNames(certificate.subjectAltName ?? '').map((name) => name.replace('*', 'rackwatch'));
  return [host, ...names].find(isCovered);
}
