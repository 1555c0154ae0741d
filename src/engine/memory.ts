/**
 * What one reader has learned, and cannot read again while its system is faulty. It is stored with the expectations,
 * so each kind is a stored format (verdict/expectations/README.md), and its entries should rarely change.
 */
export interface Memory {
  /** The values by name. */
  get(kind: string): ReadonlyMap<string, string>;
  /** Replaces all entries of the kind. */
  set(kind: string, entries: Iterable<readonly [name: string, value: string]>): void;
}

/** A memory that is not stored. */
export function createMemory(): Memory {
  const kinds = new Map<string, ReadonlyMap<string, string>>();
  return {
    get: (kind) => kinds.get(kind) ?? new Map(),
    set: (kind, entries) => void kinds.set(kind, new Map(entries)),
  };
}

/** Changes one entry. @param value undefined deletes it */
export function remember(memory: Memory, kind: string, name: string, value: string | undefined): void {
  const entries = new Map(memory.get(kind));
  if (entries.get(name) === value) return;
  if (value === undefined) entries.delete(name);
  else entries.set(name, value);
  memory.set(kind, entries);
}

/** For a kind whose entries have no value. */
export function rememberNames(memory: Memory, kind: string, names: Iterable<string>): void {
  const entries = Array.from(names, (name) => [name, ''] as const);
  memory.set(kind, entries);
}

/** Reads a value of numbers with spaces between them. Empty if it is absent or has another form. */
export function numbersIn(value: string | undefined): readonly number[] {
  const numbers = value ? value.split(' ').map(Number) : [];
  return numbers.every(Number.isFinite) ? numbers : [];
}
