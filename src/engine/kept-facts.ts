/** For each list among the facts of a collector, the fields that identify an entry. */
export type EntryKeys<Facts> = KeysByList & {
  readonly [K in keyof Facts]?: Facts[K] extends readonly (infer Entry)[] ? readonly (keyof Entry)[] : never;
};

type Fields = Readonly<Record<string, unknown>>;
export type KeysByList = Readonly<Record<string, readonly string[] | undefined>>;

const idOf = (entry: Fields, keys: readonly string[]): string => JSON.stringify(keys.map((key) => entry[key]));

const indexEntries = (list: unknown, keys: readonly string[]) =>
  new Map((list as readonly Fields[]).map((entry) => [idOf(entry, keys), entry]));

/** A field with the value `undefined` was not read. An omitted field does not apply. */
const unreadFields = (entry: Fields, earlier: Fields): readonly string[] =>
  Object.keys(entry).filter((field) => entry[field] === undefined && earlier[field] !== undefined);

/**
 * The facts of an earlier read that an incomplete one lacks, and the entries that it lacks or has not read fully.
 * @param shortLists the lists that may lack entries. An entry that is missing in another list was deleted.
 */
export function missingFacts(earlier: object, current: object, entryKeys: KeysByList, shortLists: readonly string[]) {
  const missing: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(earlier)) {
    const list = (current as Fields)[name];
    const keys = entryKeys[name];
    if (value === undefined) continue;
    if (list === undefined) missing[name] = value;
    else if (keys) {
      const entries = indexEntries(list, keys);
      const lost = (value as readonly Fields[]).filter((old) => {
        const entry = entries.get(idOf(old, keys));
        return entry ? unreadFields(entry, old).length > 0 : shortLists.includes(name);
      });
      if (lost.length > 0) missing[name] = lost;
    }
  }
  return missing;
}

/** The keys of the entries that an earlier read had, and that are missing in a list that was read to its end. */
export function deletedEntries(earlier: object, current: object, entryKeys: KeysByList, shortLists: readonly string[]) {
  const deleted: string[][] = [];
  for (const [name, keys = []] of Object.entries(entryKeys)) {
    const list = (current as Fields)[name];
    if (!list || shortLists.includes(name)) continue;
    const entries = indexEntries(list, keys);
    for (const [id, old] of indexEntries((earlier as Fields)[name] ?? [], keys))
      if (!entries.has(id)) deleted.push(keys.map((key) => String(old[key])));
  }
  return deleted;
}

/** Adds the result of `missingFacts`. Old entries come last, so current ones keep their positions. */
export function addMissingFacts(current: object, missing: object, entryKeys: KeysByList): object {
  const facts: Record<string, unknown> = { ...current };
  for (const [name, value] of Object.entries(missing)) {
    const list = facts[name] as readonly Fields[] | undefined;
    const keys = entryKeys[name];
    facts[name] = list && keys ? addEntries(list, indexEntries(value, keys), keys) : (list ?? value);
  }
  return facts;
}

function addEntries(list: readonly Fields[], missing: Map<string, Fields>, keys: readonly string[]): readonly Fields[] {
  const completed = list.map((entry) => {
    const id = idOf(entry, keys);
    const old = missing.get(id);
    if (!old) return entry;
    missing.delete(id);
    return { ...entry, ...Object.fromEntries(unreadFields(entry, old).map((field) => [field, old[field]])) };
  });
  return [...completed, ...missing.values()];
}
