import { expect, test } from 'vitest';
import { createLimits } from '../../../../src/checks/framework/limits.ts';
import { renderStatus, type Status } from '../../../../src/cli/status-text.ts';
import { toVerdictResponse } from '../../../../src/http/responses/verdict.ts';
import { lookOf } from '../../../../src/verdict/incidents/states/looks.ts';
import { HomeServer } from '../../../verdict/instances/home-server.ts';

const TITLE = 'p/job has stopped by itself';
const OUTAGE = `warning: ${TITLE}`;

const crash = (home: HomeServer, name = 'job') => home.stop(name, { stopReason: 'itself', stoppedAtMs: home.nowMs });

function afterCrash(): HomeServer {
  const home = new HomeServer();
  crash(home);
  expect(home.pass(2)).toEqual([OUTAGE]);
  return home;
}

/** The owner has tapped "For a week" on the card of a crash. */
function afterTap(end: object = { endsAfterRecovery: true }): HomeServer {
  const home = afterCrash();
  home.accept(end);
  expect(home.pass(5)).toEqual([`accepted: ${TITLE}`]);
  return home;
}

test.each<[string, string, (home: HomeServer) => void]>([
  ['is started', 'repaired', (home) => home.start('job')],
  ['is accepted', 'accepted', (home) => home.accept()],
  ['becomes part of planned work', 'planned', (home) => home.plan('instance.p.job', 60)],
  ['is deleted', 'ended', (home) => home.names.pop()],
  ['gets may_stop', 'ended', (home) => home.change('job', { exceptions: [['may_stop', 'true']] })],
])('if a crashed instance %s, its outage closes as "%s"', (_, reason, act) => {
  const home = afterCrash();
  act(home);
  expect(home.pass(3)).toEqual([`${reason}: ${TITLE}`]);
});

test('an outage is repaired if rackwatch finds the instance running after a restart', async () => {
  const home = afterCrash();
  await home.restartRackwatch(10);
  home.start('job');
  expect(home.pass(3)).toEqual([`repaired: ${TITLE}`]);
});

test('the reason for the end of an alert survives a restart before the next scrape', async () => {
  const home = new HomeServer();
  home.stop('job', { autostart: true, isStopRequested: true });
  expect(home.pass(6)).toEqual(['InstanceDown job']);
  home.start('job');
  home.pass(0.5);
  await home.restartRackwatch(10);
  home.pass(1);
  expect(home.endReasons).toEqual(['repaired']);
  home.pass(5);
  expect(home.endReasons).toEqual([]);
});

test('switching a fault off is not a repair', async () => {
  const home = afterCrash();
  await home.restartRackwatch(0, createLimits({ InstanceEndedByItself: false }));
  expect(home.pass(3)).toEqual([`ended: ${TITLE}`]);
});

test('an outage of two instances is not repaired while one of them is only accepted', () => {
  const home = new HomeServer();
  for (const name of ['git', 'job']) crash(home, name);
  home.pass(2);
  home.accept({}, 'instance.p.git');
  home.start('job');
  expect(home.pass(3)).toEqual(['accepted: p/git has stopped by itself']);
});

test('the headline and status name an accepted outage, and the state stays ok', () => {
  const { nowMs, verdict } = afterTap();
  expect(verdict).toMatchObject({ state: 'ok', incidents: [], headline: `Accepted outage: ${TITLE}.` });
  const status: Status = { ...toVerdictResponse(verdict), servers: [] };
  expect(renderStatus(status, nowMs)).toMatch(
    /^Accepted outage: p.job has stopped by itself\.\nAccepted: 1 fault\n.*\nAccepted +6 min +p.job has stopped.*Accepted until 2027-01-08/s,
  );
});

test('the headline names an accepted outage beside another one', () => {
  const home = afterTap();
  crash(home, 'git');
  expect(home.pass(2)).toEqual(['warning: p/git has stopped by itself']);
  expect(home.verdict.headline).toBe(`p/git has stopped by itself. Accepted outage: ${TITLE}.`);
});

