import { isMap, parseDocument, type YAMLMap } from 'yaml';
import type { Discovery, Settings } from './render.ts';

export interface Merged {
  readonly text: string;
  /** Names of the new sources, and the other keys that were set. */
  readonly added: readonly string[];
}

/** Adds the missing sources of `newText`, the settings and a new key to a configuration. Other text is kept. */
export function mergeConfig(oldText: string, newText: string, settings: Settings, { access, lxd }: Discovery): Merged {
  const document = parseDocument(oldText);
  const oldSources = document.get('sources');
  const discoveredSources = parseDocument(newText).get('sources') as YAMLMap;
  const sources = discoveredSources.items.filter(({ key }) => !isMap(oldSources) || !oldSources.has(String(key)));
  if (isMap(oldSources)) oldSources.items.push(...sources);
  else document.set('sources', discoveredSources);
  const identity = access.isNew && { certificate: access.certificate, key_file: access.keyFile };
  const values = listValues({ ...settings, ...(identity && { sources: { [lxd.server]: identity } }) });
  const changed = values.filter(([path, value]) => document.getIn(path) !== value);
  for (const [path, value] of changed) document.setIn(path, document.createNode(value));
  const added = [...sources.map(({ key }) => String(key)), ...changed.map(([path]) => path.join('.'))];
  return { text: added.length > 0 ? document.toString({ lineWidth: 0 }) : oldText, added };
}

/** The scalars and lists in nested mappings, each with its path. */
function listValues(value: unknown, path: readonly string[] = []): readonly (readonly [readonly string[], unknown])[] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [[path, value]];
  return Object.entries(value).flatMap(([key, child]) => listValues(child, [...path, key]));
}
