import type { ServerResponse } from 'node:http';
import { expect, test } from 'vitest';
import { link, ok, useRedfish, V } from '../../../support/fakes/bmc/redfish.ts';
import { deadline } from '../../../support/fakes/bmc/simulated.ts';

// Temporary failures of a BMC that can return collections together with their members.

const start = useRedfish();

const EXPANDED = '?$expand=.($levels=1)';
const CHASSIS = `${V}/Chassis${EXPANDED}`;
const SENSORS = `${V}/Chassis/1/Sensors${EXPANDED}`;
const answer = (status: number) => (response: ServerResponse) => void response.writeHead(status).end();

/** Thermal has one temperature, Sensors has two. */
async function startExpanding() {
  const sensor = (Name: string) => ({ Id: Name, Name, Reading: 30, ReadingType: 'Temperature', Status: ok });
  const { bmc, faults, log } = await start({
    [V]: {
      Chassis: link(`${V}/Chassis`),
      Systems: link(`${V}/Systems`),
      Managers: link(`${V}/Managers`),
      ProtocolFeaturesSupported: { ExpandQuery: { Levels: true } },
    },
    [`${V}/Chassis/1`]: { Id: '1', Thermal: link(`${V}/Chassis/1/Thermal`), Sensors: link(`${V}/Chassis/1/Sensors`) },
    [`${V}/Chassis/1/Thermal`]: { Temperatures: [{ MemberId: '0', Name: 'CPU1', ReadingCelsius: 30, Status: ok }] },
    [`${V}/Chassis/1/Sensors`]: { Members: [sensor('Intake'), sensor('DIMM')] },
  });
  const names = async () => (await bmc.sensors(deadline())).sensors.map(({ name }) => name);
  const askedFor = (path: string) => log.filter((line) => line === `GET ${path}`).length;
  return { askedFor, faults, names };
}

test('after a failure, finds additional sensors in the next cycle', async () => {
  const { faults, names } = await startExpanding();
  faults.set(SENSORS, answer(503));
  expect(await names()).toEqual(['CPU1']);
  faults.clear();
  expect(await names()).toEqual(['Intake', 'DIMM']);
});

test('keeps additional sensors while another collection fails, and reports an error if their own fails', async () => {
  const { faults, names } = await startExpanding();
  await names();
  faults.set(CHASSIS, answer(503));
  expect(await names()).toEqual(['Intake', 'DIMM']);
  faults.set(SENSORS, answer(503));
  await expect(names()).rejects.toThrow('HTTP 503');
  faults.clear();
  expect(await names()).toEqual(['Intake', 'DIMM']);
});

test.each([
  ['always fails is read less and less often', 503, 4],
  ['rejects a request is not read again', 400, 1],
])('a collection that %s', async (_, status, times) => {
  const { askedFor, faults, names } = await startExpanding();
  for (const path of [CHASSIS, SENSORS, `${V}/Systems${EXPANDED}`, `${V}/Managers${EXPANDED}`])
    faults.set(path, answer(status));
  for (let walk = 0; walk < 10; walk++) expect(await names()).toEqual(['CPU1']);
  expect(askedFor(`${V}/Systems${EXPANDED}`)).toBe(times);
  expect(askedFor(CHASSIS) + askedFor(SENSORS)).toBe(0);
});
