import { expect, test } from 'vitest';
import { ThingMemory } from '../../../src/verdict/expectations/memory.ts';

type Round = Readonly<Record<string, readonly string[]>>;

/** Missing zones after each server has listed its zones. */
function missingAfter(rounds: readonly Round[]): readonly string[] {
  const memory = new ThingMemory();
  for (const [index, round] of rounds.entries())
    for (const [target, zones] of Object.entries(round))
      memory.learn(
        { source: 'nsd', target, kind: 'zone' },
        zones.map((name) => ({ name })),
        index,
      );
  return memory.missing().map(({ name, target }) => `${name} of ${target}`);
}

const all = { ns1: ['a', 'b'], ns2: ['a', 'b'], ns3: ['a', 'b'] };

test.each<[string, readonly Round[], readonly string[]]>([
  ['one server lost the zone', [all, { ns2: ['a'] }], ['b of ns2']],
  ['all servers removed the zone, one after the other', [all, { ns2: ['a'] }, { ns1: ['a'], ns3: ['a'] }], []],
  ['one server never had the zone', [{ ns1: ['a', 'b'], ns2: ['a'] }], []],
  ['the zone is back', [all, { ns2: ['a'] }, all], []],
])('a zone: %s', (_name, rounds, expected) => {
  expect(missingAfter(rounds)).toEqual(expected);
});
