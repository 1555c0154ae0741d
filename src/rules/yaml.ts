import { stringify } from 'yaml';
import { type CommentedGroup, type CommentedRule, fold, type RuleFile } from './rule.ts';

/* The only writer of rule files: for `alerts/rules`, `rackwatch rules` and `rackwatch configure`. */

type Lines = readonly string[];

/** One rule file for Prometheus, with the groups of all `files`. @param notice the comment at its top */
export const toYaml = (notice: Lines, files: readonly RuleFile[]): string =>
  toText([...commentLines(notice), ...groupsLines(files)]);

/** A resource for the Prometheus operator. */
export const toPrometheusRule = (notice: Lines, file: RuleFile, name: string): string =>
  toText([
    ...commentLines(notice),
    'apiVersion: monitoring.coreos.com/v1',
    'kind: PrometheusRule',
    'metadata:',
    ...indent([`name: ${scalar(name)}`, 'labels:', '  app.kubernetes.io/name: rackwatch']),
    'spec:',
    ...indent(groupsLines([file])),
  ]);

const toText = (lines: Lines): string => `${lines.join('\n')}\n`;

const indent = (lines: Lines): Lines => lines.map((line) => line && `  ${line}`);

/** Characters that YAML does not allow unescaped, or that YAML 1.1 reads as a line break. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\u2028\u2029\ufeff\ufffe\uffff]/gu;

const isPrintable = (text: string): boolean => text.search(UNPRINTABLE) === -1;

const toComment = (text: string): string => `# ${text.replaceAll(UNPRINTABLE, ' ')}`.trimEnd();

const commentLines = (comment: Lines = []): Lines => comment.map(toComment);

/** Lists are not indented, as in the output of Kubernetes, which saves a tenth of the size. */
function groupsLines(files: readonly RuleFile[]): Lines {
  const lines = files.flatMap((file, index) => {
    const annotationLines = createAnnotationWriter(file);
    const groups = file.groups.flatMap((group) => groupLines(group, annotationLines));
    return [...(index > 0 ? [''] : []), ...commentLines(file.comment), ...groups];
  });
  return ['groups:', ...lines];
}

type Texts = Readonly<Record<string, string>>;
type AnnotationWriter = (annotations: Texts) => Lines;

function groupLines({ name, rules }: CommentedGroup, annotationLines: AnnotationWriter): Lines {
  const lines = rules.flatMap((rule, index) => [...(index > 0 ? [''] : []), ...ruleLines(rule, annotationLines)]);
  return ['', `- name: ${name}`, ...indent(['rules:', ...lines])];
}

function ruleLines({ comment, notes = {}, rule }: CommentedRule, annotationLines: AnnotationWriter): Lines {
  const { alert, annotations, labels, record, ...fields } = rule;
  // Between braces, a comma or a bracket would end an unquoted value.
  const labelEntries = Object.entries(labels ?? {}).map(
    ([name, value]) => `${name}: ${/^[\w-]+$/.test(value) ? scalar(value) : quote(value)}`,
  );
  return [
    ...commentLines(comment),
    alert ? `- alert: ${alert}` : `- record: ${record}`,
    ...indent([
      ...Object.entries(fields).flatMap(([key, value]) => scalarLines(`${key}:`, value, notes[key])),
      ...(labels ? [`labels: {${labelEntries.join(', ')}}`] : []),
      ...(annotations ? annotationLines(annotations) : []),
    ]),
  ];
}

/**
 * Writes what several alerts of a file have in common once, with an anchor, and later as an alias: all annotations, or
 * else a single template. Merge keys (`<<`) are not part of YAML 1.2. Each file has its own anchors, even if several
 * are printed together, because PyYAML rejects two anchors with one name.
 */
function createAnnotationWriter({ groups, name }: RuleFile): AnnotationWriter {
  const all = groups.flatMap(({ rules }) => rules.flatMap(({ rule }) => (rule.annotations ? [rule.annotations] : [])));
  const isShared = new Set(all.map((texts) => JSON.stringify(texts))).size === 1 && all.length > 1;
  const written = new Set<string>();
  const once = (key: string, anchor: string, write: (start: string) => Lines): Lines => {
    if (written.has(anchor)) return [`${key}: *${anchor}`];
    written.add(anchor);
    return write(`${key}: &${anchor}`);
  };
  const entryLines = ([key, value]: [string, string]): Lines =>
    !isShared && key.startsWith('last_seen')
      ? once(key, `${name}-${key}`, (start) => scalarLines(start, value))
      : scalarLines(`${key}:`, value);
  const mapLines = (start: string, texts: Texts) => [start, ...indent(Object.entries(texts).flatMap(entryLines))];
  return (texts) =>
    isShared ? once('annotations', 'texts', (start) => mapLines(start, texts)) : mapLines('annotations:', texts);
}

/** Whether a parser reads these lines of a folded scalar as `fold` joins them. */
const fitsBlock = (lines: Lines): boolean =>
  lines.length > 1 && !lines[0]?.startsWith(' ') && lines.every((line) => line.trim() !== '' && isPrintable(line));

function scalarLines(key: string, value: string, note?: string): Lines {
  const lines = value.split('\n');
  if (fitsBlock(lines)) return [`${key} >-`, ...indent(lines)];
  return [`${key} ${scalar(fold(value))}${note ? ` ${toComment(note)}` : ''}`];
}

const quote = (value: string): string =>
  JSON.stringify(value).replaceAll(UNPRINTABLE, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** Also quotes words such as `no`, which Go programs read as booleans. */
const scalar = (value: string): string =>
  isPrintable(value)
    ? stringify(value, { lineWidth: 0, blockQuote: false, compat: 'yaml-1.1' }).trimEnd()
    : quote(value);
