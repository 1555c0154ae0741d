import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { link, ok, useRedfish, V } from '../../../support/fakes/bmc/redfish.ts';
import { deadline } from '../../../support/fakes/bmc/simulated.ts';

// Deviations of BMCs from the standard, according to public recordings of their resources.

const start = useRedfish();

const expanding = {
  [V]: {
    Chassis: link(`${V}/Chassis`),
    Systems: link(`${V}/Systems`),
    Managers: link(`${V}/Managers`),
    ProtocolFeaturesSupported: { ExpandQuery: { Levels: true } },
  },
};

test('repeats a request with a slash at the end, and follows no other redirect', async () => {
  const { bmc, faults, log } = await start({});
  const sendTo = (location: string) => (response: ServerResponse) => void response.writeHead(308, { location }).end();
  const otherRequests: unknown[] = [];
  const other = createServer((request) => otherRequests.push(request.url)).listen(0, '127.0.0.1');
  await once(other, 'listening');
  const { port } = other.address() as AddressInfo;
  faults.set(`${V}/Chassis/1/Power`, sendTo(`http://127.0.0.1:${port}${V}/Chassis/1/Power/`));
  expect((await bmc.power(deadline())).watts).toBeGreaterThan(0);
  expect(otherRequests).toEqual([]);
  other.close();
  faults.set(`${V}/Chassis/1/Power`, sendTo(`${V}/Chassis/2/Power`));
  await expect(bmc.power(deadline())).rejects.toThrow('HTTP 308');
  expect(log).not.toContain(`GET ${V}/Chassis/2/Power`);
});

test('uses the longer list of each sensor type: Thermal, or Sensors if one response contains them', async () => {
  const sensors = ['Intake', 'CPU 1', 'DIMM 1'].map((Name, i) => ({
    ...{
      Id: Name,
      Name,
      Reading: 30,
      Status: ok,
      ...(i === 0 ? { ReadingUnits: 'Cel' } : { ReadingType: 'Temperature' }),
    },
  }));
  const { bmc, log } = await start({
    ...expanding,
    [`${V}/Chassis/1`]: { Id: '1', Thermal: link(`${V}/Chassis/1/Thermal`), Sensors: link(`${V}/Chassis/1/Sensors`) },
    [`${V}/Chassis/1/Thermal`]: {
      Temperatures: [{ MemberId: '0', Name: 'CPU1 Temp', ReadingCelsius: 30, Status: ok }],
      Fans: [{ MemberId: '0', Name: 'Fan 1', Reading: 4000, ReadingUnits: 'RPM', Status: ok }],
    },
    [`${V}/Chassis/1/Sensors`]: { Members: sensors },
  });
  const names = async () => (await bmc.sensors(deadline())).sensors.map(({ name }) => name);
  expect(await names()).toEqual(['Intake', 'CPU 1', 'DIMM 1', 'Fan 1']);
  sensors.splice(0, 2);
  expect(await names()).toEqual(['CPU1 Temp', 'Fan 1']);
  await names();
  expect(log.filter((line) => line.includes('/Sensors'))).toHaveLength(2);
});

test('counts all pages of a log', async () => {
  const { bmc, faults } = await start({});
  const entries = `${V}/Managers/1/LogServices/Log1/Entries`;
  const page = (severity: string, next?: string) => (response: ServerResponse) =>
    void response.end(
      JSON.stringify({
        'Members@odata.count': 100,
        'Members@odata.nextLink': next,
        Members: Array.from({ length: 50 }, (_, id) => ({
          ...link(`${entries}/${severity}${id}`),
          Severity: severity,
        })),
      }),
    );
  faults.set(entries, page('OK', `${entries}?$skip=50`));
  faults.set(`${entries}?$skip=50`, page('Critical'));
  const log = await bmc.eventLog(deadline());
  expect(log).toMatchObject({ entries: 100 });
  expect(log?.severities?.map(({ entries, severity }) => [severity, entries])).toEqual([
    ['ok', 50],
    ['warning', 0],
    ['critical', 50],
  ]);
});

