import { expect, test } from 'vitest';
import { watch } from '../assessing.ts';
import { instance, lxd } from '../small-cluster.ts';
import { HomeServer } from './home-server.ts';

const SITE = 'p/web at 203.0.113.20:80';

const crash = (home: HomeServer, name: string) => home.stop(name, { stopReason: 'itself', stoppedAtMs: home.nowMs });

/** The headlines of this time, without repetitions. */
function headlinesOf(home: HomeServer, minutes: number): readonly string[] {
  const headlines = Array.from({ length: 2 * minutes }, () => home.pass(0.5) && home.verdict.headline);
  return [...new Set(headlines)];
}

test('after the start of a crashed instance, the headline waits for its service, and nothing is sent', () => {
  const home = new HomeServer();
  crash(home, 'web');
  home.pass(3);
  home.isPortOpen = false;
  home.start('web');
  expect(headlinesOf(home, 1.5)).toEqual([`Waiting for ${SITE} to answer.`]);
  home.isPortOpen = true;
  expect(headlinesOf(home, 3)).toEqual(['All is well.']);
  expect(home.messages).toEqual([expect.stringMatching(/^critical/), expect.stringMatching(/^repaired/)]);
});

test('after a reboot, nothing says "All is well" before the instances and services are back', () => {
  const home = new HomeServer();
  home.reboot();
  const booting = headlinesOf(home, 1);
  home.isPortOpen = false;
  for (const name of home.names) home.start(name);
  expect([...booting, ...headlinesOf(home, 1.5)]).not.toContain('All is well.');
});

test.each(['instance.p.git', 'everything'])('planned work on %s leaves an accepted outage in the headline', (thing) => {
  const home = new HomeServer();
  crash(home, 'git');
  home.pass(2);
  home.accept();
  home.pass(2);
  home.plan(thing, 60);
  expect(headlinesOf(home, 2)).toEqual(['Accepted outage: p/git has stopped by itself.']);
});

test('the headline starts with the fault that pages', () => {
  const stopped = instance('web', 'a', { state: 'stopped', lastPowerRunning: false, autostart: true });
  const read = watch();
  read(lxd({ instances: [stopped] }), 10);
  expect(read(lxd({ instances: [stopped] }, { b: 'offline' }), 3).headline).toMatch(/^b is offline/);
});
