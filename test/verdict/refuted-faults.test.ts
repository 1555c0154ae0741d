import { expect, test } from 'vitest';
import { findingsOf } from '../../src/verdict/incidents/verdict.ts';
import { cluster, forward, INNER, PUBLIC, type Setup } from '../checks/probes/cluster.ts';
import type { ObservedCluster } from '../insights/targets.ts';
import { collectOnce } from '../sources/lxd/collect.ts';
import { cluster as answers } from '../sources/lxd/fake-cluster.ts';
import { watch } from './assessing.ts';
import { guest, network } from './guests.ts';
import { instance, lxd } from './small-cluster.ts';

const findingIn = (observed: ObservedCluster, name: string) =>
  findingsOf(watch()(observed, 8)).find(({ check }) => check === name);

const OTHER = '10.94.0.9';
const balancer = {
  listen_address: PUBLIC,
  backends: [INNER, OTHER].map((target_address) => ({ name: target_address, target_address })),
  ports: [{ protocol: 'tcp', listen_port: '80', target_backend: [INNER, OTHER] }],
};
const failure = { step: 'connect', reason: 'does not answer' };

test.each<[string, object, string | undefined]>([
  ['passes', {}, undefined],
  [
    'passes, and another forward has the same target',
    { forwards: [forward('80'), forward('22', '', '203.0.113.21')] },
    undefined,
  ],
  ['fails', { results: [{ failure }] }, 'broken'],
  ['does not exist', { results: [] }, 'broken'],
  [
    'tests another target',
    { forwards: [forward('80', '', PUBLIC, { target_address: OTHER }), forward('22', '', '203.0.113.21')] },
    'broken',
  ],
  ['may have reached another backend', { facts: { networks: [network({ loadBalancers: [balancer] })] } }, 'degraded'],
])('a target that no instance has, whose probe %s', (_, setup, state) => {
  const observed = cluster({ instances: [guest('node', OTHER)], ...(setup as Setup) });
  expect(findingIn(observed, 'ForwardTargetMissing')?.state).toBe(state);
});

const stopped = { state: 'stopped', lastPowerRunning: false };

test.each([
  ['runs', [instance('web', 'a')], undefined],
  ['has run since', [instance('web', 'a', { ...stopped, lastUsedAt: 20 })], undefined],
  ['was deleted', [], undefined],
  ['has not run since', [instance('web', 'a', { ...stopped, lastUsedAt: 5 })], ['web: no space']],
])('the warning about the autostart of an instance that %s', (_, instances, details) => {
  const messages = ['web', 'db'].map((name) => ({
    atMs: 10_000,
    count: 1,
    text: 'no space',
    entity: { kind: 'instances', project: 'p', name },
  }));
  const warnings = [{ member: 'a', type: 'Failed to autostart instance', count: 2, messages }];
  const observed = lxd({ warnings, instances: [...instances, instance('db', 'a')] });
  expect(findingIn(observed, 'ServerWarningActive')?.details).toEqual(details);
});

function warningAbout(type: string, web: object) {
  const messages = [{ atMs: 10_000, count: 1, text: 'odd', entity: { kind: 'instances', project: 'p', name: 'web' } }];
  return lxd({ warnings: [{ member: 'a', type, count: 1, messages }], instances: [instance('web', 'a', web)] });
}

test.each([
  ['Something new', { lastUsedAt: 20 }, false],
  ['Something new', { ...stopped, lastUsedAt: 20 }, false],
  ['Something new', { lastUsedAt: 5 }, true],
  ['Something new', { ...stopped, lastUsedAt: 5 }, true],
  ['Instance forcefully stopped', { lastUsedAt: 20 }, false],
  ['Instance forcefully stopped', { ...stopped, lastUsedAt: 5 }, false],
])('the warning "%s" about an instance with %j is a fault: %s', (type, web, isFault) => {
  expect(findingIn(warningAbout(type, web), 'ServerWarningActive') !== undefined).toBe(isFault);
});

test.each([
  [20, false],
  [5, true],
])('a warning about an instance that started at %d s stays as it was without its member', (lastUsedAt, isFault) => {
  const pass = watch();
  const hasWarning = (web: object) =>
    findingsOf(pass(warningAbout('Something new', web), 8)).some(({ check }) => check === 'ServerWarningActive');
  expect([hasWarning({ lastUsedAt }), hasWarning({ state: 'error', configUnknown: true })]).toEqual([isFault, isFault]);
});

test('a warning of a standalone server has its name, and the id of release 0.6', async () => {
  const info = answers['/1.0'] as { readonly environment: object };
  const { facts, page } = await collectOnce({
    ...answers,
    '/1.0': { ...info, environment: { ...info.environment, server_clustered: false, server_name: 'm1' } },
    '/1.0/warnings?recursion=1': [{ type: 'Trouble', status: 'new', severity: 'low', location: 'none', project: '' }],
  });
  expect(page).toContain('lxd_warnings{member="m1",warning="Trouble",severity_level="low"} 1');
  expect(
    findingIn({ lxd: [{ target: 'cluster', facts: facts['cluster'] ?? {} }] }, 'ServerWarningActive'),
  ).toMatchObject({
    text: 'the server reports a warning on m1: Trouble',
    formerId: { thing: 'warning.none.Trouble' },
  });
});
