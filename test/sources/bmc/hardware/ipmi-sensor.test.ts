import { expect, test } from 'vitest';
import { decodeInventory } from '../../../../src/protocols/ipmi/inventory.ts';
import { toSensorReport } from '../../../../src/sources/bmc/hardware/ipmi-sensor.ts';
import { findSupplies } from '../../../../src/sources/bmc/hardware/ipmi-supplies.ts';

/** A compact sensor record (IPMI 2.0 §43.2) of the BMC itself, with all states readable. */
function record(name: string, sensorType: number, eventReadingType: number): Buffer {
  const bytes = Buffer.alloc(32 + name.length);
  bytes.set([1, 0, 0x51, 2, bytes.length - 5, 0x20, 0, 9, 10, 1]);
  bytes.set([sensorType, eventReadingType], 12);
  bytes.set([0xff, 0x7f, 0xc0], 18);
  bytes[31] = 0xc0 | name.length;
  bytes.write(name, 32, 'latin1');
  return bytes;
}

const sensorsOf = (...records: Buffer[]) => decodeInventory(records, false);

test('a sensor with the state "asserted" has no health, because the state can be good or bad', () => {
  const [sensor] = sensorsOf(record('Disk0 Fault', 0x0d, 3)).sensors;
  if (!sensor) throw new Error('no sensor');
  const report = toSensorReport(sensor, { isAvailable: true, states: 0b10 }, {});
  expect(report.health).toBeUndefined();
  expect(report.states).toEqual([
    { name: 'state_deasserted', isAsserted: false },
    { name: 'state_asserted', isAsserted: true },
  ]);
});

test('skips and counts a sensor with manufacturer-specific states', () => {
  const { sensors, skipped } = sensorsOf(record('CPU Temp', 0xc0, 0x70), record('PS1 Status', 8, 0x6f));
  expect(sensors.map(({ name }) => name)).toEqual(['PS1 Status']);
  expect(skipped.oem).toBe(1);
});

test('sensors for the power and redundancy of power supplies are not power supplies', () => {
  const { sensors } = sensorsOf(
    record('PS2 Input Power', 8, 1),
    record('PS Redundancy', 8, 0x0b),
    record('Status', 8, 0x6f),
  );
  expect(findSupplies(sensors).map(({ name }) => name)).toEqual(['Status']);
});
