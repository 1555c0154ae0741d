import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { routePatterns } from '../../../src/demo/lxd/routes.ts';
import { connect, type Rack } from './connect.ts';

let rack: Rack;
beforeAll(async () => {
  rack = await connect();
  // Without this the list of operations would be empty.
  rack.state.evacuate('langara');
});
afterAll(() => rack.part.close());

const recorded = (name: string, release = 'lxd-5.0.2'): unknown =>
  JSON.parse(readFileSync(new URL(`../../fixtures/${release}/${name}.json`, import.meta.url), 'utf8'));

/** Objects whose keys are names or settings, and not part of the format. */
const map = /\.(config|expanded_config|(expanded_)?devices(\.\*)?|kernel_features|state\.network|state\.disk)$/;

/** Paths of all leaves with their types, such as `.metadata[].state.cpu.usage: number`; null has no type. */
function leaves(value: unknown, path = ''): string[] {
  if (value === null) return [];
  if (Array.isArray(value)) return value.flatMap((item) => leaves(item, `${path}[]`));
  if (typeof value !== 'object') return [`${path}: ${typeof value}`];
  return Object.entries(value).flatMap(([key, item]) => leaves(item, `${path}.${map.test(path) ? '*' : key}`));
}

interface Case {
  readonly name: string;
  readonly path: string;
  /** Recordings of other releases than LXD 5.0.2. */
  readonly release?: string;
  /** Keys that 5.21 added, or that the recorded server did not need. */
  readonly more?: readonly string[];
  /** Keys of the recorded server that the simulated one does not need. */
  readonly less?: readonly string[];
}

/** The recorded instances have no backup. Its keys are those of `InstanceBackup` in LXD's shared/api. */
const moreOfInstance = [
  '.backups[].container_only: boolean',
  '.backups[].created_at: string',
  '.backups[].expires_at: string',
  '.backups[].instance_only: boolean',
  '.backups[].name: string',
  '.backups[].optimized_storage: boolean',
  '.state.disk.*.total: number',
  '.state.disk.*.usage: number',
  '.state.memory.total: number',
];

const cases: readonly Case[] = [
  { name: 'root', path: '/' },
  {
    name: 'server',
    path: '/1.0',
    more: [
      '.auth_user_method: string',
      '.auth_user_name: string',
      '.client_certificate: boolean',
      '.environment.backup_metadata_version_range[]: number',
      '.environment.instance_types[]: string',
      '.environment.server_lts: boolean',
    ],
  },
  { name: 'certificates', path: '/1.0/certificates?recursion=1' },
  { name: 'cluster', path: '/1.0/cluster' },
  { name: 'cluster-members', path: '/1.0/cluster/members?recursion=1' },
  {
    name: 'instances-full',
    path: '/1.0/instances?recursion=2&all-projects=true',
    more: moreOfInstance.map((leaf) => `[]${leaf}`),
  },
  {
    name: 'instance-full',
    path: '/1.0/instances/mariadb?recursion=1&project=db',
    more: moreOfInstance,
  },
  { name: 'projects', path: '/1.0/projects?recursion=1' },
  { name: 'project-state', path: '/1.0/projects/web/state' },
  {
    name: 'images',
    path: '/1.0/images?recursion=1',
    more: [
      '[].update_source.alias: string',
      '[].update_source.certificate: string',
      '[].update_source.image_type: string',
      '[].update_source.protocol: string',
      '[].update_source.server: string',
    ],
  },
  { name: 'instance-files', path: '/1.0/instances/frr1/files?path=/etc/frr&project=infra' },
  { name: 'forwards', path: '/1.0/networks/games/forwards?recursion=1&project=games' },
  {
    name: 'network-peers',
    path: '/1.0/networks/home/peers?recursion=1&project=home',
    release: 'incus-7.0.2',
    less: ['[].type: string'],
  },
  { name: 'storage-pools', path: '/1.0/storage-pools?recursion=1', more: ['[].config.*: string'] },
  { name: 'storage-pool-of-member', path: '/1.0/storage-pools/ssd?target=abydos', release: 'incus-6.0.4' },
  { name: 'storage-pool-resources', path: '/1.0/storage-pools/ssd/resources' },
  { name: 'networks', path: '/1.0/networks?recursion=1' },
  {
    name: 'interface-state',
    path: '/1.0/networks/bond-sw01/state',
    more: [
      '.bond.down_delay: number',
      '.bond.lower_devices[]: string',
      '.bond.mii_frequency: number',
      '.bond.mii_state: string',
      '.bond.mode: string',
      '.bond.transmit_policy: string',
      '.bond.up_delay: number',
    ],
    less: [
      '.addresses[].address: string',
      '.addresses[].family: string',
      '.addresses[].netmask: string',
      '.addresses[].scope: string',
    ],
  },
  {
    name: 'network-of-member',
    path: '/1.0/networks/UPLINK?target=abydos',
    release: 'incus-6.0.4',
    less: ['.project: string'],
  },
  { name: 'bridge-state', path: '/1.0/networks/br-hosts/state' },
  { name: 'warnings', path: '/1.0/warnings?recursion=1' },
  {
    name: 'operations',
    path: '/1.0/operations?recursion=1&all-projects=true',
    more: ['.running[].resources.cluster_members[]: string', '.running[].resources.instances[]: string'],
    less: ['.running[].metadata.secret: string', '.running[].resources.images[]: string'],
  },
];

