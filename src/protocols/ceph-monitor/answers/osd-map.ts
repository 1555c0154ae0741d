import { type Item, itemAt, itemsAt, numberAt, requireItem, textAt, textsAt } from './json.ts';

export type OsdMapOsd = ReturnType<typeof decodeOsdMap>['osds'][number];
export type OsdMapPool = ReturnType<typeof decodeOsdMap>['pools'][number];

const POOL_TYPE_ERASURE = 3;

/** `osd dump` */
export function decodeOsdMap(answer: unknown) {
  const map = requireItem(answer, 'osd dump');
  const profiles = itemAt(map, 'erasure_code_profiles');
  return {
    /** Omits destroyed OSDs and OSDs that have never started, as the Ceph managers do. */
    osds: itemsAt(map, 'osds').flatMap((osd) => {
      const id = numberAt(osd, 'osd');
      if (id === undefined || isPlaceholder(osd)) return [];
      // `weight` is the value of `ceph osd reweight` (0 to 1), not the CRUSH weight.
      return [{ id, up: osd['up'] === 1, in: osd['in'] === 1, weight: numberAt(osd, 'weight') }];
    }),
    reservedIds: itemsAt(map, 'osds')
      .filter(isPlaceholder)
      .flatMap((osd) => numberAt(osd, 'osd') ?? []),
    pools: itemsAt(map, 'pools').flatMap((pool) => {
      const [id, name] = [numberAt(pool, 'pool'), textAt(pool, 'pool_name')];
      if (id === undefined || name === undefined) return [];
      const profile = itemAt(profiles, textAt(pool, 'erasure_code_profile') ?? '');
      return [
        {
          id,
          name,
          size: numberAt(pool, 'size'),
          minSize: numberAt(pool, 'min_size'),
          ruleId: numberAt(pool, 'crush_rule'),
          pgs: numberAt(pool, 'pg_num'),
          /** Undefined for replicated pools. */
          erasure: numberAt(pool, 'type') === POOL_TYPE_ERASURE ? chunksOf(profile) : undefined,
          quotaBytes: numberAt(pool, 'quota_max_bytes'),
          quotaObjects: numberAt(pool, 'quota_max_objects'),
        },
      ];
    }),
    /** Addresses of the clients that the OSDs refuse. */
    blocklist: Object.keys(itemAt(map, 'blocklist')).map((address) => address.replace(/^v[12]:/, '')),
    /** Flags that are set, such as noout. */
    flags: textsAt(map, 'flags_set'),
    ratios: {
      nearfull: ratioAt(map, 'nearfull_ratio'),
      backfillfull: ratioAt(map, 'backfillfull_ratio'),
      full: ratioAt(map, 'full_ratio'),
    },
  };
}

/** `ceph osd destroy` keeps the OSD number for the next disk. `ceph osd new` allocates one before the OSD starts. */
function isPlaceholder(osd: Item): boolean {
  const states = textsAt(osd, 'state');
  return states.includes('destroyed') || (states.includes('new') && osd['up'] !== 1);
}

/** Ceph stores ratios in single precision, and prints 0.85 as 0.8500000238418579. */
function ratioAt(map: Item, key: string): number | undefined {
  const ratio = numberAt(map, key);
  return ratio === undefined ? undefined : Number(ratio.toPrecision(6));
}

/** Erasure code profiles contain numbers as strings. */
function chunksOf(profile: Item) {
  const [data, coding] = [Number(profile['k']), Number(profile['m'])];
  return Number.isInteger(data) && Number.isInteger(coding) ? { data, coding } : undefined;
}
