import { expect, onTestFinished, test } from 'vitest';
import { systemClock } from '../../../../src/engine/clock.ts';
import { factsView } from '../../../../src/engine/insight.ts';
import type { AnySource } from '../../../../src/engine/source.ts';
import { Target } from '../../../../src/engine/target.ts';
import { bmcThings } from '../../../../src/model/inventories/bmc-things.ts';
import { sources } from '../../../../src/sources/index.ts';
import { createLogger } from '../../../../src/telemetry/logger.ts';
import { link, ok, startRedfish, V } from '../../../support/fakes/bmc/redfish.ts';

const SYSTEM = `${V}/Systems/1`;
const bays = [0, 1, 2, 3, 4, 5, 6, 7];
const driveAt = (bay: number) => `${SYSTEM}/Storage/1/Drives/${bay}`;

/** As on a Supermicro, SimpleStorage repeats the drives under other names. */
const storage = {
  [SYSTEM]: {
    Id: '1',
    PowerState: 'On',
    SimpleStorage: link(`${SYSTEM}/SimpleStorage`),
    Storage: link(`${SYSTEM}/Storage`),
  },
  [`${SYSTEM}/SimpleStorage`]: { Members: [link(`${SYSTEM}/SimpleStorage/1`)] },
  [`${SYSTEM}/SimpleStorage/1`]: {
    Id: '1',
    Status: ok,
    Devices: bays.map((bay) => ({ Name: `Slot ${bay}`, Status: ok })),
  },
  [`${SYSTEM}/Storage`]: { Members: [link(`${SYSTEM}/Storage/1`)] },
  [`${SYSTEM}/Storage/1`]: { Id: '1', Drives: bays.map((bay) => link(driveAt(bay))) },
  ...Object.fromEntries(bays.map((bay) => [driveAt(bay), { Id: `${bay}`, Name: `Disk ${bay}`, Status: ok }])),
};

test('the drives of a slow BMC are only learned when all have been read', async () => {
  const elapsedMs = (): number => 1000 * fake.log.length;
  const fake = await startRedfish({ clock: { now: elapsedMs, monotonic: elapsedMs }, cycleMs: 25_000 });
  onTestFinished(fake.close);
  Object.assign(fake.resources, storage);
  const target = new Target({
    source: sources.find(({ name }) => name === 'bmc') as AnySource,
    spec: { name: 'a', client: { member: 'a', address: '127.0.0.1', bmc: fake.bmc, hasVendorLogin: () => false } },
    settings: { min_age: 1, timeout: 600_000, stale_after: 600_000, collectors: {}, members: new Map() },
    log: createLogger('silent'),
    clock: systemClock,
  });
  const learned = new Set<string>();
  for (let cycle = 0; cycle < 6; cycle++) {
    await target.readAfresh();
    const drives = bmcThings(factsView([target.view()]))[0]?.inventories.find(({ kind }) => kind === 'drive');
    learned.add(drives?.things.map(({ name }) => name.replace(/ \(.*/, '')).join() ?? 'nothing');
  }
  expect([...learned]).toEqual(['nothing', bays.map((bay) => `Disk ${bay}`).join()]);
});
