import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import pino from 'pino';
import { beforeEach, expect, test } from 'vitest';
import { expectationsConfig } from '../../../src/config/expectations.ts';
import { defineFacts } from '../../../src/engine/insight.ts';
import { createLister } from '../../../src/model/inventories/things.ts';
import { Expectations } from '../../../src/verdict/expectations/expectations.ts';
import { appendAcceptances } from '../../../src/verdict/expectations/state-file.ts';
import { temporaryFile } from '../../support/temporary.ts';

interface BoxFacts {
  /** Names in the configuration of the box. */
  readonly wanted: readonly string[];
  readonly slots: readonly string[];
  readonly discs: readonly string[];
}
const boxFacts = defineFacts<BoxFacts>('box');
/** A box with slots and discs: the disc `a/1` is in the slot `a`. */
const boxes = createLister(boxFacts, ({ discs, slots, wanted = [] }) => [
  slots && {
    kind: 'slot',
    things: slots.map((name) => ({ name, member: 'm1' })),
    configured: wanted.map((name) => ({ name })),
  },
  discs && {
    kind: 'disc',
    things: discs.map((name) => ({ name, of: { kind: 'slot', name: name.split('/')[0] as string } })),
  },
]);

const HOUR = 3_600_000;
let now: number;
let file: string;
let warned: string[];
beforeEach(() => {
  now = Date.UTC(2026, 10, 30);
  file = temporaryFile('state.json');
  warned = [];
});

const log = () => pino({}, { write: (line: string) => warned.push(line) });

function start(settings: object = {}, writesStateFile = true): Expectations {
  const config = expectationsConfig.parse({ state_file: file, ...settings });
  return new Expectations({ config, writesStateFile: writesStateFile, log: log(), listers: [boxes] });
}

interface Box {
  readonly up?: boolean;
  readonly isUnread?: boolean;
  readonly facts?: Partial<BoxFacts>;
}

/** A scrape of boxes by name, and the missing things after it. */
function see(
  it: Expectations,
  observed: Readonly<Record<string, Box>>,
  sources: Record<string, string> = { box: 'x' },
) {
  const targets = Object.entries(observed).map(([target, { isUnread = false, up = true }]) => ({
    source: 'box',
    target,
    up,
    isUnread,
  }));
  const of = () =>
    Object.entries(observed).map(([target, { facts = {}, up = true }]) => ({ target, up, facts, ageSeconds: 0 }));
  it.observe({ facts: { of: of as never, reachability: () => [] }, targets, sources, nowMs: now });
  return it.missing().map(({ kind, name, source, target }) => [source, target, kind, name].filter(Boolean).join(' '));
}

function emitted(it: Expectations): Record<string, number> {
  const samples: Record<string, number> = {};
  it.emit(((metric: { name: string }, labels: object, value: number) => {
    samples[`${metric.name} ${Object.values(labels).join(' ')}`.trim()] = value;
  }) as never);
  return samples;
}

const complete = { b1: { facts: { slots: ['a', 'b'], discs: ['a/1', 'b/1'] } } };

test('a thing that disappears is missing, with its time, until it returns', () => {
  const it = start();
  expect(see(it, complete)).toEqual([]);
  now += HOUR;
  expect(see(it, { b1: { facts: { slots: ['a', 'b'], discs: ['a/1'] } } })).toEqual(['box b1 disc b/1']);
  expect(emitted(it)).toMatchObject({
    'rackwatch_expected_things box b1 disc': 2,
    'rackwatch_expected_missing box b1 disc b/1': 1,
    'rackwatch_expected_missing_timestamp_seconds box b1 disc b/1': now / 1000,
  });
  expect(see(it, complete)).toEqual([]);
  expect(emitted(it)).not.toHaveProperty('rackwatch_expected_missing box b1 disc b/1');
});

test('things that depend on a missing one are not reported separately', () => {
  const it = start();
  see(it, complete);
  expect(see(it, { b1: { facts: { slots: ['b'], discs: ['b/1'] } } })).toEqual(['box b1 slot a']);
  expect(emitted(it)).toHaveProperty('rackwatch_expected_missing box b1 slot a m1');
});

