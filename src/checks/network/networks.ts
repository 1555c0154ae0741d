import type { FactsView } from '../../engine/insight.ts';
import { currentList } from '../../model/known-list.ts';
import { listBridgePools } from '../../model/network/bridges.ts';
import { networkTitle } from '../../model/network/index-of-networks.ts';
import { thingOf } from '../../model/things.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { allOf, type CheckInput, forEachTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition, mutedInMaintenance } from '../framework/definition.ts';
import { afterAChange } from '../framework/delay-rules.ts';
import { type Fault, ofMember } from '../framework/finding.ts';
import { ratioLimit } from '../framework/limit.ts';

/** The server only reports why a network failed to start in a warning. */
function describeFailure(
  facts: FactsView,
  { member, name, project }: { readonly member?: string; readonly name: string; readonly project: string },
): Pick<Fault, 'details' | 'isOutOfService'> {
  const errors = currentList(facts, lxdFacts, 'warnings')
    .filter((warning) => warning.type === 'Network unavailable' && warning.member === (member ?? warning.member))
    .flatMap(({ messages = [] }) => messages)
    .filter(({ entity, text }) => text !== '' && (!entity || (entity.name === name && entity.project === project)))
    .map(({ text }) => text);
  return { isOutOfService: true, ...(errors.length > 0 && { details: [...new Set(errors)] }) };
}

const networkUnavailable = defineFault({
  name: 'NetworkUnavailable',
  action: 'Repair the network(s) NAME',
  command: 'lxc network show NETWORK --target MEMBER',
  quotesError: true,
  delays: [afterAChange],
  metrics: ['lxd_network_up', 'lxd_network_member_up'],
  check: {
    part: 'network',
    find: allOf(
      ({ facts }) =>
        currentList(facts, lxdFacts, 'networks')
          .filter(({ up }) => up === false)
          .map(({ isIncomplete, name, project }) => ({
            // No instance can use a network before it is created.
            state: isIncomplete ? 'info' : 'degraded',
            thing: thingOf('network', project, name),
            labels: { project, network: name },
            name: `${project}/${name}`,
            text: `the network ${project}/${name} is ${isIncomplete ? 'not completely created' : 'not started'}`,
            plural: 'networks are not started',
            ...describeFailure(facts, { name, project }),
          })),
      forEachTarget(lxdFacts, ({ failedNetworks = [] }, { facts }) =>
        failedNetworks.map(({ member, name, project }) => ({
          state: 'degraded',
          thing: thingOf('network', project, name, member),
          labels: { project, network: name },
          name: `${project}/${name} on ${member}`,
          text: `the network ${project}/${name} is not started on ${member}`,
          plural: 'networks are not started',
          ...ofMember(member),
          ...describeFailure(facts, { member, name, project }),
        })),
      ),
    ),
  },
  alert: {
    group: 'lxd',
    component: 'network',
    severity: 'warning',
    for: ['10m', 'the server tries again every minute, and OVN may need to elect a leader first'],
    labels: mutedInMaintenance,
    thingLabels: ['project', 'network', 'member'],
    dashboard: ['rackwatch-network', 'Path to the internet'],
  },
});

/** Networks with at most this many addresses are meant to be full. */
const MAX_FIXED_SIZE = 8;

const minAddressesFree = ratioLimit(0.05, 'Minimum of free IPv4 addresses of a network, as a ratio.');

const networkAddressesFew = defineFault({
  name: 'NetworkAddressesFew',
  action: 'Extend the addresses of NAME',
  stableText: 'NAME has few addresses left',
  limit: minAddressesFree,
  inputs: ['network-dhcp'],
  metrics: ['ovn_network_addresses', 'lxd_network_info'],
  check: {
    part: 'network',
    find: findNearlyExhaustedPools,
  },
  alert: {
    group: 'lxd',
    component: 'network',
    severity: 'warning',
    for: ['15m', 'CI jobs temporarily create many instances'],
    thingLabels: ['project', 'network', 'member'],
    dashboard: ['rackwatch-network', 'Networks'],
  },
});

function findNearlyExhaustedPools({ facts, limits }: CheckInput): readonly Fault[] {
  const ovnPools = currentList(facts, ovnFacts, 'addressPools').map((pool) => ({
    pool,
    thing: thingOf('network', pool.network),
    labels: { network: pool.network },
    name: networkTitle(facts, pool.network),
  }));
  const bridgePools = listBridgePools(facts).map((pool) => {
    const { member, network, project } = pool;
    const thing = thingOf('network', project, network, member);
    return { pool, thing, name: `${project}/${network} on ${member}`, labels: { project, network }, member };
  });
  return [...ovnPools, ...bridgePools]
    .filter(({ pool }) => pool.size > MAX_FIXED_SIZE && pool.free / pool.size < limits.of(minAddressesFree))
    .map(({ pool: { free, size }, ...identity }) => ({
      ...identity,
      state: 'degraded',
      plural: 'networks have few addresses left',
      value: free / size,
      text: `${identity.name} has ${free} of ${size} addresses left`,
    }));
}

const networkPeerDown = defineFault({
  name: 'NetworkPeerDown',
  action: 'Connect or delete the peer(s) NAME',
  command: 'lxc network peer list NETWORK',
  metrics: ['lxd_network_peer_state'],
  check: {
    part: 'network',
    find: forEachTarget(lxdFacts, ({ networkPeers = [] }) =>
      networkPeers
        .filter(({ state }) => state === 'pending' || state === 'errored')
        .map(({ name, network, project, state }) => ({
          state: 'degraded',
          thing: thingOf('network', project, network, name),
          labels: { project, network, peer: name, state },
          name: `${project}/${network} ${name}`,
          text: `the peer ${name} of network ${project}/${network} is not connected to another network`,
        })),
    ),
  },
  alert: {
    group: 'lxd',
    component: 'network',
    severity: 'warning',
    for: ['1h', 'both peers are created manually, possibly by different people'],
    thingLabels: ['project', 'network', 'peer'],
    otherLabels: ['target', 'state'],
    dashboard: ['rackwatch-network', 'Path to the internet'],
  },
});

export const networkFaults: readonly FaultDefinition[] = [networkUnavailable, networkAddressesFew, networkPeerDown];
