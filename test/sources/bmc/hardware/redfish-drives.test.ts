import { expect, test } from 'vitest';
import { verdictOf } from '../../../checks/judging.ts';
import { link, ok, useRedfish, V } from '../../../support/fakes/bmc/redfish.ts';
import { deadline } from '../../../support/fakes/bmc/simulated.ts';

const start = useRedfish();
const [card, drivePath] = [`${V}/Systems/1/Storage/AHCI`, `${V}/Chassis/1/Drives/0`];

test.each([
  ['Warning', {}, ['controller BOSS of a has a warning']],
  ['Warning', { Status: { Health: 'Critical' } }, ['drive K1 in bay 1I:1:3 of a has failed']],
  ['OK', { Status: { Health: null }, FailurePredicted: true }, ['drive K1 in bay 1I:1:3 of a has a warning']],
  ['OK', { Metrics: link(`${drivePath}/Metrics`) }, ['drive K1 in bay 1I:1:3 of a is failing: critical warning']],
  ['OK', { Status: { Health: null }, Metrics: link(`${drivePath}/None`) }, []],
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
