import { expect, test } from 'vitest';
import { discoverCeph } from '../../../src/cli/init/discover-ceph.ts';
import { exporterPage, fixture } from '../../sources/ceph/exporters.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { fakeLookups } from './run-init.ts';

const page = fixture('20.2.4/manager.prom');
const members = ['abydos', 'Langara.example.net', 'orilla', 'quern'].map((name, index) => ({
  names: [name],
  host: `192.0.2.${index + 1}`,
  otherAddresses: [],
}));

test('finds standby managers that refuse connections, as those of 20.2.4', async () => {
  const probes = fakeLookups({ managers: { 'http://192.0.2.1:9283': page }, monitors: ['127.0.0.1'] });
  expect(await discoverCeph(members, true, probes, generousTimeout())).toEqual({
    managers: ['http://192.0.2.1:9283', 'http://192.0.2.2:9283'],
    exporters: [],
    monitors: ['127.0.0.1'],
    unreachableMonitors: [],
    addresses: ['127.0.0.1'],
  });
});

const exporters: Readonly<Record<string, string>> = {
  'http://192.0.2.1:9926': exporterPage('20.2.4', [0, 2]),
  // langara only answers at the address of its OSDs.
  'http://127.0.0.1:9926': exporterPage('20.2.4', [1, 3]),
};

test.each([
  ['20.2.4', Object.keys(exporters).toSorted()],
  ['16.2.15', []],
])('the exporters are only listed if the manager lacks the counters: %s', async (release, expected) => {
  const lookups = fakeLookups({
    managers: { 'http://192.0.2.1:9283': fixture(`${release}/manager.prom`) },
    exporters: { ...exporters, 'http://192.0.2.2:9926': 'another_program 1\n' },
  });
  expect((await discoverCeph(members, true, lookups, generousTimeout())).exporters).toEqual(expected);
});