test('drives of a Smart Array controller, which HPE lists in its own resource', async () => {
  const smart = `${V}/Systems/1/SmartStorage`;
  const controller = `${smart}/ArrayControllers/0`;
  const { bmc } = await start({
    [`${V}/Systems/1`]: { Id: '1', Oem: { Hpe: { Links: { SmartStorage: link(`${smart}/`) } } } },
    [smart]: { Links: { ArrayControllers: link(`${smart}/ArrayControllers/`) } },
    [`${smart}/ArrayControllers`]: { Members: [link(`${controller}/`)] },
    [controller]: { Name: 'Array', Status: ok, Links: { PhysicalDrives: link(`${controller}/DiskDrives/`) } },
    [`${controller}/DiskDrives`]: { Members: [link(`${controller}/DiskDrives/0/`)] },
    [`${controller}/DiskDrives/0`]: {
      Name: 'Drive',
      Location: '1I:1:1',
      SSDEnduranceUtilizationPercentage: 97,
      Status: { State: 'Enabled', Health: 'Critical' },
    },
  });
  const found = await bmc.components(deadline());
  expect(found.find(({ kind }) => kind === 'controller')).toMatchObject({ id: '1.0', health: 'ok' });
  const drive = found.find(({ kind }) => kind === 'drive');
  expect(drive).toMatchObject({ id: '1.0.0', health: 'critical', details: { slot: '1I:1:1' } });
  expect(drive?.lifeLeftRatio).toBeCloseTo(0.03);
});

test('32,767 W is not a power limit, and previously installed firmware is ignored', async () => {
  const list = `${V}/UpdateService/FirmwareInventory`;
  const { bmc } = await start({
    [V]: { ...expanding[V], ProtocolFeaturesSupported: {}, UpdateService: link(`${V}/UpdateService`) },
    [`${V}/UpdateService`]: { FirmwareInventory: link(list) },
    [list]: {
      Members: [
        { ...link(`${list}/Installed-159-2.2`), Id: 'Installed-159-2.2', Name: 'BIOS', Version: '2.2' },
        { ...link(`${list}/Previous-159-2.1`), Id: 'Previous-159-2.1', Name: 'BIOS', Version: '2.1' },
      ],
    },
    [`${V}/Chassis/1/Power`]: { PowerControl: [{ PowerConsumedWatts: 100, PowerLimit: { LimitInWatts: 32767 } }] },
  });
  expect(await bmc.power(deadline())).toEqual({ watts: 100 });
  const firmware = (await bmc.components(deadline())).filter(({ kind }) => kind === 'firmware');
  expect(firmware.map(({ version }) => version)).toEqual(['2.2']);
});

test('a board that cannot measure its power reports 0 W, which is omitted', async () => {
  const { bmc } = await start({
    [`${V}/Chassis/1/Power`]: {
      PowerControl: [{ PowerConsumedWatts: 0, PowerMetrics: { MinConsumedWatts: 0, MaxConsumedWatts: 0 } }],
    },
  });
  expect(await bmc.power(deadline())).toEqual({});
});

test('−128 °C is not a temperature, but the value of a sensor without a reading', async () => {
  const { bmc } = await start({
    [`${V}/Chassis/1/Thermal`]: {
      Temperatures: [{ Name: 'System Board Inlet Temp', ReadingCelsius: -128, Status: ok }],
    },
  });
  const inlet = (await bmc.sensors(deadline())).sensors.find(({ isInlet }) => isInlet);
  expect(inlet).toMatchObject({ name: 'System Board Inlet Temp', health: 'ok' });
  expect(inlet).not.toHaveProperty('value');
});

test('sensors of a graphics card do not belong to the server, wherever they are listed', async () => {
  const chassis = (id: string, type: string, within: string | undefined, metrics: object) => ({
    [`${V}/Chassis/${id}`]: {
      Id: id,
      ChassisType: type,
      EnvironmentMetrics: link(`${V}/Chassis/${id}/EnvironmentMetrics`),
      Links: within === undefined ? {} : { ContainedBy: link(`${V}/Chassis/${within}`) },
    },
    [`${V}/Chassis/${id}/EnvironmentMetrics`]: metrics,
  });
  const gpu = { PowerWatts: { Reading: 240 }, PowerLimitWatts: { SetPoint: 700 }, EnergykWh: { Reading: 60 } };
  const { bmc, resources } = await start({
    [`${V}/Chassis`]: { Members: ['box', 'board', 'gpu'].map((id) => link(`${V}/Chassis/${id}`)) },
    ...chassis('box', 'Shelf', undefined, { PowerWatts: { Reading: 1350 } }),
    // The board has no readings, and no link shows that it is in the box.
    ...chassis('board', 'Zone', undefined, {}),
    ...chassis('gpu', 'Component', 'board', gpu),
  });
  expect(await bmc.power(deadline())).toEqual({ watts: 1350 });
  resources[`${V}/Chassis/box/EnvironmentMetrics`] = {};
  expect(await bmc.power(deadline())).toEqual({});
  // A server in an enclosure that has no measurements of its own.
  Object.assign(resources, chassis('gpu', 'Sled', 'board', { PowerWatts: { Reading: 300 } }));
  expect(await bmc.power(deadline())).toEqual({ watts: 300 });
});

