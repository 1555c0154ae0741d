import { expect, test } from 'vitest';
import { supplyStateText } from '../../../../src/checks/hardware/supplies.ts';
import { link, ok, useRedfish, V } from '../../../support/fakes/bmc/redfish.ts';
import { deadline } from '../../../support/fakes/bmc/simulated.ts';

const start = useRedfish();

const critical = { State: 'Enabled', Health: 'Critical' };
const [power, subsystem] = [`${V}/Chassis/1/Power`, `${V}/Chassis/1/PowerSubsystem`];

/** A chassis with both schemas of its power supplies. */
const both = (older: readonly object[], newer: readonly object[]) => ({
  [`${V}/Chassis/1`]: { Id: '1', Power: link(power), PowerSubsystem: link(subsystem) },
  [power]: { PowerSupplies: older },
  [subsystem]: { PowerSupplies: link(`${subsystem}/PowerSupplies`) },
  [`${subsystem}/PowerSupplies`]: { Members: newer.map((_, id) => link(`${subsystem}/PowerSupplies/${id}`)) },
  ...Object.fromEntries(newer.map((supply, id) => [`${subsystem}/PowerSupplies/${id}`, supply])),
});

/** A second chassis with this power resource. */
const second = (path: string) => ({
  [`${V}/Chassis`]: { Members: [link(`${V}/Chassis/2`), link(`${V}/Chassis/1`)] },
  [`${V}/Chassis/2`]: { Id: '2', Power: link(path) },
});

async function supplies(tree: Record<string, object>) {
  const { bmc, log } = await start(tree);
  const read = async () =>
    (await bmc.powerSupplies(deadline())).map(({ hasFailed = 'unknown', id }) => [id, hasFailed] as const);
  return { read, log };
}

const pair = [
  { Name: 'PS1', SerialNumber: 'A1', Status: ok },
  { Name: 'PS2', SerialNumber: 'A2', Status: critical },
];

test.each([
  ['names without a state', [{ MemberId: '0' }, { MemberId: '1' }]],
  ['links', pair.map((_, id) => link(`${subsystem}/PowerSupplies/${id}`))],
  ['only one of them', [{ MemberId: '0', Name: 'PS1', Status: ok }]],
])('the older schema has %s, and the newer one has both power supplies', async (_what, older) => {
  const { read } = await supplies(both(older, pair));
  expect(await read()).toEqual([
    ['1.0', false],
    ['1.1', true],
  ]);
});

test('the newer schema is not read again if it has no more data than the older one', async () => {
  const { log, read } = await supplies(both(pair, pair));
  for (let cycle = 0; cycle < 3; cycle++) expect(await read()).toHaveLength(2);
  expect(log.filter((line) => line.includes('PowerSubsystem'))).toHaveLength(2);
});

test('reports power supplies once if two chassis list them', async () => {
  const shared = await supplies({ ...both(pair, []), ...second(power) });
  const expected = [
    ['1.0', false],
    ['1.1', true],
  ];
  expect(await shared.read()).toEqual(expected);
});

test('two chassis with the same serial numbers, one of which reports a fault', async () => {
  const copy = { [`${V}/Chassis/2/Power`]: { PowerSupplies: pair.map((supply) => ({ ...supply, Status: ok })) } };
  const { read } = await supplies({ ...both(pair, []), ...second(`${V}/Chassis/2/Power`), ...copy });
  expect(await read()).toEqual([
    ['2.0', false],
    ['2.1', true],
  ]);
});

test.each([
  ['UnavailableOffline', 'OK'],
  ['StandbyOffline', 'OK'],
  ['Disabled', 'OK'],
  ['Disabled', null],
])('a power supply in the state %s with the health %s is off', async (State, Health) => {
  const { bmc } = await start(both([{ Name: 'PS1', Status: { State, Health } }], []));
  expect(await bmc.powerSupplies(deadline())).toEqual([{ name: 'PS1', id: '1.0', isPresent: true, isOff: true }]);
});

test('a disabled power supply with a fault has failed', async () => {
  const { read } = await supplies(both([{ Name: 'PS1', Status: { State: 'Disabled', Health: 'Critical' } }], []));
  expect(await read()).toEqual([['1.0', true]]);
});

