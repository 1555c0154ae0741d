import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { App } from '../../src/app.ts';
import { parseConfig } from '../../src/config/problems.ts';
import { configSchema } from '../../src/config/schema.ts';
import { defineSource } from '../../src/engine/source.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { findingsOf } from '../../src/verdict/incidents/verdict.ts';
import { createClock } from '../demo/manual-clock.ts';
import { fakeProfile } from '../support/fakes/profile.ts';

/** Exhausted memory is a fault after three minutes. */
const facts = { memoryWithoutCache: [{ project: 'web', name: 'www1', bytes: 100, totalBytes: 100 }] };

const targets = [{ name: 'm1', client: '' }];

const sources = [
  defineSource<z.ZodObject, string, typeof facts>({
    name: 'lxd',
    profile: fakeProfile,
    configSchema: z.strictObject({}),
    open: () => ({ targets: () => targets, close: async () => undefined }),
    collectors: [{ name: 'memory', help: 'Memory.', metrics: [], collect: async () => facts }],
  }),
];

test.each([0, -7_200_000, -70_000, 70_000, 7_200_000])(
  'steps of the clock by %d ms change no delay and no age',
  async (stepMs) => {
    const clock = createClock();
    const config = parseConfig(configSchema(sources, []), 'sources: { lxd: {} }', 'test');
    const app = new App({ clock, config, sources, insights: [], log: createLogger('silent') });
    onTestFinished(() => app.close());
    const minutesSince = (atMs = 0) => (clock.now() - atMs) / 60_000;
    for (let minute = 0; minute < 5; minute++) {
      clock.advance(60_000);
      clock.step(stepMs);
      await app.scrape(app.deadline());
      const finding = findingsOf(app.verdict()).find(({ check }) => check === 'InstanceMemoryExhausted');
      expect([minutesSince(finding?.sinceMs), finding?.isUnconfirmed ?? false]).toEqual([minute, minute < 3]);
    }
    const { history } = app.evaluator.records;
    expect(history.entries.map(({ fromMs }) => minutesSince(fromMs))).toEqual([4]);
    expect(minutesSince(history.of('cluster').at(-1)?.fromMs)).toBe(1);
  },
);
