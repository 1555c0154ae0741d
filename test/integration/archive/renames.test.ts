import { describe, expect, test } from 'vitest';
import { Serving } from '../../archive/serving.ts';
import { rowsOf } from '../../ui/render.ts';
import { instance, lxd } from '../../verdict/small-cluster.ts';

/** @param uuids by name. The UUID is also the memory usage, so a graph shows whose it is. */
const cluster = (uuids: Readonly<Record<string, number>>, more = {}) =>
  lxd({
    instances: Object.entries(uuids).map(([name, uuid]) => instance(name, 'a', { uuid: String(uuid), ...more })),
    instanceUsage: Object.entries(uuids).map(([name, memoryBytes]) => ({ project: 'p', name, memoryBytes })),
  });

/** The hourly values, and the minutes of uptime. */
function pastOf(serving: Serving, name: string) {
  const values = serving.records.trace('instanceMemory', `p/${name}`, 'week', serving.nowMs)?.values ?? [];
  return [[...values].filter(Number.isFinite), serving.minutesOf(`p/${name}`)['up']];
}

describe.each([
  ['while rackwatch runs', (serving: Serving) => serving],
  ['while it is stopped', (serving: Serving) => serving.restart(0)],
  ['after it has crashed', (serving: Serving) => serving.restart(0, 'KILL')],
])('a rename %s', (_, interrupt) => {
  /** Each state lasts 70 minutes, so the renames are within a row. */
  function replay(first: Record<string, number>, ...later: Record<string, number>[]): Serving {
    const serving = new Serving().pass(70, cluster(first), 2);
    for (const uuids of later) {
      interrupt(serving).nowMs += 1;
      serving.read(cluster(uuids)).nowMs -= 1;
      serving.pass(70, cluster(uuids), 2);
    }
    return serving;
  }

  function expectPasts(serving: Serving, pasts: Record<string, [values: number[], minutes: number]>): void {
    for (const current of [() => serving, () => serving.restart(0).pass(0, lxd())]) {
      current();
      for (const [name, [values, minutes]] of Object.entries(pasts))
        expect(pastOf(serving, name), name).toEqual([values, expect.closeTo(minutes, 2)]);
    }
  }

  test('keeps the past, and a new instance with the old name has none', () =>
    expectPasts(replay({ web: 1 }, { blog: 1, web: 2 }), { blog: [[1, 1, 1], 140], web: [[2, 2], 70] }));

  test('is followed through a swap and a further rename', () =>
    expectPasts(replay({ web: 1, db: 2 }, { db: 1, web: 2 }, { blog: 1, web: 2 }), {
      blog: [[1, 1, 1, 1], 210],
      web: [[2, 2, 2, 2], 210],
    }));

  test('does not mix with the past of a deleted instance of the new name', () =>
    expectPasts(replay({ web: 1, next: 2 }, { web: 2 }), { web: [[2, 2, 2], 140] }));

  test('is not assumed for an imported backup, or an instance that is created again', () =>
    expectPasts(replay({ web: 1, db: 2 }, { web: 1, backup: 1, db: 3 }, { web: 1, db: 3 }), {
      web: [[1, 1, 1, 1], 210],
      db: [[2, expect.any(Number), 3, 3], 210],
    }));
});

test('a slow move, which lists both names for a while, is a rename', () => {
  const serving = new Serving().pass(70, cluster({ web: 1 })).pass(5, cluster({ web: 1, blog: 1 }));
  expect(pastOf(serving.pass(5, cluster({ blog: 1 })), 'blog')).toEqual([[1, 1], 80]);
});

test('the last hour and the outages follow a rename', () => {
  const serving = new Serving()
    .pass(70, cluster({ web: 1 }))
    .pass(5, cluster({ web: 1 }, { state: 'stopped' }))
    .pass(5, cluster({ web: 1 }))
    .pass(5, cluster({ blog: 1, web: 2 }));
  const lastHour = serving.records.trace('instanceMemory', 'p/blog', 'hour', serving.nowMs)?.values;
  expect(lastHour?.[0]).toBe(1);
  expect([serving.minutesOf('p/blog'), serving.minutesOf('p/web')]).toEqual([{ up: 80, down: 5 }, { up: 4 }]);
  const outagesOf = (name: string) => rowsOf(serving.page(`/instances/p/${name}`), 'Uptime and outages');
  expect([outagesOf('blog').length, outagesOf('web').length]).toEqual([1, 0]);
});
