import { expect, test } from 'vitest';
import { collectOnce } from '../collect.ts';
import { cluster } from '../fake-cluster.ts';

const emptyFamily = { nat: false, routes: [] };

test('the facts contain the routes that the networks announce', async () => {
  const { facts } = await collectOnce(cluster);
  expect(facts['cluster']?.networks).toEqual([
    {
      project: 'my lab',
      name: 'routed',
      kind: 'ovn',
      dhcpRanges: [],
      uplink: 'UPLINK',
      ipv4: { address: '10.100.0.1/24', nat: true, natAddress: '198.51.100.7', nexthop: '172.17.0.100', routes: [] },
      ipv6: { address: '2001:db8:100::1/64', nat: false, nexthop: '2001:db8:17::100', routes: [] },
      hasBgpPeers: false,
      forwards: [{ address: '203.0.113.65' }],
      loadBalancers: [{ address: '203.0.113.81' }],
    },
    {
      project: 'my lab',
      name: 'a bridge',
      kind: 'bridge',
      ipv4: { address: '10.99.0.1/24', nat: false, nexthop: '192.0.2.9', routes: [] },
      ipv6: emptyFamily,
      hasBgpPeers: true,
      dhcpRanges: [],
      dns: {},
      forwards: [
        { address: '203.0.113.66', member: 'm1' },
        { address: '203.0.113.66', member: 'm2' },
        { address: '203.0.113.67' },
      ],
      loadBalancers: [],
    },
    {
      project: 'my lab',
      name: 'UPLINK',
      kind: 'physical',
      ipv4: { ...emptyFamily, routes: ['203.0.113.0/24', '198.51.100.0/24'] },
      ipv6: { ...emptyFamily, routes: ['2001:db8:100::/40'] },
      hasBgpPeers: false,
      forwards: [],
      loadBalancers: [],
    },
    {
      project: 'my lab',
      name: 'empty',
      kind: 'macvlan',
      isConfigHidden: true,
      ipv4: emptyFamily,
      ipv6: emptyFamily,
      hasBgpPeers: false,
      forwards: [],
      loadBalancers: [],
    },
  ]);
});

test('data that this version of LXD does not support is not requested, and has no sample', async () => {
  const oldServer = {
    ...cluster,
    '/1.0': { ...(cluster['/1.0'] as object), api_extensions: ['clustering', 'network_forward'] },
  };
  const { requests, failures, page } = await collectOnce(oldServer);
  expect(failures).toEqual({});
  expect(requests.filter((path) => path.includes('load-balancers'))).toEqual([]);
  expect(page).toContain('lxd_network_forwards{project="my lab",network="routed"} 1\n');
  expect(page).not.toContain('lxd_network_load_balancers');
});

test('networks are always read from the project default, and not from projects that share them', async () => {
  const projects = [{ name: 'default' }, { name: 'web', config: { 'features.networks': 'false' } }];
  const { requests } = await collectOnce({
    ...cluster,
    '/1.0/projects?recursion=1': projects,
    '/1.0/networks?recursion=1&project=default': [],
    '/1.0/projects/default/state': { resources: {} },
  });
  expect(requests.filter((path) => path.startsWith('/1.0/networks?') && path.includes('project='))).toEqual([
    '/1.0/networks?project=default',
    '/1.0/networks?recursion=1&project=default',
  ]);
});

test('a network that was just deleted has 0 forwards; other errors are reported and only affect it', async () => {
  const path = '/1.0/networks/routed/forwards?recursion=1&project=my%20lab';
  const deleted = await collectOnce({ ...cluster, [path]: 404 });
  expect(deleted.failures).toEqual({});
  expect(deleted.page).not.toContain('lxd_network_forwards{project="my lab",network="routed"}');
  const forbidden = await collectOnce({ ...cluster, [path]: 403 });
  expect(forbidden.failures).toMatchObject({ 'cluster networks': { code: 'forbidden' } });
  expect(forbidden.failures['cluster networks']?.message).toContain('network my lab/routed: ');
  expect(forbidden.page).not.toContain('lxd_network_forwards{project="my lab",network="routed"}');
  expect(forbidden.page).toContain('lxd_network_load_balancers{project="my lab",network="routed"} 1\n');
  expect(forbidden.page).toContain('lxd_network_forwards{project="my lab",network="a bridge"} 3\n');
});

const info = cluster['/1.0'] as { api_extensions: readonly string[] };
const withExtensions = (...extensions: string[]) => ({
  ...cluster,
  '/1.0': { ...info, api_extensions: [...info.api_extensions, ...extensions] },
});
const pathOf = (path: string) => `/1.0/networks/routed/${path}project=my%20lab`;
const lines = (page: string, family: RegExp): string[] =>
  page.split('\n').filter((line) => family.test(line) && !line.startsWith('#'));

