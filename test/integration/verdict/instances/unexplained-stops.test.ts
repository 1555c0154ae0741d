import { expect, test } from 'vitest';
import { defaultLimits } from '../../../../src/checks/framework/limits.ts';
import { findingsOf } from '../../../../src/verdict/incidents/verdict.ts';
import { HomeServer } from '../../../verdict/instances/home-server.ts';

const WARNING = 'InstanceStopUnexplained web';

test('a stop during a restart of rackwatch is one warning, which time does not end', async () => {
  const home = new HomeServer();
  home.stop('git', { isStopRequested: true });
  home.pass(1);
  await home.restartRackwatch(2);
  home.change('git', { isStopRequested: undefined });
  home.stop('web');
  expect(home.pass(4)).toEqual([]);
  expect(home.pass(12)).toEqual([WARNING]);
  expect(home.verdict.headline).toMatch(/^p.web has stopped for an unknown reason, and clients cannot use/);
  await home.restartRackwatch();
  expect(home.pass(7 * 24 * 60)).toEqual([]);
  expect(findingsOf(home.verdict)).toContainEqual(
    expect.objectContaining({ state: 'broken', thing: 'instance.p.web' }),
  );
});

test.each<[string, string, (home: HomeServer) => void]>([
  ['starts', 'repaired', (home) => home.start('job')],
  ['is deleted', 'ended', (home) => home.names.pop()],
  ['gets may_stop', 'ended', (home) => home.change('job', { exceptions: [['may_stop', 'true']] })],
])('the warning ends when the instance %s', (_, reason, act) => {
  const home = new HomeServer();
  home.stop('job');
  expect(home.pass(6)).toEqual(['InstanceStopUnexplained job']);
  act(home);
  expect(home.pass(1)).toEqual([`${reason}: InstanceStopUnexplained job`]);
});

test('a short backup stays quiet', () => {
  const home = new HomeServer();
  home.stop('web');
  home.pass(3.5);
  expect(home.verdict.state).toBe('ok');
  home.start('web');
  home.pass(10);
  expect(home.messages).toEqual([]);
});

test.each<[string, (home: HomeServer) => void]>([
  ['may_stop', (home) => home.stop('web', { exceptions: [['may_stop', 'true']] })],
  ['its own switch', (home) => home.stop('web', { exceptions: [['InstanceStopUnexplained', 'false']] })],
  ['a request', (home) => home.stop('web', { isStopRequested: true })],
  ['a replacement that was never seen running', (home) => home.stop('job', { uuid: 'other' })],
  [
    'an evacuation',
    (home) => {
      home.facts = { members: [{ name: 'a', url: '', status: 'evacuated', roles: [] }] };
      home.stop('job');
    },
  ],
  [
    'a run of less than an hour',
    (home) => {
      home.start('job', { uuid: 'other' });
      home.pass(12);
      home.stop('job');
    },
  ],
])('%s excuses the stop', (_, stop) => {
  const home = new HomeServer();
  stop(home);
  expect(home.pass(8)).toEqual([]);
});

test('switching the warning off does not make the probe page instead', () => {
  const home = new HomeServer({ ...defaultLimits, isOff: (name) => name === 'InstanceStopUnexplained' });
  home.stop('web');
  expect(home.pass(8)).toEqual([]);
});

test('with boot.autostart, the instance stays down, and removing the key raises nothing new', () => {
  const home = new HomeServer();
  home.stop('web', { autostart: true });
  expect(home.pass(48 * 60)).toEqual(['InstanceDown web']);
  home.change('web', { autostart: false });
  expect(home.pass(8)).toEqual(['ended: InstanceDown web']);
});

test.each([
  [{}, WARNING],
  [{ stopReason: 'itself' }, expect.stringMatching(/^critical: p.web has stopped by itself/)],
])('an instance that dies between its start after a backup and the next read is reported (%j)', (event, message) => {
  const home = new HomeServer();
  home.stop('web', { isStopRequested: true, requestedStopAtMs: home.nowMs });
  home.pass(20);
  home.start('web');
  home.stop('web', event);
  expect(home.pass(10)).toEqual([message]);
});
