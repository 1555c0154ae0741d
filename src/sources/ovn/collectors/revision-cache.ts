/** Caches a value that is derived from tables until one of them changes, so that scrapes without changes are cheap. */
export function createRevisionCache<Value>() {
  const cache = new WeakMap<object, { readonly revisions: readonly unknown[]; readonly value: Value }>();
  return (owner: object, tables: readonly { readonly revision: unknown }[], derive: () => Value): Value => {
    const revisions = tables.map(({ revision }) => revision);
    const cached = cache.get(owner);
    if (cached?.revisions.every((revision, index) => revision === revisions[index])) return cached.value;
    const value = derive();
    cache.set(owner, { revisions, value });
    return value;
  };
}
