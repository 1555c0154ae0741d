import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { readState } from '../../../src/verdict/expectations/state-file.ts';
import { eventually } from '../../support/eventually.ts';
import { temporaryFile, temporaryFolder } from '../../support/temporary.ts';
import { start, watch } from '../assessing.ts';
import { lxd } from '../small-cluster.ts';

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

test.each(['{"cut', '{"version":2,"atMs":1,"entries":[],"spans":{}}'])('files with %s are kept', async (text) => {
  const folder = temporaryFolder();
  const suffixes = ['', '.verdict', '.seen', '.history', '.accept'];
  for (const suffix of suffixes) writeFileSync(join(folder, `state${suffix}`), text);
  const evaluator = start(join(folder, 'state'));
  watch(evaluator)(lxd(), 2);
  await evaluator.close();
  const kept = readdirSync(folder).filter((name) => name.includes('.unreadable-'));
  expect(kept.map((name) => readFileSync(join(folder, name), 'utf8'))).toEqual(suffixes.map(() => text));
});
