import { expect, test } from 'vitest';
import { factsView } from '../../../src/engine/insight.ts';
import { probeTargets } from '../../../src/model/probes/targets.ts';
import { WebUrl } from '../../../src/protocols/http/web-url.ts';
import { rowsOf } from '../../ui/render.ts';
import { viewsOf } from '../../verdict/assessing.ts';
import { observe } from '../../verdict/events/observing.ts';
import { guest } from '../../verdict/guests.ts';
import { cluster, forward, INNER, PUBLIC, type Setup } from './cluster.ts';

const targetsOf = (setup: Setup) =>
  probeTargets(factsView(viewsOf(cluster({ results: [], ...setup }))))?.map(
    ({ name, protocol }) => `${protocol} ${name.replace(`${PUBLIC}:`, '')}`,
  );

test.each([
  ['80,443,5432', '', ['http 80', 'https 443', 'tcp 5432']],
  ['9000,9001', '80', ['http 9000', 'http 9001']],
  ['9000-9002', '443,22,80', ['https 9000', 'http 9002']],
  ['80', '3000', ['tcp 80']],
  ['443', '22', []],
  ['22,3306,5901,8953', '', []],
])('a forward from %s to "%s" gets %j', (listen, target, expected) => {
  expect(targetsOf({ forwards: [forward(listen, target)] })).toEqual(expected);
});

test.each([
  '127.0.0.2',
  '0.0.0.0',
  '169.254.1.1',
  '224.0.0.1',
  '255.255.255.255',
  '::',
  '0::1',
  'FE80::1',
  '::ffff:127.0.0.1',
  '::ffff:a9fe:101',
  'localhost',
  '2130706433',
])('%s gets no probe', (address) => {
  expect(targetsOf({ forwards: [forward('80', '', address)] })).toEqual([]);
});

test('UDP gets no probe', () => {
  expect(targetsOf({ forwards: [forward('53', '', PUBLIC, { protocol: 'udp' })] })).toEqual([]);
});

test.each([
  [{ listen: 'tcp:192.0.2.5:81' }, ['http 192.0.2.5:81']],
  [{ listen: 'tcp:[2001:DB8:0::5]:81', connect: 'unix:/run/a' }, ['tcp [2001:db8::5]:81']],
  [{ listen: 'tcp:0.0.0.0:81' }, ['http 192.0.2.11:81']],
  [{ listen: 'tcp:192.0.2.6:81' }, []],
  [{ listen: 'tcp:192.0.2.6:81', nat: 'true' }, ['http 192.0.2.6:81']],
  [{ listen: 'tcp:127.0.0.1:81' }, []],
  [{ listen: 'udp:192.0.2.5:81' }, []],
  [{ listen: 'tcp:192.0.2.5:81', bind: 'instance' }, []],
])('the proxy device %j gets %j while its instance runs', (device, expected) => {
  const expanded_devices = { p: { type: 'proxy', connect: 'tcp:127.0.0.1:80', ...device } };
  const of = (address?: string) =>
    targetsOf({
      forwards: [],
      instances: [guest('web', address, {}, { expanded_devices })],
      facts: { apiAddresses: ['127.0.0.1', '192.0.2.11', '192.0.2.5', '2001:db8::5'] },
    });
  expect([of(INNER), of()]).toEqual([expected, []]);
});

test('the proxy device of an instance that has stopped by itself keeps its probe', () => {
  const expanded_devices = { p: { type: 'proxy', listen: 'tcp:192.0.2.5:81', connect: 'tcp:127.0.0.1:80' } };
  const instances = [{ ...guest('web', undefined, {}, { expanded_devices }), stopReason: 'itself' as const }];
  expect(targetsOf({ forwards: [], instances, facts: { apiAddresses: ['192.0.2.5'] } })).toEqual(['http 192.0.2.5:81']);
});