test('a silent target and an unread part are not missing, and missing things stay missing', () => {
  const it = start();
  see(it, complete);
  see(it, { b1: { facts: { slots: ['a', 'b'], discs: ['a/1'] } } });
  expect(see(it, { b1: { up: false, facts: { slots: [], discs: [] } } })).toEqual(['box b1 disc b/1']);
  expect(see(it, { b1: { facts: { slots: ['a', 'b'] } } })).toEqual(['box b1 disc b/1']);
  expect(see(it, { b1: {} })).toEqual(['box b1 disc b/1']);
});

test('a target that is no longer discovered is missing, and includes its things', () => {
  const it = start();
  see(it, { ...complete, b2: { facts: { slots: ['a'] } } });
  expect(see(it, { b2: { facts: { slots: ['a'] } } })).toEqual(['box target b1']);
  appendAcceptances(file, [{ name: 'b1' }]);
  expect(see(it, { b2: { facts: { slots: ['a'] } } })).toEqual([]);
  expect(emitted(it)).toEqual({
    rackwatch_expectations_saved: 1,
    'rackwatch_expected_things rackwatch  source': 1,
    'rackwatch_expected_things box  target': 1,
    'rackwatch_expected_things box b2 slot': 1,
  });
  // While no target of the source responds, it could not be discovered.
  const other = start({ state_file: undefined });
  see(other, { ...complete, b2: {} });
  expect(see(other, { b2: { up: false } })).toEqual([]);
});

test('a target or source that was removed from the configuration is forgotten, with what it had lost', () => {
  const it = start();
  const sources = { box: 'x', other: 'y' };
  see(it, { ...complete, b2: complete.b1 }, sources);
  const lacking = { facts: { slots: ['a', 'b'], discs: ['a/1'] } };
  expect(see(it, { b1: lacking, b2: lacking }, sources)).toEqual(['box b1 disc b/1', 'box b2 disc b/1']);
  now += HOUR;
  expect(see(it, { b2: lacking }, { box: 'changed' })).toEqual(['box b2 disc b/1']);
  expect(see(it, {}, {})).toEqual([]);
  expect([...it.things.all()]).toEqual([]);
});

test('accepting a discovered target also forgets what it had lost long before', () => {
  const it = start();
  see(it, { ...complete, b2: {} });
  see(it, { b1: { facts: { slots: ['a', 'b'], discs: ['a/1'] } }, b2: {} });
  now += HOUR;
  expect(see(it, { b2: {} })).toEqual(['box target b1']);
  appendAcceptances(file, [{ name: 'b1' }]);
  expect(see(it, { b2: {} })).toEqual([]);
});

test('things that the configuration accepts do not pile up', () => {
  const it = start({ accepted: [{ kind: 'slot' }] }, false);
  for (let round = 0; round < 8; round++) {
    now += HOUR;
    const slots = Array.from({ length: 250 }, (_, index) => `${round}-${index}`);
    expect(see(it, { b1: { facts: { slots, discs: slots.map((slot) => `${slot}/1`) } } })).toEqual([]);
  }
  expect(it.things.allMissing()).toHaveLength(2 * 1000);
});

test.each(['x', 'changed'])('a discovered target is kept until discovery is read, with the digest %s', (box) => {
  const it = start();
  see(it, { ...complete, discovery: {}, fixed: {} });
  expect(see(it, { discovery: { up: false, isUnread: true }, fixed: {} }, { box })).toEqual([]);
  const lacking = { b1: { facts: { slots: ['a', 'b'], discs: ['a/1'] } } };
  expect(see(it, { ...lacking, discovery: {}, fixed: {} }, { box })).toEqual(['box b1 disc b/1']);
});

test('a missing thing is still reported after a year, and after a restart', () => {
  const it = start();
  see(it, complete);
  const lacking = { b1: { facts: { slots: ['a', 'b'], discs: ['a/1'] } } };
  see(it, lacking);
  now += 365 * 24 * HOUR;
  expect(see(it, lacking)).toEqual(['box b1 disc b/1']);
  it.close();
  expect(see(start(), lacking)).toEqual(['box b1 disc b/1']);
});

