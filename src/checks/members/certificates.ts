import type { ClusterPart } from '../../engine/cluster-part.ts';
import type { FactsOf } from '../../engine/insight.ts';
import { DAY_MS } from '../../engine/units.ts';
import { currentList } from '../../model/known-list.ts';
import { thingOf } from '../../model/things.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { type LxdFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import type { CheckInput } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { type Fault, plural } from '../framework/finding.ts';
import { amountLimit } from '../framework/limit.ts';
import { oneOf } from '../framework/pattern.ts';

const minDaysLeft = amountLimit(30, 'Minimum remaining validity of a certificate, in days.');

/** LXD and Incus renew them 18 to 30 days before they expire. */
const minAcmeDaysLeft = amountLimit(
  14,
  'Remaining validity at which the automatic renewal of an ACME certificate has failed, in days.',
);

/** Without these certificates, members cannot connect to each other or to OVN, or rackwatch cannot connect to them. */
const criticalKinds = oneOf('cluster', 'own', 'server', 'ovn');

const urgentDaysLeft = amountLimit(7, 'Minimum remaining validity of a certificate that the cluster needs, in days.');

const sourcesWithCertificates: readonly (readonly [FactsOf<Pick<LxdFacts, 'certificates'>>, ClusterPart])[] = [
  [lxdFacts, 'members'],
  [ovnFacts, 'network'],
  [cephFacts, 'storage'],
  [bmcFacts, 'hardware'],
];

const listCertificates = ({ facts, ownCertificates = [] }: CheckInput) => [
  ...sourcesWithCertificates.flatMap(([source, part]) =>
    currentList(facts, source, 'certificates').map((certificate) => ({ ...certificate, part })),
  ),
  ...ownCertificates.map((certificate) => ({ ...certificate, part: 'watching' as const })),
];

/** Prepares a fault for every certificate. The expiry of a pinned one has no effect. */
export const describeCertificates = (input: CheckInput) =>
  listCertificates(input)
    .filter(({ kind }) => kind !== 'pinned')
    .map(({ expiresAt, fingerprint, kind, name, part, renewalDueAt = 0 }) => {
      const { limits, nowMs } = input;
      const daysLeft = (expiresAt * 1000 - nowMs) / DAY_MS;
      const isUrgent = criticalKinds.matches(kind) && daysLeft < limits.of(urgentDaysLeft);
      const isAcme = kind === 'cluster' && name === 'acme';
      const isAutoRenewed = isAcme ? daysLeft > limits.of(minAcmeDaysLeft) : nowMs < renewalDueAt * 1000;
      const fullName = name ? `${kind} ${name}` : kind;
      // A standalone server has this kind too.
      const title = fullName.replace(/^cluster/, 'API');
      const expiry = daysLeft < 0 ? 'has expired' : `expires in ${plural(Math.floor(daysLeft), 'day')}`;
      const fault: Fault = {
        part,
        state: isUrgent && daysLeft < 0 ? 'broken' : 'degraded',
        thing: thingOf('certificate', kind, name, fingerprint),
        name: fullName,
        title,
        labels: { kind, name, fingerprint },
        value: expiresAt - nowMs / 1000,
        text: `the certificate ${title} ${expiry}`,
      };
      return { daysLeft, isAutoRenewed, isUrgent, fault };
    });

const certificateExpiring = defineFault({
  name: 'CertificateExpiring',
  action: 'Renew the certificate(s) NAME',
  stableText: 'the certificate NAME must be renewed',
  limit: minDaysLeft,
  otherLimits: { acme: minAcmeDaysLeft },
  metrics: [
    'lxd_certificate_expiry_timestamp_seconds',
    'ovn_certificate_expiry_timestamp_seconds',
    'rackwatch_ceph_certificate_expiry_timestamp_seconds',
    'bmc_certificate_expiry_timestamp_seconds',
  ],
  check: {
    part: 'members',
    find: (input) =>
      describeCertificates(input)
        .filter(({ daysLeft, isAutoRenewed }) => daysLeft < input.limits.of(minDaysLeft) && !isAutoRenewed)
        .map(({ fault }) => fault),
  },
  alert: {
    group: 'lxd',
    component: 'lxd',
    severity: 'warning',
    for: ['1h', 'not urgent after years of validity'],
    thingLabels: ['kind', 'name', 'fingerprint'],
    otherLabels: ['member'],
    dashboard: ['rackwatch-maintenance', 'Certificates'],
  },
});

const certificateExpiresSoon = defineFault({
  name: 'CertificateExpiresSoon',
  action: 'Renew the certificate(s) NAME',
  stableText: 'the certificate NAME must be renewed',
  explains: 'CertificateExpiring',
  limit: urgentDaysLeft,
  metrics: ['lxd_certificate_expiry_timestamp_seconds', 'ovn_certificate_expiry_timestamp_seconds'],
  check: {
    part: 'members',
    find: (input) => describeCertificates(input).flatMap(({ fault, isUrgent }) => (isUrgent ? [fault] : [])),
  },
  alert: {
    group: 'lxd',
    component: 'lxd',
    severity: 'critical',
    for: ['10m', 'time to correct a wrong clock on the host of rackwatch'],
    thingLabels: ['kind', 'name', 'fingerprint'],
    dashboard: ['rackwatch-maintenance', 'Certificates'],
  },
});

export const certificateFaults: readonly FaultDefinition[] = [certificateExpiring, certificateExpiresSoon];
