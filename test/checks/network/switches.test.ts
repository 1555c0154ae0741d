import { expect, test } from 'vitest';
import { findingsOf, verdictOf } from '../judging.ts';

const port = (ifName: string, more: object = {}) => ({ ifName, ifAlias: '', isEnabled: true, isUp: true, ...more });
const received = { ifName: 'Te1', kind: 'received', lane: '', value: 1e-5, minimum: 2e-5, maximum: 1e-3 };
const found = (facts: object, other: object = {}) =>
  findingsOf({
    switch: [
      { target: 'sw01', facts },
      { target: 'sw02', facts: other },
    ],
  }).map(({ check, text }) => `${check}: ${text}`);

test('low received power on a fibre is reported with the errors at both ends', () => {
  const neighbors = [{ ifName: 'Te1', protocol: 'lldp', name: 'SW02.example.net', port: 'Te4', hwaddrs: [] }];
  const transceivers = [received];
  expect(found({ ports: [port('Te1')], neighbors, transceivers })).toEqual([
    'SwitchLightOutOfRange: the fibre to SW02 is losing light: Te1 of sw01 receives -20.0 dBm and needs -17.0 dBm',
  ]);
  const ports = [port('Te1', { newErrors: 3 })];
  expect(found({ ports, neighbors, transceivers }, { ports: [port('Te4', { newErrors: 1 })] })).toEqual([
    expect.stringMatching(/needs -17.0 dBm, and damaged frames arrive at Te1 of sw01 and Te4 of sw02$/),
  ]);
});

test('no light is expected at a port without a link, which reports 0 W', () => {
  expect(found({ ports: [port('Te1', { isUp: false })], transceivers: [received] })).toEqual([]);
  expect(found({ ports: [port('Te1')], transceivers: [{ ...received, value: 0 }] })).toEqual([]);
  expect(found({ ports: [port('Te1')], transceivers: [{ ...received, value: 2e-5 }] })).toEqual([]);
});

test('too much light, a weak laser and a hot module', () => {
  const ports = [port('Te1', { ifAlias: 'core' })];
  const laser = { ...received, kind: 'transmitted' };
  const temperature = { ifName: 'Te1', kind: 'temperature', lane: '', value: 78, maximum: 70 };
  expect(found({ ports, transceivers: [{ ...received, value: 2e-3 }] })).toEqual([
    'SwitchLightOutOfRange: the fibre to core carries too much light: Te1 of sw01 receives 3.0 dBm and tolerates 0.0 dBm',
  ]);
  expect(found({ ports, transceivers: [laser, temperature] })).toEqual([
    'SwitchTransceiverFailing: the transceiver of Te1 of sw01 transmits -20.0 dBm, its minimum is -17.0 dBm',
  ]);
  expect(found({ ports: [], transceivers: [temperature] })).toEqual([
    'SwitchTransceiverFailing: the transceiver of Te1 of sw01 is at 78 °C, its maximum is 70 °C',
  ]);
});

test('a port that the switch has disabled, and an inactive leg of a bundle', () => {
  const lagPorts = ['Te1', 'Te2'].map((ifName) => ({ ifName, bundle: 'Po1', isInSync: false }));
  const ports = [port('Te1'), port('Te2', { isUp: false, isErrDisabled: true, ifAlias: 'core' })];
  expect(found({ ports, lagPorts })).toEqual([
    'SwitchPortErrDisabled: sw01 has disabled its port Te2 (core) by itself',
    'SwitchLagLegMissing: port Te1 of sw01 is not active in Po1',
  ]);
});

test('a port that the switch has disabled has no link for that reason', () => {
  const ports = [port('Te2', { isUp: false, isErrDisabled: true, ifAlias: 'core', role: 'uplink' })];
  const components = [{ kind: 'supply', name: 'PS1', health: 'ok' }];
  const { sentence } = verdictOf({ switch: [{ target: 'sw01', facts: { ports, components } }] });
  expect(sentence).toBe('Degraded: sw01 has disabled its port Te2 (core) by itself.');
});
