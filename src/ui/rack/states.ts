import type { LookOfThing } from '../looks.ts';
import type { Item, StatelessItem } from './item.ts';

export type AddState = (item: StatelessItem) => Item;

export const createStateAdder =
  (lookOf: LookOfThing): AddState =>
  ({ details = [], isOff, target, ...item }) => {
    const look = lookOf(item.id, target);
    return {
      ...item,
      details: details.filter((row): row is readonly [string, string] => Boolean(row[1])),
      state: isOff && look === 'ok' ? 'off' : look,
    };
  };
