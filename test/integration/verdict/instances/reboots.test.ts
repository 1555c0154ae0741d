import { describe, expect, test } from 'vitest';
import { HomeServer } from '../../../verdict/instances/home-server.ts';

const AWAY = 'a does not answer, and clients cannot use 203.0.113.20:80';
const PARTLY_BACK = 'repaired: a answers again, but not everything is back yet';
/** This process has not seen the server's own fault end. */
const UNPROVEN = PARTLY_BACK.replace('repaired', 'ended');
const matching = (pattern: RegExp | string) => expect.stringMatching(pattern);

const missingPool = { failedPools: [{ name: 'local', member: 'a' }] };

function rebooted(before: (home: HomeServer) => void = () => undefined) {
  const home = new HomeServer();
  before(home);
  home.messages.length = 0;
  home.reboot();
  expect(home.messages).toEqual([matching(/^critical: a does not answer/)]);
  return home;
}

const startAll = (home: HomeServer, ...except: string[]) => {
  for (const name of home.names) if (!except.includes(name)) home.start(name);
};

describe('a healthy boot sends nothing extra', () => {
  test('if it is quick', () => {
    const home = rebooted();
    startAll(home);
    expect(home.pass(8)).toEqual([`repaired: ${AWAY}`]);
  });

  test('if a port closes before the daemon does', () => {
    const home = new HomeServer();
    home.isPortOpen = false;
    home.pass(0.5);
    home.daemon = 'refuses';
    expect(home.pass(8)).toEqual([matching(/^critical: LXD on a does not answer/)]);
  });

  test('while instances keep starting', () => {
    const home = rebooted();
    for (const name of home.names.toReversed()) {
      home.pass(3);
      home.start(name);
    }
    expect(home.messages.slice(1)).toEqual([PARTLY_BACK]);
    expect(home.pass(8)).toEqual([]);
  });

  test('during a start delay', () => {
    const home = rebooted();
    home.start('db', { startDelaySeconds: 900 });
    expect(home.pass(16)).toEqual([PARTLY_BACK]);
    startAll(home, 'db');
    expect(home.pass(8)).toEqual([]);
  });

  test('if rackwatch reboots with the server', async () => {
    const home = new HomeServer();
    for (const name of home.names) home.change(name, { state: 'stopped' });
    home.pass(1);
    await home.restartRackwatch(5);
    for (const name of home.names.toReversed()) {
      home.pass(3);
      home.start(name);
    }
    home.pass(10);
    expect(home.messages).toEqual([]);
  });
});

describe('what is still broken gets its own notification', () => {
  test('a missing pool, at once, and only once if rackwatch restarts afterwards', async () => {
    const home = rebooted();
    home.facts = missingPool;
    expect(home.pass(2)).toEqual([matching(/^critical: the storage pool local of a cannot be used/)]);
    await home.restartRackwatch();
    expect(home.pass(8)).toEqual([UNPROVEN]);
  });

  test('a bridge, with its error', () => {
    const home = rebooted();
    const text = 'dnsmasq: failed to create listening socket for 10.94.0.1: Address already in use';
    const messages = [{ atMs: home.nowMs, text, entity: { kind: 'networks', project: 'default', name: 'n' } }];
    home.facts = { warnings: [{ member: 'a', type: 'Network unavailable', messages }] };
    home.isBridgeUp = false;
    expect(home.pass(20)).toEqual([
      matching(`^critical: the network default/n is not started.*: ${text}$`),
      PARTLY_BACK,
    ]);
    expect(home.verdict.incidents).toHaveLength(1);
    Object.assign(home, { facts: {}, isBridgeUp: true });
    home.pass(1);
    startAll(home);
    expect(home.pass(10)).toEqual([matching(/^repaired: the network/)]);
  });

  test('a failed start, with its error and without its secret', () => {
    const home = rebooted();
    startAll(home, 'git');
    home.change('git', { startError: 'Failed to mount with secret=hunter2: no such device' });
    expect(home.pass(8)).toEqual([
      'warning: p/git is down. Its last start has failed. Error: Failed to mount with secret=<secret> no such device',
      PARTLY_BACK,
    ]);
  });

  test('an instance that never starts, although another one keeps restarting', () => {
    const home = rebooted();
    startAll(home, 'web');
    for (let minute = 0; minute < 6; minute++) {
      home.start('job', { startDelaySeconds: 30 });
      home.pass(1);
    }
    expect(home.messages.slice(1)).toEqual([PARTLY_BACK, matching(/^critical: p.web is down/)]);
  });

  test('a port that stays closed', () => {
    const home = rebooted();
    home.isPortOpen = false;
    startAll(home);
    expect(home.pass(8)).toEqual([matching(/^critical: p.web at 203.0.113.20:80 fails/), PARTLY_BACK]);
  });

  test('a daemon that does not start', () => {
    const home = rebooted();
    home.daemon = 'refuses';
    expect(home.pass(12)).toEqual([matching(/^critical: LXD on a does not answer/), UNPROVEN]);
  });

  test('a missing pool that also explains an older outage', () => {
    const home = new HomeServer();
    home.stop('web', { autostart: true, stopReason: 'itself' });
    home.pass(5);
    home.reboot();
    home.facts = missingPool;
    expect(home.pass(8)).toContainEqual(matching(/^critical: the storage pool/));
  });
});

describe.each([
  ['a crash', { stopReason: 'itself' }],
  ['a failed start', { startError: 'no such device' }],
  ['a requested stop', { autostart: true, isStopRequested: true }],
  ['an unexplained stop', {}],
])('%s from before the reboot', (_, reason) => {
  test.each(['notified', 'accepted'])('does not notify again if it was %s', (how) => {
    const home = rebooted((before) => {
      before.stop('git', reason);
      expect(before.pass(10)).toHaveLength(1);
      if (how === 'accepted') before.accept({ endsWithFault: true });
      before.pass(5);
    });
    startAll(home, 'git');
    expect(home.pass(8)).toEqual([matching(/^repaired: a /)]);
  });
});

test.each(['notified', 'accepted'])('a closed port that was %s does not notify again after the reboot', (how) => {
  const home = new HomeServer();
  home.isPortOpen = false;
  expect(home.pass(10)).toHaveLength(1);
  if (how === 'accepted') home.accept({ endsWithFault: true });
  home.pass(5);
  home.reboot();
  home.pass(2);
  startAll(home);
  home.pass(8);
  expect(home.messages.filter((message) => /^critical: p.web/.test(message))).toHaveLength(1);
});

test('the outage of a lost address lasts through the reboot', () => {
  const home = rebooted((before) => {
    before.change('git', { nics: [{ device: 'eth0', network: 'n', addresses: [], externalRoutes: [] }] });
    expect(before.pass(8)).toEqual([matching(/^warning: p.git has lost its IPv4 address/)]);
  });
  home.pass(3);
  startAll(home);
  home.pass(8);
  expect(home.messages.slice(1)).toEqual([PARTLY_BACK]);
});
