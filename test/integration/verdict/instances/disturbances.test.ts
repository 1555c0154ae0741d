import { expect, test } from 'vitest';
import { HomeServer } from '../../../verdict/instances/home-server.ts';

/* Restarts of rackwatch and steps of its clock must not create, repeat or lose a notification. */

test('an alert that has notified outlasts a reboot in which rackwatch restarts', async () => {
  const home = new HomeServer();
  home.stop('job', { autostart: true, isStopRequested: true });
  expect(home.pass(15)).toEqual(['InstanceDown job']);
  home.daemon = 'silent';
  home.pass(4);
  await home.restartRackwatch();
  home.pass(4);
  home.daemon = 'up';
  home.pass(10);
  expect(home.messages.filter((message) => message.includes('InstanceDown'))).toEqual(['InstanceDown job']);
});

test.each([-25, -2, 2, 25])('an unexplained stop notifies on time if the clock steps by %d hours', (hours) => {
  const home = new HomeServer();
  home.stop('job');
  home.pass(0.5);
  home.stepClock(60 * hours);
  expect(home.pass(3)).toEqual([]);
  expect(home.pass(3)).toEqual(['InstanceStopUnexplained p/job']);
});

test('the outage of a repaired server does not close as accepted because of one of its instances', async () => {
  const home = new HomeServer();
  home.reboot();
  await home.restartRackwatch();
  for (const name of ['web', 'db', 'job']) home.start(name);
  home.stop('git', { stopReason: 'itself', stoppedAtMs: home.nowMs });
  home.pass(1);
  home.accept({}, 'instance.p.git');
  home.pass(6);
  expect(home.messages.filter((message) => /^\w+: a /.test(message))).toEqual([
    expect.stringMatching(/^critical/),
    expect.stringMatching(/^repaired/),
  ]);
});

test('a failed restore that leaves an instance stopped is an outage, with the error', () => {
  const home = new HomeServer();
  const entity = { kind: 'instances', project: 'p', name: 'git' };
  const failure = { id: '1', at: home.nowMs + 1000, description: 'Migrating instance', error: 'Volume already exists' };
  home.facts = { failedOperations: [{ ...failure, entity, location: 'a' }] };
  home.stop('git', { stopReason: 'maintenance', stoppedAtMs: home.nowMs, lastPowerRunning: true });
  expect(home.pass(2)).toEqual([
    'warning: p/git is down. An evacuation or a restore has left it stopped. Error: Migrating instance failed: Volume already exists',
  ]);
});
