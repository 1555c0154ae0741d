import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { appendAcceptances, readState } from '../../../src/verdict/expectations/state-file.ts';
import { findingsOf, type Verdict } from '../../../src/verdict/incidents/verdict.ts';
import { eventually } from '../../support/eventually.ts';
import { temporaryFile, temporaryFolder } from '../../support/temporary.ts';
import { start, startReader, watch } from '../assessing.ts';
import { lxd } from '../small-cluster.ts';
import { denyReads } from './denied-reads.ts';

test('a state folder that cannot be used is one finding, until it can', async () => {
  const file = join(temporaryFolder(), 'missing', 'state.json');
  const evaluator = start(file);
  const pass = watch(evaluator);
  const { incidents, state } = pass(lxd(), 2);
  expect([state, ...incidents.map(({ title }) => title)]).toEqual([
    'degraded',
    expect.stringMatching(/^rackwatch cannot use its state folder: .*ENOENT/),
  ]);
  mkdirSync(dirname(file));
  await eventually(() => expect(pass(lxd()).state).toBe('ok'));
  await evaluator.close();
});

test.each([
  ['is larger than the limit of 32 MiB', () => ' '.repeat(33 * 2 ** 20)],
  ['is nested deeper than the limit of 32 levels', () => '['.repeat(1_000_000)],
  ['has more than the limit of 1000000 values', () => `[${'0,'.repeat(1_100_000)}0]`],
  ['has more than the limit of 100000 lines', () => ' 1\n'.repeat(200_000)],
])('a stored file that %s is refused by name', async (fault, create) => {
  const file = temporaryFile('state.json');
  for (const suffix of ['', '.accepted', '.verdict']) writeFileSync(file + suffix, create());
  expect(() => readState(file)).toThrow(fault);
  const evaluator = start(file);
  expect(watch(evaluator)(lxd(), 2).sentence).toContain(`${file}.accepted ${fault}`);
  await evaluator.close();
});

test.each(['{"cut', '{"version":2,"atMs":1,"entries":[],"spans":{}}'])(
  'files with %s are kept, and reported',
  async (text) => {
    const folder = temporaryFolder();
    const suffixes = ['', '.verdict', '.seen', '.history', '.accept', '.accepted', '.planned'];
    for (const suffix of suffixes) writeFileSync(join(folder, `state${suffix}`), text);
    const evaluator = start(join(folder, 'state'));
    expect(watch(evaluator)(lxd(), 2).sentence).toContain('it has set 7 invalid files aside');
    await evaluator.close();
    const kept = readdirSync(folder).filter((name) => name.includes('.invalid-'));
    expect(kept.map((name) => readFileSync(join(folder, name), 'utf8'))).toEqual(suffixes.map(() => text));
  },
);

const server = (...names: readonly string[]) => {
  const fans = names.map((name) => ({ name, number: name, health: 'ok', hasSpeed: true }));
  return { bmc: [{ target: 'a', facts: { powerOn: true, fans } }] };
};
const missingIn = ({ parts }: Verdict) =>
  findingsOf({ parts }).flatMap(({ subject }) => (subject.kind === 'missing' ? subject.keys.slice(-1) : []));

test('what goes missing before and while the state is unreadable is all reported once it can be read', async () => {
  const file = temporaryFile('state.json');
  const first = start(file);
  watch(first)(server('a', 'b'), 2);
  await first.close();
  const allow = denyReads((path) => path.startsWith(file));
  onTestFinished(allow);
  const pass = watch(start(file));
  pass(server('a', 'c'), 2);
  expect(missingIn(pass(server('a'), 10))).toEqual(['c']);
  allow();
  expect(missingIn(pass(server('a'), 10)).sort()).toEqual(['b', 'c']);
});

test('an acceptance that cannot be read is reported, and takes effect later', () => {
  const file = temporaryFile('state.json');
  const pass = watch(start(file));
  pass(server('a', 'b'), 2);
  pass(server('a'), 10);
  appendAcceptances(file, [{ name: 'b' }]);
  const allow = denyReads((path) => path.includes('.accept'));
  onTestFinished(allow);
  expect(findingsOf(pass(server('a'), 2)).map(({ check }) => check)).toContain('RackwatchStateNotSaved');
  expect(existsSync(`${file}.accept`)).toBe(true);
  allow();
  expect(findingsOf(pass(server('a'), 2))).toEqual([]);
});

test('a process that follows the writer stops reporting a thing that was accepted there', () => {
  const file = temporaryFile('state.json');
  const [writer, follower] = [watch(start(file)), watch(startReader(file))];
  const pass = (fans: readonly string[]) =>
    Array.from({ length: 10 }, () => [writer, follower].map((read) => missingIn(read(server(...fans))))).at(-1);
  pass(['a', 'b', 'c']);
  expect(pass(['a'])?.flat()).toHaveLength(4);
  appendAcceptances(file, [{ name: 'b' }]);
  expect(pass(['a'])).toEqual([['c'], ['c']]);
});
