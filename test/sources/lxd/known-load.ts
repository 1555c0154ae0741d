import { readFileSync } from 'node:fs';
import { expect, onTestFinished } from 'vitest';
import type { ServerLab } from '../../checks/commands/servers.ts';
import { until } from '../../support/labs/lab.ts';
import type { Page } from '../../support/labs/page.ts';
import { startRackwatch } from '../../support/labs/rackwatch.ts';

const NAME = 'loaded';
const MIB = 2 ** 20;
const LOAD_MIB = 16;

/** A download through a bridge with an unusual name, as much again on the disk and in memory, and a busy loop. */
const LOAD = [
  `dd if=/dev/zero of=/data/file bs=1M count=${LOAD_MIB} oflag=direct`,
  'dd if=/data/file of=/dev/null bs=1M iflag=direct',
  `mount -t tmpfs tmpfs /tmp && dd if=/dev/zero of=/tmp/file bs=1M count=${LOAD_MIB}`,
  'ping -q -A -c 200 -s 1400 "$(ip route | sed -n "s/0.24 dev inner.*/1/p")"',
  'timeout 4 sh -c "while :; do :; done" || true',
].join(' && ');

const MOVE_ADDRESS_TO_BRIDGE = [
  'address=$(ip -4 -o address show eth0 | awk "{ print \\$4 }")',
  '[ -n "$address" ] && ip link add inner type bridge && ip link set eth0 master inner && ip address flush eth0',
  'ip address add "$address" dev inner && ip link set inner up',
].join(' && ');

/** What the kernel has counted for the container with this init process, with either version of cgroups. */
function readKernel(pid: string) {
  const lines = readFileSync(`/proc/${pid}/cgroup`, 'utf8').trim().split('\n');
  const hierarchies = lines.map((line) => line.split(':'));
  const isVersion1 = hierarchies.some(([, controllers]) => controllers === 'memory');
  const read = (controller: string, file: string) => {
    const [, folder, path] = hierarchies.find(([, names]) => names?.split(',').includes(controller)) ?? [];
    return readFileSync(`/sys/fs/cgroup/${folder}${path}/${file}`, 'utf8');
  };
  const numberIn = (text: string, pattern: RegExp) => Number(pattern.exec(text)?.[1] ?? 0);
  const io = isVersion1 ? read('blkio', 'blkio.throttle.io_service_bytes_recursive') : read('', 'io.stat');
  const memory = read(isVersion1 ? 'memory' : '', 'memory.stat');
  const eth0 = /eth0:(.*)/.exec(readFileSync(`/proc/${pid}/net/dev`, 'utf8'))?.[1] ?? '';
  const [received = 0, , , , , , , , sent = 0] = eth0.trim().split(/\s+/).map(Number);
  const [quota, period] = isVersion1
    ? [read('cpu', 'cpu.cfs_quota_us'), read('cpu', 'cpu.cfs_period_us')]
    : read('', 'cpu.max').split(' ');
  return {
    // Version 1 samples the two modes at each tick. For a throttled container, their sum is a tenth above `cpuacct.usage`.
    cpu_seconds_total: isVersion1
      ? (Number(read('cpuacct', 'cpuacct.usage_user')) + Number(read('cpuacct', 'cpuacct.usage_sys'))) / 1e9
      : numberIn(read('', 'cpu.stat'), /usage_usec (\d+)/) / 1e6,
    network_receive_bytes_total: received,
    network_transmit_bytes_total: sent,
    disk_read_bytes_total: numberIn(io, /(?:Read |rbytes=)(\d+)/),
    disk_written_bytes_total: numberIn(io, /(?:Write |wbytes=)(\d+)/),
    memory_used_bytes: numberIn(memory, /^active_anon (\d+)/m) + numberIn(memory, /^inactive_anon (\d+)/m),
    memory_limit_bytes: Number(isVersion1 ? read('memory', 'memory.limit_in_bytes') : read('', 'memory.max')),
    cpu_limit_cores: Number(quota) / Number(period),
  };
}

type Quantity = keyof ReturnType<typeof readKernel>;

