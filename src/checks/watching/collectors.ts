import type { FactsView } from '../../engine/insight.ts';
import { MINUTE_MS } from '../../engine/units.ts';
import { currentList } from '../../model/known-list.ts';
import { measureJoins } from '../../model/members/joins/misses.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { type CheckContext, systemOf, type WatchedTarget } from '../framework/check.ts';
import { type Counter, countsOf } from '../framework/counts.ts';
import { defineFault, type FaultDefinition, mutedInMaintenance } from '../framework/definition.ts';
import { afterAChange, ifItIsStuck, ifItRepeats, onlyFor, untilItsAlert } from '../framework/delay-rules.ts';
import type { Fault } from '../framework/finding.ts';
import { isAbsence } from '../framework/finding.ts';
import { ratioLimit } from '../framework/limit.ts';
import { measuredCheck } from '../framework/measured.ts';
import { awaitedIf, hasFailedReads } from '../framework/missing-input.ts';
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
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    for: ['10m', 'LXD and Ceph are "busy" for minutes while a member leaves or returns'],
    labels: mutedInMaintenance,
    thingLabels: ['source', 'target', 'collector'],
    isAboutReach: true,
    dashboard: ['rackwatch-self', 'Failing collectors'],
  },
});

const rackwatchSeriesRepeated = defineFault({
  name: 'RackwatchSeriesRepeated',
  action: 'Look for objects with the same name in NAME',
  metrics: ['rackwatch_collector_repeated_series'],
  check: {
    part: 'watching',
    find: ({ targets }) =>
      targets.flatMap(({ profile, repeating = [], source, target }) =>
        repeating.map((collector) => ({
          state: 'info',
          thing: thingOf('collector', source, target, collector),
          name: systemOf({ profile, source, target }),
          labels: { source, target, collector },
          text: `${systemOf({ profile, source, target })}: the collector "${collector}" has duplicate series`,
        })),
      ),
  },
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'info',
    for: ['15m', 'two things may temporarily have the same name during a replacement'],
    thingLabels: ['source', 'target', 'collector'],
    dashboard: ['rackwatch-self', 'Duplicate series'],
  },
});

const rackwatchSamplesRefused = defineFault({
  name: 'RackwatchSamplesRefused',
  action: 'Find out with rackwatch doctor which metrics of NAME are dropped',
  delays: [untilItsAlert],
  // Even on a healthy host, Incus reports -1 for values that the cgroups don't count, so impossible samples are no fault.
  metrics: ['rackwatch_refused_samples', 'rackwatch_trimmed_samples'],
  check: measuredCheck({
    part: 'watching',
    source: lxdFacts,
    metrics: ['rackwatch_refused_samples', 'rackwatch_trimmed_samples'],
    labels: ['source', 'member'],
    find: (series) =>
      series
        .filter(({ value }) => value > 0)
        .map(({ labels, value }) => ({
          state: 'degraded',
          thing: thingOf('program', 'rackwatch', 'samples', labels.member),
          name: labels.member,
          member: labels.member,
          labels,
          value,
          text: `${labels.member} returns metrics that rackwatch drops or changes`,
        })),
  }),
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    for: ['10m', 'a daemon may return incomplete metrics during an upgrade'],
    thingLabels: ['source', 'member'],
    dashboard: ['rackwatch-self', 'Dropped series and samples'],
  },
});

const rackwatchSeriesLeftOut = defineFault({
  name: 'RackwatchSeriesLeftOut',
  action: 'Set drop_families for NAME, or raise max_series',
  delays: [untilItsAlert],
  metrics: ['rackwatch_series_left_out'],
  check: {
    part: 'watching',
    find: ({ targets }) =>
      targets
        .filter(({ droppedSeries }) => droppedSeries)
        .map(({ droppedSeries, profile, source, target }) => ({
          state: 'degraded',
          thing: thingOf('program', 'rackwatch', 'series', source, target),
          name: systemOf({ profile, source, target }),
          labels: { source, target },
          value: droppedSeries,
          text: `${systemOf({ profile, source, target })} has more series than max_series allows`,
        })),
  },
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    for: ['15m', 'containers start and stop'],
    thingLabels: ['source', 'target'],
    dashboard: ['rackwatch-self', 'Dropped series and samples'],
  },
});

const rackwatchInsightFailing = defineFault({
  name: 'RackwatchInsightFailing',
  action: 'Report this bug, with the error from the log of rackwatch',
  delays: [untilItsAlert],
  metrics: ['rackwatch_insight_success'],
  check: {
    part: 'watching',
    find: ({ process }) =>
      (process?.failedInsights ?? []).map((insight) => ({
        state: 'degraded',
        thing: thingOf('program', 'rackwatch', 'insight', insight),
        name: insight,
        labels: { insight },
        text: `rackwatch cannot compute the insight ${insight}, so its metrics are missing`,
      })),
  },
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    for: ['10m', 'insights are computed at each scrape; a single failure may be caused by incomplete data'],
    thingLabels: ['insight'],
    dashboard: ['rackwatch-self', 'Errors of the process'],
  },
});

const minCoverage = ratioLimit(1, 'Minimum of names that rackwatch can match between two sources, as a ratio.');

/** The sources learn of a new or moved instance at different times. */
const MIN_MISMATCH_MS = 5 * MINUTE_MS;

/** Only a join with a mismatch has a count, which therefore begins with it. */
const coverages: Counter = {
  counts: 'value',
  windowMinutes: 0,
  read({ facts }, visit) {
    for (const { join, missed } of measureJoins(facts)) visit([join], missed > 0 ? 'incomplete' : undefined);
  },
};

/** An absent server takes its names along. */
function findIncompleteJoins({ counts, facts, findings, limits, nowMs }: CheckContext): readonly Fault[] {
  const lasting = countsOf(counts, coverages).filter(({ sinceMs }) => nowMs - sinceMs >= MIN_MISMATCH_MS);
  if (lasting.length === 0 || findings.some(isAbsence)) return [];
  return measureJoins(facts)
    .filter(
      ({ join, missed, total }) =>
        lasting.some(({ keys }) => keys[0] === join) && 1 - missed / total < limits.of(minCoverage),
    )
    .map(({ join, missed, total }) => ({
      state: 'info',
      thing: thingOf('program', 'rackwatch', 'join', join),
      name: join,
      labels: { join },
      value: 1 - missed / total,
      text: `rackwatch cannot match all names for ${join}`,
      hint: 'Alerts about those objects may lack their member',
    }));
}

/** A failed read hides a join, and its count begins again afterwards. */
const untilMatched = awaitedIf(({ name }, context) => {
  if (context.findings.some(isAbsence)) return false;
  const measured = measureJoins(context.facts).find(({ join }) => join === name);
  if (measured) return 1 - measured.missed / measured.total < context.limits.of(minCoverage);
  return [lxdFacts, cephFacts, ovnFacts].some((source) => hasFailedReads(context, source));
});

const joinIncomplete = defineFault({
  name: 'JoinIncomplete',
  action: 'Add the names that rackwatch doctor lists under members in the configuration',
  limit: minCoverage,
  metrics: ['rackwatch_join_coverage_ratio'],
  check: { part: 'watching', counter: coverages, lacksInput: untilMatched, find: findIncompleteJoins },
  alert: {
    group: 'insights',
    component: 'rackwatch',
    severity: 'info',
    for: ['55m', 'data about new or moved instances is temporarily incomplete'],
    labels: mutedInMaintenance,
    checkDelayMs: MIN_MISMATCH_MS,
    thingLabels: ['join'],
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
