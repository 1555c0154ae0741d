import { expect, test } from 'vitest';
import { describeReading } from '../../../src/checks/hardware/sensor-reading.ts';
import type { FaultySensor } from '../../../src/sources/bmc/facts.ts';
import { findingsOf } from '../judging.ts';

const thresholds = { lower_critical: 5, upper_noncritical: 85, upper_critical: 90, upper_nonrecoverable: 100 };
const hot: FaultySensor = {
  name: 'Temp',
  number: '1',
  quantity: 'temperature',
  health: 'critical',
  thresholds,
  value: 95,
};
const slow: FaultySensor = {
  ...hot,
  name: 'FAN',
  quantity: 'fan_rpm',
  thresholds: { lower_critical: 500 },
  value: 400,
};

const found = (facts: object) =>
  findingsOf({ bmc: [{ target: 'a', facts: { member: 'a', powerOn: true, ...facts } }] });

test.each<[Partial<FaultySensor>, string]>([
  [{}, '95 °C, upper limit 90 °C'],
  [{ value: 2 }, '2 °C, lower limit 5 °C'],
  [{ health: 'nonrecoverable', value: 101 }, '101 °C, upper limit 100 °C'],
  [{ health: 'noncritical', value: 84 }, '84 °C, upper limit 85 °C'],
  [{ thresholds: { lower_critical: 5, upper_nonrecoverable: 92 } }, '95 °C, upper limit 92 °C'],
  [{ quantity: 'voltage', value: 0.1 + 0.2, thresholds: {} }, '0.3 V'],
  [{ quantity: 'fan_ratio', value: 0.07, thresholds: { lower_critical: 0.1 } }, '7 %, lower limit 10 %'],
  [{ quantity: 'other', unit: 'hertz', thresholds: {} }, '95 hertz'],
])('describes the reading of %j', (change, text) => {
  expect(describeReading({ ...hot, ...change })).toBe(text);
});

test('each sensor beyond a limit is a finding, beside a fan and a worse sensor', () => {
  const warm = { ...hot, name: 'PCH', health: 'noncritical', value: 86 };
  const findings = found({ fans: [slow], faultySensors: [slow, hot, warm] });
  expect(findings.map(({ check, formerId, text, thing }) => [check, thing, formerId?.thing, text])).toEqual([
    ['BmcSensorCritical', 'fan.a.FAN', undefined, 'fan FAN of a is critical (400 RPM, lower limit 500 RPM)'],
    ['BmcSensorCritical', 'sensor.a.Temp.1', 'sensors.a', 'sensor Temp of a is critical (95 °C, upper limit 90 °C)'],
    [
      'BmcSensorWarning',
      'sensor.a.PCH.1',
      'sensors.a',
      'sensor PCH of a is out of its range (86 °C, upper limit 85 °C)',
    ],
  ]);
});

test('sensors and fans with equal names have their own ids and names', () => {
  const twins = (sensor: FaultySensor) =>
    ['1', '2'].map((number) => ({ ...sensor, number, shared: { name: true, fanName: true, number: false } }));
  const findings = found({ fans: twins(slow), faultySensors: [...twins(hot), ...twins(slow).slice(1)] });
  expect(findings.map(({ formerId, name, thing }) => [thing, name, formerId?.thing])).toEqual([
    ['sensor.a.Temp.1', 'Temp (1) of a', 'sensors.a'],
    ['sensor.a.Temp.2', 'Temp (2) of a', 'sensors.a'],
    ['fan.a.FAN.2', 'FAN (2) of a', 'fan.a.FAN'],
  ]);
});

test('a discrete sensor lists its fault states as items, and is not merged with one of the same number', () => {
  const states = ['presence_detected', 'ierr', 'thermal_trip'];
  const cpu = {
    sensor: 'CPU1',
    number: '7',
    states,
    reportsPresence: true,
    shared: { name: false, fanName: false, number: true },
  };
  expect(found({ sensorStates: [cpu, { ...cpu, sensor: 'CPU2', states: ['ierr'] }] })).toMatchObject([
    { thing: 'sensors.a.7.CPU1', items: ['ierr', 'thermal_trip'], text: 'CPU1 of a reports ierr and thermal trip' },
    {
      thing: 'sensors.a.7.CPU2',
      labels: [{ member: 'a', sensor: 'CPU2', number: '7', state: 'ierr' }],
      items: ['ierr'],
      formerId: { check: 'BmcSensorFault', thing: 'sensors.a.7' },
    },
  ]);
});
