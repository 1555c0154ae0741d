import { writeFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { type Holder, StateLock } from '../../../src/verdict/store/state-lock.ts';
import { clusterWith, Serving } from '../../archive/serving.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start } from '../assessing.ts';
import { listStateFolder } from '../watched-rack.ts';

afterEach(() => void vi.restoreAllMocks());

/** All containers have the same pid, and cannot see each other. */
const container = (startedAtMs: number): Holder => ({ id: `${startedAtMs}`, host: 'h', pid: 1, startedAtMs });

function holds(lock: StateLock): boolean {
  lock.check();
  lock.renew();
  return !lock.other;
}

function twoContainers() {
  const file = temporaryFile('state.json');
  return { file, first: new StateLock(file, container(1)), second: new StateLock(file, container(2)) };
}

test('a restarted container does not wait for the lock of the killed one', () => {
  const { first, second } = twoContainers();
  expect([first, second, second].map(holds)).toEqual([true, true, true]);
});

test('a damaged file is no lock', () => {
  const { file, first } = twoContainers();
  writeFileSync(`${file}.lock`, '{"cut');
  expect(holds(first)).toBe(true);
});

test('the older of two containers has the lock as long as it renews it', () => {
  const { first, second } = twoContainers();
  const uptime = vi.spyOn(process, 'uptime').mockReturnValue(0);
  for (const lock of [first, second]) holds(lock);
  for (let seconds = 0; seconds <= 900; seconds += 300) {
    uptime.mockReturnValue(seconds);
    expect([first, second].map(holds)).toEqual([true, false]);
  }
  uptime.mockReturnValue(1250);
  expect(holds(second)).toBe(false);
  uptime.mockReturnValue(1270);
  expect(holds(second)).toBe(true);
});

test('a container that stops hands the lock over at once', () => {
  const { first, second } = twoContainers();
  expect([first, second, first, second].map(holds).at(-1)).toBe(false);
  first.release();
  expect(holds(second)).toBe(true);
});

test('two processes show one outage of ten minutes, also after the second has taken over', async () => {
  const first = new Serving().pass(0);
  const second = new Serving();
  let other: Holder | undefined = container(1);
  vi.spyOn(StateLock.prototype, 'check').mockImplementation(function (this: StateLock) {
    this.other = other;
  });
  second.evaluator = start(first.stateFile);
  second.nowMs += 7000;
  for (let minute = 0; minute < 20; minute++) {
    const cluster = clusterWith(minute >= 3 && minute < 13 ? { state: 'stopped' } : {});
    other = undefined;
    first.pass(1, cluster);
    const files = listStateFolder(first.stateFile);
    other = container(1);
    second.pass(1, cluster);
    expect(listStateFolder(first.stateFile)).toEqual(files);
  }
  const expectOneOutage = (serving: Serving) => {
    expect(serving.minutesOf('p/web').down).toBe(10);
    expect(serving.records.entries({ fromMs: 0, toMs: serving.nowMs })).toHaveLength(1);
  };
  expectOneOutage(first);
  expectOneOutage(second);
  expect(second.page('/')).toContain('another process (pid 1 on h)');
  other = undefined;
  await first.evaluator.close();
  expectOneOutage(second.pass(5));
  expect(second.records.latest?.verdict.state).toBe('ok');
});
