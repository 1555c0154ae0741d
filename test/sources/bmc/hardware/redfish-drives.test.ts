import { expect, onTestFinished, test } from 'vitest';
import { verdictOf } from '../../../checks/judging.ts';
import { link, ok, startRedfish, useRedfish, V } from '../../../support/fakes/bmc/redfish.ts';
import { deadline } from '../../../support/fakes/bmc/simulated.ts';

const start = useRedfish();
const [card, drivePath] = [`${V}/Systems/1/Storage/AHCI`, `${V}/Chassis/1/Drives/0`];

test.each([
  ['Warning', {}, ['controller BOSS of a has a warning']],
  ['Warning', { Status: { Health: 'Critical' } }, ['drive K1 in bay 1I:1:3 of a has failed']],
  ['OK', { Status: { Health: null }, FailurePredicted: true }, ['drive K1 in bay 1I:1:3 of a has a warning']],
  ['OK', { Metrics: link(`${drivePath}/Metrics`) }, ['drive K1 in bay 1I:1:3 of a is failing: critical warning']],
  ['OK', { Status: { Health: null }, Metrics: link(`${drivePath}/None`) }, []],
  [
    'OK',
    { Oem: { Supermicro: { PercentageDriveLifeUsed: 97 } } },
    ['drive K1 in bay 1I:1:3 of a has 3 % of its rated writes left'],
  ],
  [
    'OK',
    { Metrics: { NVMeSMART: { PercentageUsed: 110, CriticalWarnings: { OverallSubsystemDegraded: true } } } },
    ['drive K1 in bay 1I:1:3 of a is worn: it has used 110 % of its rated writes'],
  ],
])('a card with the rollup %s and the drive %j', async (HealthRollup, drive, expected) => {
  const { bmc } = await start({
    [`${V}/Systems/1`]: { Id: '1', PowerState: 'On', Storage: link(`${V}/Systems/1/Storage`) },
    [`${V}/Systems/1/Storage`]: { Members: [link(card)] },
    [card]: {
      Name: 'BOSS',
      Status: { ...ok, HealthRollup },
      Drives: [link(drivePath)],
      StorageControllers: [{ MemberId: '0', Status: ok }],
    },
    [drivePath]: { Name: 'SSD', SerialNumber: 'K1', Location: '1I:1:3', Status: ok, ...drive },
    [`${drivePath}/Metrics`]: { NVMeSMART: { CriticalWarnings: { MediaInReadOnly: true } } },
  });
  const { parts } = verdictOf({
    bmc: [{ facts: { member: 'a', powerOn: true, components: await bmc.components(deadline()) } }],
  });
  expect(parts.flatMap(({ findings }) => findings.map(({ text }) => text))).toEqual(expected);
});

test.each([
  [0, 30_000],
  [10_000, 100_000],
  [60_000, 300_000],
])('with a min_age of %i ms, a drive is read again after %i ms', async (minAgeMs, dueMs) => {
  const { bmc, clock, close, log, resources } = await startRedfish({ minAgeMs });
  onTestFinished(close);
  resources[`${V}/Chassis/1`] = { Id: '1', Links: { Drives: [link(drivePath)] } };
  resources[drivePath] = { Name: 'SSD', Status: ok };
  const counts: number[] = [];
  for (const time of [0, dueMs - 1, dueMs]) {
    clock.time = time;
    await bmc.components(deadline());
    counts.push(log.filter((line) => line.endsWith(drivePath)).length);
  }
  expect(counts).toEqual([1, 1, 2]);
});
