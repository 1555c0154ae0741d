import type { Families, SealedFamily } from './family-text.ts';

const linesOf = (family: SealedFamily | undefined): readonly string[] =>
  Buffer.concat(family?.chunks ?? [])
    .toString()
    .split('\n')
    .slice(0, -1);

const seriesOf = (line: string): string => line.slice(0, line.lastIndexOf(' '));

const seriesIn = (families: Families, name: string) => new Set(linesOf(families.get(name)).map(seriesOf));

/**
 * The samples of an earlier read whose series the current one lacks.
 * @param previous the read before the current one
 * @param deleted the label values of each thing that no longer exists
 */
export function missingSeries(
  earlier: Families,
  current: Families,
  previous = earlier,
  deleted: readonly (readonly string[])[] = [],
): Families {
  const isDeleted = (line: string) => deleted.some((values) => values.every((value) => line.includes(`="${value}"`)));
  const missing = new Map<string, SealedFamily>();
  for (const [name, family] of earlier) {
    const present = seriesIn(current, name);
    // A new series may be that of a missing one with other labels. Both together would make the joins of rules fail.
    const known = name.endsWith('_info') ? seriesIn(previous, name) : present;
    if ([...present].some((series) => !known.has(series))) continue;
    const lines = linesOf(family).filter((line) => !present.has(seriesOf(line)) && !isDeleted(line));
    if (lines.length > 0)
      missing.set(name, {
        header: family.header,
        series: lines.length,
        chunks: [Buffer.from(`${lines.join('\n')}\n`)],
      });
  }
  return missing;
}