/** The increase that the load causes at least, and the difference that is still caused by reading at another time. */
const counters: Readonly<Partial<Record<Quantity, { readonly least: number; readonly tolerance: number }>>> = {
  cpu_seconds_total: { least: 0.2, tolerance: 0.05 },
  network_receive_bytes_total: { least: 200 * 1400, tolerance: 5000 },
  network_transmit_bytes_total: { least: 200 * 1400, tolerance: 5000 },
  disk_read_bytes_total: { least: LOAD_MIB * MIB, tolerance: MIB / 4 },
  disk_written_bytes_total: { least: LOAD_MIB * MIB, tolerance: MIB / 4 },
};

const exported = (page: Page, quantity: string): number =>
  Number(page.value(`rackwatch_instance_${quantity}`, { name: NAME }));

/** The highest value of a native family of the container. */
function native({ samples }: Page, family: string): number {
  const matching = samples.filter(
    ({ labels, name }) => name.replace(/^(lxd|incus)_/, '') === family && labels.name === NAME,
  );
  return matching.length === 0 ? Number.NaN : Math.max(...matching.map(({ value }) => value));
}

/** Compares the metrics of a throttled container with the kernel's files, and restarts it. */
export async function expectKnownLoad(lab: ServerLab): Promise<void> {
  const client = (line: string) => lab.shell(`${lab.client} ${line}`);
  const inContainer = (line: string) => client(`exec ${NAME} -- sh -c '${line}'`);
  // On cgroup v1, the kernel only counts the operations on a disk that has a limit.
  const limits = '-c limits.cpu.allowance=25ms/100ms -c limits.memory=128MiB -d root,limits.max=500MB';
  await client(`launch -q bb ${NAME} ${limits}`);
  onTestFinished(async () => void (await client(`delete --force ${NAME}`)));
  await until(async () => (await inContainer(MOVE_ADDRESS_TO_BRIDGE)) === '', { what: 'the container has an address' });
  await inContainer('dd if=/dev/zero of=/data/file bs=1M count=1 oflag=direct');
  const pid = /^PID: (\d+)/m.exec(await client(`info ${NAME}`))?.[1] ?? '';

  const sources = Object.entries(lab.sources()).map(([name, keys]) => [name, { ...keys, min_age: '1s' }]);
  const rackwatch = await startRackwatch({ sources: Object.fromEntries(sources) });
  onTestFinished(async () => void (await rackwatch.stop()));
  // The server caches its metrics for eight seconds.
  const idlePage = await rackwatch.scrapeUntil(
    'the first write',
    (page) => native(page, 'disk_written_bytes_total') >= MIB,
  );
  const idleKernel = readKernel(pid);
  await inContainer(LOAD);
  const compare = async () => {
    const [page, kernel] = [await rackwatch.scrape(), readKernel(pid)];
    for (const [quantity, { least, tolerance }] of Object.entries(counters)) {
      const increase = kernel[quantity as Quantity] - idleKernel[quantity as Quantity];
      const counted = exported(page, quantity) - exported(idlePage, quantity);
      expect(increase, quantity).toBeGreaterThanOrEqual(least);
      expect(Math.abs(counted - increase), `${quantity}: ${counted} for ${increase}`).toBeLessThan(tolerance);
    }
    return { page, kernel };
  };
  const { kernel, page } = await until(compare, { what: 'the counters agree with the kernel' });
  expect(exported(page, 'cpu_limit_cores')).toBe(kernel.cpu_limit_cores);
  expect(exported(page, 'memory_limit_bytes')).toBe(kernel.memory_limit_bytes);
  expect(kernel.memory_used_bytes).toBeGreaterThanOrEqual(LOAD_MIB * MIB);
  expect(Math.abs(exported(page, 'memory_used_bytes') - kernel.memory_used_bytes)).toBeLessThan(MIB);
  expect(await (await fetch(`${rackwatch.url}/instances/default/${NAME}`)).text()).toContain('of 0.25 cores');

  await client(`restart --force ${NAME}`);
  const family = 'network_receive_bytes_total';
  const restarted = await rackwatch.scrapeUntil('the restart', (next) => native(next, family) < 100_000);
  // As `increase()` does it. The counter starts again if a read has found the container stopped.
  const [before, after] = [exported(page, family), exported(restarted, family)];
  expect(after < before ? after : after - before).toBeLessThan(5000);
}
