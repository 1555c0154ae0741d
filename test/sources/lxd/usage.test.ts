import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Instance } from '../../../src/protocols/lxd/api.ts';
import { readAgents } from '../../../src/sources/lxd/collectors/native-facts.ts';
import { UsageMeter } from '../../../src/sources/lxd/collectors/usage-meter.ts';
import { readUsage } from '../../../src/sources/lxd/collectors/usage-readings.ts';
import { ofMachine } from '../../verdict/instances/recordings.ts';

type Devices = Readonly<Record<string, number>>;

/** `/1.0/metrics` with one container, whose devices have these counters in both directions. */
function pageOf(kind: 'network' | 'disk', devices: Devices): string {
  const families = kind === 'network' ? ['network_receive', 'network_transmit'] : ['disk_read', 'disk_written'];
  const lines = families.flatMap((family) => [
    `# TYPE incus_${family}_bytes_total counter`,
    ...Object.entries(devices).map(
      ([device, bytes]) => `incus_${family}_bytes_total{device="${device}",name="c",project="p"} ${bytes}`,
    ),
  ]);
  return `${lines.join('\n')}\n`;
}

/** The facts after each page. */
function measure(pages: readonly string[], listed: readonly Instance[] = []) {
  const meter = new UsageMeter();
  return pages.map((page) => {
    const text = Buffer.from(page);
    const { instancesCpuSeconds, instanceUsage } = meter.update(
      readUsage(text, 'incus_', readAgents(text, 'incus_'), []),
      listed,
    );
    return { ...instanceUsage[0], instancesCpuSeconds };
  });
}

const fromZero = (kind: 'network' | 'disk', devices: Devices): readonly string[] => [
  pageOf(kind, Object.fromEntries(Object.keys(devices).map((device) => [device, 0]))),
  pageOf(kind, devices),
];

/** An instance whose network devices have these names in the guest. */
function withNics(...names: readonly (string | undefined)[]): Instance {
  const devices = names.map((name, index) => [`nic${index}`, { type: 'nic', ...(name && { name }) }]);
  return { project: 'p', name: 'c', expanded_devices: Object.fromEntries(devices) } as Instance;
}

describe('each byte counts once', () => {
  test.each<[string, Devices, Instance | undefined, number | undefined]>([
    ['Docker', { lo: 5, eth0: 100, docker0: 100, veth7168f1b: 100 }, withNics('eth0'), 100],
    ['a bridge with any name', { eth0: 100, lan: 100, 'eth0.10': 60 }, withNics('eth0'), 100],
    ['a bond in a virtual machine', { enp5s0: 60, enp6s0: 40, agg: 100 }, withNics(undefined, undefined), 100],
    ['devices with configured names', { wan: 70, br0: 30, eth0: 1, nested: 30 }, withNics('wan', 'br0', 'eth0'), 101],
    ['a device that the guest has renamed', { eth0: 70, dmz: 30, br0: 30, lo: 9 }, withNics('eth0', 'eth1'), 100],
    ['no list of instances', { eth0: 100, podman0: 100, overlay: 100 }, undefined, 100],
    ['no list, and no usual name', { wan: 100, 'wan.7': 100, wg0: 90 }, undefined, 100],
    ['Windows', { 'Ethernet Instance 0': 100, 'vEthernet (WSL)': 100 }, withNics(undefined), 100],
    ['no network', { lo: 5 }, withNics(), undefined],
  ])('traffic with %s', (_, devices, instance, bytes) => {
    const facts = measure(fromZero('network', devices), instance && [instance]).at(-1);
    expect(facts).toMatchObject({ receivedBytes: bytes, sentBytes: bytes });
  });

  test.each<[string, Devices, number | undefined]>([
    ['two disks', { rbd0: 70, nvme0n1: 30 }, 100],
    ['partitions', { vda: 100, vda1: 100, mmcblk0: 1, mmcblk0p2: 1, zram0: 50 }, 101],
    ['thin LVM', { 'dm-4': 100, 'dm-1': 100, sda: 100 }, 100],
    ['a loop device', { loop3: 100, vda: 100 }, 100],
    ['LVM on a mirror', { 'dm-0': 100, md2: 100, nvme0n1: 100, nvme1n1: 100 }, 100],
    ['a striped array', { md0: 100, sda: 50, sdb: 50 }, 100],
    ['an idle array beside two disks', { md0: 0, sda: 70, sdb: 30 }, 100],
    ['only mapped devices', { 'dm-4': 100, 'dm-1': 100 }, 100],
    ['no device', {}, undefined],
    ['only swap in memory', { zram0: 50 }, undefined],
    ['only idle devices', { loop3: 0, sda: 0 }, undefined],
  ])('disk I/O with %s', (_, devices, bytes) => {
    const facts = measure(fromZero('disk', devices)).at(-1);
    expect([facts?.readBytes, facts?.writtenBytes]).toEqual([bytes, bytes]);
  });

  test.each([
    ['/', 'zfs', ',type="container"', undefined],
    ['/', 'zfs', '', undefined],
    ['/', 'ext4', '', 100],
    ['/data', 'zfs', '', 100],
    ['/', 'zfs', ',type="virtual-machine"', 100],
  ])('disk I/O with %s on %s%s is %s', (mountpoint, fstype, typeLabel, bytes) => {
    const labels = `device="",fstype="${fstype}",mountpoint="${mountpoint}",name="c",project="p"${typeLabel}`;
    const filesystem = `# TYPE incus_filesystem_size_bytes gauge\nincus_filesystem_size_bytes{${labels}} 1e9\n`;
    // The last page lacks the file system.
    const pages = [pageOf('disk', { sda: 1 }) + filesystem, pageOf('disk', { sda: 101 })];
    expect(measure(pages).at(-1)).toMatchObject({ readBytes: bytes, writtenBytes: bytes });
  });

  test('also if LXD 5.0.2 prints each sample twice', () => {
    const pages = fromZero('network', { eth0: 100 }).map((page) => page.replaceAll(/^incus_.*\n/gm, '$&$&'));
    expect(measure(pages).at(-1)?.receivedBytes).toBe(100);
  });
});

