import { DAY_MS, HOUR_MS, MINUTE_MS, percent } from '../../engine/units.ts';
import { thingId, thingOf } from '../../model/things.ts';
import type { CephPoolFacts } from '../../sources/ceph/facts.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import type { CheckContext, Find, TargetInput } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { plural } from '../framework/finding.ts';
import { amountLimit, ratioLimit } from '../framework/limit.ts';
import { type Measured, measuredCheck } from '../framework/measured.ts';
import { predict, spanMsOf } from '../framework/readings.ts';
import { duringAnOutage, ifFresh } from './freshness.ts';

/** Ceph itself does not warn before the quota, because `mon_pool_quota_warn_threshold` is 0. */
const nearQuota = ratioLimit(0.9, 'Used part of the quota of a Ceph pool, as a ratio.');

type PoolFault = Omit<Fault, 'thing' | 'name'>;

export const forEachPool = (findFault: (pool: CephPoolFacts, input: TargetInput) => PoolFault | undefined): Find =>
  ifFresh(({ pools = [] }, input) =>
    pools.flatMap((pool) => {
      const fault = findFault(pool, input);
      return fault
        ? [{ ...fault, thing: thingOf('cephpool', pool.name), name: pool.name, labels: { pool: pool.name } }]
        : [];
    }),
  );

const cephPoolNearQuota = defineFault({
  name: 'CephPoolNearQuota',
  action: 'Raise the quota of the pool(s) NAME, or delete data',
  stableText: 'the pool NAME is near its quota',
  explains: 'CephPoolFillingUp',
  limit: nearQuota,
  metrics: ['rackwatch_ceph_pool_stored_bytes'],
  check: {
    part: 'storage',
    lacksInput: duringAnOutage,
    find: forEachPool(({ name, usedQuota = 0 }, { limits, target }) =>
      usedQuota >= limits.of(nearQuota)
        ? {
            state: 'degraded',
            plural: 'pools are close to their quotas',
            value: usedQuota,
            text: `the pool ${name} has used ${Math.floor(usedQuota * 100)} % of its quota`,
            possibleCauses: usedQuota >= 1 ? [thingId('ceph', target, 'POOL_FULL')] : [],
          }
        : undefined,
    ),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['5m', 'ignores a large file that is soon deleted'],
    thingLabels: ['pool'],
    dashboard: ['rackwatch-storage', 'Pools'],
  },
});

const maxPredicted = ratioLimit(0.85, 'Predicted used space of a Ceph pool, as a ratio.');

const predictedDays = amountLimit(14, 'Period of this prediction, in days.');

const minUsed = ratioLimit(0.5, 'Used space of a Ceph pool below which its growth is ignored, as a ratio.');

/** Always contains a nightly backup, even a late one. */
const RECENT_MS = 26 * HOUR_MS;

const MIN_TREND_MS = 10 * MINUTE_MS;

/**
 * The growth of the last day must also fill the pool, so the fault ends a day after a restore, before its alert fires.
 * That growth counts from the minimum, because the deletion of old backups would otherwise end the fault.
 */
function isFillingUp({ readings = [], value }: Measured<'pool'>, { limits, nowMs }: CheckContext): boolean {
  if (value <= limits.of(minUsed) || spanMsOf(readings) < MIN_TREND_MS) return false;
  const days = limits.of(predictedDays);
  const lowest = Math.min(...readings.filter(({ atMs }) => nowMs - atMs <= RECENT_MS).map((reading) => reading.value));
  return Math.min(predict(readings, nowMs + days * DAY_MS), value + days * (value - lowest)) > limits.of(maxPredicted);
}

const cephPoolFillingUp = defineFault({
  name: 'CephPoolFillingUp',
  action: 'Find the growing images in NAME, or order disks',
  stableText: 'the pool NAME is filling up',
  subject: 'Ceph pools that fill up',
  limit: maxPredicted,
  otherLimits: { days: predictedDays, min_used: minUsed },
  metrics: ['rackwatch_ceph_pool_used_ratio'],
  check: measuredCheck({
    part: 'storage',
    source: cephFacts,
    metrics: ['rackwatch_ceph_pool_used_ratio'],
    labels: ['pool'],
    windowMinutes: 3 * 24 * 60,
    readingCount: 3 * 24,
    isStored: true,
    find: (series, context) =>
      series
        .filter((pool) => isFillingUp(pool, context))
        .map(({ labels: { pool }, value }) => ({
          state: 'info',
          thing: thingOf('cephpool', pool),
          name: pool,
          labels: { pool },
          value,
          text: `the pool ${pool} is ${percent(value)} full, and may fill up within ${plural(context.limits.of(predictedDays), 'day')}`,
        })),
  }),
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'info',
    for: ['2d', 'a single import meets the condition while it runs and for 26 more hours'],
    thingLabels: ['pool'],
    dashboard: ['rackwatch-storage', 'Pools'],
  },
});

export const namesOf = (pools: readonly CephPoolFacts[]): readonly string[] => pools.map(({ name }) => name);

export const cephPoolFaults: readonly FaultDefinition[] = [cephPoolNearQuota, cephPoolFillingUp];
