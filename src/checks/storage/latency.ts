import { mayHoldData } from '../../model/storage/ceph-layout.ts';
import type { Thing } from '../../model/things.ts';
import { opaqueThing, thingId, thingOf } from '../../model/things.ts';
import type { CephFacts } from '../../sources/ceph/facts.ts';
import type { TargetInput } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { type Fault, plural } from '../framework/finding.ts';
import { amountLimit, inWords } from '../framework/limit.ts';
import { heldAs, recorded } from '../framework/recordings.ts';
import { cluster, delay, promql, template } from '../framework/template.ts';
import { listAffectedPools } from './affected-clients.ts';
import { duringAnOutage, ifFresh } from './freshness.ts';
import { identifyOsd } from './osd-work.ts';
import { namesOf } from './pools.ts';

const cephSlowOps = defineFault({
  name: 'CephSlowOps',
  action: 'Check the disk and the network of NAME',
  stableText: 'NAME has slow operations',
  metrics: ['rackwatch_ceph_daemon_slow_ops'],
  check: {
    part: 'storage',
    lacksInput: duringAnOutage,
    find: ifFresh(findSlowOps),
  },
  alert: {
    file: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['5m', 'peering after a reboot slows some operations down for a minute'],
    thingLabels: ['daemon'],
    otherLabels: ['member'],
    summary: '{{ $labels.daemon }} on {{ $labels.member }} has {{ $value }} slow operations',
    description: template`
      {{ $labels.daemon }} has reported slow operations for ${delay} ({{ $value }} now), which take over 30 s. Disks of
      instances hang.
      ceph daemon {{ $labels.daemon }} dump_ops_in_flight on {{ $labels.member }} shows what they wait for.
      {{- with printf "max by (affected, name) (last_over_time(rackwatch_finding_affects_info{${cluster}=%q, check='CephSlowOps', thing=%q}[5m]))" $labels.${cluster} $labels.daemon | query | sortByLabel "affected" }}
      Possibly affected:{{ range $index, $one := . }}{{ if lt $index 10 }}{{ if $index }},{{ end }}
      {{ .Labels.name }}{{ end }}{{ end }}{{ if gt (len .) 10 }} and others in rackwatch{{ end }}.{{ end }}
    `,
    dashboard: ['rackwatch-storage', 'Daemons with slow operations'],
  },
});

/** @param daemon Ceph's name of it: `TYPE.NAME` */
function daemonThing(daemon: string): Thing {
  const type = (['osd', 'mon', 'mgr', 'mds'] as const).find((candidate) => daemon.startsWith(`${candidate}.`));
  return type ? thingOf(type, daemon.slice(type.length + 1)) : opaqueThing(daemon);
}

function findSlowOps({ health, osds = [], pools = [] }: Partial<CephFacts>, { facts, target }: TargetInput) {
  return [...(health?.slowOps ?? [])]
    .filter(([, count]) => count > 0)
    .map(([daemon, count]): Fault => {
      const osd = osds.find(({ id }) => daemon === `osd.${id}`);
      const identity = osd ? identifyOsd(osd) : { thing: daemonThing(daemon), name: daemon };
      return {
        ...identity,
        labels: { daemon },
        value: count,
        state: 'degraded',
        possibleCauses: [thingId('ceph', target, 'writes')],
        plural: 'Ceph daemons have slow operations',
        text: `${identity.name} has ${plural(count, 'slow operation')}`,
        ...(osd ? listAffectedPools(facts, namesOf(pools.filter((pool) => mayHoldData(pool, osd)))) : {}),
      };
    });
}

const slowLatency = amountLimit(0.01, 'Latency of an OSD below which it never counts as slow, in seconds.');

const slowFactor = amountLimit(5, 'Latency of a slow OSD, as a multiple of the median of its device class.');

const typicalLatency = recorded(
  'osd:rackwatch_ceph_latency_seconds:typical',
  promql`
    label_replace(max without (instance, replica, job) (quantile_over_time(0.5, rackwatch_ceph_osd_commit_latency_seconds[4m])) > 0, "operation", "write", "", "")
    or max without (instance, replica, job) (
      rate(rackwatch_ceph_osd_operation_latency_seconds_sum{operation="read"}[4m30s])
      / (rate(rackwatch_ceph_osd_operation_latency_seconds_count{operation="read"}[4m30s]) > 0.1)
    )
  `,
  [
    'For writes, the median commit latency of each OSD over four minutes. Idle OSDs report 0 and are omitted. For',
    'reads, the mean latency, if performance counters are available.',
  ],
);

const osdLatency = heldAs(
  'ceph_osd_latency',
  promql`
    ${typicalLatency}
    and on (${cluster}, osd) (rackwatch_ceph_osd_commit_latency_seconds or rackwatch_ceph_osd_operation_latency_seconds_count)
  `,
);

const classLatency = recorded(
  'device_class:rackwatch_ceph_latency_seconds:typical',
  promql`
    quantile by (${cluster}, device_class, operation) (0.5, ${osdLatency})
    and count by (${cluster}, device_class, operation) (${osdLatency}) > 2
    or min by (${cluster}, device_class, operation) (${osdLatency})
  `,
);

const cephOsdSlow = defineFault({
  name: 'CephOsdSlow',
  subject: 'slow OSDs',
  limit: slowLatency,
  otherLimits: { factor: slowFactor },
  alert: {
    file: 'ceph',
    component: 'ceph',
    severity: 'warning',
    comment: [
      'A disk with five times the median latency of its class slows all its placement groups down. Any latency',
      'below 10 ms is fine. Idle OSDs report 0 and are ignored. The latency of reads comes from the performance',
      'counters. A class with two OSDs uses the faster one instead of the median. Aggregated over reads and writes.',
    ],
    expr: promql`max without (operation) (${osdLatency} > ${slowLatency} and on (${cluster}, osd, operation) ${osdLatency} > on (${cluster}, device_class, operation) group_left () ${slowFactor} * ${classLatency})`,
    for: ['5m', 'a compaction slows an OSD down for a minute or two'],
    summary: 'OSD {{ $labels.osd }} on {{ $labels.member }} is slow: {{ $value | humanizeDuration }} per operation',
    description: template`
      OSD {{ $labels.osd }} ({{ $labels.device_class }}) on {{ $labels.member }} takes {{ $value | humanizeDuration }}
      for an operation, over ${inWords(slowFactor, 'time')} the median of its class.
      {{- with printf "count by (pool) (last_over_time(rackwatch_ceph_pool_pgs{${cluster}=%q}[5m]) unless on (pool) last_over_time(rackwatch_ceph_pool_layout_info{${cluster}=%q, device_class!~%q}[5m]))" $labels.${cluster} $labels.${cluster} (printf "|%s" $labels.device_class) | query | sortByLabel "pool" }}
      Possibly affected pools:{{ range $index, $pool := . }}{{ if $index }},{{ end }}
      {{ .Labels.pool }}{{ end }}.{{ end }}
      The disk may be failing: smartctl -a, and ceph device ls-by-host {{ $labels.member }}.
    `,
    dashboard: ['rackwatch-storage', 'Commit latency by OSD'],
  },
});

export const latencyFaults: readonly FaultDefinition[] = [cephSlowOps, cephOsdSlow];
