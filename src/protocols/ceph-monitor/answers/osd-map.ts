import { type JsonObject, numberIn, objectIn, objectsIn, requireObject, textIn, textsIn } from '../../json.ts';

export type OsdMapOsd = ReturnType<typeof decodeOsdMap>['osds'][number];
export type OsdMapPool = ReturnType<typeof decodeOsdMap>['pools'][number];

const POOL_TYPE_ERASURE = 3;

/** `osd dump` */
export function decodeOsdMap(answer: unknown) {
  const map = requireObject(answer, 'osd dump');
  const profiles = objectIn(map, 'erasure_code_profiles');
  return {
    /** Omits destroyed OSDs and OSDs that have never started, as the Ceph managers do. */
    osds: objectsIn(map, 'osds').flatMap((osd) => {
      const id = numberIn(osd, 'osd');
      if (id === undefined || isPlaceholder(osd)) return [];
      // `weight` is the value of `ceph osd reweight` (0 to 1), not the CRUSH weight.
      return [{ id, up: osd['up'] === 1, in: osd['in'] === 1, weight: numberIn(osd, 'weight') }];
    }),
    reservedIds: objectsIn(map, 'osds')
      .filter(isPlaceholder)
      .flatMap((osd) => numberIn(osd, 'osd') ?? []),
    pools: objectsIn(map, 'pools').flatMap((pool) => {
      const [id, name] = [numberIn(pool, 'pool'), textIn(pool, 'pool_name')];
      if (id === undefined || name === undefined) return [];
      const profile = objectIn(profiles, textIn(pool, 'erasure_code_profile') ?? '');
      return [
        {
          id,
          name,
          size: numberIn(pool, 'size'),
          minSize: numberIn(pool, 'min_size'),
          ruleId: numberIn(pool, 'crush_rule'),
          pgs: numberIn(pool, 'pg_num'),
          /** Undefined for replicated pools. */
          erasure: numberIn(pool, 'type') === POOL_TYPE_ERASURE ? chunksOf(profile) : undefined,
          quotaBytes: numberIn(pool, 'quota_max_bytes'),
          quotaObjects: numberIn(pool, 'quota_max_objects'),
        },
      ];
    }),
    /** Addresses of the clients that the OSDs refuse. */
    blocklist: Object.keys(objectIn(map, 'blocklist')).map((address) => address.replace(/^v[12]:/, '')),
    /** Flags that are set, such as noout. */
    flags: textsIn(map, 'flags_set'),
    ratios: {
      nearfull: ratioAt(map, 'nearfull_ratio'),
      backfillfull: ratioAt(map, 'backfillfull_ratio'),
      full: ratioAt(map, 'full_ratio'),
    },
  };
}

/** `ceph osd destroy` keeps the OSD number for the next disk. `ceph osd new` allocates one before the OSD starts. */
function isPlaceholder(osd: JsonObject): boolean {
  const states = textsIn(osd, 'state');
  return states.includes('destroyed') || (states.includes('new') && osd['up'] !== 1);
}

/** Ceph stores ratios in single precision, and prints 0.85 as 0.8500000238418579. */
function ratioAt(map: JsonObject, key: string): number | undefined {
  const ratio = numberIn(map, key);
  return ratio === undefined ? undefined : Number(ratio.toPrecision(6));
}

/** Erasure code profiles contain numbers as strings. */
function chunksOf(profile: JsonObject) {
  const [data, coding] = [Number(profile['k']), Number(profile['m'])];
  return Number.isInteger(data) && Number.isInteger(coding) ? { data, coding } : undefined;
}