test('exposes peers with their state and their integration', async () => {
  const { failures, page } = await collectOnce({
    ...withExtensions('network_peer', 'network_integrations'),
    '/1.0/network-integrations?recursion=1': [{ name: 'region1', type: 'ovn', config: {}, used_by: [] }],
    [pathOf('peers?recursion=1&')]: [
      { name: 'shop', target_project: 'web', target_network: 'shop', status: 'Pending' },
      { name: 'lost', status: 'Errored' },
      { name: 'far', type: 'remote', target_integration: 'region1', status: 'Created' },
    ],
  });
  expect(failures).toEqual({});
  expect(lines(page, /^lxd_network_(peer|integration)_.* 1$/).sort()).toEqual([
    'lxd_network_integration_info{integration="region1",kind="ovn"} 1',
    'lxd_network_peer_state{project="my lab",network="routed",peer="far",target="region1",state="created"} 1',
    'lxd_network_peer_state{project="my lab",network="routed",peer="lost",state="errored"} 1',
    'lxd_network_peer_state{project="my lab",network="routed",peer="shop",target="web/shop",state="pending"} 1',
  ]);
});

test('unreadable integrations do not affect others', async () => {
  const { failures, page } = await collectOnce({
    ...withExtensions('network_integrations'),
    '/1.0/network-integrations?recursion=1': 500,
  });
  expect(failures['cluster networks']?.message).toMatch(/^network integrations: /);
  expect(lines(page, /^lxd_network_info/)).toHaveLength(4);
});

const loadBalancersWith = (config: object | null) => ({
  [pathOf('load-balancers?recursion=1&')]: [
    { listen_address: '203.0.113.81', config },
    { listen_address: '2001:db8::81', config: { healthcheck: 'false' } },
  ],
});
const port = (status: string, number = 443) => ({ protocol: 'tcp', port: number, status });

test('Incus reports which backends of a load balancer respond, if it checks them', async () => {
  const { requests, failures, page } = await collectOnce({
    ...withExtensions('network_load_balancer_state'),
    ...loadBalancersWith({ healthcheck: 'true' }),
    [pathOf('load-balancers/203.0.113.81/state?')]: {
      backend_health: {
        c1: { address: '10.100.0.11', ports: [port('online'), port('unknown', 80)] },
        c2: { address: '10.100.0.12', ports: [port('offline')] },
        again: { address: '10.100.0.12', ports: [port('offline')] },
        idle: { address: '10.100.0.13', ports: null },
      },
    },
  });
  expect(failures).toEqual({});
  const labels = 'project="my lab",network="routed",vip="203.0.113.81:443",protocol="tcp"';
  expect(lines(page, /^lxd_load_balancer_.* 1$/).sort()).toEqual([
    `lxd_load_balancer_backend_state{${labels},backend="10.100.0.11:443",state="online"} 1`,
    `lxd_load_balancer_backend_state{${labels},backend="10.100.0.12:443",state="offline"} 1`,
    `lxd_load_balancer_backends_online{${labels}} 1`,
  ]);
  expect(requests.filter((path) => path.includes('2001'))).toEqual([]);
});

test('does not read the state of a load balancer without a health check', async () => {
  const { requests, page } = await collectOnce({
    ...withExtensions('network_load_balancer_state'),
    ...loadBalancersWith(null),
  });
  expect(requests.filter((path) => path.includes('/state?project'))).toEqual([]);
  expect(page).not.toContain('lxd_load_balancer_');
});

test('LXD reports the state of backends for the pools that its load balancers share', async () => {
  const target = { listen_address: '2001:db8::81', listen_port: '443', port: '8443' };
  const { failures, page } = await collectOnce({
    ...withExtensions('network_load_balancer_pool_health_checks'),
    [pathOf('load-balancer-pools?recursion=1&')]: [{ name: 'web', config: { protocol: 'udp' } }],
    [pathOf('load-balancer-pools/web/state?')]: {
      targets: [
        { ...target, name: 'c1', address: 'fd42::11', status: 'error' },
        { ...target, name: 'c2', status: 'unknown' },
      ],
    },
  });
  expect(failures).toEqual({});
  const labels = 'project="my lab",network="routed",vip="[2001:db8::81]:443",protocol="udp"';
  expect(lines(page, /^lxd_load_balancer_.* 1$/).sort()).toEqual([
    `lxd_load_balancer_backend_state{${labels},backend="[fd42::11]:8443",state="error"} 1`,
    `lxd_load_balancer_backends_online{${labels}} 1`,
  ]);
});
