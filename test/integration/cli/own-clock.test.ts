import pino from 'pino';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { z } from 'zod';
import { App } from '../../../src/app.ts';
import { readOnOwnClock } from '../../../src/cli/own-clock.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { SourceError } from '../../../src/engine/errors.ts';
import { type AnySource, defineSource } from '../../../src/engine/source.ts';
import { renderLive } from '../../../src/ui/render.tsx';
import { views } from '../../../src/ui/routes.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { fakeProfile } from '../../support/fakes/profile.ts';
import { textOf } from '../../ui/render.ts';

const MINUTE = 60_000;
let stopping: AbortController;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance', 'Date'] });
  stopping = new AbortController();
});
afterEach(() => {
  stopping.abort();
  vi.useRealTimers();
});

/** Starts the clock for two sources with one target each. Another target can only be probed. */
async function start(top = '', settings = '{}') {
  const reads: Record<string, number> = { a: 0, b: 0, probed: 0 };
  const silent = new Set<string>();
  const sourceOf = (name: string): AnySource => {
    const [targets, probed] = [[{ name, client: name }], { name: 'probed', client: 'probed' }];
    const collect = async ({ client }: { readonly client: string }) => {
      reads[client] = (reads[client] ?? 0) + 1;
      if (silent.has(client)) throw new SourceError('connect', 'refused');
      return {};
    };
    return defineSource<z.ZodObject, string, object>({
      name,
      profile: { ...fakeProfile, healthyTexts: { storage: 'Fine.' }, unreachableAlert: () => 'CephSilent' },
      configSchema: z.strictObject({}),
      open: () => ({ targets: () => targets, probe: () => probed, close: async () => undefined }),
      collectors: [{ name: 'things', help: '', metrics: [], collect }],
    });
  };
  const sources = [sourceOf('a'), sourceOf('b')];
  const config = parseConfig(configSchema(sources), `${top}\nsources: { a: ${settings}, b: ${settings} }`, 'test');
  const app = new App({ config, sources, insights: [], log: pino({ level: 'silent' }) });
  void readOnOwnClock(app, stopping.signal);
  await vi.advanceTimersByTimeAsync(0);
  const scrape = async (everyMs: number, times: number, names: readonly string[] = []) => {
    for (let time = 0; time < times; time++) {
      await vi.advanceTimersByTimeAsync(everyMs);
      await app.scrape(app.deadline(), { sources: names, targets: [] });
    }
  };
  const resetReads = () => Object.assign(reads, { a: 0, b: 0 });
  return { app, reads, silent, scrape, resetReads };
}

test('without scrapes, reads at once and then every 15 s, but probes nothing', async () => {
  const { app, reads } = await start();
  expect([reads, app.verdict().state]).toEqual([{ a: 1, b: 1, probed: 0 }, 'ok']);
  await app.probe('a', 'probed', 'default', app.deadline());
  await vi.advanceTimersByTimeAsync(10 * MINUTE);
  expect([reads, app.verdict().state]).toEqual([{ a: 41, b: 41, probed: 1 }, 'ok']);
});

test('the history has a fault that nobody has looked at', async () => {
  const { app, silent } = await start();
  silent.add('a');
  await vi.advanceTimersByTimeAsync(MINUTE);
  silent.clear();
  await vi.advanceTimersByTimeAsync(MINUTE);
  expect(app.evaluator.records.history.of('cluster').map(({ state }) => state)).toEqual(['ok', 'unknown', 'ok']);
});

test.each([
  [5, ''],
  [15, ''],
  [30, 'read_interval: 30s'],
])('adds no read to scrapes every %i s with "%s"', async (seconds, top) => {
  const { reads, resetReads, scrape } = await start(top);
  await scrape(seconds * 1000, 2);
  resetReads();
  await scrape(seconds * 1000 + 300, 60);
  expect(reads).toMatchObject({ a: 60, b: 60 });
});

