import pino from 'pino';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { systemClock } from '../../src/engine/clock.ts';
import { SourceError } from '../../src/engine/errors.ts';
import { gauge } from '../../src/engine/metric.ts';
import { type Collector, type DescribeInput, defineSource, type TargetSpec } from '../../src/engine/source.ts';
import { type TargetFilter, TargetPool } from '../../src/engine/target-pool.ts';
import { fakeProfile } from '../support/fakes/profile.ts';

type Collect = (client: string) => Promise<undefined>;

interface FakeOptions {
  readonly name?: string;
  readonly specs?: readonly TargetSpec<string>[];
  readonly collect?: Collect;
  readonly collectors?: Readonly<Record<string, boolean>>;
  readonly scopes?: Readonly<Record<string, string>>;
}

const idle: Collect = async () => undefined;

/** A source whose clients are strings, with a record of its calls. */
function fake({ name = 'fake', specs = [], collect = idle, collectors = {}, scopes = {} }: FakeOptions) {
  const events: string[] = [];
  const collectorOf = (each: string): Collector<string, object> => ({
    name: each,
    help: '',
    metrics: [],
    ...(scopes[each] ? { scope: scopes[each] } : {}),
    collect: ({ client }) => {
      events.push(`${each} of ${client}`);
      return collect(client);
    },
  });
  const source = defineSource({
    name,
    profile: fakeProfile,
    configSchema: z.strictObject({}),
    open: () => ({ targets: () => specs, close: async () => void events.push('closed') }),
    collectors: ['things', 'disks'].map(collectorOf),
  });
  const settings = { min_age: 60_000, timeout: 60_000, stale_after: 60_000, collectors };
  return { source, settings, events };
}

type Fake = ReturnType<typeof fake>;

const io = { log: pino({ level: 'silent' }), clock: systemClock };
const spec = (name: string): TargetSpec<string> => ({ name, client: name });
const deadline = () => performance.now() + 60_000;

test('runs every collector of every target, once while its snapshot is current', async () => {
  const source = fake({ specs: [spec('a'), spec('b')] });
  const pool = new TargetPool([source], io);
  await pool.read(deadline());
  const views = await pool.read(deadline());
  expect(source.events.sort()).toEqual(['disks of a', 'disks of b', 'things of a', 'things of b']);
  expect(views.map(({ source, target, up }) => [source, target, up])).toEqual([
    ['fake', 'a', true],
    ['fake', 'b', true],
  ]);
});

test('a collector only runs on its targets, and not if it is disabled', async () => {
  const scoped = fake({
    specs: [{ ...spec('whole'), scope: 'cluster' }, spec('a')],
    scopes: { disks: 'cluster' },
  });
  const off = fake({ name: 'off', specs: [spec('b')], collectors: { disks: false } });
  await new TargetPool([scoped, off], io).read(deadline());
  expect(scoped.events.sort()).toEqual(['disks of whole', 'things of a']);
  expect(off.events).toEqual(['things of b']);
});

test.each<[Partial<TargetFilter>, string[]]>([
  [{}, ['a', 'b', 'c']],
  [{ sources: ['one'] }, ['a', 'b']],
  [{ targets: ['b', 'c'] }, ['b', 'c']],
  [{ sources: ['one', 'two'], targets: ['a'] }, ['a']],
  [{ sources: ['two'], targets: ['a'] }, []],
])('a filter selects the metrics to read and expose: %j', async (filter, expected) => {
  const [source, otherSource] = [
    fake({ name: 'one', specs: [spec('a'), spec('b')] }),
    fake({ name: 'two', specs: [spec('c')] }),
  ];
  const pool = new TargetPool([source, otherSource], io);
  const views = await pool.read(deadline(), { sources: [], targets: [], ...filter });
  expect(views.map((view) => view.target)).toEqual(expected);
  expect(new Set([...source.events, ...otherSource.events].map((event) => event.slice(-1)))).toEqual(new Set(expected));
});

