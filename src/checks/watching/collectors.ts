import type { FactsView } from '../../engine/insight.ts';
import { currentList } from '../../model/known-list.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { systemOf, type WatchedTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition, mutedInMaintenance } from '../framework/definition.ts';
import { afterAChange, ifItIsStuck, ifItRepeats, onlyFor } from '../framework/delay-rules.ts';
import type { Fault } from '../framework/finding.ts';
import { ratioLimit } from '../framework/limit.ts';
import { held, heldAs } from '../framework/recordings.ts';
import { delay, promql, template } from '../framework/template.ts';
import { poolFields } from '../members/pools.ts';
import { listServersWithoutQuorum } from '../network/ovn-databases.ts';
import { newCertificateOf } from './new-certificate.ts';
import { overloadOf } from './overload.ts';

/** Only reports the collectors. Each check that needs a failed collector reports its own `unknown` finding. */
const describeFailedCollectors = (
  { ageSeconds, denied, failed, keptAgesMs, partial, profile, refused, source, target, timedOut }: WatchedTarget,
  possibleCauses: readonly string[],
  facts: FactsView,
): readonly Fault[] =>
  [...failed, ...partial].map((collector) => ({
    // A refused collector is only a note, because the checks that need it report `unknown`. The exception is a BMC
    // that denies permission, which must not look healthy.
    state:
      refused.includes(collector) && !(source === bmcFacts.source && denied.includes(collector)) ? 'info' : 'degraded',
    isOutOfService: true,
    thing: thingOf('collector', source, target, collector),
    name: `${source} ${target} ${collector}`,
    labels: { source, target, collector },
    title: `${collector} of ${systemOf({ profile, source, target })}`,
    text: `${systemOf({ profile, source, target })}: the collector "${collector}" failed`,
    plural: 'collectors failed',
    dependsOn: listDependencies({ source, target, collector }, facts),
    ...describeKeptValues(keptAgesMs?.get(collector)),
    ...(timedOut.includes(collector) && { timeout: { ageSeconds } }),
    ...(possibleCauses.length > 0 && !refused.includes(collector) && { possibleCauses }),
  }));

/** Refusals that are expected with limited permissions are not faults. "What is not monitored" lists them instead. */
const withoutExpectedRefusals = (target: WatchedTarget): WatchedTarget =>
  target.withheld?.length
    ? { ...target, failed: target.failed.filter((name) => !target.withheld?.includes(name)) }
    : target;

/** Ids of the FRR daemon, OVN database servers or storage pools whose failure explains why a collector fails. */
function listDependencies(
  { collector, source, target }: Record<'source' | 'target' | 'collector', string>,
  facts: FactsView,
): readonly string[] {
  if (source === 'frr')
    return [
      thingId('daemon', target, ['neighbors', 'prefixes', 'rpki'].includes(collector) ? 'bgpd' : `${collector}d`),
    ];
  if (source === 'ovn' && target === 'ovn') return listServersWithoutQuorum(currentList(facts, ovnFacts, 'databases'));
  const pools = collector.endsWith('-storage') ? currentList(facts, lxdFacts, 'failedPools') : [];
  return pools.filter(({ member = 'cluster' }) => member === target).map((pool) => poolFields(pool).thing.id);
}

const describeKeptValues = (ageMs: number | undefined): Pick<Fault, 'details'> =>
  ageMs === undefined
    ? {}
    : { details: [`rackwatch uses its last values, which are ${Math.round(ageMs / 1000)} s old.`] };

const rackwatchCollectorFailing = defineFault({
  name: 'RackwatchCollectorFailing',
  action: 'Find out with rackwatch doctor why a collector fails',
  delays: [
    onlyFor(([source]) => source === 'lxd' || source === 'incus', afterAChange),
    ifItRepeats,
    // A manager needs a moment to learn the host of a new OSD.
    onlyFor(([source, , collector]) => source === 'ceph' && collector === 'osds', ifItIsStuck(60)),
  ],
  check: {
    part: 'watching',
    find: ({ facts, targets }) =>
      targets
        .filter(({ up }) => up)
        .map(withoutExpectedRefusals)
        .flatMap((target) =>
          describeFailedCollectors(target, [...overloadOf(target), ...newCertificateOf(target)], facts),
        ),
  },
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    for: ['10m', 'LXD and Ceph are "busy" for minutes while a member leaves or returns'],
    labels: mutedInMaintenance,
    thingLabels: ['source', 'target', 'collector'],
    isAboutReach: true,
    summary:
      'Collector {{ $labels.source }}/{{ $labels.collector }} fails{{ if ne $labels.target "cluster" }} on {{ $labels.target }}{{ end }}',
    description: template`
      The target responds, but this collector has failed for ${delay}. Its metrics are missing, and alerts that use them
      cannot fire. The page Monitoring of rackwatch and rackwatch_collector_errors_total show the reason.
    `,
    dashboard: ['rackwatch-self', 'Failing collectors'],
  },
});