test('the configuration accepts the things that it lists, and always expects things that have never existed', () => {
  const expected = [{ source: 'box', target: 'b1', kind: 'disc', name: 'c/1' }];
  const it = start({ expected, accepted: [{ kind: 'slot' }] });
  expect(see(it, complete)).toEqual(['box b1 disc c/1']);
  now += 100 * HOUR;
  expect(see(it, { b1: { facts: { slots: ['b'], discs: ['a/1', 'b/1'] } } })).toEqual(['box b1 disc c/1']);
  expect(see(it, { b1: { facts: { slots: [], discs: ['a/1', 'b/1', 'c/1'] } } })).toEqual([]);
});

test('things in the configuration of a target are missing even if they never existed', () => {
  const it = start();
  expect(see(it, { b1: { facts: { slots: ['a'], wanted: ['a', 'z'] } } })).toEqual(['box b1 slot z']);
  now += 30 * HOUR;
  expect(see(it, { b1: { facts: { slots: ['a'], wanted: ['a', 'z'] } } })).toEqual(['box b1 slot z']);
  expect(see(it, { b1: { facts: { slots: ['a', 'z'], wanted: ['a', 'z'] } } })).toEqual([]);
});

test('accepting a thing also accepts things that depend on it, by command and by configuration', () => {
  const lacking = { b1: { facts: { slots: ['b'], discs: ['b/1'] } } };
  const it = start();
  see(it, complete);
  expect(see(it, lacking)).toEqual(['box b1 slot a']);
  appendAcceptances(file, [{ source: 'box', target: 'b1', kind: 'slot', name: 'a' }]);
  expect(see(it, lacking)).toEqual([]);
  expect(see(it, { b1: { facts: { slots: ['b'], discs: [] } } })).toEqual(['box b1 disc b/1']);
  const other = start({ state_file: undefined, accepted: [{ kind: 'slot', name: 'a' }] });
  see(other, complete);
  expect(see(other, lacking)).toEqual([]);
  expect(emitted(other)).toHaveProperty('rackwatch_expected_things box b1 slot', 1);
});

test('rejects an entry that would accept everything', () => {
  expect(() => expectationsConfig.parse({ accepted: [{}] })).toThrow(/accept everything/);
});

test('a restart keeps known and missing things with their times, without the accepted ones', () => {
  const first = start();
  see(first, complete);
  see(first, { b1: { facts: { slots: ['a', 'b'], discs: ['a/1'] } } });
  const since = now;
  first.close();
  now += HOUR;
  const second = start();
  expect(second.missing()).toMatchObject([{ name: 'b/1', missingSinceMs: since }]);
  expect(see(second, { b1: { facts: { slots: ['a'], discs: ['a/1'] } } })).toEqual(['box b1 slot b']);
  appendAcceptances(file, [{ kind: 'slot', name: 'b' }]);
  // The slot no longer explains the disc, which is now missing itself.
  expect(see(second, { b1: { facts: { slots: ['a'], discs: ['a/1'] } } })).toEqual(['box b1 disc b/1']);
  expect(existsSync(`${file}.accept`)).toBe(false);
  second.close();
  expect(
    start()
      .missing()
      .map(({ name }) => name),
  ).toEqual(['b/1']);
});

test('a reload with another state file writes the whole state to it, even if nothing changes', () => {
  const it = start();
  see(it, complete);
  it.close();
  const newFile = temporaryFile('moved.json');
  it.configure(expectationsConfig.parse({ state_file: newFile }));
  see(it, complete);
  it.close();
  expect(JSON.parse(readFileSync(newFile, 'utf8'))).toEqual(JSON.parse(readFileSync(file, 'utf8')));
});

