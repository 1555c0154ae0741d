import { expect, test } from 'vitest';
import { bmcThings } from '../../../src/model/inventories/bmc-things.ts';
import { ThingMemory } from '../../../src/verdict/expectations/memory.ts';
import { factsOf } from '../../insights/facts.ts';

const drive = (name: string, id: string) => ({ kind: 'drive', name, id, health: 'ok' });

/** Reads these lists of drives one after the other, and returns the drives that are missing at the end. */
function missingAfter(...lists: readonly (readonly object[])[]): string[] {
  const memory = new ThingMemory();
  for (const [nowMs, components] of lists.entries()) {
    const facts = { member: 'abydos', powerOn: true, components };
    for (const { inventories, source, target } of bmcThings(factsOf({ bmc: facts })))
      for (const { kind, things } of inventories) memory.learn({ source, target, kind }, things, nowMs);
  }
  expect([...memory.all()].filter((thing) => 'place' in thing)).toEqual([]);
  return memory.missing().map(({ name }) => name);
}

const [old, other] = [drive('INTEL SSDSC2KB96', 'Bay.0'), drive('INTEL SSDSC2KB96', 'Bay.1')];

test('a drive of another model in the same bay is a replacement', () => {
  const fresh = drive('SAMSUNG MZ7LH960', 'Bay.0');
  expect(missingAfter([old, other], [fresh, other])).toEqual([]);
  expect(missingAfter([old, other], [other])).toEqual(['INTEL SSDSC2KB96 (Bay.0)']);
  expect(missingAfter([old, other], [other], [fresh, other])).toEqual([]);
});

test('a new drive in another bay does not replace a missing one', () => {
  expect(missingAfter([old], [drive('SAMSUNG MZ7LH960', 'Bay.2')])).toEqual(['INTEL SSDSC2KB96 (Bay.0)']);
});

test('drives with the same entity id over IPMI do not replace each other', () => {
  const [a, b, c] = ['HDD0', 'HDD1', 'HDD2'].map((name) => drive(name, '4.1')) as [object, object, object];
  expect(missingAfter([a, b], [b, c])).toEqual(['HDD0 (4.1)']);
});

test('recognises a thing that an earlier release named differently', () => {
  const memory = new ThingMemory();
  const of = { source: 'frr', target: 'r1', kind: 'bfd_session' };
  memory.put({ ...of, name: 'default fe80::aa%eth1', sinceMs: 1 });
  memory.learn(of, [{ name: 'default eth1', formerly: 'default fe80::aa%eth1' }], 2);
  expect([...memory.all()]).toEqual([{ ...of, name: 'default eth1', sinceMs: 1 }]);
});
