import { expect, test } from 'vitest';
import { observe, START_MS } from '../../verdict/events/observing.ts';
import { guest, network } from '../../verdict/guests.ts';
import { cluster, forward, INNER, PUBLIC, type Setup, web } from './cluster.ts';

const PASSED_AT_MS = START_MS + 60_000;
const site = { name: 'shop.example.net', owner: '', passedAtMs: PASSED_AT_MS };
const badGateway = { status: 502, failure: { step: 'status', reason: 'returns 502' } } as const;
const timeout = { failure: { step: 'connect', reason: 'times out', isTimeout: true } } as const;
const refused = { failure: { step: 'connect', reason: 'refuses connections', isRefused: true } } as const;
const closed = { failure: { step: 'processing', reason: 'closes connections' } } as const;

const database = (startedAtMs: number, member = 'a') => ({
  ...guest('db', '10.94.0.3'),
  member,
  lastUsedAt: startedAtMs / 1000,
});

/** The incident of the site, three minutes after its last success. */
function failSite(result: object, other: object, setup: Setup = {}) {
  const { read } = observe();
  read(cluster({ ...setup, results: [site] }));
  const failing = cluster({ instances: [web, other], ...setup, results: [{ ...site, ...result }] });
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

function behindProxyDevice(settings: object = {}): Setup {
  const http = { type: 'proxy', listen: `tcp:${PUBLIC}:80`, connect: 'tcp:127.0.0.1:80', ...settings };
  const eth0 = { type: 'nic', network: 'n', hwaddr: 'web' };
  return { forwards: [], instances: [guest('web', INNER, {}, { expanded_devices: { eth0, http } })] };
}

test('a refusal at a proxy device points at the device', () => {
  expect(failSite(refused, {}, behindProxyDevice()).cause).toMatchObject({
    hint: expect.stringContaining("The proxy device http doesn't listen, or a firewall rejects the connections"),
    action: 'Restart p/web',
    command: 'lxc restart web --project p',
  });
});

test('two probes of one proxy device name it once', () => {
  const { read } = observe();
  const observed = (result: object) =>
    cluster({ ...behindProxyDevice(), results: ['a', 'b'].map((name) => ({ ...site, name, ...result })) });
  read(observed({}));
  const { findings } = [1, 2, 3].map(() => read(observed(refused))).at(-1) ?? expect.unreachable();
  const hint = expect.stringContaining("The proxy device http doesn't listen");
  expect(findings.filter(({ check }) => check === 'ProbeFailing')).toMatchObject([{ hint }, { hint }]);
});

test.each([
  ['a proxy device closes the connection', closed, behindProxyDevice()],
  ['a proxy device with NAT refuses', refused, behindProxyDevice({ nat: 'true' })],
  ['a forward refuses', refused, { instances: [web] }],
])('if %s, the service is to blame', (_, result, setup) => {
  const { action, command, hint } = failSite(result, {}, setup).cause;
  expect([action, command, hint?.match(/proxy device|ACL/)?.[0]]).toEqual([undefined, undefined, undefined]);
});

test.each([
  [refused, 'The ACLs lan and www may block the traffic'],
  [timeout, 'The ACLs lan and www may block the traffic'],
  [badGateway, undefined],
])('the ACLs of the instance and its network are named if there is no connection: %j', (result, expected) => {
  const instances = [guest('web', INNER, { 'security.acls': 'www' })];
  const networks = [network({ forwards: [forward('80')] }, { 'security.acls': 'lan' })];
  const { hint } = failSite(result, {}, { instances, facts: { networks } }).cause;
  expect(hint?.match(/The ACL.*/)?.[0]).toBe(expected);
});
