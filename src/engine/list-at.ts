/** Returns the list for `key`. Inserts an empty list first if there is none. */
export function listAt<K, T>(lists: Map<K, T[]>, key: K): T[] {
  let list = lists.get(key);
  if (!list) {
    list = [];
    lists.set(key, list);
  }
  return list;
}

export function groupBy<K, T>(items: Iterable<T>, keyOf: (item: T) => K): Map<K, T[]> {
  const groups = new Map<K, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    // An empty array reserves room for 17 items at the first push, and most groups have one.
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}
