import { expect, test } from 'vitest';
import { limitPage } from '../../../../src/sources/lxd/collectors/native-limits.ts';
import { collectOnce } from '../collect.ts';
import { cluster, instance } from '../fake-cluster.ts';

const LIST = '/1.0/instances?recursion=2&all-projects=true';
const HWADDR = '00:16:3e:00:00:01';

const numbered = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${index}`);

const sample = (family: string, name: string, labels = ''): string =>
  `lxd_${family}{${labels}name="${name}",project="web",type="container"} 1000\n`;

/** @param labelsByInstance the labels that precede `name` in each sample */
const family = (name: string, labelsByInstance: Record<string, readonly string[]>): string =>
  `# TYPE lxd_${name} gauge\n${Object.entries(labelsByInstance)
    .flatMap(([owner, all]) => all.map((labels) => sample(name, owner, labels)))
    .join('')}`;

const devices = (names: readonly string[]) => names.map((name) => `device="${name}",`);
const mounts = (type: string, paths: readonly string[]) =>
  paths.map((path) => `device="/dev/sda",fstype="${type}",mountpoint="${path}",`);

const withNic = (name: string, network: object, properties = {}) =>
  instance(name, {
    expanded_config: { 'volatile.eth0.hwaddr': HWADDR },
    expanded_devices: { eth0: { type: 'nic', network: 'br0', name: 'eth0' } },
    state: { processes: 3, disk: {}, network },
    ...properties,
  });

async function collectPage(text: string) {
  const result = await collectOnce({ ...cluster, '/1.0/metrics?target=m1': `${text}# EOF\n` });
  const lines = result.page.split('\n');
  return {
    ...result,
    count: (pattern: RegExp) => lines.filter((line) => !line.startsWith('#') && pattern.test(line)).length,
    usageOf: (name: string) => result.facts['m1']?.instanceUsage?.find((usage) => usage.name === name),
    shortLists: result.views
      .find(({ target }) => target === 'm1')
      ?.snapshot?.reads?.find(({ collector }) => collector === 'native')?.shortLists,
  };
}

async function limit(text: string, listed: readonly ReturnType<typeof instance>[], maxLines = 250_000) {
  const findInstance = (key: string) => listed.find(({ name }) => key === `web/${name}`);
  const page = await limitPage(Buffer.from(text), { prefix: 'lxd_', maxLines, findInstance });
  return { ...page, text: page.text.toString() };
}

test('an instance with 5,000 interfaces keeps its network card, and costs no other instance a series', async () => {
  const interfaces = {
    big: devices([...numbered('br', 5000), 'eth0']),
    small: devices(['eth0', ...numbered('veth', 255)]),
  };
  const { count, failures, page, shortLists, usageOf } = await collectPage(
    family('network_receive_bytes_total', interfaces) + family('procs_total', { big: [''] }),
  );
  expect(count(/^lxd_network_receive.*name="big"/)).toBe(1);
  expect(count(/^lxd_network_receive.*device="eth0",name="big"/)).toBe(1);
  expect(count(/^lxd_network_receive.*name="small"/)).toBe(256);
  expect(count(/^lxd_procs_total.*name="big"/)).toBe(1);
  expect(page).toContain('rackwatch_refused_samples{source="lxd",member="m1"} 5000\n');
  expect(usageOf('big')?.receivedBytes).toBe(0);
  expect([failures, shortLists]).toEqual([{}, []]);
});

