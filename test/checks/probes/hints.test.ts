import { expect, test } from 'vitest';
import { observe, START_MS } from '../../verdict/events/observing.ts';
import { guest } from '../../verdict/guests.ts';
import { cluster, web } from './cluster.ts';

const PASSED_AT_MS = START_MS + 60_000;
const site = { name: 'shop.example.net', owner: '', passedAtMs: PASSED_AT_MS };
const badGateway = { status: 502, failure: { step: 'status', reason: 'returns 502' } } as const;
const timeout = { failure: { step: 'connect', reason: 'times out', isTimeout: true } } as const;

const database = (startedAtMs: number, member = 'a') => ({
  ...guest('db', '10.94.0.3'),
  member,
  lastUsedAt: startedAtMs / 1000,
});

/** The incident of the site, three minutes after its last success. */
function failSite(result: object, other: object) {
  const { read } = observe();
  read(cluster({ results: [site] }));
  const failing = cluster({ instances: [web, other], results: [{ ...site, ...result }] });
  const { groups, sentence } = [1, 2, 3].map(() => read(failing)).at(-1)?.verdict ?? expect.unreachable();
  const incident = groups.find(({ cause }) => cause.check === 'ProbeFailing') ?? expect.unreachable();
  return { ...incident, sentence };
}

test('a site that returns 502 points behind its proxy, and names the instance that was restarted', () => {
  expect(failSite(badGateway, database(PASSED_AT_MS + 10_000)).cause).toMatchObject({
    hint: expect.stringMatching(
      /web server in p.web itself answers\. p.db was started or restarted just before, which may/,
    ),
    action: 'Check the application behind shop.example.net, and the services that it needs',
  });
});

test.each([
  ['long before', database(PASSED_AT_MS - 600_000)],
  ['on another server', database(PASSED_AT_MS, 'b')],
])('an instance that was started %s is not named', (_, other) => {
  expect(failSite(badGateway, other).cause.hint).toMatch(/The web server in p.web itself answers$/);
});

test.each([badGateway, timeout])('the crash of an unrelated instance is not mentioned: $failure.reason', (result) => {
  const { coincident, sentence } = failSite(result, { ...guest('git'), autostart: true, stopReason: 'itself' });
  expect(coincident).toBeUndefined();
  expect(sentence).not.toMatch(/same time/i);
});

test('a site with a wrong certificate has been reached', () => {
  const wrongName = { failure: { step: 'certificate', reason: 'has a certificate for another name' } };
  expect([timeout, wrongName].map((result) => failSite(result, database(0)).cause.timeout)).toEqual([
    expect.anything(),
    undefined,
  ]);
});
