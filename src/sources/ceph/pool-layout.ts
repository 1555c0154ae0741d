import { lookUp } from '../../engine/look-up.ts';
import type { Pool, Redundancy } from '../../protocols/ceph/manager/pools.ts';
import type { CrushRule } from '../../protocols/ceph-monitor/answers/crush-map.ts';
import type { CephConfig } from './config.ts';
import type { MonitorData } from './monitor-data/reader.ts';

/** Placement of the copies of a pool. Unknown values are undefined. */
export interface PoolLayout extends Omit<CrushRule, 'name' | 'roots'> {
  /** Number of copies of each object. With erasure coding, the number of data and coding chunks. */
  readonly size: number | undefined;
  /** Minimum number of copies for IO. If it is neither reported nor configured, Ceph's default for `size` is used. */
  readonly minSize: number | undefined;
  /** Name of the CRUSH rule. Like device class and failure domain, it comes from the monitors or the configuration. */
  readonly rule: string | undefined;
  /** CRUSH buckets that contain the copies; absent if unknown. */
  readonly roots?: readonly string[];
}

const unknownRule = { name: undefined, deviceClass: undefined, failureDomain: undefined };

/** Layouts by pool name, according to the monitors' maps. Without a CRUSH map, only the sizes are known. */
export function reportedLayouts(monitorData: MonitorData | undefined): ReadonlyMap<string, PoolLayout> {
  const { osdMap, crushMap } = monitorData?.answers ?? {};
  return new Map(
    (osdMap?.pools ?? []).map(({ name, size, minSize, ruleId = -1 }) => {
      const { name: rule, ...placement } = crushMap?.rules.get(ruleId) ?? unknownRule;
      return [name, { size, minSize, rule, ...placement }];
    }),
  );
}

/**
 * Precedence: the pool's entry in the setting `pools`, reported values, `pool_defaults`. Managers only report the size.
 * @param reported layout according to the monitors
 */
export function resolveLayout(
  { name, redundancy }: Pool,
  { pools, pool_defaults: defaults }: Pick<CephConfig, 'pools' | 'pool_defaults'>,
  reported?: PoolLayout,
): PoolLayout {
  const settings = lookUp(pools, name) ?? {};
  // A rule from the CRUSH map is complete, so defaults do not apply.
  const placement: Omit<PoolLayout, 'size' | 'minSize'> =
    reported?.rule === undefined
      ? { rule: defaults.rule, deviceClass: defaults.device_class, failureDomain: defaults.failure_domain }
      : reported;
  const { copiesPerDomain, roots } = placement;
  const size = settings.size ?? reported?.size ?? sizeOf(redundancy) ?? defaults.size;
  return {
    size,
    minSize: settings.min_size ?? reported?.minSize ?? defaults.min_size ?? defaultMinSize(size, redundancy),
    rule: settings.rule ?? placement.rule,
    deviceClass: settings.device_class ?? placement.deviceClass,
    failureDomain: settings.failure_domain ?? placement.failureDomain,
    ...(copiesPerDomain === undefined || settings.failure_domain !== undefined ? {} : { copiesPerDomain }),
    ...(roots === undefined || settings.rule !== undefined ? {} : { roots }),
  };
}

/**
 * Like `resolveLayout`, but the configuration only fills in what Ceph does not report, and no default of Ceph is
 * assumed. A configured value can be out of date.
 */
export function knownLayout(
  pool: Pool,
  { pools, pool_defaults: defaults }: Pick<CephConfig, 'pools' | 'pool_defaults'>,
  reported?: PoolLayout,
): PoolLayout {
  const settings = lookUp(pools, pool.name) ?? {};
  const { redundancy } = pool;
  // `pool_defaults` may be meant for replicated pools. No erasure coded pool works with fewer chunks than its data.
  const fitsPool = redundancy?.kind !== 'erasure' || (defaults.min_size ?? 0) >= redundancy.data;
  const placement =
    reported?.failureDomain === undefined
      ? resolveLayout(pool, { pools, pool_defaults: defaults }, reported)
      : reported;
  return {
    ...placement,
    size: reported?.size ?? sizeOf(redundancy) ?? settings.size ?? defaults.size,
    minSize: reported?.minSize ?? settings.min_size ?? (fitsPool ? defaults.min_size : undefined),
  };
}

function sizeOf(redundancy: Redundancy | undefined): number | undefined {
  return redundancy?.kind === 'erasure' ? redundancy.data + redundancy.coding : redundancy?.size;
}

/**
 * Ceph's default for new pools while `osd_pool_default_min_size` is 0: half of the copies, rounded up. With erasure
 * coding it is k + 1, or k if there is only one coding chunk.
 * https://docs.ceph.com/en/latest/rados/configuration/pool-pg-config-ref/ and
 * https://docs.ceph.com/en/latest/rados/operations/erasure-code/
 */
function defaultMinSize(size: number | undefined, redundancy: Redundancy | undefined): number | undefined {
  if (redundancy?.kind === 'erasure') return redundancy.data + Math.min(1, redundancy.coding - 1);
  return size === undefined ? undefined : size - Math.floor(size / 2);
}
