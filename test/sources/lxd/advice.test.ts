import { expect, test } from 'vitest';
import { LxdCluster } from '../../../src/protocols/lxd/cluster.ts';
import { incus } from '../../../src/sources/lxd/index.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { cluster, serveLxd } from './fake-cluster.ts';

const info = cluster['/1.0'] as object;

test.each([
  ['a full certificate', {}, { 'core.https_address': ':8443' }, /protect its key, or restrict it$/],
  [
    'a full certificate on a server with restricted ones',
    { api_extensions: ['access_management_tls'] },
    { a: 'b' },
    /entitlement viewer$/,
  ],
  ['an identity on Incus that can read the configuration but no warnings', { noWarnings: true }, { a: 'b' }, undefined],
  ['a restricted certificate on LXD', {}, null, undefined],
  ['a restricted certificate on Incus', {}, {}, undefined],
])('advice of doctor: %s', async (_, properties, config, advice) => {
  const warnings = 'noWarnings' in properties ? { '/1.0/warnings?recursion=1': 403 } : {};
  const http = await serveLxd({ ...cluster, '/1.0': { ...info, ...properties, config }, ...warnings });
  const client = new LxdCluster({ endpoints: [http.endpoint], maxBodyBytes: 1e6 });
  const description = await incus.describe?.({ client, scope: 'cluster', signal: generousTimeout() });
  expect(description?.advice).toEqual(advice ? [expect.stringMatching(advice)] : []);
  await client.close();
  await http.close();
});
