import type { ColumnTypeName } from './schema.ts';

/** A column value before encoding; undefined stands for the default of the column. */
export type Value =
  string | number | boolean | readonly string[] | Readonly<Record<string, string | number>> | undefined;
export type Row = Readonly<Record<string, Value>>;
/** Rows by UUID. */
export type Rows = Record<string, Row>;
/** The contents of a database: `{ table: { uuid: row } }`. */
export type Contents = Readonly<Record<string, Readonly<Record<string, Row>>>>;

const encodeUuid = (uuid: string): readonly string[] => ['uuid', uuid];

/** A value in the encoding of RFC 7047 section 5.1. */
export function encodeValue(value: Value, type: ColumnTypeName): unknown {
  if (type === 'map' || type === 'counts') return ['map', Object.entries(value ?? {})];
  if (type === 'uuids' || type === 'texts') {
    const items = ((value ?? []) as readonly string[]).map((item) => (type === 'uuids' ? encodeUuid(item) : item));
    return items.length === 1 ? items[0] : ['set', items];
  }
  if (value === undefined)
    return type.startsWith('optional') ? ['set', []] : { text: '', integer: 0, flag: false }[type as 'text'];
  return type === 'optional uuid' ? encodeUuid(value as string) : value;
}

/** Whether this is the default value of the column, which ovsdb-server omits when it sends a whole row. */
export const isDefault = (value: Value, type: ColumnTypeName): boolean =>
  value === undefined ||
  (!type.startsWith('optional') && (value === '' || value === 0 || value === false)) ||
  (typeof value === 'object' && Object.keys(value).length === 0);

/** Encodes a column for a `modify` update (ovsdb-server(7) section 4.1.14). Returns undefined if it is unchanged. */
export function encodeChange(before: Value, after: Value, type: ColumnTypeName): unknown {
  if (JSON.stringify(before) === JSON.stringify(after)) return undefined;
  if (type === 'uuids' || type === 'texts') {
    const [oldItems, newItems] = [(before ?? []) as readonly string[], (after ?? []) as readonly string[]];
    const removed = oldItems.filter((item) => !newItems.includes(item));
    const added = newItems.filter((item) => !oldItems.includes(item));
    return encodeValue([...removed, ...added], type);
  }
  if (type !== 'map' && type !== 'counts') return encodeValue(after, type);
  const [oldMap, newMap] = [(before ?? {}) as Record<string, unknown>, (after ?? {}) as Record<string, unknown>];
  const removed = Object.entries(oldMap).filter(([key]) => !(key in newMap));
  return ['map', [...removed, ...Object.entries(newMap).filter(([key, value]) => oldMap[key] !== value)]];
}
