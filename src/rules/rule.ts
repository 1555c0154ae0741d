/** A rule as Prometheus reads it. */
export interface Rule {
  readonly alert?: string;
  readonly record?: string;
  readonly expr: string;
  readonly for?: string;
  readonly keep_firing_for?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
}

export interface RuleGroup {
  readonly name: string;
  readonly rules: readonly Rule[];
}

/** A rule whose texts still have their line breaks, with its comments. */
export interface CommentedRule {
  readonly rule: Rule;
  readonly comment: readonly string[];
  /** Comments at the end of a line, by the key of that line. */
  readonly notes?: Readonly<Record<string, string | undefined>>;
}

export interface CommentedGroup {
  readonly name: string;
  readonly rules: readonly CommentedRule[];
}

export interface RuleFile {
  /** Without `.yml`. */
  readonly name: string;
  readonly comment: readonly string[];
  readonly groups: readonly CommentedGroup[];
}

/** @param expr one line, or several that are joined with spaces */
export const recorded = (
  record: string,
  expr: string | readonly string[],
  comment: readonly string[] = [],
  labels?: Rule['labels'],
): CommentedRule => ({ comment, rule: { record, expr: [expr].flat().join('\n'), ...(labels && { labels }) } });

export const mapRules = (file: RuleFile, change: (rule: CommentedRule) => CommentedRule): RuleFile => ({
  ...file,
  groups: file.groups.map((group) => ({ ...group, rules: group.rules.map(change) })),
});

/** Joins lines as a folded scalar of YAML does: a line break only remains next to an indented line. */
export function fold(text: string): string {
  const lines = text.split('\n');
  const isIndented = (index: number) => lines[index]?.startsWith(' ');
  return lines.reduce(
    (folded, line, index) => folded + (isIndented(index - 1) || isIndented(index) ? '\n' : ' ') + line,
  );
}

const foldRule = ({ annotations, ...rule }: Rule): Rule => ({
  ...rule,
  expr: fold(rule.expr),
  ...(annotations && {
    annotations: Object.fromEntries(Object.entries(annotations).map(([name, text]) => [name, fold(text)])),
  }),
});

/** The groups of a file, as they result from parsing its YAML. */
export const groupsOf = ({ groups }: RuleFile): readonly RuleGroup[] =>
  groups.map(({ name, rules }) => ({
    name,
    rules: rules.map(({ rule }) => foldRule(rule)),
  }));
