import { expect, test, vi } from 'vitest';
import { SourceError } from '../../../../src/engine/errors.ts';
import { LxdMember } from '../../../../src/protocols/lxd/member.ts';
import { collectOnce } from '../collect.ts';
import { cluster, silence } from '../fake-cluster.ts';

const lines = (page: string, family: string): string[] =>
  page.split('\n').filter((line) => line.startsWith(`${family}{`));

test('a storage pool that fails is down and named, and the others are exposed', async () => {
  const pools = [...(cluster['/1.0/storage-pools?recursion=1'] as object[]), { name: 'hdd', driver: 'ceph' }];
  const { failures, page, up } = await collectOnce({
    ...cluster,
    '/1.0/storage-pools?recursion=1': pools,
    '/1.0/storage-pools/hdd/resources': 500,
    '/1.0/storage-pools/local/resources?target=m2': 503,
  });
  expect(lines(page, 'lxd_storage_pool_up').sort()).toEqual([
    'lxd_storage_pool_up{pool="hdd",driver="ceph"} 0',
    'lxd_storage_pool_up{pool="local",driver="zfs",member="m1"} 1',
    'lxd_storage_pool_up{pool="local",driver="zfs",member="m2"} 0',
    'lxd_storage_pool_up{pool="remote",driver="ceph"} 1',
  ]);
  expect(lines(page, 'lxd_storage_pool_size_bytes')).toHaveLength(2);
  expect(Object.keys(failures).sort()).toEqual(['cluster shared-storage', 'm2 local-storage']);
  expect(failures['cluster shared-storage']?.message).toMatch(/^storage pool hdd: /);
  expect(up).toEqual({ cluster: true, instances: true, m1: true, m2: true });
});

test('a missing permission does not mean that a pool is down', async () => {
  const { failures, page } = await collectOnce({ ...cluster, '/1.0/storage-pools/remote/resources': 403 });
  expect(lines(page, 'lxd_storage_pool_up').filter((line) => line.includes('remote'))).toEqual([]);
  expect(failures['cluster shared-storage']).toMatchObject({ code: 'forbidden' });
});

test('the server reports which storage drivers are shared', async () => {
  const info = cluster['/1.0'] as { environment: object };
  const drivers = [
    { Name: 'linstor', Remote: true },
    { Name: 'ceph', Remote: false },
  ];
  const pools = [
    { name: 'remote', driver: 'ceph' },
    { name: 'disks', driver: 'linstor' },
    { name: 'other', driver: 'alletra' },
  ];
  const { facts } = await collectOnce({
    ...cluster,
    '/1.0': { ...info, environment: { ...info.environment, storage_supported_drivers: drivers } },
    '/1.0/storage-pools?recursion=1': pools,
    '/1.0/storage-pools/disks/resources': { space: { used: 1, total: 2 } },
    '/1.0/storage-pools/other/resources': 501,
  });
  expect(facts['cluster']?.pools?.map(({ driver, shared }) => [driver, shared])).toEqual([
    ['ceph', false],
    ['linstor', true],
    ['alletra', true],
  ]);
});

test('a project that fails only affects its own values', async () => {
  const { failures, page } = await collectOnce({
    ...cluster,
    '/1.0/projects/web/state': 500,
    '/1.0/images?recursion=1&project=default': 500,
    '/1.0/networks?recursion=1&project=default': 500,
  });
  expect(lines(page, 'lxd_project_usage')).toEqual(['lxd_project_usage{project="my lab",resource="cpu"} 3']);
  expect(lines(page, 'lxd_project_images')).toEqual(['lxd_project_images{project="my lab"} 0']);
  expect(lines(page, 'lxd_network_info')).toHaveLength(4);
  const result = Object.entries(failures).map(([collector, { message }]) => `${collector}: ${message.split(': ')[0]}`);
  expect(result.sort()).toEqual([
    'cluster images: images of project default',
    'cluster networks: networks of project default',
    'cluster projects: project web',
  ]);
});

const links = `    links:
      - { device: bond0, role: uplink }
      - { device: "eth*", role: port }
      - { device: br9, role: bridge }
`;

test('a listed link that does not exist is down, and one that fails does not affect others', async () => {
  const missing = await collectOnce({ ...cluster, '/1.0/networks/br9/state?target=m1': 404 }, links);
  expect(missing.failures).toEqual({});
  expect(lines(missing.page, 'lxd_link_up')).toContain('lxd_link_up{member="m1",device="br9",role="bridge"} 0');
  expect(missing.facts['m1']?.links).toContainEqual({
    member: 'm1',
    device: 'br9',
    role: 'bridge',
    up: false,
    ports: [],
  });
  const missingPort = await collectOnce({ ...cluster, '/1.0/networks/eth2/state?target=m1': 404 }, links);
  expect(lines(missingPort.page, 'lxd_link_bond_legs_up')).toEqual([
    'lxd_link_bond_legs_up{member="m1",device="bond0",role="uplink"} 2',
  ]);
  const failing = await collectOnce({ ...cluster, '/1.0/networks/br9/state?target=m1': 500 }, links);
  expect(failing.failures['m1 links']?.message).toMatch(/^link br9: /);
  expect(lines(failing.page, 'lxd_link_up').filter((line) => line.includes('m1'))).toHaveLength(2);
});

