import { expect, test } from 'vitest';
import type { TargetView } from '../../src/engine/target.ts';
import { listSamples } from '../../src/usage/samples.ts';
import { Usage } from '../../src/usage/usage.ts';
import { disk } from '../sources/node/hosts.ts';
import { textsOf } from './texts.ts';

const START = Date.UTC(2026, 0, 1);

const viewOf = (source: string, target: string, minute: number, lines: readonly string[], facts = {}): TargetView => {
  const snapshot = { source, target, takenAt: minute, durationSeconds: 0, outcomes: [], texts: textsOf(lines), facts };
  return {
    source,
    target,
    up: true,
    ageSeconds: 0,
    snapshot,
    lastCycle: snapshot,
    maxAgeMs: 180_000,
    errorCounts: new Map(),
  };
};

/** @param cpuSeconds of its only instance, since that has appeared there */
function member(name: string, minute: number, cpuSeconds?: number) {
  const host = { member: name, cpus: 4, memoryTotalBytes: 8, memoryUsedBytes: 2 };
  const instanceUsage = cpuSeconds === undefined ? [] : [{ project: 'p', name: 'a', cpuSeconds }];
  return viewOf('incus', name, minute, [], { host, instanceUsage, instancesCpuSeconds: cpuSeconds ?? 0 });
}

function record(...minutes: readonly (readonly TargetView[])[]): Usage {
  const usage = new Usage();
  for (const [minute, views] of minutes.entries()) usage.record(views, START + 60_000 * minute);
  return usage;
}

test('a label value that looks like other labels stays one value', () => {
  const lines = [String.raw`m{device="x\",name=\"b\\",name="a b\n"} 1`, 'm{device=",name="} 2', 'm 3', 'm{a="1"} NaN'];
  expect(listSamples({ texts: textsOf(lines) }, 'm', ['device', 'name'])).toEqual([
    { labels: { device: 'x",name="b\\', name: 'a b\n' }, value: 1 },
    { labels: { device: ',name=', name: '' }, value: 2 },
    { labels: { device: '', name: '' }, value: 3 },
  ]);
});

test('without node_exporter, the instances stand for their server', () => {
  const usage = record([member('m1', 0, 0)], [member('m1', 1, 120)]);
  expect([usage.now('instanceCpu', 'p/a'), usage.now('serverCpu', 'm1')]).toEqual([2, 0.5]);
});

test('an instance that has stopped has no usage, and one that has moved gets it from its new member', () => {
  const before = [0, 1].map((minute) => [member('m1', minute, 60 * minute), member('m2', minute)]);
  const after = (minute: number, cpuSeconds?: number) => [member('m1', minute), member('m2', minute, cpuSeconds)];
  expect(record(...before, after(2)).now('instanceCpu', 'p/a')).toBeUndefined();
  expect(record(...before, after(2, 0), after(3, 60)).now('instanceCpu', 'p/a')).toBe(1);
});

test('a target that does not answer has no values, and makes the totals partial', () => {
  const [m1, m2] = [member('m1', 0), member('m2', 0)];
  expect(record([m1, m2]).now('totalMemory', '')).toBe(4);
  const usage = record([m1, m2], [m1, { ...m2, up: false }]);
  expect(usage.now('serverMemory', 'm2')).toBeUndefined();
  expect([usage.now('totalMemory', ''), usage.now('totalMemory', 'partial')]).toEqual([undefined, 2]);
});

test('the values of deleted instances are freed after their hour', () => {
  const listed = (minute: number) => viewOf('incus', 'instances', minute, [], { instances: [] });
  const later = Array.from({ length: 60 }, (_, i) => [member('m1', i + 1), listed(i + 1)]);
  expect([...record([member('m1', 0, 1)], ...later).ids('instanceCpu')]).toEqual([]);
});

test('one disk has the same usage as a pool and as a file system', () => {
  const poolUse = [{ name: 'default', driver: 'dir', member: 'a', sizeBytes: 100e9, usedRatio: 0.09 }];
  const usage = record([
    viewOf('lxd', 'a', 0, ['lxd_storage_pool_used_bytes{member="a",pool="default"} 9000000000'], { poolUse }),
    viewOf('node', 'a', 0, [], { hostFilesystems: [disk({ availableBytes: 27e9, reservedBytes: 64e9 })] }),
  ]);
  expect([usage.now('poolUsed', 'default/a'), usage.now('filesystemUsed', 'a/')]).toEqual([73e9, 73e9]);
});

test('lists the highest values', () => {
  const bmc = (watts: number) => viewOf('bmc', `s${watts}`, 0, [`bmc_power_consumption_watts ${watts}`]);
  expect(record([3, 9, 1, 7, 8].map(bmc)).top('serverPower', 3)).toEqual(['s9', 's8', 's7']);
});
