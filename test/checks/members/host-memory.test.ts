import { expect, test } from 'vitest';
import { memory } from '../../../src/insights/memory.ts';
import { survival } from '../../../src/insights/survival.ts';
import { decodeHost } from '../../../src/protocols/node-exporter/decode.ts';
import { Usage } from '../../../src/usage/usage.ts';
import { findingsOf, type Verdict } from '../../../src/verdict/incidents/verdict.ts';
import { listAllNotVerified } from '../../../src/verdict/text/not-verified.ts';
import { type ObservedCluster, valuesOf, viewOf } from '../../insights/targets.ts';
import { ask, GiB, host, instance, lxd, names } from '../../preflight/asking.ts';
import { pictureOf, renderAt, textOf } from '../../ui/render.ts';
import { viewsOf, watch } from '../../verdict/assessing.ts';
import { inputOf, verdictOf } from '../judging.ts';

/** In GiB, of 64. */
interface Situation {
  readonly ofServer?: number | 'frozen';
  readonly driver?: string;
  readonly exporter?: { readonly available: number; readonly cache?: number; readonly minimum?: number };
  readonly machine?: number;
}

function pageOf({ available, cache, minimum }: NonNullable<Situation['exporter']>): Buffer {
  const values = {
    memory_MemAvailable_bytes: available,
    memory_MemTotal_bytes: 64,
    zfs_arc_c_min: minimum,
    zfs_arc_size: cache,
  };
  const lines = Object.entries(values).map(([name, value]) =>
    value === undefined ? '' : `# TYPE node_${name} gauge\nnode_${name} ${value * GiB}\n`,
  );
  return Buffer.from(lines.join(''));
}

/** Three equal servers. A virtual machine and three containers run on a, and a larger one is stopped. */
function cluster({ driver = 'zfs', exporter, machine = 8, ofServer = 62 }: Situation): ObservedCluster {
  const containers = { small: 1, db: 3, web: 2 };
  const memoryWithoutCache = Object.entries(containers).map(([name, size]) => ({
    project: 'p',
    name,
    bytes: size * GiB,
    totalBytes: 64 * GiB,
  }));
  const instances = [
    instance('vm', 'a', { kind: 'virtual-machine', memoryLimitBytes: machine * GiB }),
    instance('off', 'a', {
      kind: 'virtual-machine',
      memoryLimitBytes: 50 * GiB,
      state: 'stopped',
      lastPowerRunning: false,
    }),
    ...Object.keys(containers).map((name) => instance(name, 'a', { memoryLimitBytes: undefined })),
  ];
  const frozen = (member: string) => ({
    frozenRelease: 'Incus 6.0.4',
    host: { member, cpus: 8, memoryTotalBytes: 64 * GiB },
  });
  const hosts = names.map((name) =>
    host(
      name,
      { ...(name === 'a' && { memoryWithoutCache }), ...(ofServer === 'frozen' && frozen(name)) },
      Number(ofServer),
    ),
  );
  return {
    lxd: lxd({ hosts, instances, pools: [{ name: 'root', driver, shared: true }] }),
    ...(exporter && { node: names.map((target) => ({ target, facts: decodeHost(pageOf(exporter)) })) }),
  };
}

const viewsWithTexts = (observed: ObservedCluster) =>
  viewsOf(observed).map(
    (view) => ({ ...view, snapshot: { ...view, ...view.snapshot, takenAt: 1, texts: [] } }) as never,
  );

const fullMemoryIn = (verdict: Verdict) =>
  findingsOf(verdict).find(({ check, member }) => check === 'MemberMemoryFull' && member === 'a');

// The proportions of the healthy host in openzfs/zfs#15437.
const withCache = { exporter: { available: 2, cache: 17, minimum: 2 } };
const full = { exporter: { available: 1, cache: 2, minimum: 2 } };

