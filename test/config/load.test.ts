import { writeFileSync } from 'node:fs';
import { rootCertificates } from 'node:tls';
import { expect, test } from 'vitest';
import { loadConfig } from '../../src/config/load.ts';
import { insights } from '../../src/insights/index.ts';
import { readAuthorities } from '../../src/protocols/tls/host-authorities.ts';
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

const accented = 'sources:\n  nginx:\n    servers: [{ name: café, url: "http://127.0.0.1:1" }]\n';

test('a configuration can have a byte order mark and CRLF', () => {
  const config = loadConfig(configFile(`\ufeff${accented.replaceAll('\n', '\r\n')}`), sources);
  expect(config.sources['nginx']).toMatchObject({ servers: [{ name: 'café' }] });
});

test.each(['latin1', 'utf16le'] as const)('a configuration in %s is refused', (encoding) => {
  const file = configFile('');
  writeFileSync(file, accented, encoding);
  expect(() => loadConfig(file, sources)).toThrow(`${file} is not a text file, or is not saved as UTF-8`);
});

test('a CA bundle of the host can have a comment in Latin-1', () => {
  const pem = rootCertificates[0]?.trim();
  const file = configFile('');
  writeFileSync(file, `# Autorité\n${pem}\n`, 'latin1');
  expect(readAuthorities([file])).toEqual([pem]);
});