test('counts entries without a severity separately', async () => {
  const entries = `${V}/Managers/1/LogServices/Log1/Entries`;
  const { bmc } = await start({
    [entries]: { Members: [{ ...link(`${entries}/1`), Message: 'Correctable ECC' }, { Severity: 'Warning' }] },
  });
  const reported = (await bmc.eventLog(deadline()))?.severities?.map(({ entries: count, severity }) => [
    severity,
    count,
  ]);
  expect(reported).toEqual(Object.entries({ ok: 0, warning: 1, critical: 0, unknown: 1 }));
});

test('omits an unknown power state, and reports an intrusion in the second chassis', async () => {
  const { bmc } = await start({
    [`${V}/Systems/1`]: { PowerState: 'Unknown' },
    [`${V}/Chassis`]: { Members: [link(`${V}/Chassis/1`), link(`${V}/Chassis/2`)] },
    [`${V}/Chassis/1`]: { PhysicalSecurity: { IntrusionSensor: 'Normal' } },
    [`${V}/Chassis/2`]: { PhysicalSecurity: { IntrusionSensor: 'HardwareIntrusion' } },
  });
  expect(await bmc.chassis(deadline())).toEqual({ isIntruded: true, faults: {} });
});

test('ignores the remaining life of a hard disk', async () => {
  const path = `${V}/Chassis/1/Drives`;
  const drive = (Id: string, more: object) => ({ ...link(`${path}/${Id}`), Id, Status: ok, ...more });
  const { bmc } = await start({
    [`${V}/Chassis/1`]: { Id: '1', Drives: link(path) },
    [path]: {
      Members: [
        drive('PD-1', { MediaType: 'HDD', PredictedMediaLifeLeftPercent: 0, Location: [{ Info: 'SLOT-1' }] }),
        drive('PD-2', { MediaType: 'SSD', PredictedMediaLifeLeftPercent: '76' }),
      ],
    },
  });
  const drives = (await bmc.components(deadline())).filter(({ name }) => name.startsWith('PD-'));
  expect(drives.map(({ lifeLeftRatio, details }) => [details?.slot, lifeLeftRatio])).toEqual([
    ['SLOT-1', undefined],
    [undefined, 0.76],
  ]);
});

test("drives of a host bus adapter with HPE's own link, and the cache of a controller", async () => {
  const smart = `${V}/Systems/1/SmartStorage`;
  const hba = `${smart}/HostBusAdapters/0`;
  const storage = `${V}/Systems/1/Storage`;
  const { bmc } = await start({
    [`${V}/Systems/1`]: { Id: '1', Storage: link(storage), Oem: { Hpe: { Links: { SmartStorage: link(smart) } } } },
    [smart]: { Links: { HostBusAdapters: link(`${smart}/HostBusAdapters`) } },
    [`${smart}/HostBusAdapters`]: { Members: [link(hba)] },
    [hba]: { Name: 'HBA', Status: ok, Links: { Drives: link(`${hba}/DiskDrives`) } },
    [`${hba}/DiskDrives`]: { Members: [link(`${hba}/DiskDrives/0`)] },
    [`${hba}/DiskDrives/0`]: { Name: 'Disk', Status: { Health: 'Critical' } },
    [storage]: { Members: [link(`${storage}/A`)] },
    [`${storage}/A`]: {
      StorageControllers: [
        {
          ...link(`${storage}/A#/StorageControllers/0`),
          Model: 'MR',
          Status: ok,
          CacheSummary: { Status: { Health: 'Critical' } },
        },
      ],
    },
  });
  const bad = (await bmc.components(deadline())).filter(({ health }) => health === 'critical');
  expect(bad.map(({ kind, name }) => `${kind} ${name}`).sort()).toEqual([
    'controller CacheSummary (id 1.A.CacheSummary)',
    'drive Disk',
  ]);
});

test('reads the battery of an iLO 4, which is in the system and has a condition', async () => {
  const { bmc, resources } = await start({});
  const battery = { Index: 1, Present: 'Yes', Condition: 'Degraded', ProductName: 'HP Smart Storage Batt 96' };
  resources[`${V}/Systems/1`] = { ...resources[`${V}/Systems/1`], Oem: { Hp: { Battery: [battery] } } };
  const batteries = (await bmc.components(deadline())).filter(({ kind }) => kind === 'battery');
  expect(batteries).toMatchObject([{ name: 'HP Smart Storage Batt 96', health: 'warning' }]);
});
