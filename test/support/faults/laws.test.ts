import { expect, test } from 'vitest';
import { readList } from './choice.ts';
import { hasName, isDecided, judge, type Sample } from './laws.ts';
import { namesOf } from './names.ts';

const names = ['www', 'm1'];

type Story = (at: number) => Partial<Sample>;

/** Samples every five seconds until the judgement is decided. */
function play(story: Story) {
  const samples: Sample[] = [];
  for (let at = 0; !isDecided(samples, names); at += 5)
    samples.push({ at, lost: [], failed: [], state: 'ok', headline: 'All is well.', ...story(at) });
  return [judge(samples, names), samples.at(-1)?.at];
}

const broken = { state: 'broken', headline: 'www is down.' };
const web = { lost: ['web'] };

test.each<[string, Story, string | undefined, number]>([
  ['nothing happens', () => ({}), undefined, 120],
  ['a loss is reported', () => ({ ...web, ...broken }), undefined, 60],
  ['it is only unknown', () => ({ ...web, state: 'unknown', headline: 'm1 does not answer.' }), undefined, 180],
  ['it is reported just in time', (at) => ({ ...web, ...(at >= 180 && broken) }), undefined, 180],
  ['it is reported too late', (at) => ({ ...web, ...(at > 180 && broken) }), 'unreported', 180],
  ['the report ends before the loss', (at) => ({ ...web, ...(at < 30 && broken) }), 'unreported', 180],
  ['the loss begins late', (at) => (at >= 100 ? web : {}), 'unreported', 280],
  ['the headline names another part', () => ({ ...web, ...broken, headline: 'm2 is offline.' }), 'unnamed', 180],
  [
    'only a collector has failed',
    () => ({ ...web, state: 'degraded', headline: 'm1', isOwnFault: true }),
    'unnamed',
    180,
  ],
  ['a failover is not reported', (at) => (at < 20 ? web : {}), undefined, 120],
  ['a failover is broken for a while', (at) => ({ ...(at < 20 && web), ...(at < 150 && broken) }), undefined, 150],
  ['a failover stays broken', (at) => ({ ...(at < 20 && web), ...broken }), 'false alarm', 200],
  ['nothing is lost, but the state is broken once', (at) => (at === 50 ? broken : {}), 'false alarm', 120],
  ['nothing is lost, and the state is degraded', () => ({ state: 'degraded' }), undefined, 180],
  ['it then becomes broken', (at) => (at < 130 ? { state: 'degraded' } : broken), 'false alarm', 130],
  ['only a server has failed', () => ({ failed: ['m1'], ...broken }), undefined, 120],
  ['a later timeout follows it', (at) => (at === 50 ? broken : at === 90 ? web : {}), 'false alarm', 120],
  ['nine of ten requests are lost', (at) => (at % 50 === 45 ? {} : web), 'unreported', 180],
  ['two clients lose requests in turn', (at) => ({ lost: [at % 40 < 20 ? 'web' : 'mail'] }), undefined, 420],
])('%s', (_, story, miss, seconds) => {
  expect(play(story)).toEqual([miss, seconds]);
});

test.each([
  ['m1 is offline.', 'm1', true],
  ['the instance default/n106-local is down', 'n106-local', true],
  ['no route to 192.0.2.1.', '192.0.2.1', true],
  ['http://192.0.2.129 does not connect', '192.0.2.1', false],
  ['vm1 and u-m1 are down', 'm1', false],
])('"%s" has the name %s: %s', (text, name, expected) => {
  expect(hasName(text, name)).toBe(expected);
});

test.each([
  ['drop-member-up0', 'default/n106-local at 203.0.113.40:80 times out.', false],
  ['drop-member-up0', '3 services in the network ovn0 fail their probes.', false],
  ['drop-member-up0', '3 services in the network ovn0 behind the gateway m1 fail their probes.', true],
  ['drop-router-wan', 'http://192.0.2.129 times out.', false],
  ['kill-instance-httpd', '2 services in default/n106-bridged fail their probes.', true],
])('for %s, "%s" has the broken part or its place: %s', (fault, headline, expected) => {
  expect(namesOf(fault).some((name) => hasName(headline, name))).toBe(expected);
});

test('each fault of the lab has a place', () => {
  expect(() => readList().map(namesOf)).not.toThrow();
});
