import type { Memory } from '../../engine/memory.ts';
import type { KnownThing } from '../../model/inventories/things.ts';
import type { ThingMemory } from './memory.ts';

/** The state file stores an entry as a thing, and its value as the parent of that thing. */
const VALUE = 'value';

export const isEntryOfReader = ({ of }: KnownThing): boolean => of?.kind === VALUE;

/**
 * Keeps the entries of a reader as things that no inventory lists, and that are therefore never missing.
 * @param current returns other things after the state folder was opened again
 */
export const memoryIn = (current: () => ThingMemory, source: string, target: string): Memory => ({
  get: (kind) =>
    new Map(Array.from(current().thingsOf({ source, target, kind }), ({ name, of }) => [name, of?.name ?? ''])),
  set(kind, entries) {
    const things = Array.from(entries, ([name, value]) => ({ name, of: { kind: VALUE, name: value } }));
    current().replace({ source, target, kind }, things);
  },
});
