import { afterAll, expect, test } from 'vitest';
import { parseInternetUrls } from '../../../../src/cli/init/ask-internet.ts';
import { startDemoRack } from '../../../../src/demo/index.ts';
import { runInit } from '../../../cli/init/run-init.ts';

// test/support/labs/internet-outages.ts has the probes that pass, on real servers.
const rack = await startDemoRack(undefined, 1, 'incus', ['incus']);
afterAll(() => rack.close());
const incus = rack.sources['incus'] as { endpoints: [string]; certificate: string; key_file: string };
const access = { endpoint: incus.endpoints[0], certificate: incus.certificate, key: incus.key_file };

test('--yes alone starts no program in an instance', async () => {
  const { output, text } = await runInit(access);
  expect(output + text).not.toMatch(/from:|Instances to send/);
});

test('it tries one instance of each network, and adds none that fails', async () => {
  const { config, output } = await runInit({ ...access, internet: ['a.example.net b.example.org'] });
  const tried = [...output.matchAll(/^! (\w+)\/\S+ was not added: /gm)].map(([, project]) => project);
  expect(tried).toEqual(expect.arrayContaining(['infra', 'web', 'db', 'home']));
  expect(tried.filter((project) => project === 'db')).toHaveLength(1);
  expect(config.sources.probes).toEqual({ derived: true });
});

test.each([
  [['example.net', 'https://example.net/other'], 'two unrelated sites'],
  [['example.net', 'http://example.org/?key=secret'], 'no query'],
  [['a.net b.net c.net d.net e.net'], 'at most 4'],
])('--internet %j is refused', (urls, reason) => expect(() => parseInternetUrls(urls)).toThrow(reason));
