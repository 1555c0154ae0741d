import { once } from 'node:events';
import { isIP, type Socket } from 'node:net';
import {
  checkServerIdentity,
  connect,
  createSecureContext,
  type DetailedPeerCertificate,
  type SecureContext,
} from 'node:tls';
import type { ServedCertificate } from '../tls/certificate-facts.ts';
import { normalizeFingerprint } from '../tls/fingerprint.ts';

let publicAuthorities: SecureContext | undefined;

/**
 * Completes the handshake with any certificate, so that the dates of a wrong one are known too. Check `socket.authorized`
 * before anything is sent.
 */
export function startTls(plain: Socket, host: string, authorities?: SecureContext) {
  publicAuthorities ??= createSecureContext();
  let chain: DetailedPeerCertificate | undefined;
  const socket = connect({
    socket: plain,
    host,
    // SNI does not allow an IP address.
    servername: isIP(host) === 0 ? host.replace(/\.$/, '') : '',
    secureContext: authorities ?? publicAuthorities,
    rejectUnauthorized: false,
    // Node has decoded the chain for this call, and would do it again for `getPeerCertificate`.
    checkServerIdentity(_, certificate) {
      chain = certificate as DetailedPeerCertificate;
      return checkServerIdentity(host, certificate);
    },
  });
  const certificate = once(socket, 'secureConnect').then(() =>
    firstToExpire(chain ?? socket.getPeerCertificate(true), chain !== undefined),
  );
  return { socket, certificate };
}

/** A chain that is valid in spite of an expired certificate, such as an old cross-signature, does not need it. */
function firstToExpire(leaf: DetailedPeerCertificate, isValid: boolean): ServedCertificate | undefined {
  const chain = new Set<DetailedPeerCertificate>();
  for (let link = leaf; link?.fingerprint && !chain.has(link); link = link.issuerCertificate) chain.add(link);
  return [...chain]
    .map(({ fingerprint, subject, subjectaltname, valid_from: from, valid_to: to }) => ({
      subject: String(subject?.CN ?? /:([^,]+)/.exec(subjectaltname ?? '')?.[1] ?? '').slice(0, 100),
      fingerprint: normalizeFingerprint(fingerprint),
      validFrom: Date.parse(from) / 1000,
      expiresAt: Date.parse(to) / 1000,
    }))
    .filter(({ expiresAt }, index) => expiresAt > (isValid && index > 0 ? Date.now() / 1000 : 0))
    .toSorted((a, b) => a.expiresAt - b.expiresAt)[0];
}
