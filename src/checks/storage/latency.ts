import type { FactsView } from '../../engine/insight.ts';
import { currentList } from '../../model/known-list.ts';
import { mayHoldData } from '../../model/storage/ceph-layout.ts';
import type { Thing } from '../../model/things.ts';
import { opaqueThing, thingId, thingOf } from '../../model/things.ts';
import type { CephFacts } from '../../sources/ceph/facts.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import type { CheckContext, TargetInput } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { untilItsAlert } from '../framework/delay-rules.ts';
import { type Fault, plural } from '../framework/finding.ts';
import { amountLimit } from '../framework/limit.ts';
import { groupSeries, type Measured, measuredCheck, roughly } from '../framework/measured.ts';
import { medianOf, rateOf } from '../framework/readings.ts';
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
    group: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['5m', 'peering after a reboot slows some operations down for a minute'],
    thingLabels: ['daemon'],
    otherLabels: ['member'],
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

const COMMIT_LATENCY = 'rackwatch_ceph_osd_commit_latency_seconds';
const OPERATIONS = 'rackwatch_ceph_osd_operation_latency_seconds';

/** Fewer reads per second give no meaningful mean. */
const MIN_READ_RATE = 0.1;

type OsdSeries = Measured<'osd' | 'member' | 'device_class' | 'operation'>;

/** For writes the median commit latency, and for reads the mean from the performance counters. 0 for an idle OSD. */
function latencyOf(series: readonly OsdSeries[]): number {
  const readingsOf = (name: string) => series.find(({ metric }) => metric === name)?.readings;
  const commits = readingsOf(COMMIT_LATENCY);
  if (commits) return medianOf(commits.map(({ value }) => value));
  const reads = rateOf(readingsOf(`${OPERATIONS}_count`));
  return reads > MIN_READ_RATE ? rateOf(readingsOf(`${OPERATIONS}_sum`)) / reads : 0;
}

/** One slow disk slows all its placement groups down. */
function findSlowOsds(series: readonly OsdSeries[], { facts, limits }: CheckContext): readonly Fault[] {
  return groupSeries(series, 'device_class', 'operation').flatMap((ofClass) => {
    const busy = groupSeries(ofClass, 'osd')
      .map((own) => ({ id: own[0].labels.osd, member: own[0].labels.member, seconds: latencyOf(own) }))
      .filter(({ seconds }) => seconds > 0);
    const all = busy.map(({ seconds }) => seconds);
    // Of two OSDs, the slow one would raise the median too much.
    const typical = all.length > 2 ? medianOf(all) : Math.min(...all);
    const limit = Math.max(limits.of(slowLatency), limits.of(slowFactor) * typical);
    return busy.filter(({ seconds }) => seconds > limit).map((osd) => describeSlowOsd(osd, facts));
  });
}

function describeSlowOsd(slow: { id: string; member: string; seconds: number }, facts: FactsView): Fault {
  const identity = identifyOsd(slow);
  const osd = currentList(facts, cephFacts, 'osds').find(({ id }) => id === slow.id);
  const pools = currentList(facts, cephFacts, 'pools').filter((pool) => osd && mayHoldData(pool, osd));
  return {
    ...identity,
    ...listAffectedPools(facts, namesOf(pools)),
    state: 'degraded',
    value: slow.seconds,
    text: `${identity.name} is slow: ${roughly(1000 * slow.seconds)} ms per operation`,
    plural: 'OSDs are slow',
    possibleCauses: [identity.thing.id],
  };
}

const cephOsdSlow = defineFault({
  name: 'CephOsdSlow',
  action: 'Check the disk(s) of NAME',
  stableText: 'NAME is slow',
  subject: 'slow OSDs',
  limit: slowLatency,
  otherLimits: { factor: slowFactor },
  delays: [untilItsAlert],
  metrics: [COMMIT_LATENCY],
  check: measuredCheck({
    part: 'storage',
    source: cephFacts,
    metrics: [COMMIT_LATENCY, `${OPERATIONS}_sum`, `${OPERATIONS}_count`],
    labels: ['osd', 'member', 'device_class', 'operation'],
    windowMinutes: 4,
    isNeeded: ([, , , operation]) => operation === '' || operation === 'read',
    find: findSlowOsds,
  }),
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['5m', 'a compaction slows an OSD down for a minute or two'],
    thingLabels: ['osd'],
    otherLabels: ['member', 'device_class'],
    dashboard: ['rackwatch-storage', 'Commit latency by OSD'],
  },
});

export const latencyFaults: readonly FaultDefinition[] = [cephSlowOps, cephOsdSlow];