interface Change {
  readonly bytes: number;
  readonly event: 'none' | 'restart' | 'detach';
  /** A physical card brings its counters along. */
  readonly initialBytes: number;
}

/** Applies one change to each device. `undisturbed` is the part of the real traffic on devices that have only counted. */
function applyChanges(counters: Map<string, number>, changes: readonly Change[]) {
  let real = 0;
  let undisturbed = 0;
  for (const [index, { bytes, event, initialBytes }] of changes.entries()) {
    const before = counters.get(`eth${index}`);
    counters.delete(`eth${index}`);
    if (event === 'detach') continue;
    counters.set(`eth${index}`, (event === 'restart' ? 0 : (before ?? initialBytes)) + bytes);
    real += bytes;
    if (event === 'none' && before !== undefined) undisturbed += bytes;
  }
  return { page: pageOf('network', { lo: 0, ...Object.fromEntries(counters) }), real, undisturbed };
}

test('devices that appear, disappear and restart never add more than their real traffic', async () => {
  const event = fc.constantFrom<Change['event']>('none', 'none', 'none', 'restart', 'detach');
  const change = fc.record({ bytes: fc.nat(1000), event, initialBytes: fc.nat(1e9) });
  await fc.assert(
    fc.property(fc.array(fc.tuple(change, change, change), { minLength: 2 }), (steps) => {
      const counters = new Map<string, number>();
      const reads = steps.map((changes) => applyChanges(counters, changes));
      let last = 0;
      for (const [index, { receivedBytes = last }] of measure(reads.map(({ page }) => page)).entries()) {
        expect(receivedBytes - last).toBeLessThanOrEqual(reads[index]?.real ?? 0);
        expect(receivedBytes - last).toBeGreaterThanOrEqual(reads[index]?.undisturbed ?? 0);
        last = receivedBytes;
      }
    }),
  );
});

test('an instance that returns starts at 0, and the sum of its server goes on', () => {
  const cpu = (seconds: number) =>
    `# TYPE incus_cpu_seconds_total counter\nincus_cpu_seconds_total{cpu="0",mode="user",name="c",project="p"} ${seconds}\n`;
  const reads = measure([cpu(500), cpu(510), '', cpu(9000), cpu(9005)]);
  expect(reads.map(({ cpuSeconds }) => cpuSeconds)).toEqual([0, 10, undefined, 0, 5]);
  expect(reads.map(({ instancesCpuSeconds }) => instancesCpuSeconds)).toEqual([0, 10, 10, 10, 15]);
});

describe('the recorded virtual machine', () => {
  const measureStates = (...states: readonly string[]) =>
    measure(states.map((state) => ofMachine(`incus-6.0.4/${state}`, 'metrics.prom')));

  test('adds nothing when its agent starts or stops', () => {
    const reads = measureStates('no-agent', 'agent-page-cache-full', 'agent-stopped', 'agent-buffers-full');
    for (const read of reads)
      expect(read).toMatchObject({ receivedBytes: 0, sentBytes: 0, readBytes: 0, writtenBytes: 0 });
    expect(reads.map(({ cpuSeconds }) => cpuSeconds)).toEqual([undefined, 0, undefined, 0]);
    expect(reads.map(({ instancesCpuSeconds }) => instancesCpuSeconds)).toEqual([undefined, 0, undefined, 0]);
  });

  test('has traffic and disk I/O without an agent', () => {
    expect(measureStates('no-agent', 'no-agent-cpu-busy').at(-1)).toMatchObject({
      receivedBytes: 2428 - 734,
      writtenBytes: 5.940224e8 - 1.683456e7,
    });
  });

  test('has no idle or stolen time in its CPU time', () => {
    const { cpuSeconds } = measureStates('agent-page-cache-full', 'agent-buffers-full').at(-1) ?? {};
    expect(cpuSeconds).toBeCloseTo(74.11 + 84.09 + 1.19 - (73.48 + 74.79 + 1.09));
  });
});
