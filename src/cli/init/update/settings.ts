import { type Document, isAlias, isMap, isScalar, isSeq, parseDocument, type Scalar, stringify } from 'yaml';
import { withPlainSpaces } from '../../../config/yaml-file.ts';
import { addEntries, renderEdited } from '../merge.ts';

/** A key or a plain value in the text of the configuration. With aliases, several settings share one node. */
export interface Setting {
  readonly path: readonly string[];
  /** The path with dots and without list indexes, such as `sources.node.targets.url`. */
  readonly key: string;
  readonly value: string;
  readonly node: Scalar;
  /** Set if the node is the last key of the path, and not its value. */
  readonly isKey?: true;
}

export type Change =
  | { readonly setting: Setting; readonly to: string | number }
  /** Adds an entry to a list. With `isValue`, sets a key that doesn't exist yet. */
  | { readonly path: readonly string[]; readonly add: string | number | object; readonly isValue?: true };

export function listSettings(text: string): readonly Setting[] {
  const document = parseDocument(withPlainSpaces(text));
  const settings: Setting[] = [];
  const visit = (child: unknown, path: readonly string[], keys: readonly string[]): void => {
    const node = resolve(child, document);
    if (isScalar(node)) settings.push({ path, key: keys.join('.'), value: String(node.value), node });
    if (isSeq(node)) for (const [index, item] of node.items.entries()) visit(item, [...path, String(index)], keys);
    for (const { key, value } of isMap(node) ? node.items : []) {
      const name = String(key);
      const place = { path: [...path, name], key: [...keys, name].join('.') };
      if (isScalar(key)) settings.push({ ...place, value: name, node: key, isKey: true });
      visit(value, place.path, [...keys, name]);
    }
  };
  visit(document.contents, [], []);
  return settings;
}

const resolve = (node: unknown, document: Document): unknown => (isAlias(node) ? node.resolve(document) : node);

export const valuesAt = (settings: readonly Setting[], key: string): readonly Setting[] =>
  settings.filter((setting) => setting.key === key && !setting.isKey);

/** The value of another key in the same mapping. */
export function findSibling(settings: readonly Setting[], { path }: Setting, name: string): Setting | undefined {
  const wanted = [...path.slice(0, -1), name].join('.');
  return settings.find((setting) => !setting.isKey && setting.path.join('.') === wanted);
}

/** The path of the list that contains a value. A list with one entry may be written as a plain value. */
export const listPathOf = ({ path }: Setting): readonly string[] =>
  /^\d+$/.test(path.at(-1) ?? '') ? path.slice(0, -1) : path;

/** Replaces values in place, so that the rest of their lines stays as it is. */
export function applyChanges(oldText: string, changes: readonly Change[]): string {
  const replacements = new Map(
    changes.flatMap((change) => ('setting' in change ? [[change.setting.node, change.to]] : [])),
  );
  let text = withPlainSpaces(oldText);
  for (const [node, value] of [...replacements].sort(([a], [b]) => startOf(b) - startOf(a))) {
    const old = text.slice(startOf(node), node.range?.[1]);
    // A block scalar includes its line end.
    const lineEnd = /\s*$/.exec(old)?.[0];
    text = text.slice(0, startOf(node)) + quoteLike(node, value) + lineEnd + text.slice(startOf(node) + old.length);
  }
  const additions = changes.filter((change) => 'add' in change);
  if (additions.length === 0) return text;
  const document = parseDocument(text);
  for (const { add, isValue, path } of additions) {
    if (!isValue) addEntries(document, path, [add]);
    else if (isMap(document.getIn(path.slice(0, -1)))) document.setIn(path, add);
    else document.setIn(path.slice(0, -1), document.createNode({ [path.at(-1) ?? '']: add }));
  }
  return renderEdited(document, text);
}

const startOf = ({ range }: Scalar): number => range?.[0] ?? 0;

/**
 * Keeps the quoting style of the old value where possible. An IPv6 address in brackets needs quotes inside a YAML
 * `[...]` list. If the old value had brackets but no quotes, it isn't in such a list, so brackets are safe.
 */
function quoteLike({ source = '', type }: Scalar, value: string | number): string {
  if (typeof value === 'number') return String(value);
  const isSimple = /^[ -&(-~]+$/.test(value);
  if (isSimple && type === 'QUOTE_SINGLE') return `'${value}'`;
  const textToCheck = source.includes('[') ? value.replaceAll(/[[\]]/g, '') : value;
  const isPlain = type === 'PLAIN' && /^[\w:/.-]+$/.test(textToCheck) && stringify(textToCheck) === `${textToCheck}\n`;
  return isPlain ? value : JSON.stringify(value);
}