test('a thing without data is not missing, also after the whole target was missing', () => {
  let unread: readonly string[] | 'others' = [];
  const listers = [
    createLister(boxFacts, ({ slots = [] }) => [{ kind: 'slot', things: slots.map((name) => ({ name })), unread }]),
  ];
  const it = new Expectations({ config: expectationsConfig.parse({}), writesStateFile: false, log: log(), listers });
  expect(see(it, { b1: { facts: { slots: ['a', 'b'] } } })).toEqual([]);
  expect(see(it, { b1: { facts: { slots: [] } } })).toEqual(['box b1 slot a', 'box b1 slot b']);
  unread = ['b'];
  expect(see(it, { b1: { facts: { slots: ['a'] } } })).toEqual([]);
  unread = [];
  expect(see(it, { b1: { facts: { slots: ['a'] } } })).toEqual(['box b1 slot b']);
  unread = 'others';
  expect(see(it, { b1: { facts: { slots: [] } } })).toEqual([]);
});

test('a source gets its saved data after a restart, and none of it is missing', () => {
  const recalled = new Set<string>();
  const listers = [
    createLister(boxFacts, ({ slots = [] }) => [
      { kind: 'full_slot', things: slots.map((name) => ({ name })), unread: ['a', 'b'], restoredNames: recalled },
    ]),
  ];
  const startBoth = () =>
    new Expectations({
      config: expectationsConfig.parse({ state_file: file }),
      writesStateFile: true,
      log: log(),
      listers,
    });
  const first = startBoth();
  see(first, { b1: { facts: { slots: ['a', 'b'] } }, b2: { facts: { slots: ['c'] } } });
  first.close();
  recalled.clear();
  expect(see(startBoth(), { b1: { facts: { slots: ['a'] } } })).not.toContain('box b1 full_slot b');
  expect([...recalled]).toEqual(['a', 'b']);
});

test('a missing, damaged or foreign state file is reported, and the memory starts empty', () => {
  for (const text of [
    '{',
    '[]',
    '{"version":2,"sources":{},"things":[]}',
    '{"version":1,"sources":{},"things":[{}]}',
  ]) {
    writeFileSync(file, text);
    warned = [];
    const it = start();
    expect(warned.join()).toContain(file);
    expect(see(it, complete)).toEqual([]);
    it.close();
    expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({ version: 1 });
  }
});

test('a file that cannot be written is reported by a metric and once in the log', () => {
  const it = start({ state_file: join(file, 'no', 'folder') });
  see(it, complete);
  it.close();
  see(it, { b1: { facts: { slots: ['a', 'b', 'c'], discs: [] } } });
  it.close();
  expect(emitted(it)).toMatchObject({ rackwatch_expectations_saved: 0 });
  expect(warned.filter((line) => line.includes('cannot write'))).toHaveLength(1);
});

test('a command that reads once does not change the state file', () => {
  const first = start();
  see(first, complete);
  first.close();
  const before = readFileSync(file, 'utf8');
  appendAcceptances(file, [{ kind: 'disc' }]);
  const reader = start({}, false);
  expect(see(reader, { b1: { facts: { slots: ['a'], discs: ['a/1'] } } })).toEqual(['box b1 slot b']);
  reader.close();
  expect(readFileSync(file, 'utf8')).toBe(before);
  expect(existsSync(`${file}.accept`)).toBe(true);
});

test('ignores invalid lines among the acceptances', () => {
  const it = start();
  see(it, complete);
  const lacking = { b1: { facts: { slots: ['a', 'b'], discs: [] } } };
  expect(see(it, lacking)).toHaveLength(2);
  writeFileSync(`${file}.accept`, 'x\n{"name":7}\n{"name":"a/1"}\n');
  expect(see(it, lacking)).toEqual(['box b1 disc b/1']);
});

test('renames an invalid state file, except in commands that only read', () => {
  writeFileSync(file, '{"version":2}');
  start({}, false);
  expect(readdirSync(dirname(file))).toEqual(['state.json']);
  const it = start();
  see(it, complete);
  it.close();
  const [renamed = ''] = readdirSync(dirname(file)).filter((name) => name.startsWith('state.json.invalid-'));
  expect(readFileSync(join(dirname(file), renamed), 'utf8')).toBe('{"version":2}');
  expect(warned.join()).toContain(renamed);
  expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({ version: 1 });
});
