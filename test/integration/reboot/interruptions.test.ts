import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { progressSchema } from '../../../src/reboot/steps.ts';
import { FakeCluster, failed } from '../../reboot/fake-cluster.ts';
import { type Hook, on, reboot } from '../../reboot/fake-host.ts';
import { releaseNames, setStatus } from '../../reboot/fake-maintenance.ts';

const signals = ['SIGKILL', 'SIGTERM'] as const;
const at =
  (position: number, signal: (typeof signals)[number]): Hook =>
  (_, index) =>
    index === position ? signal : undefined;
const clusterWith = (fields: Partial<FakeCluster>) => Object.assign(new FakeCluster(), fields);
const ALL = '--resume --all --if-needed';
const elsewhere = { name: 'laptop', machineId: 'laptop' };

async function expectToFinish(cluster: FakeCluster, left: readonly string[] = []): Promise<void> {
  const { output, status } = await reboot(cluster, ALL);
  expect([status, cluster.violations, cluster.left], output).toEqual([0, [], left]);
  expect(cluster.members).toMatchObject(Array(2).fill({ boots: 1, status: 'Online' }));
  expect(cluster.instances).toEqual(new FakeCluster().instances);
}

test.each(signals)(
  'after %s before any call, --resume completes the round, and no member reboots twice',
  async (signal) => {
    const { calls } = await reboot(clusterWith({ refusesEarlyRestore: true }), 'a');
    const steps = new Set<string>();
    for (const position of calls.keys()) {
      const cluster = clusterWith({ refusesEarlyRestore: true });
      await reboot(cluster, 'a', at(position, signal));
      steps.add(
        /"step":"(\w+)"/.exec(cluster.profiles.get('rackwatch-reboot-record')?.['user.rackwatch.reboot'] ?? '')?.[1] ??
          'ask',
      );
      await expectToFinish(cluster);
    }
    expect([...steps]).toEqual(progressSchema.shape.step.options);
  },
);

test('the same holds if the resumed runs are interrupted too, and moves fail', async () => {
  const fields = fc.record({
    noout: fc.boolean(),
    waitsWithErrors: fc.boolean(),
    refusesEarlyRestore: fc.boolean(),
    release: fc.constantFrom(...releaseNames),
    os: fc.constantFrom('Debian', 'IncusOS'),
  });
  const immovable = fc.constantFrom(undefined, undefined, 'running-a', 'stopped-a', 'running-b');
  const interruption = fc.tuple(fc.nat(160), fc.constantFrom(...signals), fc.nat(60_000), immovable);
  const property = fc.property(fields, fc.array(interruption), async (initial, interruptions) => {
    const cluster = clusterWith(initial);
    for (const [position, signal, pauseMs, name] of interruptions) {
      cluster.immovable = name;
      await reboot(cluster, ALL, at(position, signal));
      cluster.pass(pauseMs);
    }
    cluster.immovable = undefined;
    await expectToFinish(cluster, initial.noout ? ['noout'] : []);
  });
  await fc.assert(property);
});

test('of three copies, only one acts at a time, also if they find an abandoned lock', async () => {
  const property = fc.property(fc.scheduler(), fc.nat(70), async (scheduler, position) => {
    const cluster = new FakeCluster();
    await reboot(cluster, ALL, at(position, 'SIGKILL'));
    const copies = [{}, {}, elsewhere].map((machine) =>
      reboot(cluster, ALL, () => scheduler.schedule(Promise.resolve(undefined)), machine),
    );
    const results = await scheduler.waitFor(Promise.all(copies));
    expect(
      results.filter(({ writes }) => writes.some((call) => /"action"|set noout| reboot$/.test(call))),
    ).toHaveLength(1);
    await expectToFinish(cluster);
  });
  await fc.assert(property, { numRuns: 40 });
});

test('the next run reports what a killed one has left, and another host does not take its lock', async () => {
  const cluster = new FakeCluster();
  await reboot(cluster, 'a', on(/ reboot$/, 'SIGKILL'));
  const report = /a is evacuated, and may be down.*noout may be set.*the lock of ann@desk.*Use --resume/s;
  expect(await reboot(cluster, 'b')).toMatchObject({ status: 1, writes: [], output: expect.stringMatching(report) });
  const advice = expect.stringContaining('lxc profile delete rackwatch-reboot');
  expect(await reboot(cluster, '--resume', undefined, elsewhere)).toMatchObject({
    status: 1,
    writes: [],
    output: advice,
  });
  cluster.profiles.delete('rackwatch-reboot');
  expect([(await reboot(cluster, '--resume', undefined, elsewhere)).status, cluster.left]).toEqual([0, []]);
});

test('after a reboot of the host, another process with the same pid does not keep the lock', async () => {
  const cluster = new FakeCluster();
  await reboot(cluster, 'a', on(/ reboot$/, 'SIGKILL'));
  expect(await reboot(cluster, '--resume', undefined, { startOf: () => 'next boot' })).toMatchObject({ status: 0 });
});

test.each([
  ['Running', 0],
  ['Stopped', 1],
] as const)('after a restore by hand with a %s instance, the next run exits with %i', async (state, status) => {
  const cluster = new FakeCluster();
  await reboot(cluster, 'a', on(/ reboot$/, failed('Access denied')));
  expect(await reboot(cluster, 'b')).toMatchObject({ status: 1, writes: [] });
  cluster.restore(cluster.member('a'));
  cluster.pass(cluster.durationMs);
  setStatus(cluster.instance('running-a'), state);
  expect([(await reboot(cluster, 'b')).status, cluster.violations]).toEqual([status, []]);
});

test('a run whose lock was deleted makes no further change', async () => {
  const cluster = new FakeCluster();
  const { output } = await reboot(
    cluster,
    '--no-ceph a',
    on(/\/wait/, () => void cluster.profiles.delete('rackwatch-reboot')),
  );
  expect([output, cluster.changes]).toEqual([expect.stringContaining('no longer holds the lock'), ['evacuate a']]);
});
