import { expect, test } from 'vitest';
import { link, ok, useRedfish, V } from '../../../support/fakes/bmc/redfish.ts';
import { deadline } from '../../../support/fakes/bmc/simulated.ts';

// Values of BMCs that contradict the state of the hardware, according to public reports of their users.

const start = useRedfish();

test('a failed memory module of HPE has no status, only a state in its own properties', async () => {
  const states = {
    proc1dimm1: 'GoodInUse',
    proc1dimm2: 'MapOutError',
    proc1dimm3: 'Degraded',
    proc1dimm4: 'NotPresent',
  };
  const path = `${V}/Systems/1/Memory`;
  const { bmc } = await start({
    [`${V}/Systems/1`]: { Id: '1', Memory: link(path) },
    [path]: {
      Members: Object.entries(states).map(([Id, DIMMStatus]) => ({
        ...link(`${path}/${Id}`),
        ...{ Id, DeviceLocator: Id, Oem: { Hpe: { DIMMStatus } } },
        ...(DIMMStatus === 'GoodInUse' ? { Status: ok } : {}),
      })),
    },
  });
  const modules = (await bmc.components(deadline())).filter(({ kind }) => kind === 'memory');
  expect(modules.map(({ health, name }) => [name, health])).toEqual([
    ['proc1dimm1', 'ok'],
    ['proc1dimm2', 'critical'],
    ['proc1dimm3', 'warning'],
  ]);
});

test.each([
  ['iLO 4 reports a utilisation of 329 %', { SSDEnduranceUtilizationPercentage: 329 }, undefined],
  [
    "Dell's BMC cannot read a drive of another manufacturer",
    { PredictedMediaLifeLeftPercent: 0, Oem: { Dell: { DellPhysicalDisk: { Certified: 'No' } } } },
    undefined,
  ],
  ['a worn drive', { PredictedMediaLifeLeftPercent: 0 }, 0],
  ['another worn drive', { SSDEnduranceUtilizationPercentage: 100 }, 0],
  ['a drive that is used beyond its rated life', { SSDEnduranceUtilizationPercentage: 103 }, 0],
])('remaining life of a drive: %s', async (_what, properties, ratio) => {
  const path = `${V}/Chassis/1/Drives`;
  const { bmc } = await start({
    [`${V}/Chassis/1`]: { Id: '1', Drives: link(path) },
    [path]: { Members: [{ ...link(`${path}/0`), Name: 'Disk 0', MediaType: 'SSD', Status: ok, ...properties }] },
  });
  const drive = (await bmc.components(deadline())).find(({ name }) => name === 'Disk 0');
  expect(drive?.lifeLeftRatio).toBe(ratio);
});

test('a voltage within its limits has no warning, whatever iLO 6 reports', async () => {
  const limits = { LowerThresholdNonCritical: 11.4, UpperThresholdNonCritical: 12.6 };
  const rail = (Name: string, ReadingVolts: number, more: object) => {
    return { Name, ReadingVolts, Status: { State: 'Enabled', Health: 'Warning' }, ...more };
  };
  const { bmc } = await start({
    [`${V}/Chassis/1`]: { Id: '1', Power: link(`${V}/Chassis/1/Power`) },
    [`${V}/Chassis/1/Power`]: {
      Voltages: [rail('normal', 12.1, limits), rail('low', 11.2, limits), rail('without limits', 12.1, {})],
    },
  });
  expect((await bmc.sensors(deadline())).sensors.map(({ health, name }) => [name, health])).toEqual([
    ['normal', 'ok'],
    ['low', 'noncritical'],
    ['without limits', 'noncritical'],
  ]);
});

test('impossible voltages and limits of iLO 6 are ignored', async () => {
  const common = { LowerThresholdFatal: 65_535, Status: { State: 'Enabled', Health: 'Warning' } };
  const { bmc } = await start({
    [`${V}/Chassis/1`]: { Id: '1', Power: link(`${V}/Chassis/1/Power`) },
    [`${V}/Chassis/1/Power`]: {
      Voltages: [
        { ...common, Name: '', ReadingVolts: 33_733, LowerThresholdNonCritical: 31_000 },
        { ...common, Name: 'DC input', ReadingVolts: 410, UpperThresholdNonCritical: 400 },
      ],
    },
  });
  const { sensors } = await bmc.sensors(deadline());
  expect(sensors.map(({ health, thresholds, value }) => [value, health, thresholds])).toEqual([
    [undefined, undefined, {}],
    [410, 'noncritical', { upper_noncritical: 400 }],
  ]);
});

test.each(['\r', '\n', '\0'])('a resource with a raw %j in a string is read', async (character) => {
  const path = `${V}/Chassis/1/Drives`;
  const { bmc, faults } = await start({ [`${V}/Chassis/1`]: { Id: '1', Drives: link(path) } });
  const drive = `{"@odata.id": "${path}/0", "Name": "Disk${character}0", "Status": {"Health": "Critical"}}`;
  faults.set(path, (response) => void response.end(`{\r\n\t"Members": [${drive}]}`));
  expect(await bmc.components(deadline())).toContainEqual(
    expect.objectContaining({ name: 'Disk 0', health: 'critical' }),
  );
});