test.each(cases)(
  '$name has the keys and types of the recorded response',
  async ({ name, path, release, more = [], less = [] }) => {
    const { status, contentType, text } = await rack.ask(path);
    expect({ status, contentType }).toEqual({ status: 200, contentType: 'application/json' });
    const within = (leaf: string) => leaf.replace('.metadata', '');
    const real = new Set(leaves(recorded(name, release)).map(within));
    const ours = new Set(leaves(JSON.parse(text)).map(within));
    expect([...real].filter((leaf) => !ours.has(leaf)).sort()).toEqual([...less].sort());
    expect([...ours].filter((leaf) => !real.has(leaf)).sort()).toEqual([...more].sort());
  },
);

/** Routes that LXD 5.0.2 does not have, with the missing API extension. */
const newerThanRecorded: Readonly<Record<string, string>> = {
  '/1.0/cluster/members/*/state': 'cluster_member_state',
  '/1.0/networks/*/load-balancers': 'network_load_balancer',
  '/1.0/storage-pools/*/buckets': 'storage_buckets_all_projects',
  '/1.0/storage-pools/*/volumes/custom': 'storage_volumes_created_at',
};

/** Routes that another test compares. */
const comparedBelow = ['/1.0/resources'];

test('every route has a recorded response, or is newer than the recorded LXD', () => {
  const matches = (pattern: string, path: string) =>
    new RegExp(`^${pattern.replaceAll('*', '[^/]+')}$`).test(path.split('?')[0] ?? '');
  const compared = [...cases.map(({ path }) => path), ...comparedBelow];
  const unrecorded = routePatterns.filter((pattern) => !compared.some((path) => matches(pattern, path)));
  expect(unrecorded, 'record it from a real LXD into test/fixtures, and add a case').toEqual(
    Object.keys(newerThanRecorded),
  );
  const { api_extensions } = (recorded('server') as { metadata: { api_extensions: readonly string[] } }).metadata;
  expect(api_extensions.filter((name) => Object.values(newerThanRecorded).includes(name))).toEqual([]);
});

test('the envelope has the keys of the recorded one in the same order', async () => {
  expect(Object.keys(JSON.parse(await rack.read('/1.0/cluster')))).toEqual(Object.keys(recorded('cluster') as object));
});

test('the resources have all keys of the recorded ones, and those of real hardware', async () => {
  const ours = new Set(leaves({ ...(await rack.get('/1.0/resources')), pci: null }));
  const real = leaves({ ...(recorded('resources') as { metadata: object }).metadata, pci: null });
  expect(real.filter((leaf) => !ours.has(leaf))).toEqual([]);
  expect(ours).toContain('.network.cards[].ports[].link_speed: number');
});

test('the state of a stopped instance has no network and no counters', async () => {
  const { metadata } = recorded('instances-full') as { metadata: readonly { name: string; state: object }[] };
  const ours = await rack.get('/1.0/instances?recursion=2&project=lab');
  expect(ours.find(({ name }: { name: string }) => name === 'old')).toMatchObject({
    status: 'Stopped',
    status_code: 102,
    state: metadata.find(({ name }) => name === 'w3')?.state,
  });
});

test('without operations, the response is an empty object', async () => {
  rack.state.restore('langara');
  rack.clock.advance(300_000);
  expect(await rack.get('/1.0/operations?recursion=1')).toEqual(
    (recorded('operations-none') as { metadata: object }).metadata,
  );
});