test('discovered targets are read in the same scrape, and removed ones are dropped', async () => {
  const specs = [spec('seed')];
  const found = spec('found');
  const source = fake({
    specs,
    collect: async (client) => {
      if (client === 'seed' && !specs.includes(found)) specs.push(found);
      return undefined;
    },
  });
  const pool = new TargetPool([source], io);
  expect((await pool.read(deadline())).map(({ target, up }) => [target, up])).toEqual([
    ['seed', true],
    ['found', true],
  ]);
  specs.splice(0, 1);
  expect(pool.views().map((view) => view.target)).toEqual(['found']);
  specs.push(spec('seed'));
  expect(pool.views().map(({ target, up }) => [target, up])).toEqual([
    ['found', true],
    ['seed', false],
  ]);
});

test('a target that hangs or fails does not affect others', async () => {
  const hangs = fake({ name: 'hangs', specs: [spec('x')], collect: () => new Promise(() => undefined) });
  const fails = fake({
    name: 'fails',
    specs: [spec('y')],
    collect: () => Promise.reject(new SourceError('auth', 'no')),
  });
  const works = fake({ name: 'works', specs: [spec('z')] });
  const views = await new TargetPool([hangs, fails, works], io).read(performance.now() + 100);
  expect(views.map(({ source, up }) => [source, up])).toEqual([
    ['hangs', false],
    ['fails', false],
    ['works', true],
  ]);
  expect(views[1]?.errorCounts.get('things')?.get('auth')).toBe(1);
});

test('closing closes every source; if opening fails, those opened before are closed', async () => {
  const [source, otherSource] = [fake({ name: 'one' }), fake({ name: 'two' })];
  const pool = new TargetPool([source, otherSource], io);
  expect(pool.sources).toEqual(['one', 'two']);
  await pool.close();
  expect([...source.events, ...otherSource.events]).toEqual(['closed', 'closed']);

  const before = fake({ name: 'before' });
  const open = () => {
    throw new Error('no such key file');
  };
  const broken = { ...fake({}), source: { ...fake({}).source, open } };
  expect(() => new TargetPool([before, broken], io)).toThrow('no such key file');
  expect(before.events).toEqual(['closed']);
});

test('a retired pool serves pending reads before it closes', async () => {
  let answer = () => {};
  const response = new Promise<undefined>((resolve) => {
    answer = () => resolve(undefined);
  });
  const slow = fake({ specs: [spec('a')], collect: () => response });
  const pool = new TargetPool([slow], io);
  const read = pool.read(deadline());
  const retired = pool.retire(new TargetPool([], io));
  expect(slow.events).not.toContain('closed');
  answer();
  expect((await read).map(({ up }) => up)).toEqual([true]);
  await retired;
  expect(slow.events.at(-1)).toBe('closed');
});

test('the next pool keeps targets with an unchanged configuration and their snapshots', async () => {
  const [same, changed] = ['same', 'changed'].map((name) => fake({ name, specs: [spec('a')] })) as [Fake, Fake];
  const before = new TargetPool(
    [same, changed].map((entry) => ({ ...entry, fingerprint: entry.source.name })),
    io,
  );
  await before.read(deadline());
  const next = [
    { ...same, fingerprint: 'same' },
    { ...changed, fingerprint: 'new' },
  ];
  const after = new TargetPool(next, io, before);
  await before.retire(after);
  expect([same.events.includes('closed'), changed.events.includes('closed')]).toEqual([false, true]);
  expect(after.views().map(({ lastCycle }) => lastCycle !== undefined)).toEqual([true, false]);

  const open = () => {
    throw new Error('no such key file');
  };
  const broken = { ...changed, source: { ...changed.source, open } };
  expect(() => new TargetPool([...next.slice(0, 1), broken], io, after)).toThrow('no such key file');
  expect(same.events).not.toContain('closed');
  await after.close();
  expect(same.events).toContain('closed');
});

