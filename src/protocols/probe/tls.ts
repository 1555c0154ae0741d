import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { isIP, type Socket } from 'node:net';
import { checkServerIdentity, connect, type DetailedPeerCertificate, type PeerCertificate } from 'node:tls';
import type { ServedCertificate } from '../tls/certificate-facts.ts';
import { normalizeFingerprint } from '../tls/fingerprint.ts';
import { type TrustOptions, trustFor } from '../tls/trust.ts';
import { errorCode } from './result.ts';

export interface TlsQuestion extends TrustOptions {
  /** For SNI. The certificate must have this name, unless it is pinned. */
  readonly name: string;
  /** For ALPN. */
  readonly protocols?: string[] | undefined;
}

interface Verification {
  /** Absent with a pin, for which dates do not count. */
  readonly certificate?: ServedCertificate | undefined;
  /** The code of the reason to refuse the server. */
  readonly refusal: string | undefined;
}

/**
 * Completes the handshake with any certificate, so that the dates of a wrong one are known too. Check `refusal` before
 * anything is sent.
 */
export function startTls(plain: Socket, question: TlsQuestion) {
  const { name: host, pin, protocols } = question;
  const { anchors, context } = trustFor(question);
  let verified: DetailedPeerCertificate | undefined;
  const socket = connect({
    socket: plain,
    host,
    // SNI does not allow an IP address.
    servername: isIP(host) === 0 ? host.replace(/\.$/, '') : '',
    ALPNProtocols: protocols,
    secureContext: context,
    rejectUnauthorized: false,
    // Node has decoded the chain for this call, and would do it again for `getPeerCertificate`.
    checkServerIdentity(_, certificate) {
      verified = certificate as DetailedPeerCertificate;
      return checkServerIdentity(host, certificate);
    },
  });
  const verification = once(socket, 'secureConnect').then((): Verification => {
    const leaf = verified ?? socket.getPeerCertificate(true);
    if (pin !== undefined) {
      const matches = normalizeFingerprint(leaf.fingerprint256 ?? '') === normalizeFingerprint(pin);
      return { refusal: matches ? undefined : 'PIN_MISMATCH' };
    }
    // A chain that is valid in spite of an expired certificate does not need it.
    const chain = chainOf(leaf, anchors).filter((link) => !verified || link === leaf || !hasExpired(link));
    const refusal = socket.authorized ? undefined : errorCode(socket.authorizationError);
    return { certificate: firstToExpire(chain.map(describe)), refusal };
  });
  return { socket, verification };
}

/**
 * Node only returns the chain as it is served. OpenSSL prefers a trusted issuer to a served one and stops there, so it
 * does not use a cross-signature of that issuer.
 */
function chainOf(leaf: DetailedPeerCertificate, anchors: readonly Buffer[]): readonly PeerCertificate[] {
  const chain: PeerCertificate[] = [];
  for (let link = leaf; link?.fingerprint && !chain.includes(link); link = link.issuerCertificate) {
    const anchor = link === leaf ? undefined : findAnchor(link, anchors);
    if (anchor) return [...chain, anchor];
    chain.push(link);
  }
  return chain;
}

/** The trusted certificate with the same key and subject. Of several, the one that lasts longest. */
function findAnchor(issuer: PeerCertificate, anchors: readonly Buffer[]): PeerCertificate | undefined {
  const key = issuer.pubkey ?? issuer.raw;
  const withKey = anchors.filter((der) => der.includes(key));
  const decoded = withKey.map((der) => (der.equals(issuer.raw) ? issuer : new X509Certificate(der).toLegacyObject()));
  const versions = decoded.filter(({ subject }) => JSON.stringify(subject) === JSON.stringify(issuer.subject));
  return versions.toSorted((a, b) => Date.parse(b.valid_to) - Date.parse(a.valid_to))[0];
}

const hasExpired = ({ valid_to: to }: PeerCertificate): boolean => Date.parse(to) <= Date.now();

const describe = ({ fingerprint, subject, subjectaltname, valid_from: from, valid_to: to }: PeerCertificate) => ({
  subject: String(subject?.CN ?? /:([^,]+)/.exec(subjectaltname ?? '')?.[1] ?? '').slice(0, 100),
  fingerprint: normalizeFingerprint(fingerprint),
  validFrom: Date.parse(from) / 1000,
  expiresAt: Date.parse(to) / 1000,
});

export const firstToExpire = (
  certificates: readonly (ServedCertificate | undefined)[],
): ServedCertificate | undefined =>
  certificates
    .filter((one): one is ServedCertificate => one !== undefined && one.expiresAt > 0)
    .toSorted((a, b) => a.expiresAt - b.expiresAt)[0];
