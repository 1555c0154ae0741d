import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { HOUR_MS } from '../../src/engine/units.ts';
import { readState } from '../../src/verdict/expectations/state-file.ts';
import { findingsOf } from '../../src/verdict/incidents/verdict.ts';
import { temporaryFolder } from '../support/temporary.ts';
import { start } from '../verdict/assessing.ts';
import { RECORDED_HOURS, START_MS, viewsAt } from './forgotten.ts';
import { pathOf } from './releases.ts';

function setHour(hour: number): void {
  vi.setSystemTime(START_MS + hour * HOUR_MS);
  onTestFinished(() => void vi.useRealTimers());
}

test.each([
  [25, ['p/old', 'p/new']],
  [26, ['p/new']],
  [52, []],
])('opened at hour %i, the state of 0.9.0 has the unexplained stops %j', (hour, names) => {
  setHour(hour);
  const { things } = readState(pathOf('22dbd9e', 'forgotten/state.json'));
  expect(things.filter(({ kind }) => kind === 'unexplained_stop').map(({ name }) => name)).toEqual(names);
});

test('what 0.9.0 has forgotten stays forgotten, and what it still reports no longer expires', async () => {
  const folder = temporaryFolder();
  cpSync(pathOf('22dbd9e', 'forgotten'), folder, { recursive: true });
  for (const hour of [RECORDED_HOURS + 0.01, 60, 600]) {
    setHour(hour);
    const evaluator = start(join(folder, 'state.json'));
    const { verdict } = evaluator.update(viewsAt(hour), START_MS + hour * HOUR_MS);
    expect(findingsOf(verdict).map(({ key, state }) => `${state} ${key}`)).toEqual([
      'degraded ExpectedMissing missing.switch.sw1.fan.new',
      'broken InstanceStopUnexplained instance.p.new',
    ]);
    await evaluator.close();
  }
});