test.each<[string, Situation, number | undefined, string | undefined, boolean, string, number | undefined]>([
  ['a large cache', withCache, 47, '73 %', false, 'yes', 1],
  ['a cache whose minimum is not reported', { exporter: { available: 2, cache: 17 } }, 47, '73 %', false, 'yes', 1],
  ['a cache at its minimum', full, 63, '98 %', true, 'no', 0],
  ['a cache below its minimum', { exporter: { available: 1, cache: 1, minimum: 2 } }, 63, '98 %', true, 'no', 0],
  ['a cache that may not shrink', { exporter: { available: 2, cache: 17, minimum: 17 } }, 62, '97 %', true, 'no', 0],
  ['slab that only the server counts', { driver: 'dir', exporter: { available: 32 } }, 32, '50 %', false, 'yes', 1],
  ['a release that reports no usage', { ...full, ofServer: 'frozen' }, 63, '98 %', true, 'no', 0],
  ['such a release without node_exporter', { ofServer: 'frozen' }, undefined, undefined, false, 'yes', undefined],
  ['no ZFS and no node_exporter', { driver: 'dir' }, 62, '97 %', true, 'no', 0],
  ['an upper bound without room', {}, 62, '≤ 97 %', false, 'unknown', undefined],
  ['an upper bound with room', { ofServer: 32 }, 32, '≤ 50 %', false, 'yes', 1],
  ['an upper bound and a machine that fits on no server', { machine: 65 }, 62, '≤ 97 %', false, 'no', 0],
  [
    'node_exporter without its collector zfs',
    { exporter: { available: 2 } },
    62,
    '≤ 97 %',
    false,
    'unknown',
    undefined,
  ],
])('all places agree on the memory with %s', (_, situation, usedGiB, shown, isFull, answer, survives) => {
  const observed = cluster(situation);
  const verdict = verdictOf(observed);
  if (isFull) expect(fullMemoryIn(verdict)?.text).toContain(shown?.replace(/\s/, ' '));
  const usage = new Usage();
  usage.record(viewsWithTexts(observed), 0);
  const usedBytes = usedGiB && usedGiB * GiB;
  const isExact = shown?.startsWith('≤') === false;
  const gaps = listAllNotVerified(inputOf(observed)).filter(({ alerts }) => alerts.includes('MemberMemoryFull'));
  expect({
    graph: usage.now('serverMemory', 'a'),
    picture: pictureOf(viewOf(observed), verdict, {}).servers[0]?.memory,
    metric: valuesOf(memory, observed).get('rackwatch_member_memory_used_bytes{member="a"}'),
    isFull: fullMemoryIn(verdict) !== undefined,
    answer: ask(observed, 'a', { layers: [] }).answer,
    survives: valuesOf(survival, observed).get('rackwatch_survives_member_loss{member="a",resource="memory"}'),
    isListed: gaps.some(({ subject }) => subject.includes('the used memory')),
  }).toEqual({
    graph: usedBytes,
    picture: shown,
    metric: isExact ? usedBytes : undefined,
    isFull,
    answer,
    survives,
    isListed: !isExact,
  });
});

test('a full memory names the largest instances that run on the server', () => {
  expect(fullMemoryIn(verdictOf(cluster(full)))).toMatchObject({
    hint: 'Its largest instances are p/db, p/vm and p/web',
    details: ['p/vm: 8.0 GiB', 'p/db: 3.0 GiB', 'p/web: 2.0 GiB'],
  });
});

test('the page of a server says whether the cache counts', () => {
  const textWith = (observed: ObservedCluster) =>
    textOf(renderAt('/servers/a', observed, { targets: viewsWithTexts(observed) }));
  expect(textWith(cluster(withCache))).toContain('excluding 15.0 GiB of ZFS cache');
  expect(textWith(cluster({}))).toContain('including the ZFS cache');
});

test('a silent node_exporter neither starts nor ends a full memory', () => {
  const silent = (situation: Situation) => ({
    ...cluster(situation),
    node: names.map((target) => ({ target, facts: {}, up: false })),
  });
  const read = watch();
  read(cluster(withCache));
  expect(fullMemoryIn(read(silent({}), 5))).toBeUndefined();
  read(cluster(full));
  expect(fullMemoryIn(read(silent({})))?.state).toBe('degraded');
  expect(fullMemoryIn(read(silent({}), 5))?.state).toBe('unknown');
  expect(fullMemoryIn(read(cluster(withCache)))).toBeUndefined();
});
