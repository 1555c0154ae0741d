import { isIPv4 } from 'node:net';
import type { z } from 'zod';
import { FoundTargets } from '../../config/found-targets.ts';
import type { instanceRules } from '../../config/instance-rules.ts';
import type { Memory } from '../../engine/memory.ts';
import { normalizeHost } from '../../protocols/address.ts';
import type { LxdCluster } from '../../protocols/lxd/cluster.ts';
import { type FoundInstance, InstanceFinder } from '../../protocols/lxd/instance-finder.ts';
import { DnsClient, type DnsServer } from './server.ts';

/** Rules to find the servers of one group. */
export interface DiscoveryGroup extends Pick<DnsServer, 'delegatedZones' | 'group' | 'port' | 'role' | 'subjects'> {
  readonly instances: z.output<typeof instanceRules>;
  readonly anycast: readonly string[];
}

/** Finds the DNS servers among the instances, and creates a client for each. */
export class DnsDiscovery {
  readonly #searches: readonly (DiscoveryGroup & { readonly finder: InstanceFinder })[];
  readonly #targets = new FoundTargets<DnsServer, DnsClient>(createTarget);

  constructor(cluster: LxdCluster, searches: readonly DiscoveryGroup[]) {
    this.#searches = searches.map((search) => ({
      ...search,
      finder: new InstanceFinder(cluster, search.instances, `${search.role} ${search.group}`),
    }));
  }

  get specs() {
    return this.#targets.specs;
  }

  get unmatchedRules(): ReadonlyMap<string, readonly number[]> {
    return new Map(this.#searches.map(({ finder, group }) => [group, finder.unmatchedRules]));
  }

  /** Returns the number of servers in each group. @throws SourceError */
  async find(
    signal: AbortSignal,
    memory: Memory,
  ): Promise<readonly (Pick<DiscoveryGroup, 'group' | 'role'> & { readonly count: number })[]> {
    const groups = await Promise.all(
      this.#searches.map(async (search) => {
        const instances = await search.finder.find(signal, memory);
        return { ...search, servers: instances.map((instance) => createServer(instance, search)) };
      }),
    );
    // An instance that matches several groups of a role belongs to the first one.
    const servers = new Map<string, DnsServer>();
    for (const server of groups.flatMap((group) => group.servers))
      if (!servers.has(targetNameOf(server))) servers.set(targetNameOf(server), server);
    this.#targets.replace([...servers.values()]);
    return groups.map(({ group, role, servers: { length: count } }) => ({ group, role, count }));
  }
}

function createServer({ addresses, member, name, project }: FoundInstance, search: DiscoveryGroup): DnsServer {
  const anycast = new Set(search.anycast.map(normalizeHost));
  const unicast = addresses.filter((address) => !anycast.has(normalizeHost(address)));
  const { delegatedZones, group, port, role, subjects } = search;
  const address = unicast.find(isIPv4) ?? unicast[0] ?? '';
  return { project, name, member, role, group, port, subjects, delegatedZones, address };
}

/** Includes the role, because an instance can run both an authoritative server and a resolver. */
const targetNameOf = ({ name, project, role }: DnsServer): string =>
  `${role} ${project === '' ? name : `${project}/${name}`}`;

export const createTarget = (server: DnsServer) => ({
  name: targetNameOf(server),
  scope: 'server',
  client: new DnsClient(server),
});
