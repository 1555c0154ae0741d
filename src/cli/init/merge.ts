import { type Document, isMap, parseDocument, type YAMLMap } from 'yaml';
import { groupBy } from '../../engine/list-at.ts';
import type { Addition } from './additions.ts';
import { type Discovery, renderBmc, renderConfig, renderFrr, type Settings } from './render.ts';

export interface Merged {
  readonly text: string;
  /** Names of the new sources, and the other keys that were set. */
  readonly added: readonly string[];
}

/** Adds the missing sources and entries, the settings and a new key to a configuration. Other text is kept. */
export function mergeConfig(
  oldText: string,
  discovery: Discovery,
  settings: Settings,
  additions: readonly Addition[],
): Merged {
  const { access, lxd } = discovery;
  const document = parseDocument(oldText);
  const oldSources = document.get('sources');
  const discoveredSources = parseDocument(renderConfig(discovery)).get('sources') as YAMLMap;
  const sources = discoveredSources.items.filter(({ key }) => !isMap(oldSources) || !oldSources.has(String(key)));
  if (isMap(oldSources)) oldSources.items.push(...sources);
  else document.set('sources', discoveredSources);
  const identity = access.isNew && { certificate: access.certificate, key_file: access.keyFile };
  const values = listValues({ ...settings, ...(identity && { sources: { [lxd.server]: identity } }) });
  const changed = values.filter(([path, value]) => document.getIn(path) !== value);
  for (const [path, value] of changed) document.setIn(path, document.createNode(value));
  for (const { entries, path } of additions) {
    if (!document.hasIn(path)) document.setIn(path, document.createNode([]));
    for (const entry of entries) document.addIn(path, document.createNode(entry));
  }
  const added = [
    ...sources.map(({ key }) => String(key)),
    ...changed.map(([path]) => path.join('.')),
    ...additions.map(({ path }) => path.join('.')),
    ...addProposals(document, discovery),
  ];
  return { text: added.length > 0 ? renderEdited(document, oldText) : oldText, added };
}

/** Restores the space before comments. The library would move a commented source into the one above it. */
export function renderEdited(document: Document, oldText: string): string {
  const commentLines = /(?<![^\n])\n? *#.*$/gm;
  const oldLines = groupBy([...(oldText.match(commentLines) ?? [])], (line) => line.trim());
  const unused = new Map([...oldLines].map(([comment, lines]) => [comment, [...lines]]));
  return document.toString({ lineWidth: 0 }).replace(commentLines, (line) => unused.get(line.trim())?.shift() ?? line);
}

/** Adds the sources that are written as comments, if the file lacks one of their routers or BMCs. */
function addProposals(document: Document, discovery: Discovery): readonly string[] {
  const sources = document.get('sources') as YAMLMap;
  const words = new Set(document.toString().split(/[.,"]*\s+"?/));
  const proposals = [
    { source: 'frr', render: renderFrr, names: discovery.lxd.routers.map(({ name }) => name) },
    { source: 'bmc', render: renderBmc, names: discovery.bmcs.map(({ address }) => address) },
  ].filter(({ names, source }) => !sources.has(source) && names.some((name) => !words.has(name)));
  for (const { render } of proposals)
    sources.comment = [sources.comment ?? [], render(discovery).map((line) => line.slice(1))].flat().join('\n');
  return proposals.map(({ source }) => `${source} (commented out)`);
}

/** The scalars and lists in nested mappings, each with its path. */
function listValues(value: unknown, path: readonly string[] = []): readonly (readonly [readonly string[], unknown])[] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [[path, value]];
  return Object.entries(value).flatMap(([key, child]) => listValues(child, [...path, key]));
}
