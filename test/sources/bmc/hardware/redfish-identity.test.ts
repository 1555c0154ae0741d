import { expect, test } from 'vitest';
import { link, ok, useRedfish, V } from '../../../support/fakes/bmc/redfish.ts';
import { deadline } from '../../../support/fakes/bmc/simulated.ts';

// The series of a part do not depend on which other parts are readable, or on the order in which they are read.

const start = useRedfish();

test('two parts with the same id are numbered in the same way, whichever is read first', async () => {
  const smart = `${V}/Systems/1/SmartStorage`;
  const lists = { ArrayControllers: 'Critical', HostBusAdapters: 'OK' };
  const { bmc, clock } = await start({
    [`${V}/Systems/1`]: { Id: '1', Oem: { Hpe: { Links: { SmartStorage: link(smart) } } } },
    [smart]: { Links: Object.fromEntries(Object.keys(lists).map((list) => [list, link(`${smart}/${list}`)])) },
    ...Object.fromEntries(
      Object.entries(lists).flatMap(([list, Health]) => [
        [`${smart}/${list}`, { Members: [link(`${smart}/${list}/0`)] }],
        [`${smart}/${list}/0`, { Name: list, Status: { Health } }],
      ]),
    ),
  });
  const ids = async () =>
    (await bmc.components(deadline())).flatMap(({ id, kind, name }) =>
      kind === 'controller' ? [`${name} ${id}`] : [],
    );
  const first = await ids();
  expect(first).toEqual(expect.arrayContaining(['ArrayControllers 1.0', 'HostBusAdapters 1.0#2']));
  // The faulty part is read again after a minute, which changes the order.
  for (const ms of [61_000, 1000]) {
    clock.time += ms;
    expect(await ids()).toEqual(first);
  }
});

test('sensors of one chassis keep their numbers while those of another are unreadable', async () => {
  const thermal = (id: string) => ({ [`${V}/Chassis/${id}`]: { Id: id, Thermal: link(`${V}/Chassis/${id}/Thermal`) } });
  const temperatures = { Temperatures: [{ MemberId: '0', Name: 'Inlet', ReadingCelsius: 20, Status: ok }] };
  const { bmc, faults } = await start({
    [`${V}/Chassis`]: { Members: [link(`${V}/Chassis/a`), link(`${V}/Chassis/b`)] },
    ...{ ...thermal('a'), ...thermal('b') },
    ...{ [`${V}/Chassis/a/Thermal`]: temperatures, [`${V}/Chassis/b/Thermal`]: temperatures },
  });
  const numbers = async () => (await bmc.sensors(deadline(), () => undefined)).sensors.map(({ number }) => number);
  expect(await numbers()).toEqual(['a.0', 'b.0']);
  faults.set(`${V}/Chassis/b/Thermal`, (response) => void response.writeHead(500).end());
  expect(await numbers()).toEqual(['a.0']);
});

test('the redundancy of fans is not mistaken for that of power supplies while the latter is unreadable', async () => {
  const group = (Name: string) => ({ Redundancy: [{ Name, Status: ok }] });
  const { bmc, faults } = await start({
    [`${V}/Chassis/1`]: { Id: '1', Power: link(`${V}/Chassis/1/Power`), Thermal: link(`${V}/Chassis/1/Thermal`) },
    [`${V}/Chassis/1/Power`]: group('Supplies'),
    [`${V}/Chassis/1/Thermal`]: group('Fans'),
  });
  const ids = async () =>
    (await bmc.components(deadline())).flatMap(({ id, kind, name }) =>
      kind === 'redundancy' ? [`${name} ${id}`] : [],
    );
  expect(await ids()).toEqual(['Supplies 1.power.0', 'Fans 1.cooling.0']);
  faults.set(`${V}/Chassis/1/Power`, (response) => void response.writeHead(500).end());
  expect(await ids()).toEqual(['Fans 1.cooling.0']);
});

test('only reports redundancy that is enabled and has several power supplies', async () => {
  const lost = { Health: 'Warning' };
  const supplies = [link('/1'), link('/2')];
  const { bmc } = await start({
    [`${V}/Chassis/1`]: { Id: '1', Power: link(`${V}/Chassis/1/Power`) },
    [`${V}/Chassis/1/Power`]: {
      Redundancy: [
        { Name: 'disabled', Status: { State: 'Disabled', ...lost } },
        { Name: 'off', Mode: 'NotRedundant', Status: lost },
        { Name: 'one', RedundancySet: supplies.slice(1), Status: lost },
        { Name: 'two', RedundancySet: supplies, Status: lost },
      ],
    },
  });
  const groups = (await bmc.components(deadline())).filter(({ kind }) => kind === 'redundancy');
  expect(groups.map(({ id, name }) => `${name} ${id}`)).toEqual(['two 1.power.3']);
});

test('the memory and manufacturer of a system remain while it is unreadable', async () => {
  const { bmc, clock, faults } = await start({});
  const readAll = async () => ({
    made: await bmc.identity(deadline()),
    modules: (await bmc.components(deadline(), () => undefined)).filter(({ kind }) => kind === 'memory'),
  });
  const before = await readAll();
  expect(before.modules.length).toBeGreaterThan(1);
  faults.set(`${V}/Systems/1`, (response) => void response.writeHead(500).end());
  expect(await readAll()).toEqual(before);
  // They are read again after their maximum age.
  clock.time += 400_000;
  expect(await readAll()).toEqual(before);
});
