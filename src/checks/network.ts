import { listBridgePools } from '../insights/bridges.ts';
import { isRunning } from '../insights/cluster-view.ts';
import { instanceName, instancesByUuid } from '../insights/index-of-instances.ts';
import { currentList } from '../insights/known-list.ts';
import { createMemberLookup } from '../insights/survival/server-members.ts';
import { lxdFacts } from '../sources/lxd/facts.ts';
import {
  type DatabaseServerFacts,
  isMisplaced,
  type OvnFacts,
  ovnFacts,
  type PortFacts,
} from '../sources/ovn/facts.ts';
import { type Check, type CheckInput, checkTargetsOf, defineCheck } from './check.ts';
import { enumerate, type Fault, ofMember } from './finding.ts';
import { missingThingId } from './monitoring.ts';
import { nextHopDown, northdCutOff } from './ovn-alerts.ts';
import { dependenciesOf } from './programs.ts';
import { thingId } from './things.ts';

const checkOvn = checkTargetsOf(ovnFacts, 'network');

/** ovn-northd processes even a large change within seconds. */
const MAX_NORTHD_DELAY_MS = 60_000;

export const networkChecks: readonly Check[] = [
  defineCheck({ name: 'NetworkUnavailable', part: 'network' }, ({ facts }) =>
    currentList(facts, lxdFacts, 'networks')
      .filter(({ up }) => up === false)
      .map(({ name, project }) => ({
        state: 'degraded',
        thing: thingId('network', project, name),
        name: `${project}/${name}`,
        text: `the network ${project}/${name} is not started`,
        many: 'networks are not started',
      })),
  ),
  defineCheck({ name: 'NetworkAddressesFew', part: 'network' }, findNearlyExhaustedPools),
  checkOvn(
    { name: 'OvnGatewayUnbound', needs: ['gateways'], subject: 'the state of the gateways' },
    ({ gateways = [] }) =>
      gateways
        .filter(({ active }) => active === undefined)
        .map(({ network }) => ({
          state: 'broken',
          thing: thingId('gateway', network),
          name: network,
          text: `${network} has no gateway`,
          many: 'networks have no gateway',
        })),
  ),
  checkOvn({ name: 'OvnPortMisplaced' }, ({ ports = [] }, input) =>
    describePorts(ports.filter(isMisplaced), input, {
      status: 'bound to another member than its instance',
      pluralText: 'ports are bound to another member than their instance',
    }),
  ),
  checkOvn({ name: 'OvnPortDown', needs: ['ports'], subject: 'the state of the ports' }, ({ ports = [] }, input) => {
    const unbound = ports.filter(({ chassis }) => chassis === undefined);
    const down = ports.filter(({ chassis, state }) => chassis !== undefined && state === 'down');
    return [
      ...describePorts(unbound, input, { status: 'bound to no chassis', pluralText: 'ports are bound to no chassis' }),
      ...describePorts(down, input, { status: 'down', pluralText: 'ports are down' }),
    ];
  }),
  checkOvn(
    { name: 'OvnDatabaseServerDown', needs: ['databases'], subject: 'the state of the databases' },
    (ovn, input) =>
      findServerFaults(ovn, input, {
        isFaulty: ({ up }) => !up,
        describe: () => 'does not answer',
        pluralText: 'database servers do not answer',
      }),
  ),
  checkOvn({ name: 'OvnDatabaseServerCutOff' }, (ovn, input) =>
    findServerFaults(ovn, input, {
      isFaulty: ({ connected, up }) => up && connected === false,
      describe: (server, db) => raftStatusTexts[raftStatusOf(ovn, server, db)] ?? 'has no contact with the majority',
      pluralText: 'database servers have no contact with the majority',
    }),
  ),
  checkOvn({ name: 'OvnDatabaseSplit' }, ({ databases = [] }) =>
    databases.flatMap(({ db, servers }) => {
      // A standalone server is always its own leader. A server on which RAFT has failed keeps reporting its last role.
      const leaders = servers.filter(
        ({ connected, leader, model, up }) => up && leader && connected && model !== 'standalone',
      );
      if (leaders.length < 2) return [];
      const text = `the ${db} database has two leaders: ${enumerate(leaders.map(({ server }) => server))}`;
      return [{ state: 'broken', thing: thingId('database', db), name: `${db} database`, text }];
    }),
  ),
  checkOvn({ name: 'OvnNorthdStuck' }, ({ northdStalledSinceMs: sinceMs }, { nowMs }) => {
    if (sinceMs === undefined || nowMs - sinceMs <= MAX_NORTHD_DELAY_MS) return [];
    const text = 'ovn-northd does not process network changes';
    // The local ovn-northd may be the active one, so a fault there counts as the cause.
    const causes = [thingId('northd', 'local')];
    return [{ state: 'broken', thing: thingId('northd', 'active'), name: 'ovn-northd', sinceMs, text, lost: causes }];
  }),
  checkOvn({ name: 'OvnNorthdCutOff', alert: northdCutOff }, ({ databases = [], northd }) =>
    northd && (!northd.connected || northd.status === 'paused')
      ? [
          {
            state: 'degraded',
            thing: thingId('northd', 'local'),
            name: 'ovn-northd',
            text: `the ovn-northd on the host of rackwatch ${northdStatusTexts[northd.status] ?? 'is not connected to both databases'}`,
            dependsOn: listServersWithoutQuorum(databases),
          },
        ]
      : [],
  ),
  checkOvn({ name: 'OvnNextHopDown', alert: nextHopDown }, ({ nextHops = [] }) =>
    nextHops
      .filter(({ state }) => state === 'down' || state === 'init')
      .map(({ peer, port }) => ({
        state: 'degraded',
        thing: thingId('bfd', 'ovn', port, peer),
        name: `${port} with ${peer}`,
        text: `the router port ${port} does not reach its next hop ${peer}`,
        many: 'next hops are down',
      })),
  ),
  checkOvn({ name: 'OvnTunnelDown', needs: ['tunnels'], subject: 'the state of the tunnels' }, ({ tunnels = [] }) =>
    tunnels
      .filter(({ up }) => up === false)
      .map(({ member, peer }) => ({
        state: 'degraded',
        thing: thingId('tunnel', member, peer),
        name: `${member} to ${peer}`,
        member,
        text: `${member} does not reach ${peer} through their tunnel`,
        many: 'tunnels are down',
        dependsOn: [thingId('server', peer), thingId('server', member)],
        // Both ends report the same fault. The finding of the member whose name sorts first counts as the cause.
        lost: peer < member ? [thingId('tunnel', peer, member)] : [],
      })),
  ),
];

