import type { Service } from '../../config/services.ts';
import { bracketIPv6 } from '../../engine/brackets.ts';
import type { FactsView } from '../../engine/insight.ts';
import { type BackendServer, haproxyFacts } from '../../sources/haproxy/facts.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { homeMemberOf, instanceName, instancesByAddress, instancesByName } from '../instances/index-of-instances.ts';
import { seemsToRun } from '../members/index-of-members.ts';
import { oncePerView } from '../once-per-view.ts';

/** A backend of one load balancer, or of several that share its servers. */
export interface Backend {
  /** Unique among all backends. Starts with `PROJECT/` if the load balancers run in LXD or Incus instances. */
  readonly name: string;
  readonly project: string;
  /** Name of the backend in the HAProxy configuration. */
  readonly proxy: string;
  readonly balancers: readonly Service[];
  readonly servers: readonly CombinedServer[];
}

/** A backend server, with its state combined from all load balancers. */
interface CombinedServer {
  /** Unique within the backend. */
  readonly name: string;
  /** Whether at least one load balancer reports the server as up. */
  readonly isUp: boolean;
  /** Whether the server is in MAINT or DRAIN state on all load balancers. */
  readonly isAdminDown: boolean;
  /** Whether its health check fails on at least one load balancer. */
  readonly isFailing: boolean;
  /** The instance that runs the server, if known. */
  readonly instance: Service | undefined;
  readonly member: string | undefined;
  /** Member to which its instance returns after an evacuation. */
  readonly homeMember: string | undefined;
  /** Whether its instance is not running or is on a server that is down. */
  readonly isInstanceDown: boolean;
}

/** Load balancers whose backends of the same name share a server, and all servers of these backends. */
interface Group {
  readonly balancers: readonly Service[];
  readonly servers: readonly BackendServer[];
}

/** A load balancer that does not answer still counts, so that the backends of the others keep their names and ids. */
function groupBackends(facts: FactsView): ReadonlyMap<string, readonly Group[]> {
  const groupsByName = new Map<string, Group[]>();
  for (const { facts: balancer } of facts.of(haproxyFacts)) {
    const { formerServers = [], servers: allServers = formerServers, service } = balancer;
    if (!service) continue;
    for (const [proxy, servers] of Map.groupBy(allServers, ({ backend }) => backend)) {
      const name = service.project === '' ? proxy : `${service.project}/${proxy}`;
      groupsByName.set(name, mergeGroups(groupsByName.get(name) ?? [], { balancers: [service], servers }));
    }
  }
  return groupsByName;
}

export const backendsOf = oncePerView((facts): readonly Backend[] => {
  const current = new Set(
    facts
      .of(haproxyFacts)
      .flatMap(({ facts: { servers, service }, up }) => (up && servers ? [service, ...servers] : [])),
  );
  return [...groupBackends(facts)].flatMap(([groupName, groups]) =>
    groups.flatMap((group): Backend[] => {
      const [{ name, project }] = group.balancers as [Service];
      const servers = group.servers.filter((server) => current.has(server));
      if (servers.length === 0) return [];
      return [
        {
          name: groups.length === 1 ? groupName : `${groupName} of ${name}`,
          project,
          proxy: servers[0]?.backend ?? '',
          balancers: group.balancers.filter((balancer) => current.has(balancer)),
          servers: [...groupServers(servers)].map(([key, states]) => ({
            name: key,
            ...combine(facts, project, states),
          })),
        },
      ];
    }),
  );
});

/** Adds a group and merges it with all groups that share a server with it. */
function mergeGroups(groups: readonly Group[], added: Group): Group[] {
  const sharesServer = (group: Group) => group.servers.some((a) => added.servers.some((b) => isSameServer(a, b)));
  const merged = [...groups.filter(sharesServer), added];
  return [
    ...groups.filter((group) => !sharesServer(group)),
    { balancers: merged.flatMap(({ balancers }) => balancers), servers: merged.flatMap(({ servers }) => servers) },
  ];
}

/** Servers without an address are compared by name. A local address is a different server on each load balancer. */
const isSameServer = (a: BackendServer, b: BackendServer): boolean =>
  a.address === '' || b.address === ''
    ? a.name === b.name
    : a.address === b.address && a.port === b.port && !isLocal(a.address);

const isLocal = (address: string): boolean => /^(127\.|::1$|unix$|abns$)/.test(address);

/**
 * Groups the servers of all load balancers by name, or by address if the load balancers map names to addresses
 * differently. That happens with `server-template`: each load balancer fills the slots in the order of its DNS answers.
 */
function groupServers(servers: readonly BackendServer[]): ReadonlyMap<string, readonly BackendServer[]> {
  const remoteServers = servers.filter(({ address }) => address !== '' && !isLocal(address));
  const isReordered = hasConflicts(remoteServers, nameOf, addressOf) && hasConflicts(remoteServers, addressOf, nameOf);
  return Map.groupBy(servers, (server) => (isReordered && remoteServers.includes(server) ? addressOf : nameOf)(server));
}

const nameOf = ({ name }: BackendServer): string => name;
const addressOf = ({ address, port }: BackendServer): string =>
  bracketIPv6(address) + (port === undefined ? '' : `:${port}`);

/** Whether servers with the same key have different values. */
const hasConflicts = (
  servers: readonly BackendServer[],
  keyOf: (server: BackendServer) => string,
  propertyOf: (server: BackendServer) => string,
): boolean => [...Map.groupBy(servers, keyOf).values()].some((group) => new Set(group.map(propertyOf)).size > 1);

/** Combines the states of one server on several load balancers, and finds its instance. */
function combine(facts: FactsView, project: string, states: readonly BackendServer[]): Omit<CombinedServer, 'name'> {
  const instance = states.map((server) => findInstance(facts, project, server)).findLast(Boolean);
  return {
    instance,
    member: instance?.member,
    homeMember: instance && homeMemberOf(instance),
    isInstanceDown: instance !== undefined && !seemsToRun(facts, instance),
    isUp: states.some(({ isUp }) => isUp),
    isAdminDown: states.every(({ isAdminDown }) => isAdminDown),
    isFailing: states.some(({ isAdminDown, isUp }) => !isUp && !isAdminDown),
  };
}

/**
 * Finds the instance of a server. Networks of different projects can have the same addresses, so the load balancer's
 * project has precedence. Stopped instances have no address and are found by the name of the server.
 */
function findInstance(facts: FactsView, project: string, { address, name }: BackendServer): InstanceFacts | undefined {
  const all = instancesByAddress(facts).get(address) ?? [];
  const sameProject = all.filter((instance) => instance.project === project);
  const candidates = sameProject.length > 0 ? sameProject : all;
  if (candidates.length === 0) return instancesByName(facts).get(instanceName({ project, name }));
  return new Set(candidates.map(({ member }) => member)).size === 1 ? candidates[0] : undefined;
}

interface ServersDown {
  readonly project: string;
  readonly proxy: string;
  /** Empty if unknown. */
  readonly member: string;
  readonly count: number;
}

/** Number of servers with a failing health check for each backend, grouped by `homeMember`. */
export function countServersDown(facts: FactsView): readonly ServersDown[] {
  const counts = new Map<string, ServersDown>();
  for (const { project, proxy, servers } of backendsOf(facts))
    for (const { homeMember: member = '', isFailing } of servers) {
      const key = JSON.stringify([project, proxy, member]);
      const previousCount = counts.get(key)?.count ?? 0;
      counts.set(key, { project, proxy, member, count: previousCount + (isFailing ? 1 : 0) });
    }
  return [...counts.values()];
}
