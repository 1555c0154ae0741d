import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { createLimits } from '../../../src/checks/limits.ts';
import { compareLimits, readLoadedRules } from '../../../src/cli/doctor/rule-limits.ts';
import { listRuleProblems } from '../../../src/cli/doctor/rule-problems.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { type Config, configSchema } from '../../../src/config/schema.ts';
import { insights } from '../../../src/insights/index.ts';
import { renderRules } from '../../../src/rules/render.ts';
import { sources } from '../../../src/sources/index.ts';

const configure = (more: string) =>
  parseConfig(configSchema(sources, insights), `sources: { lxd: { endpoints: ["unix:///x"] } }\n${more}`, 'test');

const compareWithLoaded = async (config: Config) => compareLimits(config, await readLoadedRules(config));

test('a limit that the loaded rules do not have is reported', async () => {
  const rule = (name: string, query: string) => ({ name, query, type: 'alerting' });
  const rules = [
    rule('StoragePoolFull', '(used / (size > 0)) > 0.97'),
    rule('CertificateExpiring', 'last_over_time(x[10m]) - time() < 30 * 86400'),
  ];
  const server = createServer((_, response) => response.end(JSON.stringify({ data: { groups: [{ rules }] } })));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const links = `links: { prometheus: "http://127.0.0.1:${(server.address() as AddressInfo).port}" }`;
  expect(await compareWithLoaded(configure(`${links}\nlimits: { StoragePoolFull: 0.9 }`))).toEqual([
    { alert: 'StoragePoolFull', configured: 0.9, loaded: 0.97 },
  ]);
  await new Promise((resolve) => server.close(resolve));
  expect(await compareWithLoaded(configure(links))).toEqual([]);
});

test('thresholds of one alert are told apart by their position, and delays are compared in seconds', async () => {
  const limits = createLimits({ 'HaproxyErrors.min_rate': 0.5 });
  const query = renderRules({ limits }).find(({ alert }) => alert === 'HaproxyErrors')?.expr;
  const rules = [{ name: 'HaproxyErrors', query, duration: 300 }];
  const server = createServer((_, response) => response.end(JSON.stringify({ data: { groups: [{ rules }] } })));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const links = `links: { prometheus: "http://127.0.0.1:${(server.address() as AddressInfo).port}" }`;
  const compare = async (settings: string) =>
    (await compareWithLoaded(configure(`${links}\nlimits: { ${settings} }`))).map((difference) =>
      Object.values(difference),
    );
  expect(await compare('HaproxyErrors.min_rate: 0.5, HaproxyErrors.for: 5m')).toEqual([]);
  expect(await compare('HaproxyErrors: 0.5, HaproxyErrors.for: 1h')).toEqual([
    ['HaproxyErrors', 0.5, 0.05],
    ['HaproxyErrors.min_rate', 0.2, 0.5],
    ['HaproxyErrors.for', 3600, 300],
  ]);
  await new Promise((resolve) => server.close(resolve));
});

test('compares nothing without a Prometheus', async () => {
  expect(await compareWithLoaded(configure('limits: { StoragePoolFull: 0.9 }'))).toEqual([]);
});

test('a threshold that rackwatch applies itself needs no new rules, and a new source does', () => {
  const loaded = renderRules().map(({ alert = '', expr }) => ({ name: alert, query: expr }));
  const config = configure('limits: { StoragePoolFull: 0.9 }');
  expect([compareLimits(config, loaded), listRuleProblems(config, loaded)]).toEqual([[], []]);
  const ofMonitoring = loaded.filter(({ name }) => /^(Rackwatch|Join)/.test(name));
  expect(listRuleProblems(config, ofMonitoring)).toMatchObject([{ problem: 'Prometheus lacks the alerts of lxd.yml' }]);
});