/** Ids of all servers of each database that has lost its majority. No client can use such a database. */
export const listServersWithoutQuorum = (databases: OvnFacts['databases']): readonly string[] =>
  databases
    .filter(({ servers }) => !servers.some(({ connected }) => connected))
    .flatMap(({ db, servers }) => servers.map(({ server }) => thingId(db, server)));

/** The end of the finding's text for each status of ovn-northd. */
const northdStatusTexts: Readonly<Record<string, string>> = { paused: 'is paused', silent: 'does not answer' };

/** Same thresholds as the alert NetworkAddressesFew. Networks with at most eight addresses are meant to be full. */
const isNearlyExhausted = ({ free, size }: { readonly size: number; readonly free: number }): boolean =>
  size > 8 && free / size < 0.05;

function findNearlyExhaustedPools({ facts }: CheckInput): readonly Fault[] {
  const ovnPools = currentList(facts, ovnFacts, 'addressPools').map((pool) => ({
    pool,
    thing: thingId('network', pool.network),
    name: pool.network,
  }));
  const bridgePools = listBridgePools(facts).map((pool) => {
    const { member, network, project } = pool;
    const thing = thingId('network', project, network, member);
    return { pool, thing, name: `${project}/${network} on ${member}`, member };
  });
  return [...ovnPools, ...bridgePools]
    .filter(({ pool }) => isNearlyExhausted(pool))
    .map(({ pool: { free, size }, ...identity }) => ({
      ...identity,
      state: 'degraded',
      many: 'networks have few addresses left',
      text: `${identity.name} has ${free} of ${size} addresses left`,
    }));
}

/** Texts for the RAFT statuses that explain why a server is disconnected. Its control socket reports the status. */
const raftStatusTexts: Readonly<Record<string, string>> = {
  joining: 'has not joined its cluster yet',
  leaving: 'is leaving its cluster',
  left: 'has left its cluster',
  failed: 'has stopped after an error, such as a full disk',
};

const raftStatusOf = ({ raftServers = [] }: Partial<OvnFacts>, server: string, db: string): string =>
  raftServers.find((candidate) => candidate.server === server && candidate.db === db)?.status ?? '';

interface ServerFaultRule {
  isFaulty(server: DatabaseServerFacts): boolean;
  /** Returns the end of the message, such as `does not answer`. */
  describe(server: string, db: string): string;
  readonly pluralText: string;
}

function findServerFaults(
  { databases = [] }: Partial<OvnFacts>,
  { facts, servers: serverMembers = {} }: CheckInput,
  rule: ServerFaultRule,
): readonly Fault[] {
  const memberOf = createMemberLookup(facts, serverMembers);
  return databases.flatMap(({ db, servers }) => {
    // If the database has no majority, the stopped servers count as the cause for the running, disconnected ones.
    const stopped = servers.some(({ connected }) => connected) ? [] : servers.filter(({ up }) => !up);
    return servers.filter(rule.isFaulty).map(({ server, up }) => ({
      state: 'degraded',
      thing: thingId(db, server),
      name: `${server} (${db})`,
      many: rule.pluralText,
      isAbsent: true,
      ...ofMember(memberOf(server)),
      text: `the ${db} database server ${server} ${rule.describe(server, db)}`,
      lost: up ? stopped.map((other) => thingId(db, other.server)) : [],
    }));
  });
}

/** Only ports of running instances are expected to work. */
function describePorts(
  ports: readonly PortFacts[],
  { facts, missing }: CheckInput,
  wording: { readonly status: string; readonly pluralText: string },
): readonly Fault[] {
  return ports.flatMap(({ device, instanceUuid, location, state }) => {
    const instance = instancesByUuid(facts).get(instanceUuid);
    if (!instance || !isRunning(instance) || location === undefined || state === 'disabled') return [];
    const name = `${device} of ${instanceName(instance)}`;
    const { member } = instance;
    return [
      {
        state: 'degraded',
        thing: thingId('nic', instance.project, instance.name, device),
        name,
        member,
        many: wording.pluralText,
        text: `the port ${name} is ${wording.status}`,
        dependsOn: dependenciesOf(instance),
        // Without a working ovn-controller, the ports of the member are not bound.
        lost: [
          thingId('controller', member),
          ...missing.filter((thing) => thing.kind === 'chassis' && thing.member === member).map(missingThingId),
        ],
      },
    ];
  });
}
