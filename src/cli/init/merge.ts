import { type Document, isAlias, isCollection, isMap, isSeq, parseDocument, type YAMLMap, type YAMLSeq } from 'yaml';
import type { Addition } from './additions.ts';
import { type Discovery, renderConfig, type Settings } from './render.ts';

export interface Merged {
  readonly text: string;
  /** Names of the new sources, and the other keys that were set. */
  readonly added: readonly string[];
}

/** Adds the missing sources and entries and the settings to a configuration. Other text is kept. */
export function mergeConfig(
  oldText: string,
  discovery: Discovery,
  settings: Settings,
  additions: readonly Addition[],
): Merged {
  const document = parseDocument(oldText);
  const oldSources = document.get('sources');
  const discoveredSources = parseDocument(renderConfig(discovery)).get('sources') as YAMLMap;
  const sources = discoveredSources.items.filter(({ key }) => !isMap(oldSources) || !oldSources.has(String(key)));
  if (isMap(oldSources)) oldSources.items.push(...sources);
  else document.set('sources', discoveredSources);
  const ofSources = { ceph: { monitor_keyring: discovery.cephKeyring } };
  const values = listValues({ ...settings, sources: ofSources }).filter(([, value]) => value !== undefined);
  // An owner who has switched the buttons off keeps that.
  const isDecided = ([key]: readonly string[]) => key === 'accept_by_http' && document.has(key);
  const changed = values.filter(([path, value]) => document.getIn(path) !== value && !isDecided(path));
  for (const [path, value] of changed) document.setIn(path, document.createNode(value));
  // Only a new login comes with this setting.
  const endsWaiver = settings.accept_by_http && document.delete('login');
  for (const { entries, path } of additions) addEntries(document, path, entries);
  const added = [
    ...sources.map(({ key }) => String(key)),
    ...changed.map(([path]) => path.join('.')),
    ...(endsWaiver ? ['a login'] : []),
    ...additions.map(({ path }) => path.join('.')),
  ];
  return { text: added.length > 0 ? renderEdited(document, oldText) : oldText, added };
}

/** Appends the entries that a list lacks. Behind an alias, that changes the list of the anchor. */
export function addEntries(document: Document, path: readonly string[], entries: readonly unknown[]): void {
  const resolve = (node: unknown) => (isAlias(node) ? node.resolve(document) : node);
  let parent: unknown = document.contents;
  for (const step of path.slice(0, -1)) parent = isCollection(parent) ? resolve(parent.get(step, true)) : undefined;
  if (!isMap(parent)) throw new Error(`${path.join('.')} cannot be changed: add the entry by hand`);
  const key = path.at(-1);
  const existing = parent.get(key, true);
  // Some keys also take a single entry in place of a list.
  if (!isSeq(resolve(existing))) parent.set(key, document.createNode(existing ? [existing] : []));
  const list = resolve(parent.get(key, true)) as YAMLSeq;
  for (const entry of entries) if (!list.toJS(document).includes(entry)) list.add(document.createNode(entry));
}

/** Restores the space before comments. The library would move a comment between two sources into the first. */
export function renderEdited(document: Document, oldText: string): string {
  const commentLines = /(?<![^\n])\n? *#.*$/gm;
  const oldLines = Map.groupBy([...(oldText.match(commentLines) ?? [])], (line) => line.trim());
  const unused = new Map([...oldLines].map(([comment, lines]) => [comment, [...lines]]));
  return document.toString({ lineWidth: 0 }).replace(commentLines, (line) => unused.get(line.trim())?.shift() ?? line);
}

/** The scalars and lists in nested mappings, each with its path. */
function listValues(value: unknown, path: readonly string[] = []): readonly (readonly [readonly string[], unknown])[] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [[path, value]];
  return Object.entries(value).flatMap(([key, child]) => listValues(child, [...path, key]));
}
