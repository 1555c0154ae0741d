import {
  Composer,
  type Document,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  visit,
  type YAMLError,
  YAMLParseError,
} from 'yaml';
import { parseWithinLimits } from './yaml-limits.ts';

export interface YamlFile {
  /** Content as plain objects. */
  readonly value: unknown;
  /** Syntax errors; if there are any, ignore `value`. */
  readonly errors: readonly { readonly offset: number; readonly message: string }[];
  /** Offset of the node at a path, or of its nearest ancestor if the node is missing. `atKey` selects its key. */
  offsetOf(path: readonly string[], atKey?: boolean): number;
  /** Formats an offset as `FILE:line:column`. */
  formatPosition(offset: number): string;
}

/** Text that is copied from web pages and word processors can contain these spaces. YAML treats them as letters. */
const unicodeSpaces = /[\u00a0\u2000-\u200a\u202f\u3000]/g;

/** Text that is copied from web pages can also contain these characters. */
const zeroWidthCharacters = /[\u200b\u2060\ufeff]/g;

export const withPlainSpaces = (text: string): string =>
  text.replaceAll(zeroWidthCharacters, '').replaceAll(unicodeSpaces, ' ');

export function parseYaml(fileText: string, file: string): YamlFile {
  const text = withPlainSpaces(fileText);
  const lines = new LineCounter();
  const parsed = parseWithinLimits(text, lines);
  if (!Array.isArray(parsed))
    return {
      value: undefined,
      errors: [parsed],
      offsetOf: () => 0,
      formatPosition: (offset) => `${file}:${text.slice(0, offset).split('\n').length}`,
    };
  // With `true`, even an empty file has a document.
  const [first, second] = new Composer({ merge: true }).compose(parsed, true, text.length);
  const document = first as Document.Parsed;
  if (second) document.errors.push(new YAMLParseError([second.range[0], second.range[1]], 'MULTIPLE_DOCS', ''));
  const errors = withoutFollowUpErrors(document.errors).map(({ code, message, pos }) => {
    const lineOffset = text.lastIndexOf('\n', pos[0] - 1) + 1;
    const mistake = messagesByCode[code] === undefined ? findMistake(firstLine(text.slice(lineOffset))) : undefined;
    if (mistake) return { offset: lineOffset + mistake.column, message: mistake.message };
    return { offset: pos[0], message: messagesByCode[code] ?? firstLine(message) };
  });
  let value: unknown;
  try {
    if (errors.length === 0) value = document.toJS();
  } catch (error) {
    // Missing anchors and excessive aliases are only detected by `toJS`.
    errors.push({ offset: offsetOfAlias(document), message: describeAliasError((error as Error).message) });
  }
  return {
    value,
    errors,
    offsetOf: (path, atKey = false) => offsetOf(document.contents, path, atKey),
    formatPosition: (offset) => {
      const { line, col } = lines.linePos(offset);
      return `${file}:${line}:${col}`;
    },
  };
}

const messagesByCode: Readonly<Partial<Record<YAMLError['code'], string>>> = {
  TAB_AS_INDENT: 'this line is indented with a tab; YAML allows only spaces',
  DUPLICATE_KEY: 'duplicate key',
  MULTIPLE_DOCS: 'a second document begins here; a configuration has only one',
};

/** An IPv6 address in brackets, outside of quotes and comments: `[::]:9947` or `https://[2001:db8::1]:8443`. */
const unquotedAddress = /^([^#"']*?[\s,[])([^\s,[\]]*\[[\da-f:.]*:[\da-f:.]*\](?::\d+)?)/i;

/** A key or a dash without a space after it: `listen:127.0.0.1:9947`. Excludes items such as `- ssl:10.0.0.11:6641`. */
const missingSpace = /^(\s*)(?:(-)[^\s-]|(?:- +(?!unix:|\S+:\d+(?:\s|$)))?([a-z_]+:)(?!\s|\/\/|$))/;

/** Finds a common mistake in a line with a syntax error. */
function findMistake(line: string): { readonly column: number; readonly message: string } | undefined {
  const [, before = '', address] = unquotedAddress.exec(line) ?? [];
  // Outside of `[...]` and `{...}`, a value needs quotes only if it begins with a bracket.
  if (address !== undefined && (address.startsWith('[') || /[[{]/.test(before)))
    return { column: before.length, message: `put ${address} in quotes: otherwise YAML reads the brackets as a list` };
  const [, indent = '', dash, key = dash] = missingSpace.exec(line) ?? [];
  return key === undefined ? undefined : { column: indent.length, message: `a space is missing after ${key}` };
}

/** Removes errors that follow from an earlier syntax error. Duplicate keys are always real errors. */
function withoutFollowUpErrors(errors: readonly YAMLError[]): readonly YAMLError[] {
  const tab = errors.find(({ code }) => code === 'TAB_AS_INDENT');
  if (tab) return [tab];
  const first = errors.find(({ code }) => code !== 'DUPLICATE_KEY');
  return errors.filter((error) => error === first || error.code === 'DUPLICATE_KEY');
}

const describeAliasError = (message: string): string => {
  const [, name] = /^Unresolved alias .*: (.+)$/m.exec(message) ?? [];
  return name === undefined ? firstLine(message) : `put *${name} in quotes: otherwise it refers to an anchor &${name}`;
};

/** Offset of the first alias without an anchor. Falls back to the first alias. */
function offsetOfAlias(document: Document): number {
  const aliases: { readonly offset: number; readonly isUnresolved: boolean }[] = [];
  visit(document, {
    Alias: (_key, alias) => {
      const isUnresolved = alias.resolve(document as Document.Parsed) === undefined;
      aliases.push({ offset: alias.range?.[0] ?? 0, isUnresolved });
    },
  });
  return (aliases.find(({ isUnresolved }) => isUnresolved) ?? aliases[0])?.offset ?? 0;
}

function offsetOf(root: Node | null, path: readonly string[], atKey: boolean): number {
  let offset = root?.range?.[0] ?? 0;
  let node: unknown = root;
  for (const [depth, step] of path.entries()) {
    const { key, value } = stepInto(node, step);
    if (key && depth === path.length - 1) return offsetOfEntry(key, value, atKey) ?? offset;
    if (!isNode(value)) return offset;
    offset = (isNode(key) ? key : value).range?.[0] ?? offset;
    node = value;
  }
  return offset;
}

/** Follows one step of a path. Returns the key and value nodes in a mapping, or the item in a list. */
function stepInto(node: unknown, step: string): { readonly key?: unknown; readonly value?: unknown } {
  if (isSeq(node)) return { value: node.get(Number(step), true) };
  return isMap(node) ? (node.items.find(({ key }) => String(key) === step) ?? {}) : {};
}

/** Returns the offset of the value, or of the key if `atKey` is set or the value is not a scalar. */
function offsetOfEntry(key: unknown, value: unknown, atKey: boolean): number | undefined {
  const node = atKey || !isScalar(value) ? key : value;
  return isNode(node) ? node.range?.[0] : undefined;
}

export const firstLine = (text: string): string => text.split('\n', 1)[0] as string;
