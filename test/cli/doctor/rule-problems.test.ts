import { createServer } from 'node:http';
import { expect, test } from 'vitest';
import { compareDelays, listRuleProblems, readLinkedRules } from '../../../src/cli/doctor/rule-problems.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { listen } from '../../../src/demo/server.ts';
import { insights } from '../../../src/insights/index.ts';
import { renderRules } from '../../../src/rules/render.ts';
import { sources } from '../../../src/sources/index.ts';

const configure = (more: string) =>
  parseConfig(configSchema(sources, insights), `sources: { lxd: { endpoints: ["unix:///x"] } }\n${more}`, 'test');

test('delays are compared in seconds, if Prometheus is linked and answers', async () => {
  const rules = [{ name: 'HaproxyErrors', query: '', duration: 300 }];
  const server = await listen(
    createServer((_, response) => response.end(JSON.stringify({ data: { groups: [{ rules }] } }))),
  );
  const compare = async (delay: string, links = `links: { prometheus: "http://127.0.0.1:${server.port}" }`) => {
    const config = configure(`${links}\nlimits: { HaproxyErrors.for: ${delay} }`);
    return compareDelays(config, await readLinkedRules(config));
  };
  expect([await compare('5m'), await compare('1h', '')]).toEqual([[], []]);
  expect(await compare('1h')).toEqual([{ alert: 'HaproxyErrors.for', configured: 3600, loaded: 300 }]);
  await server.close();
  expect(await compare('1h')).toEqual([]);
});

test('a threshold that rackwatch applies itself needs no new rules, and a new source does', () => {
  const loaded = renderRules().map(({ alert = '', expr }) => ({ name: alert, query: expr }));
  const config = configure('limits: { StoragePoolFull: 0.9 }');
  expect([compareDelays(config, loaded), listRuleProblems(config, loaded)]).toEqual([[], []]);
  const ofMonitoring = loaded.filter(({ name }) => /^(Rackwatch|Join)/.test(name));
  expect(listRuleProblems(config, ofMonitoring)).toMatchObject([{ problem: 'Prometheus lacks the alerts of lxd.yml' }]);
});
