import { describe, expect, test } from 'vitest';
import {
  type Faults,
  inWeb,
  isBridgeOfA,
  members,
  refusal,
  type Service,
  serve,
  timeout,
  tooLarge,
} from '../../../checks/probes/routed-cluster.ts';

describe('a degraded fault of a step explains the outage, which is one critical message', () => {
  test.each<[string, Faults, string, RegExp]>([
    [
      'the session of one member',
      { overLimit: ['a'], fails: isBridgeOfA },
      'BgpPrefixLimitHit',
      /^r ended the session with a, which sent more prefixes than allowed, and /,
    ],
    [
      'the sessions of all members',
      { overLimit: members, fails: () => true },
      'BgpPrefixLimitHit',
      /^3 BGP sessions were ended at their prefix limit \(.*\), and 9 prefixes have no route/,
    ],
    [
      'a wrong next hop',
      { wrongNexthop: inWeb, fails: inWeb },
      'RouteUnexpected',
      /^3 routes are unexpected \(.* via 10\.9\.0\.1\), and 3 services are unavailable to clients/,
    ],
    [
      'a daemon of the router',
      { deadDaemon: 'staticd', fails: () => true },
      'FrrDaemonDown',
      /^staticd of r is down, and 9 /,
    ],
    [
      'the disk of its instance',
      { fullDisk: 'br-a', fails: isBridgeOfA },
      'InstanceDiskNearlyFull',
      /^p\/br-a.* full.*, and /,
    ],
    [
      'the router of an OVN network',
      { lostRouter: 'web', fails: inWeb },
      'ExpectedMissing',
      /^the gateway of default\/web is gone, and 3 services are unavailable to clients/,
    ],
  ])('%s', (_, faults, check, title) => {
    const { hold } = serve();
    hold({ ...faults, fails: undefined }, 15);
    const { groups, headline, messages } = hold(faults);
    expect(headline).toMatch(title);
    expect(groups).toHaveLength(1);
    expect(messages).toMatchObject([{ isCritical: true, check, title: expect.stringMatching(title) }]);
  });

  const wrongRoutes = { wrongNexthop: inWeb };

  test('one failed round is still no outage', () => {
    const { hold } = serve();
    hold(wrongRoutes, 30);
    expect(hold({ ...wrongRoutes, fails: inWeb }, 15).state).toBe('degraded');
  });

  test.each([
    ['the probes have passed with it', wrongRoutes],
    ['it begins long after the outage', { fails: inWeb }],
  ])('not if %s, also after a restart', async (_, before) => {
    const { hold, restart } = serve();
    hold(before, 600);
    const faults = { ...wrongRoutes, fails: inWeb };
    const { headline } = hold(faults);
    expect(headline).toMatch(/^3 services .* fail their probes \([^;]*\)\.$/);
    await restart();
    expect(hold(faults)).toMatchObject({ headline, messages: [{ check: 'ProbeFailing' }] });
  });

  test('it remains the cause after a restart', async () => {
    const { hold, restart } = serve();
    const { headline } = hold({ ...wrongRoutes, fails: inWeb }, 600);
    await restart();
    expect(hold({ ...wrongRoutes, fails: inWeb }).headline).toBe(headline);
  });

  test.each<[string, Faults]>([
    ['other members still announce the route', { overLimit: ['a'], fails: inWeb }],
    ['the service refuses connections', { ...wrongRoutes, fails: inWeb, how: refusal }],
    ['it is about another network', { lostRouter: 'db', fails: inWeb }],
  ])('not if %s', (_, faults) => {
    const probes = serve()
      .hold(faults)
      .findings.filter(({ subject }) => subject.kind === 'probe');
    expect(probes.map(({ cause }) => cause)).toEqual([undefined, undefined, undefined]);
  });
});

describe('a fault that only begins with an outage is not its cause, and does not split it', () => {
  test.each<[string, Faults]>([
    ['one of two providers', { lostProviders: ['192.0.2.1'], fails: () => true }],
    ['one of two providers, for a site outside', { lostProviders: ['192.0.2.1'], outside: '192.0.2.129' }],
    ['a daemon of a router through which other probes pass', { deadDaemon: 'staticd', fails: inWeb }],
    ['the disk of one of several unreachable instances', { fullDisk: 'web-a', fails: inWeb }],
  ])('%s', (_, faults) => {
    const { headline, messages } = serve().hold(faults);
    expect(headline).toContain('; at the same time, ');
    expect(messages).toMatchObject([{ check: 'ProbeFailing' }]);
  });
});

test.each<[Faults['lostProviders'] & {}, string | undefined]>([
  [['2001:db8:ff::1'], undefined],
  [['192.0.2.1', '192.0.2.2'], 'BgpTransitSessionDown'],
])('only the providers of its address family explain a site outside: %j', (lostProviders, check) => {
  const { findings } = serve().hold({ lostProviders, outside: '192.0.2.129' });
  expect(findings.filter(({ name }) => name === 'site').map(({ cause }) => cause?.check)).toEqual([check]);
});

test('a duplicate uplink address explains an outage that begins much later, and that is critical', () => {
  const { hold } = serve();
  expect(hold({ hasTwin: true }, 900).messages).toMatchObject([{ isCritical: false }]);
  expect(hold({ hasTwin: true, fails: inWeb }).messages).toMatchObject([
    { isCritical: true, check: 'InstanceAddressDuplicate' },
  ]);
});

