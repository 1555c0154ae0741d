import { expect, test } from 'vitest';
import { sensors } from '../../src/insights/sensors.ts';
import { decodeHost } from '../../src/protocols/node-exporter/decode.ts';
import { type Chip, chip, intel, nvme, pageOf, sata, unlabelled } from '../sources/node/chips.ts';
import { healthyMachines } from '../sources/node/healthy-machines.ts';
import { type ObservedCluster, valuesOf } from './targets.ts';

/** The values of `rackwatch_member_FAMILY` by sensor. */
function read(family: string, page: Buffer, others: ObservedCluster = {}): Record<string, number> {
  const values = valuesOf(sensors, { ...others, node: [{ target: 'a', facts: decodeHost(page) }] });
  const own = [...values].filter(([series]) => series.startsWith(`rackwatch_member_${family}{`));
  return Object.fromEntries(own.map(([series, value]) => [/sensor="(.*?)"/.exec(series)?.[1], value]));
}

const withFamily = (chips: readonly Chip[], sample: string) =>
  Buffer.from(`${pageOf(chips)}# TYPE ${sample.split('{')[0]} gauge\n${sample}\n`);

test.each(healthyMachines)('$name only has its CPUs, drives and turning fans', ({ celsius, chips, rpms = [] }) => {
  expect(read('temperature_celsius', pageOf(chips))).toEqual(celsius);
  expect(Object.values(read('fan_speed_rpm', pageOf(chips)))).toEqual(rpms);
});

test('placeholders are not limits', () => {
  const page = pageOf([sata(0, 40, 0), nvme(0, 40, -273.15), nvme(1, 40, 65_261.85), nvme(2, 40, 84.85)]);
  expect(read('temperature_critical_celsius', page)).toEqual({ nvme2: 84.85 });
});

test('impossible speeds are not fans', () => {
  const page = pageOf([chip('it8728', [], [0, 10, 800, 26_470, 65_535, 675_000])]);
  expect(read('fan_speed_rpm', page)).toEqual({ 'it8728 fan3': 800 });
});

test('a fan keeps its name when a fan with the same name stops', () => {
  const chips = [chip('nct6798', [], [0]), { ...chip('nct6798', [], [900]), device: 'platform/second' }];
  expect(read('fan_speed_rpm', pageOf(chips))).toEqual({ 'nct6798 fan1 #2': 900 });
});

test('an input that its driver marks as faulty has no sample', () => {
  const fault = 'node_hwmon_fan_fault{chip="platform_it8728_0",sensor="fan1"} 1';
  expect(read('fan_speed_rpm', withFamily([chip('it8728', [], [700, 800])], fault))).toEqual({ 'it8728 fan2': 800 });
});

test('an NVMe drive on an older kernel is named by its PCI address', () => {
  const page = pageOf([{ ...nvme(0, 40, 80), device: '0000:00:01.1/0000:01:00.0' }]);
  expect(read('temperature_celsius', page)).toEqual({ 'NVMe 0000:01:00.0': 40 });
});

test.each([
  ['VMware, Inc.', {}],
  ['ASUS', { CPU: 100 }],
])('a CPU at 100 °C in a computer from %s', (vendor, expected) => {
  const page = withFamily([intel(100, 100, [100])], `node_dmi_info{system_vendor="${vendor}"} 1`);
  expect(read('temperature_celsius', page)).toEqual(expected);
});

test.each([true, false])('a server with a BMC has no second value (the BMC answers: %s)', (up) => {
  const page = pageOf([intel(100, 50, []), chip('nct6798', unlabelled(30), [900])]);
  const bmcOf = (target: string) => ({ bmc: [{ target, up, facts: {} }] });
  expect(read('temperature_celsius', page, bmcOf('a'))).toEqual({});
  expect(read('fan_speed_rpm', page, bmcOf('a'))).toEqual({});
  expect(read('temperature_celsius', page, bmcOf('b'))).toEqual({ CPU: 50 });
});

test('the number of series is limited', () => {
  const page = pageOf([chip('odd', [], new Array(500).fill(900))]);
  expect(Object.keys(read('fan_speed_rpm', page))).toHaveLength(128);
});