test.each([true, false])(
  'the silence of the only server is named once accepted; its port answers: %s',
  (isPortOpen) => {
    const home = new HomeServer();
    Object.assign(home, { daemon: 'silent', isPortOpen });
    home.pass(5);
    home.accept();
    expect(home.pass(5)).toEqual(isPortOpen ? [] : [expect.stringMatching(/^accepted: a does not answer/)]);
    expect(home.verdict).toMatchObject({
      state: 'ok',
      headline: expect.stringMatching(`^Accepted ${isPortOpen ? 'fault' : 'outage'}: .*not answer`),
    });
  },
);

test('the history has an accepted outage until its repair, also across a restart', async () => {
  const home = afterTap();
  home.pass(25);
  await home.restartRackwatch();
  home.pass(30);
  home.start('job');
  home.pass(2);
  const { history } = home.records;
  const minutes = history.entries.map(({ fromMs, toMs = Number.NaN }) => (toMs - fromMs) / 60_000);
  expect(minutes).toEqual([62]);
  const looks = history.of('cluster').map(lookOf);
  expect(looks.slice(looks.indexOf('broken'))).toEqual(['broken', 'accepted', 'unknown', 'accepted', 'ok']);
});

test('a flapping service stays quiet, and the next outage after a healthy hour notifies', () => {
  const home = afterTap();
  for (let round = 0; round < 3; round++) {
    home.start('job', { lastUsedAt: 1 });
    expect(home.pass(50)).toEqual([]);
    crash(home);
    expect(home.pass(3)).toEqual([]);
  }
  home.start('job', { lastUsedAt: 1 });
  home.pass(59);
  expect(home.verdict.acceptances).toHaveLength(1);
  home.pass(3);
  expect(home.verdict.acceptances).toEqual([]);
  crash(home);
  expect(home.pass(2)).toEqual([OUTAGE]);
});

test.each<[string, (home: HomeServer) => unknown]>([
  ['rackwatch is stopped', (home) => home.restartRackwatch(180)],
  [
    'the server is silent',
    (home) => {
      home.daemon = 'silent';
      home.pass(180);
      home.daemon = 'up';
    },
  ],
  [
    'the owner has stopped the instance',
    (home) => {
      home.stop('job', { isStopRequested: true });
      home.pass(180);
      home.start('job');
    },
  ],
])('the hour does not run while %s, and continues afterwards', async (_, pause) => {
  const home = afterTap();
  home.start('job');
  home.pass(40);
  await pause(home);
  home.pass(15);
  expect(home.verdict.acceptances).toHaveLength(1);
  home.pass(8);
  expect(home.verdict.acceptances).toEqual([]);
});

test('the button "Until it ends" also waits for the hour', () => {
  const home = afterTap({ endsAfterRecovery: true, endsWithFault: true });
  home.start('job');
  home.pass(50);
  expect(home.verdict.acceptances).toHaveLength(1);
  home.pass(12);
  expect(home.verdict.acceptances).toEqual([]);
});

test('the chosen time ends the acceptance if it comes first', () => {
  const home = afterCrash();
  home.accept({ endsAfterRecovery: true, untilMs: home.nowMs + 600_000 });
  expect(home.pass(9)).toEqual([`accepted: ${TITLE}`]);
  expect(home.pass(4)).toContain(OUTAGE);
});

test('an acceptance without the new field lasts until its time, and status counts it', () => {
  const home = afterTap({});
  home.start('job');
  home.pass(48 * 60);
  const status: Status = { ...toVerdictResponse(home.verdict), servers: [] };
  expect(renderStatus(status, home.nowMs)).toContain('Accepted: 1 fault not active now');
  crash(home);
  expect(home.pass(5)).toEqual([]);
});

test('the hint of several crashes is in the plural', () => {
  const home = new HomeServer();
  for (const name of ['git', 'job']) home.stop(name, { autostart: true, stopReason: 'itself' });
  expect(home.pass(2)).toEqual([expect.stringMatching(/2 instances are down .*\. They have stopped by themselves$/)]);
});
