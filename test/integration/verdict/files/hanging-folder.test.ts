import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { disk } from '../../../../src/archive/disk.ts';
import { appendAcceptances, readState, takeAcceptances } from '../../../../src/verdict/expectations/state-file.ts';
import { clusterWith, Serving } from '../../../archive/serving.ts';
import { seed } from '../../../support/seed.ts';
import { temporaryFile } from '../../../support/temporary.ts';

const down = clusterWith({ state: 'stopped' });
const realCall = disk.call;

/** One call takes effect and times out. test/labs/cli/frozen-folder.test.ts has a real hang. */
function hangAfter(calls: number): void {
  let count = 0;
  // If an earlier test of this process has started the thread, that would end the hang.
  vi.spyOn(disk, 'resume').mockReturnValue();
  vi.spyOn(disk, 'call').mockImplementation((name, ...args) => {
    const run = () => Reflect.apply(realCall, disk, [name, ...args]);
    if (count++ !== calls) return run();
    if (!['read', 'listFolders', 'listNames'].includes(name)) run();
    disk.hang = new Error('it hangs');
    throw disk.hang;
  });
}

function recover(): void {
  vi.restoreAllMocks();
  disk.hang = undefined;
}

afterEach(recover);

const errorsOf = ({ records }: Serving) =>
  records.latest?.findings.find(({ check }) => check === 'RackwatchStateNotSaved')?.details ?? [];
const outagesOf = ({ nowMs, records }: Serving) =>
  records.entries({ fromMs: 0, toMs: nowMs }, ({ state }) => state === 'broken');

test('whichever access hangs, the past is stored once when the folder returns', async () => {
  await fc.assert(
    fc.property(fc.nat(110), (calls) => {
      const serving = new Serving().pass(4, clusterWith(), 2);
      hangAfter(calls);
      serving.pass(10, down, 2).pass(26, clusterWith(), 2);
      expect(errorsOf(serving)).toContain('cannot write the history: it hangs');
      recover();
      expect(errorsOf(serving.pass(1))).toEqual([]);
      expect(serving.restart(0).pass(0).minutesOf('p/web')).toEqual({ up: 31, down: 10 });
      expect(outagesOf(serving)).toHaveLength(1);
    }),
    { seed, numRuns: 20 },
  );
});

test('the pages go on during a hang, and show the archive again after it', () => {
  const serving = new Serving().pass(31);
  hangAfter(0);
  serving.pass(2);
  for (const url of ['/week', '/history', '/instances/p/web?range=year']) expect(serving.page(url)).toContain('<h1');
  recover();
  expect(serving.pass(1).minutesOf('p/web')).toEqual({ up: 34 });
});

test('a stop directly after a hang stores what has waited', async () => {
  const serving = new Serving().pass(1);
  hangAfter(0);
  serving.pass(20).pass(10, down);
  recover();
  await serving.evaluator.close();
  expect(readFileSync(`${serving.stateFile}.verdict`, 'utf8')).toContain('p/web');
  expect(serving.restart(0, 'KILL').pass(0, down).minutesOf('p/db')).toEqual({ up: 31 });
});

test('a hang at any point of the start replaces no file that has not been read', () => {
  for (let calls = 0; calls < 30; calls++) {
    const serving = new Serving().pass(1).pass(6, down, 2).pass(1);
    const state = readState(serving.stateFile);
    serving.records.close();
    hangAfter(calls);
    serving.restart(1, 'KILL').pass(2);
    recover();
    expect(errorsOf(serving.pass(1))).toEqual([]);
    expect(readState(serving.stateFile).things).toEqual(expect.arrayContaining([...state.things]));
    expect(readFileSync(`${serving.stateFile}.history`, 'utf8')).toContain('p/web');
  }
});

test.each([0, 1, 2, 3, 4, 5])('an accepted thing survives a hang after %i calls', (calls) => {
  const stateFile = temporaryFile('state.json');
  const take = vi.fn();
  appendAcceptances(stateFile, [{ name: 'a' }]);
  hangAfter(calls);
  expect(() => takeAcceptances(stateFile, take)).toThrow('it hangs');
  recover();
  takeAcceptances(stateFile, take);
  expect(take.mock.calls).toEqual([[[{ name: 'a' }]]]);
});

test
  .skipIf(process.platform === 'win32')
  .each([
    ...['.verdict', '.history', '.seen', '.accepted', '.accepted-scope'],
    ...['uptime', 'incidents'].map((name) => `.archive/2026-12-21/${name}.v1.jsonl`),
  ])('a pipe as STATE%s is a finding until it is deleted, and costs no record', (suffix) => {
  const serving = new Serving();
  const pipe = serving.stateFile + suffix;
  mkdirSync(dirname(pipe), { recursive: true });
  execFileSync('mkfifo', [pipe]);
  expect(errorsOf(serving.pass(1).pass(10, down).pass(16)).join()).toContain(pipe);
  rmSync(pipe);
  expect(errorsOf(serving.pass(1))).toEqual([]);
  expect(existsSync(pipe)).toBe(!suffix.startsWith('.accepted'));
  expect(serving.restart(0).pass(0).minutesOf('p/web')).toEqual({ up: 18, down: 10 });
});
