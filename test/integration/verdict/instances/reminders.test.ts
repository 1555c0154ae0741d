import { expect, test } from 'vitest';
import { findingsOf } from '../../../../src/verdict/incidents/verdict.ts';
import { HomeServer } from '../../../verdict/instances/home-server.ts';

const REMINDER = 'InstanceDown web';

const stopOnRequest = (home: HomeServer, name = 'web') =>
  home.stop(name, { isStopRequested: true, requestedStopAtMs: home.nowMs });

test.each(['instance.p.web', 'server.a', 'everything'])(
  'an instance that is still stopped after work on %s is one warning, until it starts',
  (thing) => {
    const home = new HomeServer();
    // A script does both between two reads.
    home.plan(thing, 30);
    stopOnRequest(home);
    expect(home.pass(33)).toEqual([]);
    expect(home.pass(3)).toEqual([REMINDER]);
    expect(findingsOf(home.verdict).find(({ check }) => check === 'InstanceDown')?.hint).toMatch(/planned work/);
    expect(home.pass(7 * 24 * 60)).toEqual([]);
    home.start('web');
    expect(home.pass(2)).toEqual([`repaired: ${REMINDER}`]);
    expect(home.verdict.state).toBe('ok');
  },
);

test('the reminder follows work that is extended or ended early, and survives a restart', async () => {
  const home = new HomeServer();
  home.plan('instance.p.web', 10);
  home.pass(1);
  stopOnRequest(home);
  home.pass(5);
  home.plan('instance.p.web', 600);
  expect(home.pass(20)).toEqual([]);
  await home.restartRackwatch(30);
  home.plan('instance.p.web', 0);
  expect(home.pass(6)).toEqual([REMINDER]);
  home.start('web');
  expect(home.pass(1)).toEqual([`repaired: ${REMINDER}`]);
  stopOnRequest(home);
  expect(home.pass(10)).toEqual([]);
});

test('further work mutes a reminder, which returns at its end', () => {
  const home = new HomeServer();
  home.plan('instance.p.web', 5);
  stopOnRequest(home);
  expect(home.pass(12)).toEqual([REMINDER]);
  home.plan('server.a', 48 * 60);
  expect(home.pass(47 * 60)).toEqual([`planned: ${REMINDER}`]);
  expect(home.verdict.isMaintenance).toBe(true);
  home.pass(59);
  expect(home.pass(7)).toEqual([REMINDER]);
});

test('a stop that rackwatch has not seen is one reminder, and not also an unexplained stop', () => {
  const home = new HomeServer();
  home.plan('everything', 30);
  home.pass(1);
  home.stop('web');
  expect(home.pass(45)).toEqual([REMINDER]);
});

test.each<[string, (home: HomeServer) => void, (home: HomeServer) => void]>([
  ['has may_stop', (home) => home.change('web', { exceptions: [['may_stop', 'true']] }), stopOnRequest],
  ['was stopped before the work', stopOnRequest, () => undefined],
  ['is deleted', () => undefined, (home) => home.names.shift()],
  [
    'only ran during the work',
    stopOnRequest,
    (home) => {
      home.start('web');
      home.pass(5);
      stopOnRequest(home);
    },
  ],
  [
    'is a job that had just started',
    (home) => home.start('job', { uuid: 'new' }),
    (home) => stopOnRequest(home, 'job'),
  ],
  [
    'was started again',
    () => undefined,
    (home) => {
      stopOnRequest(home);
      home.pass(5);
      home.start('web');
    },
  ],
])('there is no reminder for an instance that %s', (_, before, during) => {
  const home = new HomeServer();
  before(home);
  home.pass(2);
  home.plan('everything', 20);
  home.pass(1);
  during(home);
  home.pass(35);
  expect(home.messages).toEqual([]);
});

test('an instance outside of the work may be stopped as usual', () => {
  const home = new HomeServer();
  home.plan('instance.p.db', 10);
  stopOnRequest(home);
  expect(home.pass(25)).toEqual([]);
});