test('a fan that is off has no health, unless it has a fault', async () => {
  const thermal = `${V}/Chassis/1/Thermal`;
  const states = [{ State: 'Enabled' }, { State: 'UnavailableOffline' }, { State: 'Disabled', Health: 'Critical' }];
  const { bmc } = await start({
    [`${V}/Chassis/1`]: { Id: '1', Thermal: link(thermal) },
    [thermal]: { Fans: states.map((state) => ({ Name: 'Fan', Status: { Health: 'OK', ...state } })) },
  });
  expect((await bmc.sensors(deadline())).sensors.map(({ health }) => health)).toEqual(['ok', undefined, 'critical']);
});

test('reports fans once if two chassis list them', async () => {
  const thermal = `${V}/Chassis/1/Thermal`;
  const { bmc } = await start({
    ...second(power),
    ...Object.fromEntries(['1', '2'].map((Id) => [`${V}/Chassis/${Id}`, { Id, Thermal: link(thermal) }])),
    [thermal]: { Fans: [{ MemberId: '0', Name: 'Fan 1', Reading: 4000, ReadingUnits: 'RPM', Status: ok }] },
  });
  expect((await bmc.sensors(deadline())).sensors.map(({ number }) => number)).toEqual(['0']);
});

test('a failed fan of the newer schema is added if the older one only has speeds', async () => {
  const [thermal, cooling] = ['Thermal', 'ThermalSubsystem'].map((name) => `${V}/Chassis/1/${name}`) as [
    string,
    string,
  ];
  const { bmc } = await start({
    [`${V}/Chassis/1`]: { Id: '1', Thermal: link(thermal), ThermalSubsystem: link(cooling) },
    [thermal]: { Fans: ['0', '1'].map((MemberId) => ({ MemberId, Name: 'Fan', Reading: 4000, ReadingUnits: 'RPM' })) },
    [cooling]: { Fans: link(`${cooling}/Fans`) },
    [`${cooling}/Fans`]: { Members: ['a', 'b'].map((id) => link(`${cooling}/Fans/${id}`)) },
    [`${cooling}/Fans/a`]: { Id: 'a', Name: 'Fan A', Status: ok },
    [`${cooling}/Fans/b`]: { Id: 'b', Name: 'Fan B', Status: critical },
  });
  const { sensors } = await bmc.sensors(deadline());
  expect(sensors.map(({ health, name, value }) => [name, health, value])).toEqual([
    ['Fan', undefined, 4000],
    ['Fan', undefined, 4000],
    ['Fan B', 'critical', undefined],
  ]);
});

test.each([
  ['Critical', 0, 'has no input power'],
  ['Warning', 0, 'has no input power'],
  ['Critical', 230, 'has failed'],
  ['Warning', 230, 'predicts its failure'],
  // Some boards do not measure the voltage.
  ['OK', 0, 'works'],
])('a power supply with the health %s and an input of %d V %s', async (Health, LineInputVoltage, state) => {
  const { bmc } = await start(both([{ Name: 'PS1', LineInputVoltage, Status: { State: 'Enabled', Health } }], []));
  expect((await bmc.powerSupplies(deadline())).map(supplyStateText)).toEqual([state]);
});

test('two power supplies of one list are separate, even if the BMC returns the same serial number for both', async () => {
  const same = pair.map((supply) => ({ ...supply, SerialNumber: '1234567890' }));
  expect(await (await supplies(both(same, []))).read()).toEqual([
    ['1.0', false],
    ['1.1', true],
  ]);
});

test.each([
  ['two of four', 4, { Mode: 'N+m', MinNumNeeded: 2 }, 2],
  ['two of four, in the newer schema', 4, { RedundancyType: 'NPlusM', MinNeededInGroup: 2 }, 2],
  ['two of two, to be redundant', 2, { Mode: 'Failover', MinNumNeeded: 2 }, undefined],
  ['two of four, in a disabled group', 4, { MinNumNeeded: 2, Status: { State: 'Disabled' } }, undefined],
])('a BMC says that it needs %s', async (_what, members, group, neededCount) => {
  const PowerSupplies = [0, 1, 2, 3].map((id) => ({ MemberId: String(id), Name: `PSU${id + 1}`, Status: ok }));
  const RedundancySet = PowerSupplies.slice(0, members).map(({ MemberId }) =>
    link(`${power}#/PowerSupplies/${MemberId}`),
  );
  const { bmc } = await start({ [power]: { PowerSupplies, Redundancy: [{ ...group, RedundancySet }] } });
  expect((await bmc.powerSupplies(deadline())).map((supply) => supply.neededCount)).toEqual(Array(4).fill(neededCount));
});
