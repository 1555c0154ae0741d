import { withSeveralServers } from '../framework/applies.ts';
import {
  defineFault,
  type FaultDefinition,
  findingsOfChecks,
  mutedInMaintenance,
  type SelectFindings,
} from '../framework/definition.ts';
import { indexByThing } from '../framework/finding.ts';
import { ratioLimit } from '../framework/limit.ts';
import { fromHistory, held, heldAs } from '../framework/recordings.ts';
import { cluster, promql, template } from '../framework/template.ts';
import { explainMissingUnits } from './explain-units.ts';

const minSurvivableTime = ratioLimit(
  0.5,
  'Part of the last day in which the loss of the member must have been survivable, as a ratio.',
);

const survivesMemberLoss = heldAs(
  'survives_member_loss',
  'rackwatch_survives_member_loss unless rackwatch_member_loss_by_design_info',
);

const survivableTime = fromHistory(
  'member:rackwatch_survives_member_loss:avg1d',
  promql`avg_over_time(${survivesMemberLoss}[1d:1h])`,
);

const earlierAlerts = fromHistory(
  'member:rackwatch_survives_member_loss:alerted1d',
  promql`group by (${cluster}, member, resource, name) (last_over_time(ALERTS{alertname="MemberLossNotSurvivable"}[1d]))`,
);

/** After the fault of a unit, the loss of another one is not survivable. That needs no further message. */
const lostUnits: SelectFindings = (findings, { rows }) => {
  const findingsAbout = indexByThing(findings);
  return rows.flatMap(({ service }) => {
    const { resource } = service.of;
    if (!resource) return [];
    const labels = { resource, name: resource === 'gateways' ? '' : service.name };
    const isOfPool = resource === 'storage_availability';
    const faults = isOfPool
      ? findings.filter(({ check }) => check === 'CephOsdDown')
      : explainMissingUnits(service, findingsAbout).explaining;
    return faults.map((finding) => ({ ...finding, labels }));
  });
};

const memberLossNotSurvivable = defineFault({
  name: 'MemberLossNotSurvivable',
  applies: withSeveralServers,
  limit: minSurvivableTime,
  alert: {
    file: 'insights',
    component: 'survival',
    severity: 'warning',
    // Ceph and OVN report the hosts of their daemons themselves. Locating the servers of HAProxy requires LXD.
    sources: ['lxd', 'incus', 'ceph', 'ovn'],
    comment: [
      'Ignores storage_recovery: if a pool has as many copies as hosts, Ceph can never restore the copies of a lost',
      'host. The alert fires only if the loss was survivable for most of the last day, or if the alert was already',
      'active in that day. A shorter period would cause false alerts: even a cluster with too little memory',
      'survives the loss of an evacuated member.',
    ],
    expr: promql`
      ${survivesMemberLoss}{resource!="storage_recovery"} == 0
      and on (${cluster}, member, resource, name) (${survivableTime} > ${minSurvivableTime} or ${earlierAlerts})
    `,
    for: ['30m', 'an import or a build temporarily needs memory'],
    labels: mutedInMaintenance,
    thingLabels: ['resource', 'name'],
    reports: lostUnits,
    summary:
      'The cluster would not survive the loss of {{ $labels.member }}: {{ $labels.resource }}{{ with $labels.name }} {{ . }}{{ end }}',
    description: template`
      If {{ $labels.member }} failed now, the other members could not replace it:
      {{ $labels.resource }}{{ with $labels.name }} {{ . }}{{ end }} would not be sufficient.
      rackwatch doctor shows how much is missing. Free or add capacity, or accept the risk.
    `,
    dashboard: ['rackwatch-cluster', 'Loss of a server'],
  },
});

const osdLossNotSurvivable = defineFault({
  name: 'OsdLossNotSurvivable',
  alert: {
    file: 'insights',
    component: 'survival',
    severity: 'warning',
    sources: ['ceph'],
    comment: ['Aggregated over OSDs, to count them.'],
    expr: promql`count without (osd) (${held('rackwatch_survives_osd_loss')} == 0) > 0`,
    for: ['1h', 'recovery moves data between OSDs'],
    labels: mutedInMaintenance,
    thingLabels: ['device_class'],
    reports: findingsOfChecks('CephOsdDown', 'CephOsdNearlyFull'),
    summary: '{{ $labels.member }} cannot replace one of its {{ $value }} {{ $labels.device_class }} OSDs',
    description: template`
      If one of {{ $value }} {{ $labels.device_class }} OSDs of {{ $labels.member }} failed now, the other OSDs of this
      class on the host could not take its data without becoming full. Free space in this class, or add an OSD to the
      host.
    `,
    dashboard: ['rackwatch-storage', 'Space after the loss of an OSD'],
  },
});

export const survivalFaults: readonly FaultDefinition[] = [memberLossNotSurvivable, osdLossNotSurvivable];