const instance = (name: string, uuid?: string) => ({
  name,
  project: 'default',
  type: 'container',
  architecture: 'x86_64',
  status: 'Running',
  location: 'm1',
  expanded_config: uuid === undefined ? {} : { 'volatile.uuid': uuid },
});

test('the temporary copy of a moving instance is ignored, by its name and its UUID', async () => {
  const { facts } = await collectOnce({
    ...cluster,
    '/1.0/instances?recursion=2&all-projects=true': [
      instance('www', 'u1'),
      instance('move-of-1234567890123456789', 'u1'),
      instance('move-of-7', 'u2'),
      instance('move-of-8'),
      instance('lxd-move-42'),
      instance('lxd-move-of-11111111-2222-3333-4444-555555555555'),
      instance('lxd-move-of-22222222-2222-3333-4444-555555555555', 'u3'),
      instance('move-of-9876543210123456789', 'u4'),
      instance('move-of-house'),
      instance('copy', 'u1'),
    ],
  });
  // An instance with such a name that is not a copy is exposed.
  expect(facts['instances']?.instances?.map(({ name }) => name)).toEqual(['www', 'move-of-7', 'move-of-house', 'copy']);
});

test('used memory comes from the resources of the member, not from its state', async () => {
  const state = { uptime: 1, load_averages: [0, 0, 0], total_ram: 64_000, free_ram: 1500, buffered_ram: 500 };
  const { facts } = await collectOnce({
    ...cluster,
    '/1.0/cluster/members/m1/state?target=m1': { sysinfo: state },
    '/1.0/resources?target=m1': {
      cpu: { total: 8 },
      memory: { total: 65_000, used: 16_000 },
      network: { cards: null },
    },
  });
  expect(facts['m1']?.host).toMatchObject({ memoryTotalBytes: 64_000, memoryUsedBytes: 16_000, cpus: 8 });
});

test('a host whose resources fail keeps its state and links, and vice versa', async () => {
  const withoutResources = await collectOnce({ ...cluster, '/1.0/resources?target=m1': 500 }, links);
  expect(withoutResources.failures['m1 hosts']?.message).toMatch(/^resources of the member: /);
  expect(withoutResources.failures['m1 links']?.message).toMatch(/^carrier and speed of the ports: (?!.*of the ports)/);
  const result = withoutResources.page.split('\n').filter((line) => /^lxd_cluster_member_\w+\{member="m1"/.test(line));
  expect(withoutResources.facts['m1']?.host?.memoryTotalBytes).toBe(16_000);
  expect(result).toContain('lxd_cluster_member_uptime_seconds{member="m1"} 3600');
  expect(withoutResources.facts['m1']).toMatchObject({ boot: { member: 'm1' } });
  expect(withoutResources.facts['m1']?.host).not.toHaveProperty('memoryUsedBytes');
  expect(lines(withoutResources.page, 'lxd_link_bond_legs_up')).toEqual([]);
  expect(lines(withoutResources.page, 'lxd_link_up')).toContain(
    'lxd_link_up{member="m1",device="bond0",role="uplink"} 1',
  );
  const withoutState = await collectOnce({ ...cluster, '/1.0/cluster/members/m1/state?target=m1': 403 });
  expect(withoutState.failures['m1 hosts']).toMatchObject({ code: 'forbidden' });
  expect(withoutState.facts['m1']?.host).toMatchObject({ memoryUsedBytes: 10_000 });
});

test('a member that does not respond is an error, although its resources are cached', async () => {
  let isUnreachable = false;
  const get = async (path: string) => {
    if (isUnreachable) throw new SourceError('connect', 'refused');
    return cluster[`${path}?target=m1`];
  };
  vi.useFakeTimers({ toFake: ['performance'] });
  try {
    const client = new LxdMember({
      name: 'm1',
      url: '',
      cluster: { ages: { resources: 300_000 } },
      api: { get },
    } as never);
    const read = async (): Promise<unknown> => {
      const { signal } = new AbortController();
      await client.checkReachable(signal);
      return client.resources(signal);
    };
    expect(await read()).toBe(cluster['/1.0/resources?target=m1']);
    vi.advanceTimersByTime(15_000);
    isUnreachable = true;
    await expect(read()).rejects.toMatchObject({ code: 'connect' });
    isUnreachable = false;
    expect(await read()).toBe(cluster['/1.0/resources?target=m1']);
  } finally {
    vi.useRealTimers();
  }
});

test('an instance, a member or a network with missing fields is named, and does not affect others', async () => {
  const listOf = (path: string) => cluster[path] as readonly object[];
  const [members, instances] = ['/1.0/cluster/members?recursion=1', '/1.0/instances?recursion=2&all-projects=true'];
  const forwards = '/1.0/networks/routed/forwards?recursion=1&project=my%20lab';
  const complete = await collectOnce(cluster);
  const { failures, page, up } = await collectOnce({
    ...cluster,
    [members]: [...listOf(members), { server_name: 'm3' }],
    [instances]: [{ name: 'half', project: 'web' }, null, ...listOf(instances)],
    [forwards]: [...listOf(forwards), null],
    '/1.0/networks/a%20bridge/forwards?recursion=1&project=my%20lab': { none: 1 },
  });
  const messages = Object.fromEntries(Object.entries(failures).map(([key, { message }]) => [key, message]));
  expect(messages).toEqual({
    'cluster members': 'a member: /1.0/cluster/members: [2] has no server_name, url or status',
    'instances instances': expect.stringMatching(/^instance web\/half: the response lacks a field: /),
    'cluster networks': expect.stringMatching(/^network my lab\/a bridge: the response lacks a field: /),
  });
  const seriesOf = (text: string) => new Set(text.match(/^lxd_(cluster|instance|network)_[^ ]*/gm));
  const missing = [...seriesOf(complete.page)].filter((series) => !seriesOf(page).has(series));
  expect(missing.filter((series) => !series.includes('network="a bridge"'))).toEqual([]);
  expect(up).toEqual(complete.up);
});

test('a request without a response does not affect others', async () => {
  const info = cluster['/1.0'] as { api_extensions: readonly string[]; environment: object };
  const extensions = ['network_integrations', 'network_peer', 'access_management_tls', 'storage_buckets_all_projects'];
  const complete = await collectOnce(cluster);
  const { failures, page } = await collectOnce(
    {
      ...cluster,
      '/1.0': { ...info, api_extensions: [...info.api_extensions, ...extensions] },
      '/1.0/network-integrations?recursion=1': silence,
      '/1.0/networks/routed/peers?recursion=1&project=my%20lab': silence,
      '/1.0/auth/identities?recursion=1': silence,
      '/1.0/storage-pools/local/buckets?recursion=1&all-projects=true': silence,
      '/1.0/storage-pools/remote/resources': silence,
      '/1.0/storage-pools/local/resources?target=m2': silence,
      '/1.0/projects/web/state': silence,
      '/1.0/images?recursion=1&project=default': silence,
    },
    '    timeout: 3s\n',
  );
  expect(
    Object.entries(failures)
      .map(([key, { code }]) => `${key} ${code}`)
      .sort(),
  ).toEqual([
    'cluster buckets timeout',
    'cluster certificates timeout',
    'cluster images timeout',
    'cluster networks timeout',
    'cluster projects timeout',
    'cluster shared-storage timeout',
    'm2 local-storage timeout',
  ]);
  const seriesOf = (text: string) => new Set(text.match(/^lxd_[^ ]*/gm));
  const missing = [...seriesOf(complete.page)].filter((series) => !seriesOf(page).has(series));
  const silentSeries = /project="web",resource|project="default"\}|pool="remote"|pool="local",driver="zfs",member="m2"/;
  expect(missing.filter((series) => !silentSeries.test(series))).toEqual([]);
});

