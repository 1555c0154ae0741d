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

function groupsLines(files: readonly RuleFile[]): Lines {
  if (files.every(({ groups }) => groups.length === 0)) return ['groups: []'];
  const lines = files.flatMap((file, index) => {
    const annotationLines = createAnnotationWriter(file);
    const groups = file.groups.flatMap((group) => groupLines(group, annotationLines));
    return [...(index > 0 ? [''] : []), ...commentLines(file.comment), ...groups];
  });
  return ['groups:', ...indent(lines)];
}

function groupLines({ comment, interval, name, rules }: CommentedGroup, annotationLines: EntryWriter): Lines {
  const lines = rules.flatMap((rule, index) => [
    ...(index > 0 && rule.rule.alert ? [''] : []),
    ...ruleLines(rule, annotationLines),
  ]);
  const fields = [...(interval ? [`interval: ${interval}`] : []), lines.length > 0 ? 'rules:' : 'rules: []'];
  return [...commentLines(comment), `- name: ${name}`, ...indent([...fields, ...indent(lines)])];
}

function ruleLines({ comment, notes = {}, rule }: CommentedRule, annotationLines: EntryWriter): Lines {
  const { alert, annotations, labels, record, ...fields } = rule;
  const write = (entries: object, writer: EntryWriter) =>
    Object.entries(entries).flatMap(([key, value]) => writer(key, value, notes[key]));
  // Between braces, a comma or a bracket would end an unquoted value.
  const labelEntries = Object.entries(labels ?? {}).map(
    ([name, value]) => `${name}: ${/^[\w-]+$/.test(value) ? scalar(value) : quote(value)}`,
  );
  return [
    ...commentLines(comment),
    alert ? `- alert: ${alert}` : `- record: ${record}`,
    ...indent([
      ...write(fields, (key, value, note) => scalarLines(`${key}:`, value, note)),
      ...(labels ? [`labels: { ${labelEntries.join(', ')} }`] : []),
      ...(annotations ? ['annotations:', ...indent(write(annotations, annotationLines))] : []),
    ]),
  ];
}

type EntryWriter = (key: string, value: string, note?: string) => Lines;

/** The annotations that several alerts can have in common, with the comment for their first use in a file. */
const sharedAnnotations: ReadonlyMap<string, string> = new Map([
  [
    'verdict',
    "The state of the alert's cluster and its causes, as on the overview. Notifications start with this text.",
  ],
  ['last_seen', 'The last minute in which the condition was true, in UTC.'],
  ['last_seen_local', 'The same in the time zone of rackwatch.'],
  ['fault_period', 'When the fault began and ended.'],
  ['end_reason', 'Why the alert has ended, for its closing message.'],
]);

/**
 * Writes a shared annotation once, with an anchor, and later as an alias.
 *
 * - Aliases of single texts work in every parser. Merge keys (`<<`) are not part of YAML 1.2.
 * - Each file has its own anchors, even if several are printed together. The npm package `yaml` rejects 100 aliases of
 *   one anchor, and PyYAML rejects two anchors with one name.
 */
function createAnnotationWriter({ groups, name }: RuleFile): EntryWriter {
  const all = groups.flatMap(({ rules }) => rules.map(({ rule }) => rule.annotations));
  const anchors: { readonly key: string; readonly value: string; readonly anchor: string }[] = [];
  return (key, value, note) => {
    const comment = sharedAnnotations.get(key);
    if (!comment || all.filter((annotations) => annotations?.[key] === value).length < 2)
      return scalarLines(`${key}:`, value, note);
    const ofKey = anchors.filter((one) => one.key === key);
    const known = ofKey.find((one) => one.value === value);
    if (known) return [`${key}: *${known.anchor}`];
    const isFirst = ofKey.length === 0;
    const anchor = isFirst ? `${name}-${key}` : `${name}-${key}-${ofKey.length + 1}`;
    anchors.push({ key, value, anchor });
    return [...(isFirst ? [toComment(comment)] : []), ...scalarLines(`${key}: &${anchor}`, value)];
  };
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
