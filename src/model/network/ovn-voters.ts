import type { FactsView } from '../../engine/insight.ts';
import { type DatabaseFacts, type OvnFacts, ovnFacts, type RaftMemberFacts } from '../../sources/ovn/facts.ts';
import { majorityOf } from '../redundancy/services/service.ts';
import { hostOf } from '../redundancy/survival/server-members.ts';

/** A database with the members that its RAFT cluster lists, which are only known with a control socket. */
export interface ListedDatabase extends DatabaseFacts {
  readonly members: readonly RaftMemberFacts[] | undefined;
}

export const listDatabases = ({ databases = [], raftServers = [] }: Partial<OvnFacts>): readonly ListedDatabase[] =>
  databases.map((database) => ({ ...database, members: raftServers.find(({ db }) => db === database.db)?.members }));

/** Databases of all OVN targets, including the last known ones of unreachable targets. */
export const knownDatabases = (facts: FactsView): readonly ListedDatabase[] =>
  facts.of(ovnFacts).flatMap((target) => listDatabases(target.facts));

/** RAFT members that match no configured server. They are either dead, or rackwatch does not read them. */
export function unconfiguredMembers({ members = [], servers }: ListedDatabase): readonly RaftMemberFacts[] {
  const silentHosts = servers.filter(({ model, up }) => !up && model !== 'relay').map(({ server }) => hostOf(server));
  const unmatched = members.filter(({ id }) => !servers.some((server) => server.id === id));
  // A silent server does not report its id. It is most likely a member on its host that nobody is in contact with.
  const rankOf = ({ address, isInContact }: RaftMemberFacts) =>
    (silentHosts.includes(hostOf(address)) ? 0 : 4) +
    (members.filter((other) => other.address === address).length > 1 ? 2 - Number(isInContact) : Number(isInContact));
  return unmatched.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(silentHosts.length);
}

interface Quorum {
  readonly working: readonly string[];
  readonly expected: number;
  readonly majority: number;
}

/**
 * Counts the members that the cluster lists, or else the configured servers except relays, which have no vote. A
 * clustered database needs a majority, and a standalone database needs one server. If one server is connected to a
 * majority, the quorum exists, even if the other servers are unreachable for rackwatch or not configured. Returns
 * undefined if no server responds, because rackwatch itself may be disconnected.
 */
export function databaseQuorum(database: ListedDatabase): Quorum | undefined {
  const { members, servers } = database;
  const voters = servers.filter(({ model }) => model !== 'relay');
  if (!voters.some(({ up }) => up)) return undefined;
  const isListed = (id: string | undefined) => members?.some((member) => member.id === id) ?? true;
  const connected = largestCluster(voters.filter((server) => server.up && server.connected && isListed(server.id)));
  const others = connected.length === 0 ? [] : unconfiguredMembers(database).filter(({ isInContact }) => isInContact);
  const working = [...connected.map(({ server }) => server), ...others.map(({ address }) => address)];
  const expected = (members ?? voters).length;
  const majority = voters.some(({ model }) => model === 'standalone') ? 1 : majorityOf(expected);
  return { working, expected, majority };
}

type Servers = DatabaseFacts['servers'];

const countClusters = (servers: Servers): number => new Set(servers.flatMap(({ clusterId }) => clusterId ?? [])).size;

/** Servers of different clusters form no common majority. */
function largestCluster(servers: Servers): Servers {
  if (countClusters(servers) < 2) return servers;
  const clusters = [...Map.groupBy(servers, ({ clusterId }) => clusterId).values()];
  return clusters.reduce((largest, cluster) => (cluster.length > largest.length ? cluster : largest));
}

interface Split {
  readonly clusterCount: number;
  /** The addresses of the servers that say that they are the leader. */
  readonly leaders: readonly string[];
}

/** Undefined unless the servers belong to different clusters, or several of them lead. */
export function findSplit({ servers }: DatabaseFacts): Split | undefined {
  // A standalone server is always its own leader. A server on which RAFT has failed keeps reporting its last role.
  const leaders = servers
    .filter(({ connected, leader, model, up }) => up && leader && connected && model !== 'standalone')
    .map(({ server }) => server);
  const clusterCount = countClusters(servers);
  return leaders.length > 1 || clusterCount > 1 ? { clusterCount, leaders } : undefined;
}
