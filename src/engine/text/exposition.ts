import { type Families, type FamilyHeader, renderHeader } from './family-text.ts';

export const TEXT_FORMAT = 'text/plain; version=0.0.4; charset=utf-8';

/** Builds the metrics text with one header per family. If headers of a family differ, the first one is used. */
export function expose(texts: Iterable<Families>, isExported?: (family: string) => boolean): Buffer[] {
  const families = new Map<string, { header: FamilyHeader; chunks: Buffer[] }>();
  for (const text of texts) {
    for (const [name, { header, chunks }] of text) {
      const family = families.get(name);
      if (family) family.chunks.push(...chunks);
      else families.set(name, { header, chunks: [...chunks] });
    }
  }
  const page: Buffer[] = [];
  for (const name of [...families.keys()].sort()) {
    const family = families.get(name);
    if (family?.chunks.length && (!isExported || isExported(name)))
      page.push(headerBytes(family.header), ...family.chunks);
  }
  return page;
}

const renderedHeaders = new WeakMap<FamilyHeader, Buffer>();

/** A small response has as much text in its headers as in its samples. */
function headerBytes(header: FamilyHeader): Buffer {
  let bytes = renderedHeaders.get(header);
  if (!bytes) {
    bytes = Buffer.from(renderHeader(header));
    renderedHeaders.set(header, bytes);
  }
  return bytes;
}
