import { expect, test } from 'vitest';
import { collectOnce } from '../collect.ts';
import { cluster } from '../fake-cluster.ts';

const links = `    links:
      - { device: bond0, role: uplink }
      - { device: "bond0.*", role: wan }
      - { device: "eth*", role: port }
`;

test('every collector succeeds on a cluster with members of two versions', async () => {
  const { failures, page } = await collectOnce(cluster, links);
  expect(failures).toEqual({});
  await expect(page).toMatchFileSnapshot('golden/cluster.prom');
});

test('each request is sent once per cycle', async () => {
  const { requests } = await collectOnce(cluster, links);
  expect([...requests].sort()).toEqual([...new Set(requests)].sort());
});

test('a member without any response is down, also if no links are configured', async () => {
  const silentPaths = Object.keys(cluster).filter((path) => path.endsWith('target=m2'));
  const { up } = await collectOnce({ ...cluster, ...Object.fromEntries(silentPaths.map((path) => [path, 503])) });
  expect(up).toEqual({ cluster: true, instances: true, m1: true, m2: false });
});

test('the facts contain the data for insights', async () => {
  const responses = {
    ...cluster,
    '/1.0/instances?recursion=2&all-projects=true': [
      {
        name: 'dns1',
        project: 'infra',
        type: 'container',
        architecture: 'x86_64',
        status: 'Running',
        location: 'm2',
        expanded_config: {
          'volatile.uuid': 'ce811c54-3a6f-4382-8d64-bff4ddea7b6d',
          'volatile.evacuate.origin': 'm1',
          'volatile.last_state.power': 'RUNNING',
          'volatile.eth0.hwaddr': '00:16:3e:00:00:01',
          'boot.autostart': 'false',
          'cluster.evacuate': 'stop',
        },
        expanded_devices: {
          data: { type: 'disk', pool: 'local', path: '/data' },
          eth0: {
            type: 'nic',
            network: 'anycast',
            'ipv4.routes.external': '203.0.113.53/32, 203.0.113.54/32',
            'ipv6.routes.external': '2001:db8::53/128',
          },
          root: { type: 'disk', pool: 'remote', path: '/' },
        },
        state: {
          memory: { usage: 500_000 },
          network: {
            eth0: {
              hwaddr: '00:16:3e:00:00:01',
              addresses: [
                { address: '10.101.0.10', scope: 'global' },
                { address: 'fe80::1', scope: 'link' },
              ],
            },
          },
        },
      },
    ],
  };
  const { facts } = await collectOnce(responses, links);
  expect(facts['instances']?.instances).toEqual([
    {
      architecture: 'x86_64',
      project: 'infra',
      name: 'dns1',
      kind: 'container',
      member: 'm2',
      state: 'running',
      uuid: 'ce811c54-3a6f-4382-8d64-bff4ddea7b6d',
      evacuateOrigin: 'm1',
      lastPowerRunning: true,
      autostart: false,
      evacuate: 'stop',
      pools: ['remote', 'local'],
      nics: [
        {
          device: 'eth0',
          network: 'anycast',
          hwaddr: '00:16:3e:00:00:01',
          addresses: ['10.101.0.10'],
          externalRoutes: ['203.0.113.53/32', '203.0.113.54/32', '2001:db8::53/128'],
        },
      ],
    },
  ]);
  expect(facts['instances']?.memoryUsedBytes).toEqual([500_000]);
  expect(facts['cluster']).toMatchObject({
    clustered: true,
    serverVersion: '5.21.3',
    members: [
      { name: 'm1', status: 'online', roles: ['database-leader', 'database'] },
      { name: 'm2', status: 'evacuated', roles: [] },
    ],
    pools: [
      { name: 'remote', driver: 'ceph', shared: true },
      { name: 'local', driver: 'zfs', shared: false },
      { name: 'objects', driver: 'cephobject', shared: true },
    ],
  });
  expect(facts['m1']?.host).toEqual({
    member: 'm1',
    cpus: 8,
    loadPerCpu: 0.2,
    memoryTotalBytes: 16_000,
    memoryUsedBytes: 10_000,
  });
  expect(facts['m1']?.boot).toEqual({ member: 'm1', at: expect.closeTo(Date.now() / 1000 - 3600, -2) });
  expect(facts['m1']?.links).toContainEqual({
    member: 'm1',
    device: 'bond0',
    role: 'uplink',
    up: true,
    addresses: ['10.1.0.1/30'],
    ports: expect.any(Array),
    lowerDevices: ['eth0', 'eth1', 'eth2'],
    bondLegs: 3,
    bondLegsUp: 2,
  });
});

test('a failed collector does not affect others', async () => {
  const { failures, page } = await collectOnce({ ...cluster, '/1.0/warnings?recursion=1': 403 });
  expect(failures).toEqual({
    'cluster warnings': {
      code: 'forbidden',
      message: '/1.0/warnings?recursion=1: LXD answered 403: no /1.0/warnings?recursion=1',
    },
  });
  expect(page).not.toContain('lxd_warnings');
  expect(page).toContain('lxd_operations_running{member="m1",description="Executing command"} 2\n');
});

