import { DAY_MS, HOUR_MS } from '../../engine/units.ts';
import { type CertificateInUse, listServedCertificates, validityOf } from '../../model/services/served-certificates.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { enumerate, type Fault, plural } from '../framework/finding.ts';
import { amountLimit, ratioLimit } from '../framework/limit.ts';

const maxWarningDays = amountLimit(30, 'Earliest warning before a certificate of a service expires, in days.');

/**
 * Most ACME clients renew with a third of the lifetime left, and some with a fifth. Caddy does so for its intermediate
 * of seven days, and serves the old one for eight more hours, until 15 % are left.
 */
const minLifetimeLeft = ratioLimit(
  0.125,
  'Remaining share of the lifetime of a certificate at which its renewal is overdue.',
);

/** The fault has no member, because a certificate is the same wherever it is served. */
const describe = ({ certificate: { subject }, files, servers, thing }: CertificateInUse, predicate: string) => ({
  thing,
  name: subject,
  text: `the certificate "${subject}" of ${enumerate(servers)} ${predicate}`,
  details: files,
});

function timeInWords(ms: number): string {
  if (ms >= 2 * DAY_MS) return plural(Math.floor(ms / DAY_MS), 'day');
  return ms >= HOUR_MS ? plural(Math.floor(ms / HOUR_MS), 'hour') : 'less than an hour';
}

const commonOfAlerts = {
  group: 'insights',
  component: 'services',
  sources: ['haproxy', 'probes'],
  dashboard: ['rackwatch-overview', 'Faults'],
} as const;

const servedCertificateExpiring = defineFault({
  name: 'ServedCertificateExpiring',
  action: 'Renew the certificate(s) NAME',
  stableText: 'the certificate NAME expires soon',
  limit: maxWarningDays,
  otherLimits: { lifetime: minLifetimeLeft },
  check: {
    part: 'services',
    find: ({ facts, limits, nowMs }) =>
      listServedCertificates(facts).flatMap((served): Fault | [] => {
        const { expiresAt, validFrom } = served.certificate;
        const [leftMs, lifetimeMs] = [1000 * expiresAt - nowMs, 1000 * (expiresAt - validFrom)];
        const warningMs = Math.min(limits.of(maxWarningDays) * DAY_MS, limits.of(minLifetimeLeft) * lifetimeMs);
        if (leftMs >= warningMs || (validityOf(served.certificate, nowMs) !== 'valid' && !served.isFallback)) return [];
        return {
          ...describe(served, leftMs < 0 ? 'has expired' : `expires in ${timeInWords(leftMs)}`),
          state: 'degraded',
          plural: 'certificates expire soon',
          isEarlyWarning: true,
        };
      }),
  },
  alert: {
    ...commonOfAlerts,
    severity: 'warning',
    for: ['5m', 'a certificate of twelve hours only has 90 minutes left'],
  },
});

const servedCertificateInvalid = defineFault({
  name: 'ServedCertificateInvalid',
  action: 'Replace the certificate(s) NAME',
  stableText: 'the certificate NAME is not valid',
  check: {
    part: 'services',
    find: ({ facts, nowMs }) =>
      listServedCertificates(facts).flatMap((served): Fault | [] => {
        const validity = validityOf(served.certificate, nowMs);
        if (validity === 'valid' || served.isFallback) return [];
        return {
          ...describe(served, validity === 'expired' ? 'has expired' : 'is not yet valid'),
          state: 'broken',
          plural: 'certificates are not valid',
          isOutOfService: true,
        };
      }),
  },
  alert: {
    ...commonOfAlerts,
    severity: 'critical',
    for: ['2m', 'a service that was stopped renews its certificate when it starts'],
  },
});

export const servedCertificateFaults: readonly FaultDefinition[] = [
  servedCertificateExpiring,
  servedCertificateInvalid,
];
