import type { FactsView } from '../engine/insight.ts';
import { groupBy } from '../engine/list-at.ts';
import type { ServedCertificate } from '../protocols/tls/certificate-facts.ts';
import { haproxyFacts } from '../sources/haproxy/facts.ts';
import { oncePerView } from './once-per-view.ts';
import { type Thing, thingOf } from './things.ts';

/** One place at which a certificate is served. */
interface Use {
  readonly certificate: ServedCertificate;
  /** Display name of what serves it. */
  readonly server: string;
  readonly file?: string;
}

export interface CertificateInUse {
  readonly certificate: ServedCertificate;
  readonly thing: Thing;
  readonly servers: readonly string[];
  readonly files: readonly string[];
}

export const servedCertificateThing = ({ fingerprint }: ServedCertificate): Thing =>
  thingOf('certificate', 'served', fingerprint);

const listUses = (facts: FactsView): readonly Use[] => [
  ...facts
    .of(haproxyFacts)
    .flatMap(({ facts: { certificates = [] }, target, up }) =>
      up ? certificates.map((certificate) => ({ certificate, server: target, file: certificate.file })) : [],
    ),
];

/** Each certificate that clients get, once, in the order of expiry. */
export const listServedCertificates = oncePerView((facts): readonly CertificateInUse[] =>
  [...groupBy(listUses(facts), ({ certificate }) => certificate.fingerprint).values()]
    .map((uses) => {
      const { certificate } = uses[0] as Use;
      return {
        certificate,
        thing: servedCertificateThing(certificate),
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
