import { expect, test } from 'vitest';
import { loadConfig } from '../../src/config/load.ts';
import { insights } from '../../src/insights/index.ts';
import type { FrrConfig } from '../../src/sources/frr/config.ts';
import { sources } from '../../src/sources/index.ts';
import { configFile } from '../cli/program.ts';

const frrOf = (text: string): FrrConfig => loadConfig(configFile(text), sources, insights).sources['frr'] as FrrConfig;

test('a removed key is refused like any unknown key', () => {
  const frr = 'sources: { frr: { lxd: { socket: /run/lxd.socket }, routers: [{ name: r1, lxd: { instance: r1 } }] } }';
  expect(() => frrOf(frr)).toThrow('sources.frr.lxd.socket: unknown key');
});

test('an endpoint can end with a slash, and the user of a BMC can be empty', () => {
  const frr = `sources: { frr: { lxd: { endpoints: ["https://10.0.0.11:8443/"], certificate: a, key_file: b },
    routers: [{ name: r1, lxd: { instance: r1 } }] } }`;
  expect(frrOf(frr).lxd.endpoints).toEqual(['https://10.0.0.11:8443']);
  const bmc = 'sources: { bmc: { defaults: { user: "" }, targets: [{ member: a, address: 10.0.2.1 }] } }';
  expect(loadConfig(configFile(bmc), sources).sources['bmc']).toMatchObject({ defaults: { user: '' } });
});