test('a standalone server is its only member', async () => {
  const standalone = Object.fromEntries(
    Object.entries(cluster).map(([path, answer]) => [path.replace(/[?&]target=m1$/, ''), answer]),
  );
  const { failures, page } = await collectOnce({
    ...standalone,
    '/1.0/cluster/members?recursion=1': 500,
    '/1.0/cluster/members/m1/state': 500,
    '/1.0': {
      auth: 'trusted',
      api_extensions: [],
      environment: {
        server: 'lxd',
        server_clustered: false,
        server_name: 'm1',
        server_version: '5.0.2',
        architectures: ['x86_64'],
      },
    },
    '/1.0/instances?recursion=2&all-projects=true': [
      {
        name: 'c1',
        project: 'default',
        type: 'container',
        architecture: 'x86_64',
        status: 'Running',
        location: 'none',
      },
    ],
    '/1.0/storage-pools?recursion=1': [{ name: 'local', driver: 'dir' }],
  });
  expect(failures).toEqual({});
  expect(page).toContain('lxd_cluster_member_info{member="m1",architecture="x86_64"} 1\n');
  expect(page).toContain('lxd_cluster_member_status{member="m1",status="online"} 1\n');
  expect(page).toContain(
    'lxd_instance_info{project="default",name="c1",member="m1",kind="container",architecture="x86_64"} 1\n',
  );
  expect(page).toContain('lxd_storage_pool_size_bytes{pool="local",driver="dir",member="m1"} 70\n');
  expect(page.match(/^lxd_storage_pool_size_bytes/gm)).toHaveLength(1);
});

test('a certificate that is restricted to some projects reads their data', async () => {
  const restricted = {
    ...cluster,
    '/1.0/metrics?target=m1': 403,
    '/1.0/metrics?project=web&target=m1': 'lxd_procs_total{name="plain",project="web",type="container"} 3\n# EOF\n',
    '/1.0/metrics?project=my+lab&target=m1': 403,
    '/1.0/metrics?target=m2': 403,
    '/1.0/metrics?project=web&target=m2': 403,
    '/1.0/metrics?project=my+lab&target=m2': 403,
    '/1.0/projects?recursion=1': [{ name: 'web' }, { name: 'my lab' }],
    '/1.0/projects?recursion=1&target=m1': [{ name: 'web' }, { name: 'my lab' }],
    '/1.0/projects?recursion=1&target=m2': [{ name: 'web' }, { name: 'my lab' }],
    '/1.0/instances?recursion=2&all-projects=true': 403,
    '/1.0/instances?recursion=2&project=web': [
      { name: 'c1', project: 'web', type: 'container', architecture: 'x86_64', status: 'Running', location: 'm1' },
    ],
    '/1.0/instances?recursion=2&project=my+lab': [],
  };
  const { failures, page } = await collectOnce(restricted);
  expect(Object.keys(failures)).toEqual(['m2 native']);
  expect(failures['m2 native']).toEqual({
    code: 'forbidden',
    message: 'the certificate cannot read /1.0/metrics of any project',
  });
  expect(page).toContain('lxd_procs_total{name="plain",project="web",type="container",member="m1"} 3\n');
  expect(page).toContain('lxd_instance_state{project="web",name="c1",state="running"} 1\n');
});

test('reports a server that does not trust the certificate, and one that is not LXD', async () => {
  const untrusted = await collectOnce({ '/1.0': { auth: 'untrusted', api_extensions: [] } });
  expect(untrusted.failures['cluster members']).toEqual({
    code: 'auth',
    message: 'LXD does not trust this process on its unix socket',
  });
  const incus = await collectOnce({
    '/1.0': { auth: 'trusted', api_extensions: [], environment: { server: 'incus' } },
  });
  expect(incus.failures['cluster members']).toEqual({
    code: 'unsupported',
    message: 'the server is "incus", not "lxd": it belongs under "sources: incus:"',
  });
});

test('the facts contain the limits of instances, also of stopped ones, and the size of each host', async () => {
  const { facts } = await collectOnce(cluster);
  const limited = facts['instances']?.instances?.filter(
    ({ cpuLimit, memoryLimitBytes }) => cpuLimit ?? memoryLimitBytes,
  );
  expect(limited?.map(({ cpuLimit, memoryLimitBytes, name }) => [name, cpuLimit, memoryLimitBytes])).toEqual([
    ['plain', 3, undefined],
    ['stopped', 2, 2 ** 30],
    ['vm', 1, 2 ** 30],
  ]);
  expect([facts['m1']?.host, facts['m2']?.host]).toMatchObject([
    { cpus: 8, memoryTotalBytes: 16_000, memoryUsedBytes: 10_000 },
    { cpus: 4, memoryTotalBytes: 8000, memoryUsedBytes: 1000 },
  ]);
});