test.each([20, 90, 170])('two scrapes by hand, %i s apart, do not stop the reads', async (seconds) => {
  const { app, scrape } = await start();
  await scrape(seconds * 1000, 2);
  for (let second = 0; second < 200; second++) {
    await vi.advanceTimersByTimeAsync(1000);
    expect(Math.max(...app.views().map(({ ageSeconds = Number.NaN }) => ageSeconds))).toBeLessThan(32);
  }
});

test('reads the sources that the scrapes leave out', async () => {
  const { reads, resetReads, scrape } = await start();
  await scrape(10_000, 3, ['a']);
  resetReads();
  await scrape(10_000, 30, ['a']);
  expect(reads).toMatchObject({ a: 30, b: 20 });
});

test('takes over within 45 s when scrapes every 15 s stop, also after an earlier outage', async () => {
  const { reads, resetReads, scrape } = await start();
  for (let outage = 0; outage < 2; outage++) {
    await scrape(15_000, 2);
    resetReads();
    await vi.advanceTimersByTimeAsync(45_000);
    expect(reads.a).toBeGreaterThan(0);
    await vi.advanceTimersByTimeAsync(10 * MINUTE);
  }
});

test.each([
  [120, '{}'],
  [300, '{}'],
  [1, '{ stale_after: 12s }'],
])('no data expires after scrapes every %i s with %s', async (seconds, settings) => {
  const { app, scrape } = await start('', settings);
  await scrape(seconds * 1000, 3);
  for (let second = 0; second < 400; second++) {
    await vi.advanceTimersByTimeAsync(1000);
    expect(app.views().every(({ snapshot }) => snapshot)).toBe(true);
  }
});

test('a preflight does not suspend the reads', async () => {
  const { app, reads } = await start();
  await app.read(app.deadline());
  await vi.advanceTimersByTimeAsync(15_000);
  expect(reads.a).toBe(2);
});

test('follows read_interval and min_age, and stops with the server', async () => {
  const { reads } = await start('read_interval: 10s', '{ min_age: 20s }');
  await vi.advanceTimersByTimeAsync(MINUTE);
  stopping.abort();
  await vi.advanceTimersByTimeAsync(MINUTE);
  expect(reads.a).toBe(4);
});

test('follows a shorter read_interval within five seconds of a reload', async () => {
  const { app, reads } = await start('read_interval: 40s');
  vi.spyOn(app, 'config', 'get').mockReturnValue({ ...app.config, read_interval: 2000 });
  await vi.advanceTimersByTimeAsync(5000);
  expect(reads.a).toBe(2);
});

test('with read_interval: false, a system that was not asked is not reported as silent', async () => {
  const { app, reads, scrape, silent } = await start('read_interval: false');
  const texts = () => [...new Set(findingsOf(app.verdict()).map(({ text }) => text.replace(/.* has/, 'has')))];
  await vi.advanceTimersByTimeAsync(MINUTE);
  expect([reads.a, texts()]).toEqual([0, ['has not been read yet']]);
  silent.add('b');
  await scrape(0, 1);
  await vi.advanceTimersByTimeAsync(1.5 * MINUTE);
  const show = (path: '/' | '/monitoring') =>
    textOf(
      renderLive(
        { app, path: '', query: new URLSearchParams(), params: {}, nowMs: Date.now(), monitoring: {} },
        views[path],
      ),
    );
  expect(show('/')).toContain('read 1 min ago');
  expect(show('/monitoring')).toContain('The web UI only updates when rackwatch is scraped');
  await vi.advanceTimersByTimeAsync(2 * MINUTE);
  expect([app.verdict().state, texts()]).toEqual(['unknown', ['has not been read recently']]);
  expect(show('/')).toMatch(/^This page shows data from 3 min ago\. Nothing has been read since\. Last known: /);
  expect(show('/monitoring')).toContain('none down');
  expect(show('/monitoring').replace(/.*Targets/, '')).not.toMatch(/not answer| up /);
  expect(app.facts().reachability({ source: 'b' })).toEqual([]);
});

test.each(['0s', '500ms', 'true', 'soon'])('rejects read_interval: %s', async (value) => {
  await expect(start(`read_interval: ${value}`)).rejects.toThrow(/read_interval/);
});
