import { expect, test } from 'vitest';
import { HomeServer } from '../../../verdict/instances/home-server.ts';

const WARNING = 'InstanceDown web';

function stopSite(prepare: (home: HomeServer) => void = () => undefined): HomeServer {
  const home = new HomeServer();
  home.isProbeConfigured = true;
  prepare(home);
  home.stop('web', { isStopRequested: true, requestedStopAtMs: home.nowMs });
  return home;
}

test('a short backup of a site with a configured probe stays quiet', () => {
  const home = stopSite();
  home.pass(3.5);
  expect(home.verdict.state).toBe('ok');
  home.start('web');
  home.pass(10);
  expect(home.messages).toEqual([]);
});

test('a site that is never started again is one warning, and pages nobody', async () => {
  const home = stopSite();
  expect(home.pass(5)).toEqual([]);
  expect(home.verdict.state).toBe('broken');
  expect(home.pass(4)).toEqual([WARNING]);
  await home.restartRackwatch(2);
  home.change('web', { isStopRequested: undefined, requestedStopAtMs: undefined });
  expect(home.pass(7 * 24 * 60)).toEqual([]);
  expect(home.verdict.state).toBe('broken');
  home.start('web');
  expect(home.pass(2)).toEqual([`repaired: ${WARNING}`]);
});

test('planned work excuses it until its end', () => {
  const home = stopSite((planner) => planner.plan('instance.p.web', 30));
  expect(home.pass(29)).toEqual([]);
  expect(home.verdict.availability.find(({ kind }) => kind === 'probe')?.condition).toBe('planned');
  expect(home.pass(8)).toEqual([WARNING]);
});

test.each<[string, string, (home: HomeServer) => void]>([
  ['an acceptance', 'accepted', (home) => home.accept()],
  ['the removal of the probe', 'ended', (home) => Object.assign(home, { isProbeConfigured: false })],
])('%s ends the warning', (_, reason, act) => {
  const home = stopSite();
  home.pass(10);
  act(home);
  expect(home.pass(8)).toEqual([`${reason}: ${WARNING}`]);
});

test('a snapshot that is restored after a restart of rackwatch is still a note', async () => {
  const home = new HomeServer();
  home.stop('db', { isStopRequested: true, requestedStopAtMs: home.nowMs });
  home.pass(1);
  await home.restartRackwatch();
  home.change('db', { isStopRequested: undefined, requestedStopAtMs: undefined, lastPowerRunning: true });
  expect(home.pass(12)).toEqual([]);
  expect(home.verdict.state).toBe('ok');
});
