import { stringify } from 'yaml';
import type { CommentedGroup, CommentedRule, RuleFile } from './rule.ts';

/** The text of a file in `alerts/rules`, with comments. */
export function toYaml({ comment, groups }: RuleFile): string {
  const head = ['# Generated from src/checks and src/rules by `npm run rules`.', '#', ...commentLines(comment)];
  return [...head, 'groups:', ...indent(groups.flatMap(groupLines)), ''].join('\n');
}

const indent = (lines: readonly string[]): readonly string[] => lines.map((line) => line && `  ${line}`);

const commentLines = (comment: readonly string[] = []): readonly string[] => comment.map((line) => `# ${line}`);

function groupLines({ comment, interval, name, rules }: CommentedGroup): readonly string[] {
  const firstVerdict = rules.find(({ rule }) => rule.annotations?.['verdict']);
  const lines = rules.flatMap((rule, index) => [
    ...(index > 0 && rule.rule.alert ? [''] : []),
    ...ruleLines(rule, rule === firstVerdict),
  ]);
  return [
    ...commentLines(comment),
    `- name: ${name}`,
    ...indent([...(interval ? [`interval: ${interval}`] : []), 'rules:', ...indent(lines)]),
  ];
}

/** @param definesVerdict later alerts refer to this one's verdict with a YAML alias */
function ruleLines({ comment, notes = {}, rule }: CommentedRule, definesVerdict: boolean): readonly string[] {
  const { alert, annotations, labels, record, ...fields } = rule;
  const entryLines = (entries: object) =>
    Object.entries(entries).flatMap(([key, value]) =>
      key === 'verdict' ? verdictLines(value, definesVerdict) : scalarLines(`${key}:`, value, notes[key]),
    );
  const labelEntries = Object.entries(labels ?? {}).map(([name, value]) => `${name}: ${scalar(value)}`);
  return [
    ...commentLines(comment),
    alert ? `- alert: ${alert}` : `- record: ${record}`,
    ...indent([
      ...entryLines(fields),
      ...(labels ? [`labels: { ${labelEntries.join(', ')} }`] : []),
      ...(annotations ? ['annotations:', ...indent(entryLines(annotations))] : []),
    ]),
  ];
}

const verdictLines = (verdict: string, isDefinition: boolean): readonly string[] =>
  isDefinition
    ? [
        "# The causes of faults and the state of the alert's cluster, as on the overview. Notifications start with this text.",
        ...scalarLines('verdict: &verdict', verdict),
      ]
    : ['verdict: *verdict'];

const scalarLines = (key: string, value: string, note?: string): readonly string[] =>
  value.includes('\n')
    ? [`${key} >-`, ...indent(value.split('\n'))]
    : [`${key} ${scalar(value)}${note ? ` # ${note}` : ''}`];

const scalar = (value: string): string => stringify(value, { lineWidth: 0, blockQuote: false }).trimEnd();
