/** Reads statistics of unbound and NSD, which are lines of `name=value`. Ignores values that are not numbers. */
export function readStatistics(text: string): ReadonlyMap<string, number> {
  const matches = text.matchAll(/^([^=\s]+)=(-?\d+(?:\.\d+)?)$/gm);
  return new Map([...matches].map(([, name = '', value]) => [name, Number(value)]));
}
