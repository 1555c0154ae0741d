import { expect, test } from 'vitest';
import { guest } from '../../../verdict/guests.ts';
import { HomeServer } from '../../../verdict/instances/home-server.ts';
import { lxd } from '../../../verdict/small-cluster.ts';
import { checkedTrace, scrapeAlerts } from '../../../verdict/trace/trace.ts';
import { TracedCluster } from '../../../verdict/trace/traced-cluster.ts';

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

test('an alert whose fault was repaired during a long absence is not exposed again', async () => {
  const traced = new TracedCluster(checkedTrace());
  const listAlerts = () =>
    scrapeAlerts(traced.evaluator).flatMap(({ family, labels }) =>
      family === 'rackwatch_alert' ? labels['alert'] : [],
    );
  traced.stepSeconds = 30;
  traced.hold(lxd({ instances: [{ ...guest('web'), autostart: true, isStopRequested: true }] }), 900);
  expect(listAlerts()).toEqual(['InstanceDown']);
  await traced.restart(86_400);
  traced.stepSeconds = 5;
  traced.hold(lxd({ instances: [guest('web', '10.94.0.2')] }), 5, { bmc: [{ target: 'a', facts: {} }] });
  expect(listAlerts()).toEqual([]);
});

test('a host that boots in the past does not move an old stop into the future', async () => {
  const home = new HomeServer();
  home.stop('job');
  expect(home.pass(10)).toEqual(['InstanceStopUnexplained job']);
  home.pass(2 * 1440);
  await home.restartRackwatch(-90 * 1440);
  home.pass(0.5);
  home.stepClock(90 * 1440);
  home.pass(5);
  expect([...home.pass(88 * 1440 - 60), ...home.pass(30), ...home.pass(60)]).toEqual([]);
});

test.each([-25, -2, 2, 25])('an unexplained stop notifies on time if the clock steps by %d hours', (hours) => {
  const home = new HomeServer();
  home.stop('job');
  home.pass(0.5);
  home.stepClock(60 * hours);
  expect(home.pass(3)).toEqual([]);
  expect(home.pass(3)).toEqual(['InstanceStopUnexplained job']);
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
