import { type LxdFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { type CheckInput, forEachTarget } from '../check.ts';
import { defineFault, type FaultDefinition } from '../definition.ts';
import { type Fault, plural } from '../finding.ts';
import { amountLimit } from '../limit.ts';
import { heldAs } from '../recordings.ts';
import { promql, template } from '../template.ts';
import { thingId } from '../things.ts';
import { DAY_MS } from '../units.ts';

const minDaysLeft = amountLimit(30, 'Minimum remaining validity of a certificate, in days.');

const minAcmeDaysLeft = amountLimit(
  14,
  'Remaining validity at which the automatic renewal of an ACME certificate has failed, in days.',
);

/** Without these certificates, members cannot connect to each other, or rackwatch cannot connect to them. */
const criticalCertificateKinds: readonly string[] = ['cluster', 'own', 'server'];

const urgentDaysLeft = amountLimit(7, 'Minimum remaining validity of a certificate that the cluster needs, in days.');

/** Prepares a fault for every certificate. The callers select the certificates that expire soon. */
const describeCertificates = ({ certificates = [] }: Partial<LxdFacts>, { limits, nowMs }: CheckInput) =>
  certificates.map(({ expiresAt, fingerprint, kind, name }) => {
    const daysLeft = (expiresAt * 1000 - nowMs) / DAY_MS;
    const isUrgent = criticalCertificateKinds.includes(kind) && daysLeft < limits.of(urgentDaysLeft);
    // The server renews ACME certificates at least 18 days before they expire, so at 14 days the renewal has failed.
    const isAutoRenewed = kind === 'cluster' && name === 'acme' && daysLeft > 14;
    const title = name ? `${kind} ${name}` : kind;
    const expiry = daysLeft < 0 ? 'has expired' : `expires in ${plural(Math.floor(daysLeft), 'day')}`;
    const fault: Fault = {
      state: isUrgent ? 'broken' : 'degraded',
      thing: thingId('certificate', kind, name, fingerprint),
      name: title,
      labels: { kind, name, fingerprint },
      text: `the certificate ${title} ${expiry}`,
    };
    return { daysLeft, isAutoRenewed, isUrgent, fault };
  });

const certificateExpiry = heldAs(
  'certificate_expiry_timestamp_seconds',
  '{__name__=~"(lxd|incus|ovn|ceph|bmc)_certificate_expiry_timestamp_seconds"}',
);

const certificateExpiring = defineFault({
  name: 'CertificateExpiring',
  limit: minDaysLeft,
  otherLimits: { acme: minAcmeDaysLeft },
  check: {
    part: 'members',
    find: forEachTarget(lxdFacts, (lxd, input) =>
      describeCertificates(lxd, input)
        .filter(({ daysLeft, isAutoRenewed }) => daysLeft < input.limits.of(minDaysLeft) && !isAutoRenewed)
        // CertificateExpiresSoon also reports urgent certificates. Make that finding the cause of this one.
        .map(({ fault, isUrgent }) => (isUrgent ? { ...fault, possibleCauses: [fault.thing] } : fault)),
    ),
  },
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'warning',
    comment: [
      'An expired certificate can stop the whole cluster. LXD and Incus renew ACME certificates 18 to 30 days',
      'before they expire. If they have less than 14 days left, the renewal has failed.',
    ],
    expr: promql`
      ${certificateExpiry}{kind!="pinned"} - time() < ${minDaysLeft} * 86400
      unless ${certificateExpiry}{kind="cluster", name="acme"} > time() + ${minAcmeDaysLeft} * 86400
    `,
    for: ['1h', 'not urgent after years of validity'],
    thingLabels: ['kind', 'name', 'fingerprint'],
    summary:
      'Certificate {{ $labels.kind }} {{ with $labels.name }}{{ . }} {{ end }}({{ $labels.fingerprint }}) expires in {{ $value | humanizeDuration }}',
    description: template`
      When a certificate of the kind cluster expires, neither members nor clients can connect to any member. Other kinds
      affect only the user of the certificate. Renew it before it expires; the runbook has the commands.
    `,
    dashboard: ['rackwatch-maintenance', 'Certificates'],
  },
});

const memberCertificateExpiry = heldAs(
  'member_certificate_expiry_timestamp_seconds',
  '{__name__=~"(lxd|incus|ovn)_certificate_expiry_timestamp_seconds"}',
);

const certificateExpiresSoon = defineFault({
  name: 'CertificateExpiresSoon',
  limit: urgentDaysLeft,
  check: {
    part: 'members',
    find: forEachTarget(lxdFacts, (lxd, input) =>
      describeCertificates(lxd, input).flatMap(({ fault, isUrgent }) => (isUrgent ? [fault] : [])),
    ),
  },
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'critical',
    expr: promql`${memberCertificateExpiry}{kind=~"cluster|own|server|ovn"} - time() < ${urgentDaysLeft} * 86400`,
    for: ['10m', 'time to correct a wrong clock on the host of Prometheus'],
    thingLabels: ['kind', 'name', 'fingerprint'],
    summary: 'Certificate {{ $labels.kind }} ({{ $labels.fingerprint }}) expires in {{ $value | humanizeDuration }}',
    description: template`
      The certificate expires within a week, or has expired. When a certificate of the kind cluster or server expires,
      the cluster stops working at once. With the kind own, rackwatch loses its access. Renew it today; the runbook has
      the commands.
    `,
    dashboard: ['rackwatch-maintenance', 'Certificates'],
  },
});

export const certificateFaults: readonly FaultDefinition[] = [certificateExpiring, certificateExpiresSoon];
