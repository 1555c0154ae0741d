import { SourceError } from '../../engine/errors.ts';
import { lookUp } from '../../engine/look-up.ts';
import { isObject } from '../json.ts';

/** A column value: an atom, an optional atom, a set or a map (RFC 7047 section 5.1). UUIDs are plain strings. */
export type Datum = Atom | undefined | ReadonlySet<Atom> | ReadonlyMap<Atom, Atom>;
type Atom = string | number | boolean;
type AtomKind = 'string' | 'number' | 'boolean';

/** Type of a column in the server's schema. */
export interface ColumnType {
  readonly shape: 'scalar' | 'optional' | 'set' | 'map';
  readonly key: AtomKind;
  readonly value?: AtomKind;
  /** Whether a `modify` update contains a diff instead of the new value. False if the column's `max` is 1. */
  readonly modifyIsDiff: boolean;
}

const EMPTY_SET: ReadonlySet<Atom> = new Set();
const EMPTY_MAP: ReadonlyMap<Atom, Atom> = new Map();
const defaultAtoms = { string: '', number: 0, boolean: false } as const;
const atomKinds: Readonly<Record<string, AtomKind>> = {
  string: 'string',
  uuid: 'string',
  integer: 'number',
  real: 'number',
  boolean: 'boolean',
};

/** Decodes a `<type>` of RFC 7047 section 3.2. */
export function decodeColumnType(json: unknown): ColumnType {
  const { key: keyType, value, min = 1, max = 1 } = isObject(json) ? json : { key: json };
  const key = decodeAtomKind(keyType);
  const modifyIsDiff = max !== 1;
  if (value !== undefined) return { shape: 'map', key, value: decodeAtomKind(value), modifyIsDiff };
  if (modifyIsDiff) return { shape: 'set', key, modifyIsDiff };
  return { shape: min === 0 ? 'optional' : 'scalar', key, modifyIsDiff };
}

function decodeAtomKind(json: unknown): AtomKind {
  const type = String(isObject(json) ? json['type'] : json);
  const kind = lookUp(atomKinds, type);
  if (!kind) throw new SourceError('protocol', `the schema has the unknown type ${type}`);
  return kind;
}

/** Returns the value of a column that the server omits in an `initial` or `insert` update. */
export function defaultDatum({ shape, key }: ColumnType): Datum {
  if (shape === 'scalar') return defaultAtoms[key];
  if (shape === 'optional') return undefined;
  return shape === 'set' ? EMPTY_SET : EMPTY_MAP;
}

/** @throws SourceError `protocol` if the value does not match the type of the column */
export function decodeDatum(json: unknown, type: ColumnType): Datum {
  if (type.shape === 'scalar') return decodeAtom(json, type.key);
  if (type.shape === 'map') return decodeMap(json, type);
  if (type.shape === 'optional') {
    const elements = elementsOf(json);
    if (elements.length > 1) throw new SourceError('protocol', 'an optional value has more than one element');
    return elements.length === 0 ? undefined : decodeAtom(elements[0], type.key);
  }
  const elements = elementsOf(json);
  return elements.length === 0 ? EMPTY_SET : new Set(elements.map((element) => decodeAtom(element, type.key)));
}

/**
 * Applies a `modify` update to one column (ovsdb-server(7) section 4.1.14). A set element or key-value pair in the
 * diff is removed if it already exists. Otherwise it is added, or replaces the value of its key. Changes sets and maps
 * in place, so that the cost depends only on the size of the diff.
 */
export function applyDatum(current: Datum, json: unknown, type: ColumnType): Datum {
  if (!type.modifyIsDiff) return decodeDatum(json, type);
  if (type.shape === 'map') {
    const map = current === EMPTY_MAP ? new Map<Atom, Atom>() : (current as Map<Atom, Atom>);
    for (const [key, value] of decodeMap(json, type)) {
      if (map.get(key) === value) map.delete(key);
      else map.set(key, value);
    }
    return map;
  }
  const set = current === EMPTY_SET ? new Set<Atom>() : (current as Set<Atom>);
  for (const element of elementsOf(json)) {
    const atom = decodeAtom(element, type.key);
    if (!set.delete(atom)) set.add(atom);
  }
  return set;
}

function decodeMap(json: unknown, { key, value }: ColumnType): ReadonlyMap<Atom, Atom> {
  if (!Array.isArray(json) || json[0] !== 'map' || !Array.isArray(json[1]))
    throw new SourceError('protocol', 'a map is not encoded as a map');
  if (json[1].length === 0) return EMPTY_MAP;
  const map = new Map<Atom, Atom>();
  for (const pair of json[1]) {
    if (!Array.isArray(pair) || pair.length !== 2) throw new SourceError('protocol', 'a map entry is not a pair');
    map.set(decodeAtom(pair[0], key), decodeAtom(pair[1], value as AtomKind));
  }
  return map;
}

/** OVSDB can encode a set with one element as the bare element. */
function elementsOf(json: unknown): readonly unknown[] {
  return Array.isArray(json) && json[0] === 'set' && Array.isArray(json[1]) ? json[1] : [json];
}

function decodeAtom(json: unknown, kind: AtomKind): Atom {
  const atom = Array.isArray(json) && json.length === 2 && json[0] === 'uuid' ? json[1] : json;
  if (typeof atom !== kind) throw new SourceError('protocol', `a value is not a ${kind}`);
  return atom as Atom;
}