const rackwatchSeriesRepeated = defineFault({
  name: 'RackwatchSeriesRepeated',
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'info',
    expr: promql`${held('rackwatch_collector_repeated_series')} > 0`,
    for: ['15m', 'two things may temporarily have the same name during a replacement'],
    summary:
      'Collector {{ $labels.source }}/{{ $labels.collector }} has duplicate series{{ if ne $labels.target "cluster" }} for {{ $labels.target }}{{ end }}',
    description: template`
      {{ $value }} series of this collector have the same labels as others and are not exposed, so faults in them are
      not detected. This is a bug of rackwatch, or the target has two things with the same name.
    `,
    dashboard: ['rackwatch-self', 'Duplicate series'],
  },
});

/**
 * Leaves out `rackwatch_impossible_samples`, because even on a healthy host, Incus reports -1 for any value that the
 * cgroups don't count.
 */
const refusedSamples = heldAs('samples_refused', '{__name__=~"rackwatch_(refused|trimmed)_samples"}');

const rackwatchSamplesRefused = defineFault({
  name: 'RackwatchSamplesRefused',
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    expr: promql`${refusedSamples} > 0`,
    for: ['10m', 'a daemon may return incomplete metrics during an upgrade'],
    summary: '{{ $labels.member }} returns metrics that rackwatch drops or changes',
    description: template`
      {{ $value }} lines of the metrics of {{ $labels.member }} were dropped or lost a label. An instance has too many
      devices, the server is newer than rackwatch and has new labels, or the name of a disk or network card inside an
      instance contains a forged series. rackwatch doctor shows which.
    `,
    dashboard: ['rackwatch-self', 'Dropped series and samples'],
  },
});

const rackwatchSeriesLeftOut = defineFault({
  name: 'RackwatchSeriesLeftOut',
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    expr: promql`${held('rackwatch_series_left_out')} > 0`,
    for: ['15m', 'containers start and stop'],
    summary: '{{ $labels.source }}/{{ $labels.target }} has more series than max_series allows',
    description: template`
      {{ $value }} series are not exposed, and alerts that use them cannot fire. Drop families that you do not need
      (drop_families), or increase max_series.
    `,
    dashboard: ['rackwatch-self', 'Dropped series and samples'],
  },
});

const rackwatchInsightFailing = defineFault({
  name: 'RackwatchInsightFailing',
  alert: {
    file: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    expr: promql`${held('rackwatch_insight_success')} == 0`,
    for: ['10m', 'insights are computed at each scrape; a single failure may be caused by incomplete data'],
    summary: 'Insight {{ $labels.insight }} fails',
    description: template`
      rackwatch has not been able to compute {{ $labels.insight }} for ${delay}. Its metrics are missing, and alerts
      that use them cannot fire. This is a bug of rackwatch; its log contains the stack trace.
    `,
    dashboard: ['rackwatch-self', 'Errors of the process'],
  },
});

const minCoverage = ratioLimit(1, 'Minimum of names that rackwatch can match between two sources, as a ratio.');

const joinIncomplete = defineFault({
  name: 'JoinIncomplete',
  limit: minCoverage,
  alert: {
    file: 'insights',
    component: 'rackwatch',
    severity: 'info',
    comment: ['Below 1, the member of some instance or OSD is unknown, and alerts about it lack the label `member`.'],
    expr: promql`${held('rackwatch_join_coverage_ratio')} < ${minCoverage}`,
    for: ['1h', 'data about new or moved instances is temporarily incomplete'],
    labels: mutedInMaintenance,
    summary: 'rackwatch cannot match all names for {{ $labels.join }} ({{ $value | humanizePercentage }})',
    description: template`
      Only {{ $value | humanizePercentage }} of {{ $labels.join }} can be matched, because the monitored systems
      use different names. Add the names under members in the configuration of rackwatch.
    `,
    dashboard: ['rackwatch-self', 'Names matched between sources'],
  },
});

export const collectorFaults: readonly FaultDefinition[] = [
  rackwatchCollectorFailing,
  rackwatchSeriesRepeated,
  rackwatchSamplesRefused,
  rackwatchSeriesLeftOut,
  rackwatchInsightFailing,
  joinIncomplete,
];
