import { existsSync, readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { disk } from '../../../src/archive/disk.ts';
import { Journals } from '../../../src/archive/journals.ts';
import { archiveLimits } from '../../../src/archive/week-folders.ts';
import { WEEK_MS } from '../../../src/engine/units.ts';
import { weeklyDigest } from '../../../src/report/digest.ts';
import { weekAt } from '../../../src/report/weeks.ts';
import { clusterWith, Serving } from '../../archive/serving.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { instance } from '../../verdict/small-cluster.ts';

/** Root can read any file, so this fails the calls that open it. Replacing and deleting still work. */
function deny(path: string): () => void {
  const { call } = disk;
  const spy = vi.spyOn(disk, 'call').mockImplementation((name, ...args) => {
    const target = String(args[0]);
    const isOpened = ['read', 'append', 'listFolders'].includes(name) && target.startsWith(path);
    if (isOpened || (name === 'assertReadable' && path.startsWith(target)))
      throw Object.assign(new Error(`EACCES: permission denied, open '${path}'`), { code: 'EACCES' });
    return Reflect.apply(call, disk, [name, ...args]);
  });
  onTestFinished(() => spy.mockRestore());
  return () => spy.mockRestore();
}

const renamed = clusterWith({}, { instances: [instance('blog', 'a', { uuid: 'web' })] });

test.each(['', '/2026-12-21', '/2026-12-21/uptime.v1.jsonl', '/open.v1.jsonl', '/instances.v1.jsonl'])(
  'while STATE.archive%s cannot be read, that is a fault, and afterwards nothing is missing',
  (path) => {
    const serving = new Serving().pass(25).restart(5, 'KILL');
    const folder = `${serving.stateFile}.archive`;
    const file = folder + (path.endsWith('.jsonl') ? path : '/2026-12-21/uptime.v1.jsonl');
    const stored = readFileSync(file, 'utf8');
    const allow = deny(folder + path);
    serving.pass(20, renamed).minutesOf('p/blog');
    expect(serving.records.failures.messages.join()).toContain('EACCES');
    expect(serving.records.latest?.verdict.state).not.toBe('ok');
    expect(readFileSync(file, 'utf8')).toBe(stored);
    allow();
    expect(serving.pass(2, renamed).records.failures.messages).toEqual([]);
    expect(serving.minutesOf('p/blog')).toEqual({ up: 47 });
  },
);

test('the weekly report waits for a file that cannot be read', () => {
  const serving = new Serving().pass(20);
  const digest = () => weeklyDigest(serving.pass(1).records, weekAt(serving.nowMs));
  const allow = deny(`${serving.stateFile}.archive/2026-12-21/uptime.v1.jsonl`);
  expect(digest).toThrow('cannot be read');
  allow();
  expect(digest()).toBeDefined();
});

test.each([{ weeks: 2 }, { bytes: 100 }])('the limit %o deletes no week with a file that cannot be read', (limits) => {
  const stateFile = temporaryFile('state');
  const { lasting } = new Journals(stateFile, () => undefined, { ...archiveLimits, ...limits });
  const add = (week: number) =>
    lasting.append('a', Date.UTC(2026, 11, 21) + week * WEEK_MS, () => [{ text: 'x'.repeat(20) }]);
  add(0);
  const file = `${stateFile}.archive/2026-12-21/a.v1.jsonl`;
  const allow = deny(file);
  for (const week of [1, 2, 3]) add(week);
  expect(existsSync(file)).toBe(true);
  expect(() => lasting.folders.retryReads()).toThrow('EACCES');
  allow();
  add(4);
  expect(existsSync(file)).toBe(false);
});
