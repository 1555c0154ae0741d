import { viewsOf } from '../verdict/assessing.ts';
import { instance, lxd } from '../verdict/small-cluster.ts';

/*
 * The files in `22dbd9e/forgotten/` are those of an evaluator of 0.9.0 that has read `viewsAt(hour)` for each hour up to
 * `RECORDED_HOURS`. It has forgotten the losses of hour 2, and still reports those of hour 28.
 */

export const START_MS = Date.parse('2027-01-01');
export const RECORDED_HOURS = 30;

const lostAtHour = { old: 2, new: 28 };

export function viewsAt(hour: number) {
  const losses = Object.entries(lostAtHour).map(([name, lostAt]) => ({ name, isLost: hour >= lostAt }));
  const stopped = { state: 'stopped', lastPowerRunning: false };
  const instances = losses.map(({ isLost, name }) =>
    instance(name, 'a', { uuid: name, lastUsedAt: START_MS / 1000 - 86_400, ...(isLost && stopped) }),
  );
  const fans = ['lasting', ...losses.filter(({ isLost }) => !isLost).map(({ name }) => name)];
  const components = fans.map((name) => ({ kind: 'fan', name, health: 'ok' }));
  return viewsOf({ ...lxd({ instances }), switch: [{ target: 'sw1', facts: { components } }] });
}
