import { expect, onTestFinished, test, vi } from 'vitest';
import { disk } from '../../../src/archive/disk.ts';
import { Journals } from '../../../src/archive/journals.ts';
import { ValueFiles } from '../../../src/archive/values.ts';
import { DAY_MS, HOUR_MS } from '../../../src/engine/units.ts';
import { rowsOf } from '../../ui/render.ts';
import { watchRack } from '../../verdict/watched-rack.ts';

/** 400,000 values, which take two turns to read. Only the first instance still exists. */
function fillArchive(stateFile: string): void {
  const ids = ['web/blog', ...Array.from({ length: 7999 }, (_, index) => `deleted/${index}`)];
  const means = ids.map((id) => [['instanceReceive', id], { value: 2 ** 30 }] as const);
  const files = new ValueFiles(new Journals(stateFile, () => undefined));
  const endMs = Math.floor(Date.now() / HOUR_MS) * HOUR_MS;
  for (let fromMs = endMs - 50 * DAY_MS; fromMs < endMs; fromMs += DAY_MS)
    files.append({ fromMs, toMs: fromMs + HOUR_MS }, means);
}

test('a page with a long range lets other work run while it reads the archive, and then has its values', async () => {
  const { scrapeUntil, server, stateFile } = await watchRack('lxd');
  await scrapeUntil(() => undefined);
  fillArchive(stateFile);
  const spy = vi.spyOn(disk, 'call');
  const countReads = () => spy.mock.calls.filter(([, file]) => String(file).includes('values-')).length;
  const readsAtTurns = new Set<number>();
  const timer = setInterval(() => readsAtTurns.add(countReads()));
  onTestFinished(() => clearInterval(timer));

  const { body } = await server.inject('/instances?range=year&q=blog');

  expect([...readsAtTurns].filter((count) => count > 0 && count < countReads())).not.toEqual([]);
  expect(body).not.toContain('Still loading');
  expect(rowsOf(body, 'Usage').join()).toMatch(/blog.*176 TiB/);
});