test('a proxy device needs an address of its own member, unless its port has answered', () => {
  const expanded_devices = { p: { type: 'proxy', listen: 'tcp:192.0.2.5:81', connect: 'tcp:127.0.0.1:80' } };
  const setup = { forwards: [], instances: [guest('web', INNER, {}, { expanded_devices })] };
  const onLinkOf = (member: string) => ({ ...setup, facts: { links: [{ member, addresses: ['192.0.2.5/24'] }] } });
  const [target] = probeTargets(factsView(viewsOf(cluster(onLinkOf('a'))))) ?? [];
  expect(target?.name).toBe('192.0.2.5:81');
  expect(targetsOf(onLinkOf('b'))).toEqual([]);
  expect(targetsOf({ ...setup, results: [{ ...target, hasAnswered: false }] })).toEqual([]);
  expect(targetsOf({ ...setup, results: [{ ...target }] })).toEqual(['http 192.0.2.5:81']);
});

test.each([
  ['10.94.0.1', ['http 10.94.0.1:81']],
  ['10.94.0.10', []],
])('of a managed bridge, only its own address is one of the member: %s', (address, expected) => {
  const expanded_devices = { p: { type: 'proxy', listen: `tcp:${address}:81`, connect: 'tcp:127.0.0.1:80' } };
  expect(targetsOf({ forwards: [], instances: [guest('web', INNER, {}, { expanded_devices })] })).toEqual(expected);
});

test('the page says that the target of a redirect to another host is not tested', () => {
  const results = [{ name: 'site.example', owner: '', redirectsElsewhere: true }];
  expect(observe().read(cluster({ results })).page('/probes')).toContain(
    'redirects to another host, which is not tested',
  );
});

test('the page does not say so if another probe tests that host', () => {
  const site = { name: 'site.example', owner: '', redirectsElsewhere: true };
  const target = { name: 'www.site.example', owner: '', host: 'www.site.example' };
  const results = [{ ...site, redirectTarget: new WebUrl('https://www.site.example/') }, target];
  expect(observe().read(cluster({ results })).page('/probes')).not.toContain('which is not tested');
});

test('a default target is only probed at ports that its instance is known to serve', () => {
  const all = { listen_address: '203.0.113.21', config: { target_address: INNER } };
  expect(targetsOf({ forwards: [all] })).toEqual([]);
  expect(targetsOf({ forwards: [all, forward('81', '80')] })).toEqual(['http 203.0.113.21:80', 'http 81']);
});

test.each([
  [{ exclude_projects: ['p'] }, 0],
  [{ exclude_projects: ['def*'] }, 0],
  [{ exclude_projects: ['q'] }, 2],
  [{ exclude_targets: [PUBLIC] }, 0],
  [{ exclude_targets: ['203.0.113.16/28'] }, 0],
  [{ exclude_targets: [`${PUBLIC}:80`] }, 1],
  [{ exclude_targets: ['*:25', '203.0.113.2'] }, 1],
  [{ derived: false }, undefined],
])('%j leaves %s probes, also while the instance is stopped', (selection, count) => {
  for (const instance of [guest('web', INNER), guest('web')])
    expect(targetsOf({ forwards: [forward('25,80')], instances: [instance], selection })?.length).toBe(count);
});

test('many ports of one object do not displace the others', () => {
  const many = Array.from({ length: 400 }, (_, index) => `${10_000 + 100 * index}-${10_099 + 100 * index}`).join();
  const targets = targetsOf({ forwards: [forward(many), forward('80', '', '203.0.113.21')] });
  expect([targets?.length, targets?.[1]]).toEqual([250, 'http 203.0.113.21:80']);
});

test('the page lists an external route with the line to add, until a probe covers it', () => {
  const instances = [guest('web', INNER, { 'ipv4.routes.external': `${PUBLIC}/32` })];
  const rows = (results: NonNullable<Setup['results']>) =>
    rowsOf(
      observe()
        .read(cluster({ forwards: [], instances, results }))
        .page('/probes'),
      'Published addresses without a probe',
    );
  expect(rows([])).toEqual([[PUBLIC, 'external route to p/web', 'its ports are unknown', `- tcp://${PUBLIC}:PORT`]]);
  expect(rows([{ name: 'site.example', owner: '' }])).toEqual([]);
});
