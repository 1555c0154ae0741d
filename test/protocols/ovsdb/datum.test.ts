import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  applyDatum,
  type ColumnType,
  decodeColumnType,
  decodeDatum,
  defaultDatum,
} from '../../../src/protocols/ovsdb/datum.ts';

const scalar: ColumnType = { shape: 'scalar', key: 'string', modifyIsDiff: false };
const optionalFlag: ColumnType = { shape: 'optional', key: 'boolean', modifyIsDiff: false };
const set: ColumnType = { shape: 'set', key: 'string', modifyIsDiff: true };
const map: ColumnType = { shape: 'map', key: 'string', value: 'string', modifyIsDiff: true };

// Types from the schemas of OVN 23.03.
test.each([
  ['string', { shape: 'scalar', key: 'string', modifyIsDiff: false }],
  ['boolean', { shape: 'scalar', key: 'boolean', modifyIsDiff: false }],
  [{ key: { type: 'string', enum: ['set', ['a', 'b']] } }, { shape: 'scalar', key: 'string', modifyIsDiff: false }],
  [
    { key: { type: 'integer', minInteger: 0 }, min: 0 },
    { shape: 'optional', key: 'number', modifyIsDiff: false },
  ],
  [
    { key: { type: 'uuid', refTable: 'ACL' }, min: 0, max: 'unlimited' },
    { shape: 'set', key: 'string', modifyIsDiff: true },
  ],
  [
    { key: { type: 'uuid' }, min: 1, max: 'unlimited' },
    { shape: 'set', key: 'string', modifyIsDiff: true },
  ],
  [{ key: 'string', value: 'string', min: 0, max: 'unlimited' }, { ...map }],
  [
    { key: 'string', value: 'integer', min: 0 },
    { shape: 'map', key: 'string', value: 'number', modifyIsDiff: false },
  ],
])('reads the type %j', (json, type) => {
  expect(decodeColumnType(json)).toEqual(type);
});

test('rejects an unknown type', () => {
  expect(() => decodeColumnType({ key: 'decimal' })).toThrow(expect.objectContaining({ code: 'protocol' }));
  expect(() => decodeColumnType({})).toThrow(expect.objectContaining({ code: 'protocol' }));
});

test('reads values', () => {
  expect(decodeDatum('x', scalar)).toBe('x');
  expect(decodeDatum(['uuid', 'u-1'], scalar)).toBe('u-1');
  expect(decodeDatum(false, optionalFlag)).toBe(false);
  expect(decodeDatum(['set', []], optionalFlag)).toBeUndefined();
  expect(decodeDatum(['set', [true]], optionalFlag)).toBe(true);
  expect(decodeDatum('one', set)).toEqual(new Set(['one']));
  expect(decodeDatum(['uuid', 'u-1'], set)).toEqual(new Set(['u-1']));
  expect(
    decodeDatum(
      [
        'set',
        [
          ['uuid', 'a'],
          ['uuid', 'b'],
        ],
      ],
      set,
    ),
  ).toEqual(new Set(['a', 'b']));
  expect(
    decodeDatum(
      [
        'map',
        [
          ['k', 'v'],
          ['set', 'x'],
        ],
      ],
      map,
    ),
  ).toEqual(
    new Map([
      ['k', 'v'],
      ['set', 'x'],
    ]),
  );
});

test('omitted values have defaults', () => {
  expect(defaultDatum(scalar)).toBe('');
  expect(defaultDatum({ ...scalar, key: 'number' })).toBe(0);
  expect(defaultDatum({ ...scalar, key: 'boolean' })).toBe(false);
  expect(defaultDatum(optionalFlag)).toBeUndefined();
  expect(defaultDatum(set)).toEqual(new Set());
  expect(defaultDatum(map)).toEqual(new Map());
});

test.each([
  [1, scalar],
  [null, scalar],
  [['set', []], scalar],
  [['set', [true, false]], optionalFlag],
  ['true', optionalFlag],
  [['set', [1]], set],
  [{}, map],
  [['map', [['k']]], map],
  [['map', [['k', 1]]], map],
  [['map', 'k'], map],
])('rejects %j for %o', (json, type) => {
  expect(() => decodeDatum(json, type)).toThrow(expect.objectContaining({ code: 'protocol' }));
});

test('an update of a set is its symmetric difference', () => {
  const withA = applyDatum(defaultDatum(set), ['uuid', 'a'], set);
  expect(withA).toEqual(new Set(['a']));
  const withThree = applyDatum(
    withA,
    [
      'set',
      [
        ['uuid', 'b'],
        ['uuid', 'c'],
      ],
    ],
    set,
  );
  expect(withThree).toEqual(new Set(['a', 'b', 'c']));
  expect(
    applyDatum(
      withThree,
      [
        'set',
        [
          ['uuid', 'a'],
          ['uuid', 'd'],
        ],
      ],
      set,
    ),
  ).toEqual(new Set(['b', 'c', 'd']));
  expect(defaultDatum(set)).toEqual(new Set());
});

// Updates of ovsdb-server for a new key, a changed value and a removed key.
test('an update of a map changes single keys', () => {
  const start = decodeDatum(['map', [['lxd_location', 'lab-h2']]], map);
  const moved = applyDatum(start, ['map', [['lxd_location', 'lab-h9']]], map);
  expect(moved).toEqual(new Map([['lxd_location', 'lab-h9']]));
  const extended = applyDatum(moved, ['map', [['k', 'v']]], map);
  expect(extended).toEqual(
    new Map([
      ['lxd_location', 'lab-h9'],
      ['k', 'v'],
    ]),
  );
  expect(applyDatum(extended, ['map', [['k', 'v']]], map)).toEqual(new Map([['lxd_location', 'lab-h9']]));
  expect(defaultDatum(map)).toEqual(new Map());
});

test('a value of at most one element is replaced', () => {
  expect(applyDatum(true, ['set', []], optionalFlag)).toBeUndefined();
  expect(applyDatum(undefined, false, optionalFlag)).toBe(false);
  expect(applyDatum('old', 'new', scalar)).toBe('new');
  const singleEntry = decodeColumnType({ key: 'string', value: 'string', min: 0, max: 1 });
  expect(applyDatum(new Map([['a', 'b']]), ['map', [['a', 'b']]], singleEntry)).toEqual(new Map([['a', 'b']]));
});

test('changes any set to any other one by their difference', async () => {
  const names = fc.uniqueArray(fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f'));
  await fc.assert(
    fc.property(names, names, (from, to) => {
      const difference = [...from.filter((name) => !to.includes(name)), ...to.filter((name) => !from.includes(name))];
      const current = decodeDatum(['set', from], set);
      expect(applyDatum(current, ['set', difference], set)).toEqual(new Set(to));
    }),
  );
});

test('only throws SourceErrors for any JSON', async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), fc.constantFrom(scalar, optionalFlag, set, map), (json, type) => {
      try {
        decodeDatum(json, type);
      } catch (error) {
        expect(error).toMatchObject({ code: 'protocol' });
      }
    }),
  );
});