test('a collector that describes the failure is exposed, but does not prove that the target is up', async () => {
  const up = gauge('fake_up', { help: 'Whether it answers.' });
  const silent = defineSource({
    name: 'fake',
    profile: fakeProfile,
    configSchema: z.strictObject({}),
    open: () => {
      const specs = [spec('a')];
      return { targets: () => specs, close: async () => undefined };
    },
    collectors: [
      {
        name: 'availability',
        help: '',
        metrics: [up],
        provesReachable: false,
        collect: async ({ emit }) => {
          emit(up, {}, 0);
          return undefined;
        },
      },
      {
        name: 'things',
        help: '',
        metrics: [],
        collect: async () => {
          throw new SourceError('connect', 'no answer');
        },
      },
    ],
  });
  const settings = { min_age: 0, timeout: 60_000, stale_after: 60_000, collectors: {} };
  const pool = new TargetPool([{ source: silent, settings }], io);
  const [view] = await pool.read(deadline());
  expect(view?.up).toBe(false);
  expect(view?.snapshot?.texts.map((families) => [...families.keys()])).toEqual([['fake_up']]);
  const alone = new TargetPool([{ source: silent, settings: { ...settings, collectors: { things: false } } }], io);
  expect((await alone.read(deadline()))[0]?.up).toBe(true);
});

test('only working targets are described, and those without a description are omitted', async () => {
  const describedClients: string[] = [];
  const open = fake({
    specs: [spec('talks'), spec('fails'), spec('down')],
    collect: async (client) => {
      if (client === 'down') throw new SourceError('connect', 'no answer');
      return undefined;
    },
  });
  const describe = async ({ client }: DescribeInput<string>) => {
    describedClients.push(client);
    if (client === 'fails') throw new SourceError('protocol', 'garbage');
    return { version: '1.2', clockOffsetSeconds: 3 };
  };
  const pool = new TargetPool(
    [{ ...open, source: { ...open.source, describe } }, fake({ name: 'mute', specs: [spec('x')] })],
    io,
  );
  await pool.read(deadline());
  expect(await pool.describe()).toEqual([{ source: 'fake', target: 'talks', version: '1.2', clockOffsetSeconds: 3 }]);
  expect(describedClients).toEqual(['talks', 'fails']);
});

test('collectors get the configured names of members', async () => {
  const configuredMembers: unknown[] = [];
  const { settings, source } = fake({ specs: [spec('a')] });
  const collectors = source.collectors.slice(0, 1).map((collector) => ({
    ...collector,
    collect: async ({ config }: { config: unknown }) => {
      configuredMembers.push((config as { members: unknown }).members);
      return undefined;
    },
  }));
  const members = new Map([['node1', 'abydos']]);
  await new TargetPool([{ source: { ...source, collectors }, settings, members }], io).read(deadline());
  await new TargetPool([{ source: { ...source, collectors }, settings }], io).read(deadline());
  expect(configuredMembers).toEqual([members, new Map()]);
});

test('a limited target waits for a slot, and releases it even if its collectors fail', async () => {
  const events: string[] = [];
  let freeSlot = () => {};
  const turn = new Promise<void>((resolve) => {
    freeSlot = resolve;
  });
  const admit = async () => {
    events.push('asks');
    await turn;
    return () => void events.push('leaves');
  };
  const collect = async () => {
    events.push('collects');
    throw new SourceError('unavailable', 'no');
  };
  const pool = new TargetPool(
    [fake({ specs: [{ ...spec('a'), acquireSlot: admit }], collect, collectors: { disks: false } })],
    io,
  );
  const reading = pool.read(deadline());
  await Promise.resolve();
  expect(events).toEqual(['asks']);
  freeSlot();
  await reading;
  expect(events).toEqual(['asks', 'collects', 'leaves']);
});
