import { type Families, type FamilyHeader, renderHeader } from './family-text.ts';

export const TEXT_FORMAT = 'text/plain; version=0.0.4; charset=utf-8';

/** Builds the metrics text with one header per family. If headers of a family differ, the first one is used. */
export function expose(texts: Iterable<Families>): Buffer[] {
  const families = new Map<string, { header: FamilyHeader; chunks: Buffer[] }>();
  for (const text of texts) {
    for (const [name, { header, chunks }] of text) {
      const family = families.get(name);
      if (family) family.chunks.push(...chunks);
      else families.set(name, { header, chunks: [...chunks] });
    }
  }
  return [...families.values()]
    .filter(({ chunks }) => chunks.length > 0)
    .sort((a, b) => (a.header.name < b.header.name ? -1 : 1))
    .flatMap(({ chunks, header }) => [Buffer.from(renderHeader(header)), ...chunks]);
}
