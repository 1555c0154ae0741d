import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { loadConfig, settingsDigests } from '../../src/config/load.ts';
import { sources } from '../../src/sources/index.ts';
import { configFile } from '../cli/program.ts';

const connection = { endpoints: ['https://10.0.0.11:8443'], certificate: '/k/a.crt', key_file: '/k/a.key' };
const incus = { ...connection, timeout: '3s' };
const instances = [{ project: 'infra', name: 'dns*' }];
const load = (configured: object) => loadConfig(configFile(stringify({ sources: configured })), sources);

test.each([
  ['frr', { routers: [{ name: 'r', lxd: { project: 'infra', instance: 'r' } }] }],
  ['probes', { targets: ['org', 'net'].map((domain) => ({ url: `https://example.${domain}/`, from: 'web' })) }],
  ['dns', { resolvers: [{ names: ['example.org'], instances }] }],
  ['haproxy', { instances }],
  ['unbound', { instances }],
  ['nsd', { instances }],
])("%s uses the cluster's connection unless it has its own", (name, settings) => {
  const inherited = load({ incus, [name]: settings });
  expect(inherited.sources[name]).toMatchObject({ lxd: connection });
  // Other settings would make rackwatch forget what it expects of this source.
  const copied = load({ incus, [name]: { lxd: connection, ...settings } });
  expect(settingsDigests(inherited, sources)).toEqual(settingsDigests(copied, sources));
  const lxd = { endpoints: ['unix:///other'] };
  expect(load({ incus, [name]: { ...settings, lxd } }).sources[name]).toHaveProperty('lxd', lxd);
  expect(() => load({ [name]: settings })).toThrow(/lxd/);
});

test('a source that reaches no instance gets no key', () => {
  expect(load({ incus, probes: { targets: ['https://example.org/'] } }).sources['probes']).not.toHaveProperty('lxd');
});
