import { type LayerName, layerNames } from '../../config/not-monitored.ts';
import type { FactsView } from '../../engine/insight.ts';
import { driverOf, lxdFacts, type NetworkFacts, type StoragePoolFacts } from '../../sources/lxd/facts.ts';
import { knownList } from '../known-list.ts';

/** The source that can read each layer, and the name of the layer in sentences. */
const definitions: Readonly<Record<LayerName, { readonly title: string; readonly source?: string }>> = {
  ceph: { title: 'Ceph', source: 'ceph' },
  ovn: { title: 'OVN', source: 'ovn' },
  bgp: { title: 'BGP', source: 'frr' },
  linstor: { title: 'Linstor' },
  external_storage: { title: 'external storage' },
};

/** A layer that the cluster uses, according to LXD or Incus. */
export interface Layer {
  readonly layer: LayerName;
  readonly title: string;
  /** What uses the layer: `the storage pools remote and remote-fs`. */
  readonly evidence: string;
  /** `read`: its source is configured. `declared`: it is listed in `not_monitored`. `unread`: neither. */
  readonly coverage: 'read' | 'unread' | 'declared';
  /** The source that can read the layer, if there is one. */
  readonly source?: string;
}

export interface LayerSettings {
  /** Names of the sources that have a target. */
  readonly sources: readonly string[];
  /** The key `not_monitored`. */
  readonly notMonitored: readonly LayerName[];
}

/** The storage pools and networks that show which layers the cluster uses. */
export interface LayerUsers {
  readonly pools: readonly Pick<StoragePoolFacts, 'driver' | 'name' | 'shared'>[];
  readonly networks: readonly Pick<NetworkFacts, 'hasBgpPeers' | 'kind' | 'name' | 'project'>[];
}

export const listLayers = (facts: FactsView, settings: LayerSettings): readonly Layer[] =>
  listLayersOf(
    { pools: knownList(facts, lxdFacts, 'pools') ?? [], networks: knownList(facts, lxdFacts, 'networks') ?? [] },
    settings,
  );

export function listLayersOf(users: LayerUsers, { notMonitored, sources }: LayerSettings): readonly Layer[] {
  return layerNames.flatMap((layer): Layer[] => {
    const { source, title } = definitions[layer];
    const evidence = findEvidence(layer, users);
    if (evidence === undefined) return [];
    const isRead = source !== undefined && sources.includes(source);
    const coverage = isRead ? 'read' : notMonitored.includes(layer) ? 'declared' : 'unread';
    return [{ layer, title, evidence, coverage, ...(source !== undefined && { source }) }];
  });
}

function findEvidence(layer: LayerName, users: LayerUsers): string | undefined {
  const pools = users.pools.filter((pool) => layerOfPool(pool) === layer);
  if (pools.length > 0)
    return describeUsers(
      'storage pool',
      pools.map(({ name }) => name),
    );
  const networks = users.networks.filter(
    ({ hasBgpPeers, kind }) => (layer === 'ovn' && kind === 'ovn') || (layer === 'bgp' && hasBgpPeers),
  );
  return describeUsers(
    'network',
    networks.map(({ name, project }) => (project === 'default' ? name : `${project}/${name}`)),
  );
}

/** Undefined for a pool on the disks of each member. */
export function layerOfPool({ driver, shared }: Pick<StoragePoolFacts, 'driver' | 'shared'>): LayerName | undefined {
  return driverOf({ driver }).layer ?? (shared ? 'external_storage' : undefined);
}

function describeUsers(noun: string, names: readonly string[]): string | undefined {
  if (names.length === 0) return undefined;
  if (names.length === 1) return `the ${noun} ${names[0]}`;
  return names.length === 2 ? `the ${noun}s ${names.join(' and ')}` : `${names.length} ${noun}s`;
}