test('an older outage does not take the place from a new one, also after a restart', async () => {
  const { hold, restart } = serve();
  hold({ fails: isBridgeOfA }, 600);
  const both = { fails: (one: Service) => isBridgeOfA(one) || inWeb(one) };
  const { messages, sentence } = hold(both);
  expect(messages.map(({ title }) => title.split(' (')[0])).toEqual([
    'p/br-a at 203.0.113.30:80 on a in the network br times out',
    '3 services in the network web behind the gateway a fail their probes',
  ]);
  await restart();
  expect(hold(both)).toMatchObject({ messages, sentence });
});

test.each([
  [undefined, '3 services in the network web behind the gateway a over IPv6'],
  [inWeb, '6 services in the network web behind the gateway a'],
])('the place names an address family that fails alone: %#', (fails, subject) => {
  const { headline } = serve().hold({ fails, failsOverIpv6: inWeb });
  expect(headline.split(' (')[0]).toBe(`${subject} fail their probes`);
});

test('an unexplained outage names the fault that began with it', () => {
  const { messages, sentence } = serve().hold({ lostRouter: 'db', fails: inWeb });
  expect(sentence).toMatch(/fail their probes \(.*\); at the same time, the gateway of default\/db is gone\.$/);
  expect(messages).toMatchObject([
    { hint: expect.stringMatching(/\. At the same time, the gateway of default\/db is gone$/) },
  ]);
});

test('it also names a source that has fallen silent with it', () => {
  const { headline } = serve().hold({ isRouterSilent: true, fails: () => true });
  expect(headline).toMatch(/^9 services behind the router r fail .*; at the same time, .*\br does not answer/);
});

const crosses = (end: string) => (one: Service) => one.gateway !== undefined && [one.member, one.gateway].includes(end);

describe.each([
  [timeout, 'fail their probes'],
  [tooLarge, 'answer small requests, but no large ones'],
])('the place of an unexplained outage with %j', (how, problem) => {
  test.each<[string, (service: Service) => boolean]>([
    ['3 services in the network web behind the gateway a', inWeb],
    ['3 services on c', ({ member }) => member === 'c'],
    ['4 services in OVN on b', crosses('b')],
    ['3 services behind the tunnels of b', (one) => crosses('b')(one) && one.member !== one.gateway],
    ['2 services behind the tunnel between a and b', (one) => crosses('a')(one) && crosses('b')(one)],
    ['2 services behind the OVN ports of a', ({ gateway, member }) => gateway !== undefined && member === 'a'],
    ['3 services in the network br', ({ net }) => net === 'br'],
    ['6 services behind the uplink UPLINK', ({ net }) => net !== 'br'],
    ['9 services behind the router r', () => true],
    ['2 services', ({ name }) => name === 'web-a' || name === 'br-c'],
  ])('%s', (subject, fails) => {
    const { headline, messages } = serve().hold({ fails, how });
    expect(headline.split(' (')[0]).toBe(`${subject} ${problem}`);
    expect(messages.map(({ title }) => `${title}.`)).toEqual([headline]);
  });
});

test.each([
  [timeout, 'p/br-a at 203.0.113.30:80 on a in the network br times out', ''],
  [refusal, 'p/br-a at 203.0.113.30:80 refuses connections', 'It is on a in the network br'],
])('the message about a single service has its place: %j', (how, title, hint) => {
  expect(serve().hold({ fails: isBridgeOfA, how }).messages).toMatchObject([{ title, hint }]);
});

test('a proxy device and a bridge share the host network of their member', () => {
  const { headline } = serve().hold({ fails: isBridgeOfA, hasProxy: true });
  expect(headline).toMatch(/^2 services in p\/br-a in the host network of a fail/);
});

test.each([
  ['192.0.2.129', 'site beyond the router r times out.'],
  ['192.168.1.5', 'site times out.'],
])('the place of %s', (outside, headline) => {
  expect(serve().hold({ outside }).headline).toBe(headline);
});

describe('failed tunnels', () => {
  test.each([[['ac', 'bc']], [['ca', 'cb']], [['ac', 'bc', 'ca', 'cb']]])(
    'with a common end are one incident of that member: %j',
    (tunnels) => {
      const { findings, headline, incidents, messages } = serve().hold({
        tunnels,
        fails: crosses('c'),
      });
      expect(headline).toBe('c has lost its tunnels to a and b, and 2 instances are cut off.');
      expect(incidents).toMatchObject([{ cause: { member: 'c' } }]);
      expect(messages).toMatchObject([{ action: expect.stringContaining('Open vSwitch on c') }]);
      const labels = findings.filter(({ check }) => check === 'OvnTunnelDown').flatMap((one) => one.labels);
      expect(labels).toEqual(
        expect.arrayContaining(tunnels.map(([member, peer]) => expect.objectContaining({ member, peer }))),
      );
    },
  );

  test('between all members have none', () => {
    expect(serve().hold({ tunnels: ['ab', 'ac', 'bc'] }).headline).toMatch(/^3 tunnels are down/);
  });
});