test('a total is unknown if a device that counts for it is left out', async () => {
  const { count, facts, usageOf } = await collectPage(
    family('network_receive_bytes_total', { renamed: devices(['lo', ...numbered('lan', 300)]) }) +
      family('disk_read_bytes_total', {
        disks: devices([...numbered('nbd', 300), 'sda']),
        loops: devices([...numbered('loop', 300), 'sda']),
      }) +
      family('cpu_seconds_total', {
        cpus: numbered('', 8193).map((cpu) => `cpu="${cpu}",mode="user",`),
        loops: ['cpu="0",mode="user",'],
      }),
  );
  expect(count(/^lxd_disk_read.*device="sda"/)).toBe(2);
  expect(count(/^lxd_(disk_read|cpu_seconds|network_receive)/)).toBe(3);
  expect(usageOf('disks')).toMatchObject({ readBytes: undefined });
  expect(usageOf('loops')).toMatchObject({ readBytes: 0, cpuSeconds: 0 });
  expect([usageOf('renamed'), usageOf('cpus'), facts['m1']?.instancesCpuSeconds]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

test.each([
  ['ext4', ['filesystems']],
  ['tmpfs', []],
])('with 2,000 mounts of %s, the root disk stays, and the short lists are %j', async (type, expected) => {
  const big = [...mounts(type, numbered('/mnt/', 2000)), ...mounts('ext4', ['/'])];
  const { facts, shortLists } = await collectPage(
    family('filesystem_avail_bytes', { big }) + family('filesystem_size_bytes', { big }),
  );
  expect(facts['m1']?.filesystems).toMatchObject([{ name: 'big', mountOrDevice: '/' }]);
  expect(shortLists).toEqual(expected);
});

test('interfaces with usual names do not push out a configured one, even under the name that a guest gave it', async () => {
  const listed = [withNic('container', {}), withNic('machine', { wan: { hwaddr: HWADDR } })];
  const inner = numbered('eth', 400).slice(1);
  const name = 'network_receive_bytes_total';
  const page = await limit(
    family(name, { container: devices([...inner, 'eth0']), machine: devices([...inner, 'wan']) }),
    listed,
  );
  expect(page.text).toBe(family(name, { container: devices(['eth0']), machine: devices(['wan']) }));
  expect(page.leftOut).toEqual([
    { instance: 'web/container', kind: 'interfaces', affectsFacts: false },
    { instance: 'web/machine', kind: 'interfaces', affectsFacts: false },
  ]);
});

test('the duplicates of LXD 5.0.2 do not count as devices', async () => {
  const text = family('network_receive_bytes_total', {
    twice: devices([...numbered('br', 256), ...numbered('br', 256)]),
  });
  expect(await limit(text, [])).toMatchObject({ text, droppedLines: 0 });
});

test('a full page loses the unlisted instances first, and then the largest one', async () => {
  const name = 'network_receive_bytes_total';
  const small = devices(['eth0', 'lo']);
  const text = family(name, { unlisted: devices(['eth0']), large: devices(numbered('br', 20)), small });
  const page = await limit(text, [instance('large'), instance('small')], 10);
  expect(page).toMatchObject({ text: family(name, { small }), droppedLines: 21, instanceLines: 2 });
  expect(page.leftOut.map(({ instance: key, kind }) => `${kind} ${key}`)).toEqual([
    'samples web/unlisted',
    'samples web/large',
  ]);
});

test('made-up instances and very long lines do not push out a listed instance', async () => {
  const madeUp = Object.fromEntries(numbered('x', 6000).map((name) => [name, ['']]));
  const text = family('procs_total', { ...madeUp, real: [`state="${'x'.repeat(20_000)}",`, ''] });
  const page = await limit(text, [instance('real')]);
  expect(page.droppedLines).toBe(1001);
  expect(page.text.endsWith(sample('procs_total', 'x4999') + sample('procs_total', 'real'))).toBe(true);
});

test.each([
  ['lines of no instance', numbered('lxd_uptime_seconds{n="', 102_000).join('"} 1\n')],
  ['families', numbered('lxd_family', 10_002).join(' 1\n')],
])('a page with too many %s only fails its collector', async (_what, text) => {
  const { failures, page } = await collectPage(text);
  expect(failures).toEqual({ 'm1 native': expect.objectContaining({ code: 'too_large' }) });
  expect(page).toContain('lxd_instance_info');
});

const address = (text: string) => ({ address: text, scope: 'global' });
const eth0 = { hwaddr: HWADDR, host_name: 'veth1', addresses: [address('10.0.0.2')] };
const bridges = (properties: object) => Object.fromEntries(numbered('br', 5000).map((name) => [name, properties]));

test.each([
  ['5,000 interfaces', { ...bridges({ addresses: [address('172.17.0.1')] }), eth0 }, ['10.0.0.2']],
  ['5,000 interfaces with the MAC address of its device', { ...bridges({ hwaddr: HWADDR }), eth0 }, ['10.0.0.2']],
  ['5,000 addresses', { eth0: { ...eth0, addresses: numbered('fd00::', 5000).map(address) } }, []],
])('the addresses of an instance with %s are unknown, and it is named', async (_what, network, addresses) => {
  const { facts, failures, views } = await collectOnce({
    ...cluster,
    [LIST]: [withNic('big', network), withNic('small', { eth0 })],
  });
  const [big, small] = facts['instances']?.instances ?? [];
  expect(big).toMatchObject({ state: 'running', hasMoreAddresses: true, nics: [{ device: 'eth0', addresses }] });
  expect([big?.reportsAddresses, big?.innerAddresses, small?.reportsAddresses]).toEqual([undefined, undefined, true]);
  expect(failures['instances instances']?.message).toMatch(/^addresses of instance web\/big: /);
  expect(
    views.find(({ target }) => target === 'instances')?.snapshot?.reads?.flatMap((read) => read.shortLists),
  ).toEqual([]);
});

test('an instance with 5,000 configured disks keeps its root disk and its network device', async () => {
  const disks = numbered('disk', 5000);
  const big = instance('big', {
    expanded_devices: {
      ...Object.fromEntries(disks.map((name) => [name, { type: 'disk', path: `/${name}` }])),
      eth0: { type: 'nic' },
      root: { type: 'disk', path: '/' },
    },
    state: { processes: 3, disk: Object.fromEntries([...disks, 'root'].map((name) => [name, { usage: 1 }])) },
  });
  const { facts, failures, page } = await collectOnce({ ...cluster, [LIST]: [big] });
  expect(page.match(/^lxd_instance_disk_usage_bytes/gm)).toHaveLength(1023);
  expect(page).toContain('name="big",device="root"');
  expect(facts['instances']?.instances?.[0]?.nics).toMatchObject([{ device: 'eth0' }]);
  expect(failures['instances instances']?.message).toMatch(/^devices of instance web\/big: /);
});

test('a list of more than 20,000 instances is refused', async () => {
  const list = Array.from({ length: 20_001 }, () => ({}));
  const { failures } = await collectOnce({
    ...cluster,
    [LIST]: list,
    '/1.0/instances?recursion=1&all-projects=true': list,
  });
  expect(failures['instances instances']).toMatchObject({ code: 'too_large' });
});