test('a device of the host without a name does not affect links', async () => {
  const path = '/1.0/networks?target=m1';
  const links = '    links: [{ device: "eth*", role: port }]\n';
  const { failures, page } = await collectOnce({ ...cluster, [path]: [{}, ...(cluster[path] as object[])] }, links);
  expect(failures).toEqual({});
  expect(lines(page, 'lxd_link_up')).toHaveLength(2);
});

test('a bridge that the server manages is a device of the host, because it can be configured as a link', async () => {
  const path = '/1.0/networks?target=m1';
  const managed = { ...cluster, [path]: ['/1.0/networks/bond0?project=default'] };
  const { facts, page } = await collectOnce(managed, '    links: [{ device: "bond*", role: bridge }]\n');
  expect(lines(page, 'lxd_link_up')).toEqual(['lxd_link_up{member="m1",device="bond0",role="bridge"} 1']);
  expect(facts['m1']?.devices).toEqual(['bond0']);
});

test('a project whose usage the server cannot calculate is reported if it has limits', async () => {
  const error = 'Failed getting root disk device for instance "k1" in project "web": No root disk device found';
  const readFailures = async (config: object) => {
    const projects = [{ name: 'default' }, { name: 'web', config }];
    const state = { '/1.0/projects/web/state': { status: 500, error } };
    return (await collectOnce({ ...cluster, '/1.0/projects?recursion=1': projects, ...state })).failures;
  };
  expect(await readFailures({})).toEqual({});
  expect(Object.keys(await readFailures({ 'limits.containers': '10' }))).toEqual(['cluster projects']);
});

test('an unused token is not a running operation', async () => {
  const operation = { created_at: '2026-11-24T23:57:39Z', location: 'm1', status: 'Running' };
  const { facts, page } = await collectOnce({
    ...cluster,
    '/1.0/operations?recursion=1&all-projects=true': {
      running: [
        // LXD 5.0 and Incus 6.0 do not describe tokens.
        { ...operation, class: 'token', description: 'Executing operation' },
        { ...operation, class: 'task', description: 'Creating instance' },
      ],
    },
  });
  expect(facts['cluster']?.operations).toMatchObject([{ description: 'Creating instance' }]);
  expect(lines(page, 'lxd_operations_running')).toHaveLength(1);
});
