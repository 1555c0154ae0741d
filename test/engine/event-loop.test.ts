import { expect, test } from 'vitest';
import { yieldIfNeeded } from '../../src/engine/event-loop.ts';

/** Counts the turns of the event loop until `stop`. */
function countTurns() {
  const tick = () => {
    turns.count++;
    next = setImmediate(tick);
  };
  let next = setImmediate(tick);
  const turns = { count: 0, stop: () => clearImmediate(next) };
  return turns;
}

test('a long loop yields to the event loop, and mostly continues at once', async () => {
  const turns = countTurns();
  let [steps, waits] = [0, 0];
  for (; turns.count < 5; steps++) {
    const turn = yieldIfNeeded();
    if (turn) waits++;
    await turn;
  }
  turns.stop();
  expect(waits).toBeGreaterThanOrEqual(4);
  expect(steps).toBeGreaterThan(waits * 2);
});

test('several long loops take turns', async () => {
  const turns = countTurns();
  const resumed = new Map<number, number>();
  const slices = [0, 0, 0, 0, 0, 0];
  await Promise.all(
    [...slices.keys()].map(async (loop) => {
      while (slices.some((count) => count < 3)) {
        const turn = yieldIfNeeded();
        if (!turn) continue;
        await turn;
        slices[loop] = (slices[loop] as number) + 1;
        resumed.set(turns.count, (resumed.get(turns.count) ?? 0) + 1);
      }
    }),
  );
  turns.stop();
  // The order of counter and pacer can change within a turn, but all six must not run in the same one.
  expect(Math.max(...resumed.values())).toBeLessThanOrEqual(2);
  expect(Math.max(...slices) - Math.min(...slices)).toBeLessThanOrEqual(2);
});
