import { describeCertificates } from '../checks/members/certificates.ts';
import { DAY_MS } from '../engine/units.ts';
import { listServedCertificates } from '../model/services/served-certificates.ts';
import type { Look } from '../verdict/incidents/states/looks.ts';
import type { LatestResult } from '../verdict/records.ts';

export interface Expiry {
  /** The id of the certificate. */
  readonly thing: string;
  readonly name: string;
  /** Replaces `name` in texts. */
  readonly title?: string | undefined;
  readonly expiresAtMs: number;
  readonly look: Look;
}

/** The certificates of the services and of the cluster, the first to expire first. */
export const listExpiries = ({ input, states }: LatestResult): readonly Expiry[] =>
  [
    ...listServedCertificates(input.facts).map(({ certificate, thing }) => ({
      thing,
      name: certificate.subject,
      expiresAtMs: 1000 * certificate.expiresAt,
    })),
    ...describeCertificates(input).map(({ daysLeft, fault: { name, thing, title } }) => ({
      thing,
      name,
      title,
      expiresAtMs: Math.round(input.nowMs + daysLeft * DAY_MS),
    })),
  ]
    .map(({ thing, ...expiry }) => ({ thing: thing.id, ...expiry, look: states.of(thing) }))
    .sort((a, b) => a.expiresAtMs - b.expiresAtMs);
