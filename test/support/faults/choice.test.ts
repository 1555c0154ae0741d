import { expect, test } from 'vitest';
import { choosePieces, readList, selectFaults } from './choice.ts';

const listed = readList();
const actionsOf = (names: readonly string[]) => new Set(names.map((name) => name.split('-')[0]));

test.each([0, 1, 34, 2 ** 31 - 1])('seed %d chooses three pieces of ten faults, with every action', (seed) => {
  const pieces = choosePieces(listed, seed);
  expect(pieces.map((piece) => piece.length)).toEqual([10, 10, 10]);
  expect(new Set(pieces.flat()).size).toBe(30);
  expect(actionsOf(pieces.flat())).toEqual(actionsOf(listed));
});

test('the choice depends on the seed, and not on the order of the lab', () => {
  expect(choosePieces(listed.toReversed(), 1)).toEqual(choosePieces(listed, 1));
  expect(choosePieces(listed, 2)).not.toEqual(choosePieces(listed, 1));
});

test('a run takes all pieces, or the named pieces and faults', () => {
  const select = (wanted: string) => selectFaults(wanted, ['a', 'b', 'c', 'd'], [['a'], ['b', 'c']]);
  expect(select('')).toEqual(['a', 'b', 'c']);
  expect(select('piece-2, d')).toEqual(['b', 'c', 'd']);
  expect(() => select('piece-3')).toThrow('piece-3 is neither piece-1 to piece-2 nor in');
});
