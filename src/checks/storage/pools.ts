import { thingId, thingOf } from '../../model/things.ts';
import type { CephPoolFacts } from '../../sources/ceph/facts.ts';
import type { Find, TargetInput } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { amountLimit, inPercent, inWords, ratioLimit } from '../framework/limit.ts';
import { fromHistory, held } from '../framework/recordings.ts';
import { promql, template } from '../framework/template.ts';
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
    file: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['5m', 'ignores a large file that is soon deleted'],
    thingLabels: ['pool'],
    summary: 'Pool {{ $labels.pool }} has used {{ $value | humanizePercentage }} of its quota',
    description: template`
      Pool {{ $labels.pool }} has used {{ $value | humanizePercentage }} of its quota for bytes or objects. At 100 %,
      clients that write there hang. ceph osd pool get-quota {{ $labels.pool }} shows the limits. Increase them, or
      delete data.
    `,
    dashboard: ['rackwatch-storage', 'Pools'],
  },
});

const maxPredicted = ratioLimit(0.85, 'Predicted used space of a Ceph pool, as a ratio.');

const predictedDays = amountLimit(14, 'Period of this prediction, in days.');

const minUsed = ratioLimit(0.5, 'Used space of a Ceph pool below which its growth is ignored, as a ratio.');

const poolUsedRatio = held('rackwatch_ceph_pool_used_ratio');

const predictedRatio = fromHistory(
  'pool:rackwatch_ceph_pool_used_ratio:predicted',
  promql`predict_linear(max without (instance, replica, job) (rackwatch_ceph_pool_used_ratio)[3d:10m], ${predictedDays} * 86400)`,
);

const lowestRatio = fromHistory(
  'pool:rackwatch_ceph_pool_used_ratio:min26h',
  'min without (instance, replica, job) (min_over_time(rackwatch_ceph_pool_used_ratio[26h]))',
);

const cephPoolFillingUp = defineFault({
  name: 'CephPoolFillingUp',
  subject: 'Ceph pools that fill up',
  limit: maxPredicted,
  otherLimits: { days: predictedDays, min_used: minUsed },
  alert: {
    file: 'ceph',
    component: 'ceph',
    severity: 'info',
    comment: [
      'Two weeks are sufficient to order disks. The growth of the last day must also fill the pool, so the',
      'condition ends a day after a restore, before `for` does. 26 hours always contain a nightly backup, even a',
      'late one. Growth is measured from the minimum, because the deletion of old backups would otherwise restart',
      '`for`.',
    ],
    expr: promql`
      ${poolUsedRatio} > ${minUsed}
      and ${predictedRatio} > ${maxPredicted}
      and ${poolUsedRatio} + ${predictedDays} * (${poolUsedRatio} - ${lowestRatio}) > ${maxPredicted}
    `,
    for: ['2d', 'a single import meets the condition while it runs and for 26 more hours'],
    summary: template`Pool {{ $labels.pool }} will be full within ${inWords(predictedDays, 'day')}`,
    description: template`
      Pool {{ $labels.pool }} is {{ $value | humanizePercentage }} full. With the growth of the last three days, it will
      exceed ${inPercent(maxPredicted)} within ${inWords(predictedDays, 'day')}. Find the growing images on the dashboard, or order disks.
    `,
    dashboard: ['rackwatch-storage', 'Pools'],
  },
});

export const namesOf = (pools: readonly CephPoolFacts[]): readonly string[] => pools.map(({ name }) => name);

export const cephPoolFaults: readonly FaultDefinition[] = [cephPoolNearQuota, cephPoolFillingUp];
