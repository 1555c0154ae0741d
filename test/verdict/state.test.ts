import pino from 'pino';
import { expect, test } from 'vitest';
import { nextState } from '../../src/verdict/next-state.ts';
import { emptyState } from '../../src/verdict/state.ts';
import type { ObservedCluster } from '../insights/targets.ts';
import { start, viewsOf } from './assessing.ts';
import { instance, lxd } from './small-cluster.ts';

const crash = { state: 'stopped', lastPowerRunning: false, stopReason: 'itself', autostart: true };
const healthy = lxd({ instances: [instance('web', 'a')] });
const crashed = lxd({ instances: [instance('web', 'a', crash)] });
const serverDown = lxd({ instances: [instance('web', 'a')] }, { b: 'offline' });
const serverBack = lxd({ instances: [instance('web', 'b', crash)] });

function serve() {
  const logged: Record<string, string>[] = [];
  const evaluator = start(undefined, pino({ level: 'info' }, { write: (line) => logged.push(JSON.parse(line)) }));
  let nowMs = Date.UTC(2026, 0);
  /** Reads every 15 s, and returns each result. */
  const hold = (observed: ObservedCluster, seconds: number) =>
    Array.from({ length: seconds / 15 }, () => {
      nowMs += 15_000;
      const views = viewsOf(structuredClone(observed));
      return { ...evaluator.update(views, nowMs), views };
    });
  const stepClock = (stepMs: number) => {
    nowMs += stepMs;
    evaluator.followClock(stepMs);
  };
  const listChanges = () =>
    logged
      .filter(({ msg }) => msg === 'outage changed')
      .map(({ from, outage, reason, to }) => `${outage} ${from} → ${to}: ${reason}`);
  hold(healthy, 60);
  return { evaluator, hold, listChanges, stepClock };
}

test('each change of phase is logged once, with its reason', () => {
  const { hold, listChanges } = serve();
  hold(crashed, 60);
  hold(healthy, 30);
  hold(crashed, 30);
  hold(healthy, 600);
  expect(listChanges()).toEqual([
    'instance.p.web pending → firing: a trigger has lasted: p/web is down',
    'instance.p.web firing → resolving: no trigger is left (repaired)',
    'instance.p.web resolving → firing: its cause has returned',
    'instance.p.web firing → resolving: no trigger is left (repaired)',
    'instance.p.web resolving → resolved: no trigger has returned (repaired)',
  ]);
});

test('the next state depends on its arguments alone, and leaves the last state as it was', () => {
  const { hold } = serve();
  const results = [crashed, serverDown, serverBack, healthy].flatMap((observed) => hold(observed, 240));
  const print = (value: unknown) =>
    JSON.stringify(value, (_, part) => (part instanceof Map || part instanceof Set ? [...part] : part));
  let state = emptyState;
  const outages = new Set<string>();
  for (const [index, result] of results.entries()) {
    const update = { ...result, lastSeenIn: new Map(), unread: [], previous: results[index - 1] };
    const before = print(state);
    const next = nextState(state, update).state;
    expect(print(state)).toBe(before);
    expect(print(nextState(state, update).state)).toBe(print(next));
    state = next;
    for (const { id } of state.outages.all) outages.add(id);
  }
  expect([...outages]).toEqual(expect.arrayContaining(['instance.p.web', 'server.b']));
});

test.each([3_600_000, -3_600_000])('the times of an ended alert move with a clock step of %d ms', (stepMs) => {
  const { evaluator, hold, stepClock } = serve();
  const listPeriods = () =>
    evaluator.reportAlerts([])?.firing.map(({ endedAtMs, texts }) => [texts.sinceMs, endedAtMs]);
  const idle = { ...crash, stopReason: undefined };
  hold(lxd({ instances: [instance('web', 'a', idle)] }), 360);
  hold(healthy, 60);
  const [[fromMs = 0, toMs = 0] = []] = listPeriods() ?? [];
  stepClock(stepMs);
  hold(healthy, 105);
  expect(listPeriods()).toEqual([[fromMs + stepMs, toMs + stepMs]]);
  hold(healthy, 30);
  expect(listPeriods()).toEqual([]);
});
