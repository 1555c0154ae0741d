import { entriesAt, type Item, itemAt, itemsAt, itemsOf, numberAt, requireItem, textAt, textsAt } from './json.ts';

/** Managers (`mgr stat`). */
export function decodeManagers(answer: unknown) {
  const stat = requireItem(answer, 'mgr stat');
  return {
    active: textAt(stat, 'active_name'),
    /** Whether a manager is active and has finished starting. Can be up to 30 s out of date. */
    isAvailable: stat['available'] === true,
    standbys: numberAt(stat, 'num_standby') ?? numberAt(stat, 'num_standbys'),
  };
}

/** File systems and metadata servers (`fs dump`). */
export function decodeFileSystems(answer: unknown) {
  const dump = requireItem(answer, 'fs dump');
  const mdsMaps = itemsAt(dump, 'filesystems').flatMap((fileSystem) => {
    const [id, map] = [numberAt(fileSystem, 'id'), itemAt(fileSystem, 'mdsmap')];
    const name = textAt(map, 'fs_name');
    return id === undefined || name === undefined ? [] : [{ id, name, map }];
  });
  return {
    fileSystems: mdsMaps.map(({ id, name, map }) => ({
      id,
      name,
      /** Configured number of ranks. */
      ranks: numberAt(map, 'max_mds') ?? 1,
      /** Number of existing ranks, whether an MDS holds them or they have failed. */
      existingRanks: Array.isArray(map['in']) ? map['in'].length : 0,
      metadataPool: numberAt(map, 'metadata_pool'),
      dataPools: Array.isArray(map['data_pools']) ? map['data_pools'].filter((pool) => typeof pool === 'number') : [],
    })),
    mdss: [
      ...mdsMaps.flatMap(({ name, map }) => entriesAt(map, 'info').flatMap(([, info]) => decodeMds(info, name))),
      ...itemsAt(dump, 'standbys').flatMap((info) => decodeMds(info, undefined)),
    ],
  };
}

function decodeMds(info: Item, fileSystem: string | undefined) {
  const [name, rank] = [textAt(info, 'name'), numberAt(info, 'rank')];
  if (name === undefined) return [];
  // States include active, replay, standby and standby-replay.
  const state = (textAt(info, 'state') ?? 'unknown').replace(/^up:/, '');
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
    itemsOf(answer).flatMap((labels) => {
      const id = textAt(labels, 'name') ?? numberAt(labels, 'id')?.toString();
      if (id === undefined) return [];
      return [[id, { id, host: textAt(labels, 'hostname'), version: textAt(labels, 'ceph_version'), labels }] as const];
    }),
  );
}

/** Number of daemons by kind and version (`versions`). Omits the `overall` totals. */
export function decodeVersions(answer: unknown) {
  return Object.entries(requireItem(answer, 'versions')).flatMap(([kind, counts]) => {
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
  itemsOf(answer).flatMap((device) => {
    const id = textAt(device, 'devid');
    if (id === undefined) return [];
    const locations = itemsAt(device, 'location').map((one) => ({
      host: textAt(one, 'host'),
      device: textAt(one, 'dev'),
      path: textAt(one, 'path'),
    }));
    // The wear is 0 for a new device and 1 for a worn out one. It is missing if Ceph has not read it.
    const wearRatio = numberAt(device, 'wear_level');
    // Without an upper bound, Ceph writes `0.000000`.
    const failsByMs =
      Date.parse(/^2\d{3}-\d\d-\d\d/.exec(textAt(device, 'life_expectancy_max') ?? '')?.[0] ?? '') || undefined;
    return [{ id, daemons: textsAt(device, 'daemons'), host: locations[0]?.host, locations, wearRatio, failsByMs }];
  });
