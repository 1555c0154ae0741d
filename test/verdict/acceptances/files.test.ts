import { appendFileSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import pino from 'pino';
import { expect, test } from 'vitest';
import { appendAcceptances, readAcceptances } from '../../../src/verdict/silences/acceptances/files.ts';
import { AcceptanceStore } from '../../../src/verdict/silences/acceptances/store.ts';
import { compactLines } from '../../../src/verdict/store/line-file.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, viewsOf } from '../assessing.ts';

const entry = (thing: string, untilMs = 1000) => ({ check: 'Hot', thing, untilMs });
const thingsIn = (file: string) => [...readAcceptances(file).values()].map(({ thing }) => thing);
const linesOf = (file: string) => readFileSync(file, 'utf8').trimEnd().split('\n');
const none = { entries: [], scopes: [] };

function openStore() {
  const warnings: string[] = [];
  const log = pino({}, { write: (line: string) => warnings.push(JSON.parse(line).msg) });
  return { log, store: new AcceptanceStore(log, true), warnings };
}

test('the items of an acceptance are stored', () => {
  const file = temporaryFile('state.json');
  appendAcceptances(file, [{ ...entry('x'), state: 'broken', items: ['/'], unread: [] }]);
  expect(readAcceptances(file).get('Hot x')?.items).toEqual(['/']);
});

test.each([
  ['a full disk', '{"check":"Hot","thi', ['y']],
  ['an editor', JSON.stringify(entry('x')), ['x', 'y']],
])('an acceptance takes effect after %s has left a line without its end', (_, text, things) => {
  const file = temporaryFile('state.json');
  for (const suffix of ['.accepted', '.accepted-scope']) writeFileSync(`${file}${suffix}`, text);
  appendAcceptances(file, [{ ...entry('y'), items: ['/'] }]);
  expect([thingsIn(file), readAcceptances(file).get('Hot y')?.items]).toEqual([things, ['/']]);
});

test('invalid lines are logged once', () => {
  const file = temporaryFile('state.json');
  writeFileSync(`${file}.accepted`, '{"check":\n\n');
  const { store, warnings } = openStore();
  store.read(file);
  store.read(file);
  expect(warnings).toEqual(['ignoring invalid lines of the accepted findings']);
});

test('what `serve` adds does not undo a command that came after its read', () => {
  const file = temporaryFile('state.json');
  const { store } = openStore();
  appendAcceptances(file, [entry('x'), entry('y')]);
  const scopes = [...store.read(file).values()].map((acceptance) => ({ ...acceptance, state: 'degraded' as const }));
  appendAcceptances(file, [entry('x'), entry('y', 2000), entry('z')]);
  store.add(file, { entries: [], scopes }, 0);
  expect([...store.read(file).values()].map(({ state, untilMs }) => [untilMs, state])).toEqual([
    [1000, undefined],
    [2000, undefined],
    [1000, undefined],
  ]);
});

test('removes expired and replaced lines when there are many', () => {
  const file = temporaryFile('state.json');
  const { store } = openStore();
  const expired = (count: number) => Array.from({ length: count }, (_, index) => entry(`old${index}`, 1));
  appendAcceptances(file, [entry('x', 500), entry('revoked'), entry('revoked', 0), { ...entry('x'), items: ['/'] }]);
  const update = () => {
    store.read(file);
    store.add(file, none, 600);
  };
  appendAcceptances(file, expired(100));
  update();
  expect(linesOf(`${file}.accepted`)).toHaveLength(104);
  appendAcceptances(file, expired(100).toReversed());
  update();
  expect([linesOf(`${file}.accepted`).length, linesOf(`${file}.accepted-scope`).length]).toEqual([1, 2]);
  expect([...store.read(file).values()]).toMatchObject([{ ...entry('x'), items: ['/'] }]);
});

test('a line that is appended during the compaction is kept', () => {
  const file = temporaryFile('lines');
  writeFileSync(file, '{"a":1}\n{"a":2}\n');
  compactLines(file, () => {
    appendFileSync(file, '{"a":3}\n');
    return [{ a: 2 }];
  });
  expect(linesOf(file)).toEqual(['{"a":2}', '{"a":3}']);
});

test('a state that cannot be written still limits the acceptance, and is written later', () => {
  const file = temporaryFile('state.json');
  const { store, warnings } = openStore();
  writeFileSync(`${file}.accepted`, `${JSON.stringify(entry('x'))}\n`);
  store.read(file);
  mkdirSync(`${file}.accepted-scope`);
  store.add(file, { entries: [], scopes: [{ ...entry('x'), state: 'degraded' }] }, 0);
  store.add(file, none, 0);
  expect(warnings).toEqual(['cannot write the accepted findings']);
  expect(store.read(file).get('Hot x')?.state).toBe('degraded');
  rmdirSync(`${file}.accepted-scope`);
  store.add(file, none, 0);
  expect(readAcceptances(file).get('Hot x')?.state).toBe('degraded');
});

test('a state folder that is no folder is one finding', async () => {
  const folder = temporaryFile('file');
  writeFileSync(folder, '');
  const { log, warnings } = openStore();
  const evaluator = start(join(folder, 'state.json'), log);
  const views = viewsOf({ bmc: [{ target: 'a', facts: { powerOn: true } }] });
  evaluator.update(views, 0);
  expect(evaluator.verdict(views, 0).incidents.map(({ cause }) => cause.check)).toEqual(['RackwatchStateNotSaved']);
  expect(warnings).toContain('cannot read the accepted findings');
  await evaluator.close();
});
