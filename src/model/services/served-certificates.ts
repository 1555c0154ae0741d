import type { FactsView } from '../../engine/insight.ts';
import { haproxyFacts } from '../../sources/haproxy/facts.ts';
import type { ServedCertificate } from '../../sources/probes/facts.ts';
import { probesFacts } from '../../sources/probes/facts.ts';
import { currentList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';
import { type Thing, thingOf } from '../things.ts';

/** One place at which a certificate is served. */
interface Use {
  readonly certificate: ServedCertificate;
  /** Display name of the HAProxy target or the probe. */
  readonly server: string;
  readonly file?: string;
  /** Set for a derived probe. It sends no server name (SNI), so real clients may get a different certificate. */
  readonly isFallback?: boolean;
}

export interface CertificateInUse {
  readonly certificate: ServedCertificate;
  readonly thing: Thing;
  readonly servers: readonly string[];
  readonly files: readonly string[];
  readonly isFallback: boolean;
}

export const servedCertificateThing = ({ fingerprint }: ServedCertificate): Thing =>
  thingOf('certificate', 'served', fingerprint);

const listUses = (facts: FactsView): readonly Use[] => [
  ...facts
    .of(haproxyFacts)
    .flatMap(({ facts: { certificates = [] }, target, up }) =>
      up ? certificates.map((certificate) => ({ certificate, server: target, file: certificate.file })) : [],
    ),
  ...currentList(facts, probesFacts, 'results').flatMap(({ certificate, name, owner }) =>
    certificate ? { certificate, server: name, isFallback: Boolean(owner) } : [],
  ),
];

/** Each certificate that clients get, once, in the order of expiry. */
export const listServedCertificates = oncePerView((facts): readonly CertificateInUse[] =>
  [...Map.groupBy(listUses(facts), ({ certificate }) => certificate.fingerprint).values()]
    .map((uses) => {
      const { certificate } = uses[0] as Use;
      return {
        certificate,
        thing: servedCertificateThing(certificate),
        isFallback: uses.every(({ isFallback }) => isFallback),
        servers: [...new Set(uses.map(({ server }) => server))],
        files: [...new Set(uses.flatMap(({ file }) => file ?? []))],
      };
    })
    .sort((a, b) => a.certificate.expiresAt - b.certificate.expiresAt),
);

/** Not every authority backdates a new certificate, and its clock may be ahead. */
const CLOCK_TOLERANCE_SECONDS = 60;

export function validityOf(
  { expiresAt, validFrom }: ServedCertificate,
  nowMs: number,
): 'valid' | 'expired' | 'not yet valid' {
  if (nowMs / 1000 > expiresAt) return 'expired';
  return nowMs / 1000 < validFrom - CLOCK_TOLERANCE_SECONDS ? 'not yet valid' : 'valid';
}
