import { expect, test } from 'vitest';
import { SteadyCounter } from '../../src/engine/steady-counter.ts';
import { memory } from '../../src/insights/memory.ts';
import { usage } from '../../src/insights/usage.ts';
import { withSteadyCpuTime } from '../../src/protocols/node-exporter/host-reader.ts';
import { watchHost } from '../sources/lxd/recorded-host.ts';
import { linesOf, viewOf } from './targets.ts';

const METRICS = '/1.0/metrics';

const container = (config: Readonly<Record<string, string>>, type = 'container') => ({
  ...{ name: 'web', project: 'default', type, status: 'Running', location: 'orilla' },
  ...{ expanded_config: config, expanded_devices: {} },
});

const withInstance = (instance: object) => ({
  '/1.0/instances?recursion=1&all-projects=true': [instance],
  '/1.0/instances?recursion=2&all-projects=true': [instance],
});

/** The container has used 100 bytes, and does not report its page cache. */
const pageAfter = (cpuSeconds: number): string =>
  [
    ['cpu_seconds_total', 'cpu="0",mode="user",', cpuSeconds],
    ['memory_MemTotal_bytes', '', 500],
    ['memory_MemAvailable_bytes', '', 400],
  ]
    .map(
      ([family, labels, value]) =>
        `# TYPE lxd_${family} gauge\nlxd_${family}{${labels}name="web",project="default"} ${value}\n`,
    )
    .join('');

test.each([
  [{}, 'container', {}],
  [{ 'limits.cpu.allowance': '50%' }, 'container', {}],
  [{ 'limits.cpu.allowance': '25ms/100ms' }, 'container', { default: 0.25 }],
  [{ 'limits.cpu.allowance': '25ms/100ms', 'limits.cpu': '2' }, 'container', { default: 0.25 }],
  [{ 'limits.cpu.allowance': '400ms/100ms', 'limits.cpu': '0-1' }, 'container', { default: 2 }],
  [{ 'limits.cpu.allowance': '25ms/100ms' }, 'virtual-machine', { default: 1 }],
])('the CPU limit of %j on a %s is %j', async (config, type, expected) => {
  const answers = { ...withInstance(container(config, type)), [METRICS]: pageAfter(1) };
  const { values } = await (await watchHost({ release: 'lxd-5.0.2', answers })).read();
  expect(values('rackwatch_instance_cpu_limit_cores')).toEqual(expected);
});

test('a failed read leaves a gap in the counters instead of a step, and keeps the memory', async () => {
  const host = await watchHost({ release: 'lxd-5.0.2', answers: withInstance(container({})) });
  const readings: unknown[] = [];
  for (const page of [pageAfter(900), pageAfter(930), 503, pageAfter(990)]) {
    host.change({ [METRICS]: page });
    const { values } = await host.read();
    const families = ['instance_cpu_seconds_total', 'member_cpu_seconds_total', 'instance_memory_used_bytes'];
    readings.push(families.map((family) => Object.values(values(`rackwatch_${family}`))[0]));
  }
  expect(readings).toEqual([
    [0, 0, 100],
    [30, 30, 100],
    [undefined, undefined, 100],
    [90, 90, 100],
  ]);
});

const id = { project: 'p', name: 'db' };
const listedOn = (member: string) => ({
  target: 'instances',
  facts: { instances: [{ ...id, member, kind: 'container', state: 'running', memoryLimitBytes: 8, nics: [] }] },
});
const reportedBy = (target: string) => ({ target, facts: { instanceUsage: [{ ...id, memoryBytes: 2 }] } });

test.each([
  ['both members report it', [reportedBy('old'), reportedBy('new'), reportedBy('older'), listedOn('new')]],
  ['the list is late', [reportedBy('new'), listedOn('old')]],
])('a moved instance has one member in all its series if %s', (_, lxd) => {
  expect(linesOf(usage, viewOf({ lxd }))).toEqual([
    'rackwatch_instance_memory_limit_bytes{project="p",name="db",member="new"} 8',
    'rackwatch_instance_memory_used_bytes{project="p",name="db",member="new"} 2',
  ]);
});

test('samples of an instance that does not exist add no series', () => {
  expect(linesOf(usage, viewOf({ lxd: [reportedBy('a'), { target: 'instances', facts: { instances: [] } }] }))).toEqual(
    [],
  );
});

test("a server's CPU time is that of the host if node_exporter reports it, and a CPU that goes offline is no reset", () => {
  const host = { member: 'a', cpus: 4, memoryTotalBytes: 8 };
  const lxd = [{ target: 'a', facts: { host, instancesCpuSeconds: 7 } }];
  const cpuTimeOf = (node: readonly { target: string; facts: object }[]) =>
    linesOf(usage, viewOf({ lxd, node })).find((line) => line.includes('cpu_seconds'));
  expect(cpuTimeOf([])).toBe('rackwatch_member_cpu_seconds_total{member="a",scope="instances"} 7');

  const counter = new SteadyCounter();
  const readings = [
    { cpus: 4, busySeconds: 4000 },
    { cpus: 4, busySeconds: 4010 },
    { cpus: 2, busySeconds: 2010 },
    { cpus: 4, busySeconds: 4030 },
    { cpus: 4, busySeconds: 4035 },
  ].map((cpu) => withSteadyCpuTime({ hostCpu: { ...cpu, totalSeconds: 0 } }, counter));
  expect(readings.map((facts) => cpuTimeOf([{ target: 'a', facts }]))).toEqual(
    [0, 10, 10, 10, 15].map((seconds) => `rackwatch_member_cpu_seconds_total{member="a",scope="host"} ${seconds}`),
  );
});

test('memory that includes an unknown cache of ZFS is only exported as an upper bound', () => {
  const lxd = [
    { target: 'a', facts: { host: { member: 'a', cpus: 4, memoryTotalBytes: 8, memoryUsedBytes: 7 } } },
    { target: 'cluster', facts: { pools: [{ driver: 'zfs' }] } },
  ];
  expect(linesOf(memory, viewOf({ lxd }))).toEqual([
    'rackwatch_member_memory_total_bytes{member="a"} 8',
    'rackwatch_member_memory_used_upper_bound_bytes{member="a"} 7',
  ]);
});
