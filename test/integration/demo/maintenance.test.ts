import { afterAll, beforeAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { App } from '../../../src/app.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { startLxd } from '../../../src/demo/lxd/index.ts';
import { RackState } from '../../../src/demo/state.ts';
import type { SimulatedSystem } from '../../../src/demo/system.ts';
import { instances } from '../../../src/insights/instances.ts';
import { maintenance } from '../../../src/insights/maintenance.ts';
import { maxAge } from '../../../src/protocols/lxd/ages.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { createClock } from '../../demo/manual-clock.ts';
import { Page } from '../../support/labs/page.ts';
import {
  finish,
  passTimeTo,
  retry,
  startSimulatedTime,
  stopSimulatedTime,
} from '../../support/scenarios/simulated-time.ts';

const clock = createClock();
const state = new RackState(clock);
let part: SimulatedSystem;
let app: App;

beforeAll(async () => {
  startSimulatedTime();
  part = await startLxd(state, 0);
  const text = stringify({
    sources: { lxd: { ...part.config, min_age: '0s' } },
  });
  const insights = [maintenance, instances];
  const config = parseConfig(configSchema(sources, insights), text, 'demo');
  app = new App({ config, sources, insights, log: createLogger('silent') });
});

afterAll(async () => {
  await finish(app.close());
  await part.close();
  stopSimulatedTime();
});

/** Scrapes until the page shows this phase of langara. */
async function phase(wanted: string): Promise<Page> {
  return retry(async () => {
    const page = new Page(Buffer.concat(await finish(app.scrape(app.deadline()))).toString());
    const shown = page.find('rackwatch_member_maintenance_phase', { member: 'langara' });
    expect(shown.find(({ value }) => value === 1)?.labels.phase ?? 'none').toBe(wanted);
    return page;
  });
}

const start = (page: Page) => page.value('rackwatch_member_maintenance_start_timestamp_seconds', { member: 'langara' });
const pinned = { name: 'dns2', member: 'langara' };

test('rackwatch shows each phase of a rolling reboot', async () => {
  const calm = await phase('none');
  expect(calm.find('rackwatch_instance_down').some(({ value }) => value === 1)).toBe(false);

  const begun = clock.now() / 1000;
  state.evacuate('langara');
  expect(start(await phase('evacuating'))).toBeCloseTo(begun, 2);
  clock.advance(600_000);
  const evacuated = await phase('evacuated');
  expect(start(evacuated)).toBeCloseTo(begun, 2);
  expect(evacuated.value('rackwatch_instance_down', pinned)).toBe(1);
  expect(evacuated.find('rackwatch_instance_displaced')).toEqual([]);

  state.kill('langara');
  // The list of instances can be a minute old.
  await passTimeTo(Date.now() + maxAge.list);
  await retry(async () => {
    const away = await phase('evacuated');
    expect(away.value('rackwatch_member_reachable', { member: 'langara' })).toBe(0);
    expect(away.find('rackwatch_instance_down', pinned)).toEqual([]);
  });

  state.revive('langara');
  state.restore('langara');
  expect(start(await phase('restoring'))).toBeCloseTo(begun, 2);
  clock.advance(600_000);
  const back = await phase('none');
  expect(back.value('rackwatch_member_reachable', { member: 'langara' })).toBe(1);
  expect(back.value('rackwatch_instance_down', pinned)).toBe(0);
  expect(back.find('rackwatch_instance_displaced')).toEqual([]);
  expect(start(back)).toBeUndefined();
});
