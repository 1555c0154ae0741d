import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { discoverCeph } from '../../../src/cli/init/discover-ceph.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { fakeLookups } from './run-init.ts';

test('finds standby managers that refuse connections, as those of 20.2.4', async () => {
  const page = readFileSync(new URL('../../sources/ceph/fixtures/20.2.4/manager.prom', import.meta.url), 'utf8');
  const members = ['abydos', 'Langara.example.net', 'orilla', 'quern'].map((name, index) => ({
    names: [name],
    host: `192.0.2.${index + 1}`,
    otherAddresses: [],
  }));
  const probes = fakeLookups({ managers: { 'http://192.0.2.1:9283': page }, monitors: ['127.0.0.1'] });
  expect(await discoverCeph(members, true, probes, generousTimeout())).toEqual({
    managers: ['http://192.0.2.1:9283', 'http://192.0.2.2:9283'],
    monitors: ['127.0.0.1'],
    unreachableMonitors: [],
    addresses: ['127.0.0.1'],
  });
});
