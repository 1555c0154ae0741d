/** `table[key]` for a key from a monitored system, where a name such as `constructor` would find what objects inherit. */
export const lookUp = <T>(table: Readonly<Record<string, T>>, key: string): T | undefined =>
  Object.hasOwn(table, key) ? table[key] : undefined;
