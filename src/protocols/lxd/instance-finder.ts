import type { Memory } from '../../engine/memory.ts';
import { Memo } from '../memo.ts';
import { matchesWildcard } from '../wildcard.ts';
import { maxAge } from './ages.ts';
import type { Instance, InstanceState } from './api.ts';
import type { LxdCluster } from './cluster.ts';
import { listInstances } from './instance-list.ts';

/** Required properties of an instance; `*` matches any text. */
export interface InstanceRule {
  readonly project?: string | undefined;
  readonly name?: string | undefined;
  readonly profile?: string | undefined;
  readonly config?: Readonly<Record<string, string>> | undefined;
}

export interface FoundInstance {
  readonly project: string;
  readonly name: string;
  readonly member: string;
  /** Last known addresses with global scope. Excludes addresses that several instances share. */
  readonly addresses: readonly string[];
}

/** By instance, with spaces between them. */
type Addresses = ReadonlyMap<string, string>;

/**
 * Finds the running instances of a service. If a member does not answer, LXD only returns the names of its instances,
 * and the finder uses its previous result for them.
 */
export class InstanceFinder {
  readonly #cluster: LxdCluster;
  readonly #rules: readonly InstanceRule[];
  readonly #memo = new Memo();
  /** Indexes of rules that match neither a running nor a stopped instance. */
  unmatchedRules: readonly number[] = [];
  readonly #kind: string;

  /** @param group distinguishes the finders of one target */
  constructor(cluster: LxdCluster, rules: readonly InstanceRule[], group = '') {
    this.#kind = `found_instance ${group}`.trim();
    this.#cluster = cluster;
    this.#rules = rules;
  }

  /** @throws SourceError */
  find(signal: AbortSignal, memory: Memory): Promise<readonly FoundInstance[]> {
    return this.#memo.read('instances', maxAge.list, () => this.#find(signal, memory));
  }

  async #find(signal: AbortSignal, memory: Memory): Promise<readonly FoundInstance[]> {
    const [{ clustered, info }, listed] = await Promise.all([
      this.#cluster.topology(signal),
      listInstances(this.#cluster, { signal, brief: true }),
    ]);
    this.unmatchedRules = this.#findUnmatchedRules(listed);
    // Standalone servers do not return the location of instances.
    const standaloneName = clustered ? '' : (info.environment?.server_name ?? '');
    const previous = memory.get(this.#kind);
    const selected = listed.filter((instance) => instance.status !== 'Stopped' && this.#isSelected(instance, previous));
    const instances = await Promise.all(
      selected.map((instance) => this.#locate(instance, standaloneName, previous, signal)),
    );
    memory.set(
      this.#kind,
      instances.map((instance) => [keyOf(instance), instance.addresses.join(' ')]),
    );
    return withoutSharedAddresses(instances);
  }

  /** Returns no rules while the configuration of an instance is unknown, because any rule may match it. */
  #findUnmatchedRules(listed: readonly Instance[]): readonly number[] {
    if (listed.some((instance) => !instance.expanded_config)) return [];
    return this.#rules.flatMap((rule, index) =>
      listed.some((instance) => matchesRule(rule, instance)) ? [] : [index],
    );
  }

  #isSelected(instance: Instance, previous: Addresses): boolean {
    const wasSelected = !instance.expanded_config && previous.has(keyOf(instance));
    return wasSelected || this.#rules.some((rule) => matchesRule(rule, instance));
  }

  async #locate(
    instance: Instance,
    standaloneName: string,
    previous: Addresses,
    signal: AbortSignal,
  ): Promise<FoundInstance> {
    const { location, name, project } = instance;
    const state = await this.#readState(instance, signal).catch(() => undefined);
    const addresses = state ? addressesOf(state) : (previous.get(keyOf(instance))?.match(/\S+/g) ?? []);
    return { project, name, member: standaloneName || location, addresses };
  }

  /** Sends no request if the member of the instance is offline, because the request would time out. */
  async #readState({ name, project, status }: Instance, signal: AbortSignal): Promise<InstanceState | undefined> {
    if (status === 'Error') return undefined;
    return this.#cluster.get(`/1.0/instances/${encodeURIComponent(name)}/state`, signal, { project });
  }
}

const keyOf = ({ name, project }: Pick<Instance, 'name' | 'project'>): string => `${project}/${name}`;

export function matchesRule(
  { config = {}, name = '*', profile, project = '*' }: InstanceRule,
  instance: Instance,
): boolean {
  const { expanded_config: actual, profiles } = instance;
  return (
    matchesWildcard(project, instance.project) &&
    matchesWildcard(name, instance.name) &&
    (profile === undefined || (profiles ?? []).some((assigned) => matchesWildcard(profile, assigned))) &&
    Object.entries(config).every(([key, value]) => actual?.[key] !== undefined && matchesWildcard(value, actual[key]))
  );
}

/** Returns the global addresses, starting with those of interfaces that have a peer interface on the host. */
const addressesOf = ({ network }: InstanceState): readonly string[] =>
  Object.values(network ?? {})
    .filter(({ type }) => type !== 'loopback')
    .sort((a, b) => Number(Boolean(b.host_name)) - Number(Boolean(a.host_name)))
    .flatMap(({ addresses }) => addresses ?? [])
    .flatMap(({ address, scope }) => (scope === 'global' ? [address] : []));

/** An address that several instances share is an anycast or virtual address, and does not identify an instance. */
function withoutSharedAddresses(instances: readonly FoundInstance[]): readonly FoundInstance[] {
  const all = instances.flatMap(({ addresses }) => [...new Set(addresses)]);
  const shared = new Set(all.filter((address, index) => all.indexOf(address) !== index));
  return instances.map((instance) => ({
    ...instance,
    addresses: instance.addresses.filter((address) => !shared.has(address)),
  }));
}
