import {
  entriesIn,
  type JsonObject,
  numberIn,
  objectIn,
  objectsIn,
  objectsOf,
  requireObject,
  textIn,
  textsIn,
} from '../../json.ts';

/** Managers (`mgr stat`). */
export function decodeManagers(answer: unknown) {
  const stat = requireObject(answer, 'mgr stat');
  return {
    active: textIn(stat, 'active_name'),
    /** Whether a manager is active and has finished starting. Can be up to 30 s out of date. */
    isAvailable: stat['available'] === true,
    standbys: numberIn(stat, 'num_standby') ?? numberIn(stat, 'num_standbys'),
  };
}

/** File systems and metadata servers (`fs dump`). */
export function decodeFileSystems(answer: unknown) {
  const dump = requireObject(answer, 'fs dump');
  const mdsMaps = objectsIn(dump, 'filesystems').flatMap((fileSystem) => {
    const [id, map] = [numberIn(fileSystem, 'id'), objectIn(fileSystem, 'mdsmap')];
    const name = textIn(map, 'fs_name');
    return id === undefined || name === undefined ? [] : [{ id, name, map }];
  });
  return {
    fileSystems: mdsMaps.map(({ id, name, map }) => ({
      id,
      name,
      /** Configured number of ranks. */
      ranks: numberIn(map, 'max_mds') ?? 1,
      /** Number of existing ranks, whether an MDS holds them or they have failed. */
      existingRanks: Array.isArray(map['in']) ? map['in'].length : 0,
      metadataPool: numberIn(map, 'metadata_pool'),
      dataPools: Array.isArray(map['data_pools']) ? map['data_pools'].filter((pool) => typeof pool === 'number') : [],
    })),
    mdss: [
      ...mdsMaps.flatMap(({ name, map }) => entriesIn(map, 'info').flatMap(([, info]) => decodeMds(info, name))),
      ...objectsIn(dump, 'standbys').flatMap((info) => decodeMds(info, undefined)),
    ],
  };
}

function decodeMds(info: JsonObject, fileSystem: string | undefined) {
  const [name, rank] = [textIn(info, 'name'), numberIn(info, 'rank')];
  if (name === undefined) return [];
  // States include active, replay, standby and standby-replay.
  const state = (textIn(info, 'state') ?? 'unknown').replace(/^up:/, '');
  // A standby holds no rank, although a standby-replay daemon reports the rank that it follows.
  const holdsRank = rank !== undefined && rank >= 0 && state !== 'standby-replay';
  // Without a standby, a dead MDS keeps its rank and state and is only marked as laggy. No health check reports it.
  const isLaggy = info['laggy_since'] !== undefined;
  return [{ name, fileSystem, rank: holdsRank ? rank : undefined, state: isLaggy ? 'laggy' : state }];
}

/**
 * Metadata that daemons reported when they started (`mon metadata`, `mgr metadata` …), by name or OSD number. For a
 * daemon that is down, Ceph returns only the name.
 */
export function decodeMetadata(answer: unknown) {
  return new Map(
    objectsOf(answer).flatMap((labels) => {
      const id = textIn(labels, 'name') ?? numberIn(labels, 'id')?.toString();
      if (id === undefined) return [];
      return [[id, { id, host: textIn(labels, 'hostname'), version: textIn(labels, 'ceph_version'), labels }] as const];
    }),
  );
}

/** Number of daemons by kind and version (`versions`). Omits the `overall` totals. */
export function decodeVersions(answer: unknown) {
  return Object.entries(requireObject(answer, 'versions')).flatMap(([kind, counts]) => {
    if (kind === 'overall' || typeof counts !== 'object' || counts === null) return [];
    const daemonsByVersion = new Map<string, number>();
    for (const [text, count] of Object.entries(counts)) {
      const version = /^ceph version (\S+)/.exec(text)?.[1] ?? 'unknown';
      if (typeof count === 'number') daemonsByVersion.set(version, (daemonsByVersion.get(version) ?? 0) + count);
    }
    return [...daemonsByVersion].map(([version, daemons]) => ({ kind, version, daemons }));
  });
}

/** `device ls` */
export const decodeDevices = (answer: unknown) =>
  objectsOf(answer).flatMap((device) => {
    const id = textIn(device, 'devid');
    if (id === undefined) return [];
    const locations = objectsIn(device, 'location').map((one) => ({
      host: textIn(one, 'host'),
      device: textIn(one, 'dev'),
      path: textIn(one, 'path'),
    }));
    // The wear is 0 for a new device and 1 for a worn out one. It is missing if Ceph has not read it.
    const wearRatio = numberIn(device, 'wear_level');
    // Without an upper bound, Ceph writes `0.000000`.
    const failsByMs =
      Date.parse(/^2\d{3}-\d\d-\d\d/.exec(textIn(device, 'life_expectancy_max') ?? '')?.[0] ?? '') || undefined;
    return [{ id, daemons: textsIn(device, 'daemons'), host: locations[0]?.host, locations, wearRatio, failsByMs }];
  });
