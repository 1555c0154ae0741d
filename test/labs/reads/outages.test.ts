import { expect, onTestFinished, test } from 'vitest';
import { findScenario } from '../../../src/demo/scenarios/index.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';
import { watchDemo } from '../../support/scenarios/watched-demo.ts';
import { renderRecords, textOf } from '../../ui/render.ts';
import { interceptRequests } from '../../verdict/failed-reads/requests.ts';

const POOL = 'GET /1.0/storage-pools/*/resources';
const FORWARDS = 'GET /1.0/networks/*/forwards recursion=1 project';

async function watch(...only: string[]) {
  const requests = interceptRequests();
  const demo = await watchDemo({ only, minAge: '60s', writesStateFile: true });
  onTestFinished(demo.close);
  await demo.scrape();
  return {
    demo,
    play: (name: string) => findScenario(name).steps[0]?.act(demo.state),
    finding: (check: string) =>
      findingsOf(demo.app.verdict()).find((one) => one.check === check && one.subject.kind !== 'collector'),
    page: (path: string) => textOf(renderRecords(path, demo.app.evaluator.records)),
    /** Reads a minute later, and returns the metrics. @param kind the requests that time out */
    async read(kind?: string, times = 1, pauseMs = 62_000) {
      requests.disturbance = kind === undefined ? undefined : { kind, failure: 'is too late' };
      let metrics = '';
      for (let count = 0; count < times; count++) {
        await passTimeTo(Date.now() + pauseMs);
        metrics = await demo.scrape();
      }
      return metrics;
    },
  };
}

test('a fault without facts shows their age, becomes unknown, survives a restart, and ends with a good read', async () => {
  const { demo, finding, page, play, read } = await watch('lxd');
  play('local-pool-full');
  await read();
  const { sinceMs } = finding('StoragePoolFull') ?? {};
  expect(page('/')).not.toContain('Last read');
  await read(POOL);
  expect(finding('StoragePoolFull')).toMatchObject({ state: 'broken', sinceMs });
  expect(page('/')).toContain('Last read 1 min ago');
  expect(await read(POOL, 3)).not.toContain('lxd_storage_pool_');
  expect(finding('StoragePoolFull')).toMatchObject({
    state: 'unknown',
    sinceMs,
    cause: { check: 'RackwatchCollectorFailing' },
  });
  expect(page('/')).toContain('98 % full, according to outdated data');
  expect(finding('StoragePoolUnavailable')).toBeUndefined();
  expect(demo.app.evaluator.records.history.entries).toContainEqual(
    expect.objectContaining({ check: 'StoragePoolFull', state: 'broken' }),
  );
  await demo.restart();
  await read(POOL, 2);
  expect(finding('StoragePoolFull')).toMatchObject({ state: 'unknown', sinceMs });
  await read();
  expect(finding('StoragePoolFull')).toMatchObject({ state: 'broken', sinceMs });
  await demo.restart();
  await read(POOL);
  expect(finding('StoragePoolFull')).toMatchObject({ sinceMs });
  demo.state.resetAll();
  await read(undefined, 2);
  expect(demo.app.verdict().state).toBe('ok');
});

test('a repair shows at once, although another read begins to fail', async () => {
  const { demo, finding, page, play, read } = await watch('lxd');
  play('local-pool-full');
  await read('GET /1.0/warnings recursion=1');
  expect(finding('StoragePoolFull')?.state).toBe('broken');
  expect(page('/')).not.toContain('Last read');
  demo.state.resetAll();
  await read('GET /1.0/metrics');
  expect(finding('StoragePoolFull')).toBeUndefined();
});

test('a fault of Ceph stays if every third read fails, and is unknown if all do', async () => {
  const { demo, finding, play, read } = await watch('ceph');
  await read();
  play('osd-fails');
  await read();
  const { sinceMs } = finding('CephOsdDown') ?? {};
  for (let round = 0; round < 2; round++) {
    expect(await read('GET /metrics')).toMatch(/^rackwatch_ceph_osd_up.* 0$/m);
    await read(undefined, 2);
  }
  expect(finding('CephOsdDown')).toMatchObject({ state: 'degraded', sinceMs });
  await read('GET /metrics', 4);
  expect(finding('CephOsdDown')).toMatchObject({ state: 'unknown', sinceMs });
  expect(demo.app.verdict().state).toBe('unknown');
});

test('a fault stays if a failed read is followed by one that lacks its sensor', async () => {
  const { demo, finding, play, read } = await watch('bmc');
  play('too-warm');
  await read();
  const { sinceMs } = finding('BmcSensorWarning') ?? {};
  await read('IPMI 4h 2dh');
  // The scan goes on after the timeout of the cycle, and the next cycle gets what it could read.
  await read(undefined, 1, 35_000);
  expect(demo.app.views().find(({ target }) => target === 'langara')?.lastCycle?.facts).toMatchObject({
    unreadSensors: expect.arrayContaining(['System Temp']),
  });
  expect(finding('BmcSensorWarning')).toMatchObject({ state: 'degraded', sinceMs });
  demo.state.resetAll();
  await read();
  expect(finding('BmcSensorWarning')).toBeUndefined();
});

test('a failing probe stays while the forwards cannot be listed, also after a restart', async () => {
  const { demo, finding, read } = await watch('lxd', 'probes');
  await read();
  demo.state.faults.withdrawnPrefixes.add('203.0.113.65/32');
  await read(undefined, 2);
  const outage = { name: '203.0.113.65:25565', state: 'broken', sinceMs: finding('ProbeFailing')?.sinceMs };
  for (let minute = 0; minute < 9; minute++) {
    await read(FORWARDS);
    expect(finding('ProbeFailing')).toMatchObject(outage);
  }
  expect(demo.app.views().find(({ target }) => target === 'cluster')?.snapshot?.facts).toMatchObject({
    networks: expect.arrayContaining([expect.objectContaining({ name: 'games', forwards: undefined })]),
  });
  await demo.restart();
  await read(FORWARDS, 2);
  expect(finding('ProbeFailing')).toMatchObject(outage);
});

test('an instance that stops while the list is old does not look like a fault of OVN', async () => {
  const { finding, play, read } = await watch('lxd', 'ovn');
  await read();
  play('instance-down');
  await read('GET /1.0/instances recursion=1 all-projects', 2);
  expect(finding('OvnPortDown')).toMatchObject({ state: 'info', isUnconfirmed: true });
  await read(undefined, 2);
  expect(finding('OvnPortDown')).toBeUndefined();
  expect(finding('InstanceDown')?.state).toBe('broken');
});

test('an alert keeps its labels if the read of its samples fails', async () => {
  const { play, read } = await watch('lxd');
  await read();
  play('disk-fills');
  const [series] = /^rackwatch_alert\{alert="InstanceDiskNearlyFull".*\}/m.exec(await read(undefined, 2)) ?? [];
  expect(series).toContain('device="/dev/rbd');
  expect(await read('GET /1.0/metrics')).toContain(series);
});

test("the last voters have no message of their own, and keep their series while the members can't be listed", async () => {
  const { play, read } = await watch('lxd', 'bmc');
  const explained = /^rackwatch_alert\{alert="RedundancyExhausted"(?=.*part="lxd_voter").*explained_by="\w/m;
  await read();
  play('member-dies');
  expect(await read(undefined, 5)).toMatch(explained);
  expect(await read('GET /1.0/cluster/members recursion=1')).toMatch(explained);
  expect(await read()).toMatch(explained);
});
