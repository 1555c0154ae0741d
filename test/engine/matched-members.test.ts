import pino from 'pino';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { systemClock } from '../../src/engine/clock.ts';
import { defineSource } from '../../src/engine/source.ts';
import { TargetPool } from '../../src/engine/target-pool.ts';
import { fakeProfile } from '../support/fakes/profile.ts';

test('a source is read again at once with matched hosts, keeps them, and prefers the configuration', async () => {
  const seen: object[] = [];
  const specs = [{ name: 'a', client: 'a' }];
  const source = defineSource({
    name: 'fake',
    profile: fakeProfile,
    configSchema: z.strictObject({}),
    open: () => ({ targets: () => specs, close: async () => undefined }),
    collectors: [
      {
        name: 'hosts',
        help: '',
        metrics: [],
        collect: async ({ config }) => void seen.push(Object.fromEntries(config.members)),
      },
    ],
  });
  const settings = { min_age: 60_000, timeout: 60_000, stale_after: 60_000, collectors: {} };
  let matches: Record<string, string> = { x: 'm1', y: 'm2' };
  const pool = new TargetPool([{ source, settings, members: new Map([['y', 'm3']]) }], {
    log: pino({ level: 'silent' }),
    clock: systemClock,
    derive: () => new Map([['fake', { members: new Map(Object.entries(matches)) }]]),
  });
  const read = () => pool.read(performance.now() + 60_000);
  await read();
  await read();
  matches = { z: 'm2' };
  await read();
  expect(seen).toEqual([{ y: 'm3' }, { x: 'm1', y: 'm3' }, { x: 'm1', y: 'm3', z: 'm2' }]);
});
