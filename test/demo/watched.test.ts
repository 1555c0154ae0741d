import { expect, onTestFinished, test } from 'vitest';
import { startDemoRack } from '../../src/demo/index.ts';
import { factsView } from '../../src/engine/insight.ts';
import { buildServer } from '../../src/http/server.ts';
import { listCopies } from '../../src/model/instances/upkeep.ts';
import { listVolumes } from '../../src/model/storage/volumes.ts';
import { sources } from '../../src/sources/index.ts';
import { finish, retry, startSimulatedTime, stopSimulatedTime } from '../support/scenarios/simulated-time.ts';
import { failuresOf, watch } from './watch.ts';

test('the rack has simulated targets for every source', async () => {
  const rack = await startDemoRack();
  await rack.close();
  expect(Object.keys({ ...rack.sources, probes: rack.probes }).sort(), 'add the target to src/demo/index.ts').toEqual(
    // Incus has the same rack with other names.
    sources
      .map(({ name }) => name)
      .filter((name) => name !== 'incus')
      .sort(),
  );
});

// This end-to-end test stays in `npm test`. The others are in test/integration.
test('every collector of every source succeeds on the rack, and /metrics has their samples', async () => {
  // Some protocols have fixed timeouts, such as 2 s for the control sockets, which a busy machine would exceed.
  startSimulatedTime();
  onTestFinished(stopSimulatedTime);
  const rack = await startDemoRack();
  const app = watch(rack.sources);
  const server = buildServer(app);
  try {
    const scrape = async () => (await finish(server.inject('/metrics'))).body;
    // A scrape does not wait for BMCs and switches, or for the first copy of the OVN databases.
    await retry(async () => {
      await scrape();
      expect(failuresOf(app)).toEqual([]);
    });
    const page = await scrape();
    const outcomes = page.split('\n').filter((line) => line.startsWith('rackwatch_collector_success{'));
    expect(outcomes.length).toBeGreaterThan(0);
    expect(outcomes.filter((line) => !line.endsWith(' 1'))).toEqual([]);
    expect(page.match(/^lxd_instance_info\{/gm)).toHaveLength(63);
    const facts = factsView(app.views());
    expect(listCopies(facts, Date.now()).filter(({ isOverdue }) => !isOverdue)).toHaveLength(63);
    expect(listVolumes(facts)[0]?.id).toBe('home/hdd/nas-data');
    const mail = listVolumes(facts).find(({ id }) => id === 'infra/mail');
    expect(Number(mail?.usedBytes) / Number(mail?.sizeBytes)).toBeCloseTo(0.78, 1);
    expect(page.match(/^lxd_link_up\{.*role="wan"\} 1$/gm)).toHaveLength(3);
  } finally {
    await finish(server.close());
    await finish(app.close());
    await finish(rack.close());
  }
});
