import { expect, test } from 'vitest';
import { egressInsight } from '../../../src/insights/egress.ts';
import { networks as networksInsight } from '../../../src/insights/networks.ts';
import { placement } from '../../../src/insights/placement.ts';
import { thingOf } from '../../../src/model/things.ts';
import type { ListedNetwork } from '../../../src/protocols/lxd/network-list.ts';
import { readNetworkFacts } from '../../../src/sources/lxd/collectors/network-facts.ts';
import { linesOf, type ObservedCluster, viewOf } from '../../insights/targets.ts';
import { audit, expectedOf, lxdOf } from '../../model/routing/audited.ts';
import { instance, lxd } from '../../verdict/small-cluster.ts';
import { verdictOf } from '../judging.ts';

const ovn = (project: string, name: string, address: string, config: object) => ({
  project,
  failures: new Map(),
  network: { name, type: 'ovn', config: { 'ipv4.address': address, ...config } },
});
const onUplink = (address: string) => ({ network: 'UPLINK', 'volatile.network.ipv4.address': address });

/** The project `shop` uses the network `core` of `default`, and the project `own` has its own. */
const listed = [
  ovn('default', 'core', '203.0.113.1/27', onUplink('198.51.100.10')),
  ovn('default', 'child', '203.0.113.33/27', { parent: 'core' }),
  ovn('shop', 'child', '203.0.113.65/27', { parent: 'core' }),
  ovn('own', 'core', '10.1.0.1/24', { ...onUplink('198.51.100.11'), 'ipv4.nat': 'true' }),
  ovn('own', 'child', '203.0.113.97/27', { parent: 'core' }),
  ovn('default', 'island', '10.2.0.1/24', { network: 'none' }),
  ovn('default', 'islet', '10.3.0.1/24', { parent: 'island' }),
] as unknown as readonly ListedNetwork[];
const networks = listed.map((network) => readNetworkFacts(network, listed));

const on = (project: string, name: string, network: string) =>
  instance(name, 'a', { project, nics: [{ device: 'eth0', network, addresses: [], externalRoutes: [] }] });
const instances = [on('default', 'web', 'child'), on('shop', 'cart', 'child'), on('shop', 'guest', 'core')];

const cluster = (gateway: object): ObservedCluster => ({
  ...lxd({ networks, instances, projects: ['default', 'shop', 'own'].map((name) => ({ name, ownNetworks: true })) }),
  ovn: [
    {
      facts: {
        gateways: [{ network: 'incus-net3', logicalPort: 'cr-incus-net3-lr-lrp-ext', candidates: [], ...gateway }],
        ports: [{ network: 'incus-net3', instanceUuid: 'guest', device: 'eth0', state: 'up', chassis: 'c' }],
      },
    },
  ],
});
const healthy = cluster({ active: { chassis: 'c', member: 'b' } });

test('a child is announced with the next hop of its parent, which its own project has first', () => {
  expect(expectedOf(audit(lxdOf(networks), {}))).toEqual([
    'expected{prefix="203.0.113.0/27",nexthop="198.51.100.10",origin="network"} 1',
    'expected{prefix="203.0.113.32/27",nexthop="198.51.100.10",origin="network"} 1',
    'expected{prefix="203.0.113.64/27",nexthop="198.51.100.10",origin="network"} 1',
    'expected{prefix="203.0.113.96/27",nexthop="198.51.100.11",origin="network"} 1',
  ]);
});

test('children share the uplink address and the gateway of their parent', () => {
  expect(verdictOf(healthy).incidents).toEqual([]);
  const members = linesOf(placement, viewOf(healthy)).map((line) => /gateway_member="(\w)"/.exec(line)?.[1]);
  expect(members).toEqual(['b', 'b', 'b']);
});

test('a shared network keeps its project if only an instance of another project uses it', () => {
  expect(linesOf(networksInsight, viewOf(healthy))).toEqual([
    'ovn_network_info{network="incus-net3",lxd_network="core",project="default"} 1',
  ]);
});

test('a lost gateway cuts off the children and their instances', () => {
  const { states } = verdictOf(cluster({}));
  expect(linesOf(egressInsight, viewOf(cluster({})), { pathFaults: states.pathFaults })).toEqual([
    'rackwatch_network_egress{project="default",network="core",cut_at="gateway"} 0',
    'rackwatch_network_egress{project="default",network="child",cut_at="gateway"} 0',
    'rackwatch_network_egress{project="shop",network="child",cut_at="gateway"} 0',
  ]);
  for (const { name, project } of instances)
    expect(states.pathsOf(thingOf('instance', project, name))[0]?.steps).toContainEqual(
      expect.objectContaining({ kind: 'gateway', state: 'down' }),
    );
});

test.each(['island', 'islet'])('the path of the network %s without an uplink ends as isolated', (name) => {
  const [path] = verdictOf(healthy).states.pathsOf(thingOf('network', 'default', name));
  expect(path?.steps.at(-1)).toMatchObject({ kind: 'gateway', state: 'idle', status: 'isolated' });
});
