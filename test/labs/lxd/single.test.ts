import { afterAll, beforeAll, expect, test } from 'vitest';
import { testCommands } from '../../checks/commands/case.ts';
import { instanceCases } from '../../checks/commands/instances.ts';
import { failedBoot } from '../../checks/commands/members.ts';
import { standaloneLxd } from '../../checks/commands/servers.ts';
import { expectFailedStart } from '../../sources/lxd/failed-start.ts';
import { expectKnownLoad } from '../../sources/lxd/known-load.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { ask, lxc, lxdSource, shell, startSingle, stopSingle } from '../../support/labs/lxd.ts';
import type { Page } from '../../support/labs/page.ts';
import { dump, type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

const links = [
  { device: 'eth0', role: 'uplink' },
  { device: 'lxdbr*', role: 'mesh' },
];

describeLab('lxd', () => {
  let rackwatch: Rackwatch;
  let page: Page;
  let serverName: string;

  beforeAll(async () => {
    await startSingle();
    const info = await ask<{ environment: { server_name: string } }>('s1', '/1.0');
    serverName = info.environment.server_name;
    rackwatch = await startRackwatch({ sources: { lxd: { ...lxdSource(['s1']), links, min_age: '1s' } } });
    // A limit in percent needs the memory of the host, which the first cycle reads.
    page = await rackwatch.scrapeUntil(
      'a complete page',
      (current) =>
        current.find('rackwatch_collector_success').every(({ value }) => value === 1) &&
        current.value('rackwatch_instance_memory_limit_bytes', { name: 'w2' }) !== undefined,
    );
  });

  afterAll(async () => {
    await rackwatch?.stop();
    await stopSingle();
  });

  test('a standalone server is its only member', () => {
    expect(page.labelValues('lxd_cluster_member_info', 'member')).toEqual([serverName]);
    expect(page.value('lxd_cluster_member_status', { member: serverName, status: 'online' })).toBe(1);
    expect(page.labelValues('lxd_instance_info', 'member')).toEqual([serverName]);
    expect(page.labelValues('lxd_procs_total', 'member')).toEqual([serverName]);
  });

  test("exposes instances in every state, and LXD's metrics of running ones", () => {
    const states = page.find('lxd_instance_state').filter(({ value }) => value === 1);
    expect(Object.fromEntries(states.map(({ labels }) => [`${labels.project}/${labels.name}`, labels.state]))).toEqual({
      'default/c1': 'running',
      'default/c2': 'frozen',
      'web/w1': 'running',
      'web/w2': 'running',
      'web/w3': 'stopped',
      'db/d1': 'running',
    });
    expect(page.labelValues('lxd_procs_total', 'name')).toEqual(['c1', 'c2', 'd1', 'w1', 'w2']);
    expect(page.find('lxd_instance_processes', { name: 'w3' })).toEqual([]);
    expect(page.value('lxd_instance_snapshots', { name: 'c1' })).toBe(1);
  });

  test("exposes limits in base units, whatever unit LXD's configuration uses", () => {
    const memoryTotal = page.value('rackwatch_member_memory_total_bytes', { member: serverName }) ?? Number.NaN;
    expect(page.value('rackwatch_instance_memory_limit_bytes', { name: 'w1' })).toBe(64 * 1024 * 1024);
    expect(page.value('rackwatch_instance_memory_limit_bytes', { name: 'w2' })).toBeCloseTo(memoryTotal / 10, 0);
    expect(page.value('rackwatch_instance_cpu_limit_cores', { name: 'w1' })).toBe(1);
    expect(page.value('rackwatch_instance_cpu_limit_cores', { name: 'w2' })).toBe(2);
    expect(page.find('rackwatch_instance_cpu_limit_cores', { name: 'c1' })).toEqual([]);
    expect(page.find('lxd_project_limit').map(({ labels, value }) => [labels.project, labels.resource, value])).toEqual(
      [['web', 'containers', 10]],
    );
    expect(page.value('lxd_project_usage', { project: 'web', resource: 'containers' })).toBe(3);
  });

  test('the storage pool has the size of its file system', async () => {
    const pool = await ask<{ space: { total: number }; inodes: { total: number } }>(
      's1',
      '/1.0/storage-pools/default/resources',
    );
    const labels = { pool: 'default', driver: 'dir', member: serverName };
    expect(page.value('lxd_storage_pool_size_bytes', labels)).toBe(pool.space.total);
    expect(page.value('lxd_storage_pool_inodes', labels)).toBe(pool.inodes.total);
    expect(page.value('lxd_storage_pool_used_bytes', labels)).toBeGreaterThan(0);
  });

  test('exposes the images of the only project with its own ones, as LXD lists them', async () => {
    const listed = await ask<{ size: number }[]>('s1', '/1.0/images?recursion=1');
    expect(page.find('lxd_project_images').map(({ labels, value }) => [labels.project, value])).toEqual([
      ['default', listed.length],
    ]);
    const size = listed.reduce((sum, image) => sum + image.size, 0);
    expect(page.value('lxd_project_images_size_bytes', { project: 'default' })).toBe(size);
    expect(page.find('lxd_project_images_auto_updated_timestamp_seconds')).toEqual([]);
  });

  test('an image with auto-update has the time at which it was stored', async () => {
    const images = await ask<{ fingerprint: string; uploaded_at: string }[]>('s1', '/1.0/images?recursion=1');
    const [image] = images;
    if (!image) throw new Error('the lab has no image');
    const patch = JSON.stringify({ auto_update: true });
    await lxc('s1', 'query', '-X', 'PATCH', '-d', patch, `/1.0/images/${image.fingerprint}`);
    const { page: updated } = await dump({ sources: { lxd: lxdSource(['s1']) } });
    expect(updated.value('lxd_project_images_auto_updated_timestamp_seconds', { project: 'default' })).toBeCloseTo(
      Date.parse(image.uploaded_at) / 1000,
      2,
    );
  });

  test("exposes LXD's warnings by type", async () => {
    const listed = await ask<{ type: string; status: string }[]>('s1', '/1.0/warnings?recursion=1');
    const open = new Set(listed.filter(({ status }) => status === 'new').map(({ type }) => type));
    expect(open.size).toBeGreaterThan(0);
    expect(page.labelValues('lxd_warnings', 'warning')).toEqual([...open].sort());
  });

  test("exposes the host's links with their roles and increasing counters", async () => {
    const links = page.find('lxd_link_up', { member: serverName });
    expect(links.map(({ labels, value }) => [labels.device, labels.role, value]).sort()).toEqual([
      ['eth0', 'uplink', 1],
      ['lxdbr9', 'mesh', 1],
    ]);
    expect(page.value('lxd_link_mtu_bytes', { device: 'eth0' })).toBe(1500);
    const receivedBefore = page.value('lxd_link_receive_bytes_total', { device: 'eth0' }) ?? Number.NaN;
    // Every scrape uses this link.
    await rackwatch.scrapeUntil(
      'the uplink has received data',
      (current) => (current.value('lxd_link_receive_bytes_total', { device: 'eth0' }) ?? 0) > receivedBefore,
    );
  });

  test('the start, pause and deletion of an instance are reported immediately', async () => {
    const stateOf = (current: Page, state: string) => current.value('lxd_instance_state', { name: 'w3', state });
    await lxc('s1', '--project', 'web', 'start', 'w3');
    await rackwatch.scrapeUntil(
      'w3 runs, and LXD has metrics for it',
      (current) => stateOf(current, 'running') === 1 && current.find('lxd_procs_total', { name: 'w3' }).length === 1,
    );
    await lxc('s1', '--project', 'web', 'pause', 'w3');
    await rackwatch.scrapeUntil('w3 is frozen', (current) => stateOf(current, 'frozen') === 1);
    await lxc('s1', '--project', 'web', 'delete', 'w3', '--force');
    // The end of its pause stays for the message that reports it.
    await rackwatch.scrapeUntil('w3 has disappeared', (current) =>
      current.samples.every(({ labels }) => labels.name !== 'w3' || labels['until']),
    );
  });

  const hasFinding = (check: string, name: string) => (current: Page) =>
    current.find('rackwatch_finding', { check, name }).length > 0;

  test('an interface that leaves its bridge is found', async () => {
    const port = (await lxc('s1', 'config', 'get', 'c1', 'volatile.eth0.host_name')).trim();
    const isCutOff = hasFinding('InstanceOutsideBridge', 'default/c1 eth0');
    expect(isCutOff(page)).toBe(false);
    await shell('s1', `ip -n rwlxd-s1 link set ${port} nomaster`, '/');
    await rackwatch.scrapeUntil('c1 is cut off', isCutOff);
    await shell('s1', `ip -n rwlxd-s1 link set ${port} master lxdbr9`, '/');
    await rackwatch.scrapeUntil('c1 is connected', (current) => !isCutOff(current));
  });

  test('the crash of an instance that serves a port is a fault, and a requested stop is none', async () => {
    const device = ['port', 'proxy', 'listen=tcp:10.199.0.10:5432', 'connect=tcp:127.0.0.1:5432'];
    await lxc('s1', '--project', 'db', 'config', 'device', 'add', 'd1', ...device);
    // The limit shows that rackwatch has read the device too.
    await lxc('s1', '--project', 'db', 'config', 'set', 'd1', 'limits.cpu=1');
    await rackwatch.scrapeUntil(
      'd1 is read',
      (read) => read.find('rackwatch_instance_cpu_limit_cores', { name: 'd1' }).length > 0,
    );
    await lxc('s1', '--project', 'web', 'stop', 'w2', '--force');
    // The command ends with the container.
    await lxc('s1', '--project', 'db', 'exec', 'd1', '--', 'poweroff', '-f').catch(() => undefined);
    const after = await rackwatch.scrapeUntil('d1 has crashed', hasFinding('InstanceEndedByItself', 'db/d1'));
    expect(after.find('rackwatch_finding', { name: 'web/w2' })).toEqual([]);
    await lxc('s1', '--project', 'db', 'start', 'd1');
  });

  test('ordinary work causes no error, and a failed start is an outage until the next start', () =>
    expectFailedStart(rackwatch, (...args) => lxc('s1', '--project', 'web', ...args), 'app'));

  test('the usage of a container under a known load is what the kernel counts', () => expectKnownLoad(standaloneLxd));

  testCommands(standaloneLxd, [...instanceCases, failedBoot]);
});
