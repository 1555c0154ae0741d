import type { Shape } from './schema.ts';

/** A column value before encoding; undefined stands for the default of the column. */
export type Value =
  | string
  | number
  | boolean
  | readonly string[]
  | Readonly<Record<string, string | number>>
  | undefined;
export type Row = Readonly<Record<string, Value>>;
/** Rows by UUID. */
export type Rows = Record<string, Row>;
/** `{ table: { uuid: row } }` */
export type Contents = Readonly<Record<string, Readonly<Record<string, Row>>>>;

const encodeUuid = (uuid: string): readonly string[] => ['uuid', uuid];

/** A value in the encoding of RFC 7047 section 5.1. */
export function encodeValue(value: Value, shape: Shape): unknown {
  if (shape === 'map' || shape === 'counts') return ['map', Object.entries(value ?? {})];
  if (shape === 'uuids' || shape === 'texts') {
    const items = ((value ?? []) as readonly string[]).map((item) => (shape === 'uuids' ? encodeUuid(item) : item));
    return items.length === 1 ? items[0] : ['set', items];
  }
  if (value === undefined)
    return shape.startsWith('optional') ? ['set', []] : { text: '', integer: 0, flag: false }[shape as 'text'];
  return shape === 'optional uuid' ? encodeUuid(value as string) : value;
}

/** Whether a server omits the value in a full row. */
export const isDefault = (value: Value, shape: Shape): boolean =>
  value === undefined ||
  (!shape.startsWith('optional') && (value === '' || value === 0 || value === false)) ||
  (typeof value === 'object' && Object.keys(value).length === 0);

/** The value of a column in `modify` (ovsdb-server(7) section 4.1.14); undefined without a change. */
export function encodeChange(before: Value, after: Value, shape: Shape): unknown {
  if (JSON.stringify(before) === JSON.stringify(after)) return undefined;
  if (shape === 'uuids' || shape === 'texts') {
    const [oldItems, newItems] = [(before ?? []) as readonly string[], (after ?? []) as readonly string[]];
    const removed = oldItems.filter((item) => !newItems.includes(item));
    const added = newItems.filter((item) => !oldItems.includes(item));
    return encodeValue([...removed, ...added], shape);
  }
  if (shape !== 'map' && shape !== 'counts') return encodeValue(after, shape);
  const [oldMap, newMap] = [(before ?? {}) as Record<string, unknown>, (after ?? {}) as Record<string, unknown>];
  const removed = Object.entries(oldMap).filter(([key]) => !(key in newMap));
  return ['map', [...removed, ...Object.entries(newMap).filter(([key, value]) => oldMap[key] !== value)]];
}
