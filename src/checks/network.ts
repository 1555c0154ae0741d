import { listBridgePools } from '../model/bridges.ts';
import { isRunning } from '../model/cluster-view.ts';
import { instanceName, instancesByUuid } from '../model/index-of-instances.ts';
import { networkTitle } from '../model/index-of-networks.ts';
import { currentList } from '../model/known-list.ts';
import { meshLinks } from '../model/mesh-links.ts';
import { lxdFacts } from '../sources/lxd/facts.ts';
import { isMisplaced, networkOfExternalPort, ovnFacts, type PortFacts } from '../sources/ovn/facts.ts';
import { type Check, type CheckInput, checkTargetsOf, defineCheck } from './check.ts';
import type { Fault } from './finding.ts';
import { linkId } from './links.ts';
import { missingThingId } from './monitoring.ts';
import { nextHopDown } from './ovn-alerts.ts';
import { ovnDatabaseChecks } from './ovn-databases.ts';
import { dependenciesOf } from './programs.ts';
import { thingId } from './things.ts';

const checkOvn = checkTargetsOf(ovnFacts, 'network');

export const networkChecks: readonly Check[] = [
  defineCheck({ name: 'NetworkUnavailable', part: 'network' }, ({ facts }) =>
    currentList(facts, lxdFacts, 'networks')
      .filter(({ up }) => up === false)
      .map(({ isIncomplete, name, project }) => ({
        // No instance can use a network before it is created.
        state: isIncomplete ? 'info' : 'degraded',
        thing: thingId('network', project, name),
        name: `${project}/${name}`,
        text: `the network ${project}/${name} is ${isIncomplete ? 'not created on all members' : 'not started'}`,
        plural: 'networks are not started',
      })),
  ),
  defineCheck({ name: 'NetworkAddressesFew', part: 'network' }, findNearlyExhaustedPools),
  checkOvn(
    { name: 'OvnGatewayUnbound', needs: ['gateways'], subject: 'the state of the gateways' },
    ({ gateways = [] }, { facts }) =>
      gateways
        .filter(({ active }) => active === undefined)
        .map(({ network }) => ({
          state: 'broken',
          thing: thingId('gateway', network),
          name: networkTitle(facts, network),
          text: `${networkTitle(facts, network)} has no gateway`,
          plural: 'networks have no gateway',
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
  ...ovnDatabaseChecks,
  checkOvn({ name: 'OvnNextHopDown', alert: nextHopDown }, ({ nextHops = [] }, { facts }) =>
    nextHops
      .filter(({ state }) => state === 'down' || state === 'init')
      .map(({ peer, port }) => {
        const network = networkOfExternalPort(port);
        const title = network && networkTitle(facts, network);
        return {
          state: 'degraded',
          thing: thingId('bfd', 'ovn', port, peer),
          name: `${title ?? port} with ${peer}`,
          text: `the router ${title ? `of ${title}` : `port ${port}`} does not reach its next hop ${peer}`,
          plural: 'next hops are down',
        };
      }),
  ),
  checkOvn(
    { name: 'OvnTunnelDown', needs: ['tunnels'], subject: 'the state of the tunnels' },
    ({ tunnels = [] }, { facts }) =>
      tunnels
        .filter(({ up }) => up === false)
        .map(({ member, peer }) => ({
          state: 'degraded',
          thing: thingId('tunnel', member, peer),
          name: `${member} to ${peer}`,
          member,
          text: `${member} does not reach ${peer} through their tunnel`,
          plural: 'tunnels are down',
          dependsOn: [thingId('server', peer), thingId('server', member), ...meshLinksBetween(facts, member, peer)],
          // Both ends report the same fault. The finding of the member whose name sorts first counts as the cause.
          possibleCauses: peer < member ? [thingId('tunnel', peer, member)] : [],
        })),
  ),
];

const meshLinksBetween = (facts: CheckInput['facts'], member: string, peer: string): readonly string[] =>
  meshLinks(facts).flatMap((link) => (link.member === member && link.peerMember === peer ? [linkId(link)] : []));

/** Same thresholds as the alert NetworkAddressesFew. Networks with at most eight addresses are meant to be full. */
const isNearlyExhausted = ({ free, size }: { readonly size: number; readonly free: number }): boolean =>
  size > 8 && free / size < 0.05;

function findNearlyExhaustedPools({ facts }: CheckInput): readonly Fault[] {
  const ovnPools = currentList(facts, ovnFacts, 'addressPools').map((pool) => ({
    pool,
    thing: thingId('network', pool.network),
    name: networkTitle(facts, pool.network),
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
      plural: 'networks have few addresses left',
      text: `${identity.name} has ${free} of ${size} addresses left`,
    }));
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
        plural: wording.pluralText,
        text: `the port ${name} is ${wording.status}`,
        dependsOn: dependenciesOf(instance),
        // Without a working ovn-controller, the ports of the member are not bound.
        possibleCauses: [
          thingId('controller', member),
          ...missing.filter((thing) => thing.kind === 'chassis' && thing.member === member).map(missingThingId),
        ],
      },
    ];
  });
}
