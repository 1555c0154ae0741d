import type { z } from 'zod';
import { faultTable } from './fault-table.ts';
import { closestMatch, describeIssue } from './messages.ts';
import { keysAt } from './schema-paths.ts';
import { firstLine, parseYaml, type YamlFile } from './yaml-file.ts';

/** An invalid configuration. The message has one line per problem: `FILE:line:column: path: message`. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
  readonly problems: readonly string[];

  constructor(problems: readonly string[]) {
    super(problems.join('\n'));
    this.problems = problems;
  }
}

export interface Problem {
  readonly path: readonly string[];
  readonly message: string;
  /** True if the key is wrong, not its value. */
  readonly atKey?: boolean;
  /** For an unknown key, a similar valid one. */
  readonly suggestion?: string | undefined;
}

/** Parses YAML and validates it against a schema. @throws ConfigError with every problem */
export const parseConfig = <S extends z.ZodType>(schema: S, text: string, file: string): z.output<S> =>
  validate(schema, readYaml(text, file));

/** @throws ConfigError for invalid YAML */
export function readYaml(text: string, file: string): YamlFile {
  const yaml = parseYaml(text, file);
  if (/^\s*-----BEGIN /.test(text))
    throw new ConfigError([`${yaml.formatPosition(0)}: this is a certificate or key in PEM, not a configuration`]);
  if (/^\s*```/.test(text))
    throw new ConfigError([
      `${yaml.formatPosition(text.indexOf('`'))}: remove the lines with \`\`\` of the Markdown page`,
    ]);
  if (yaml.errors.length > 0)
    throw new ConfigError(yaml.errors.map(({ message, offset }) => `${yaml.formatPosition(offset)}: ${message}`));
  return yaml;
}

/** @param value validated instead of `yaml.value`, such as one with resolved paths. @throws ConfigError with every problem */
export function validate<S extends z.ZodType>(schema: S, yaml: YamlFile, value = yaml.value): z.output<S> {
  // A compiled parser would run once, and keep 1 MB.
  const parsed = schema.safeParse(value ?? {}, { error: describeIssue, jitless: true });
  if (parsed.success) return parsed.data;
  const problems = parsed.error.issues.flatMap((issue) => problemsOfIssue(issue, schema));
  throw new ConfigError(formatProblems(yaml, withoutFollowUpErrors(problems)));
}

/** Formats problems as `FILE:line:column: path: message`, sorted by their position in the file. */
export const formatProblems = (yaml: YamlFile, problems: readonly Problem[]): readonly string[] =>
  problems
    .map(({ atKey, message, path }) => ({ message, path, offset: yaml.offsetOf(path, atKey) }))
    .sort((a, b) => a.offset - b.offset)
    .map(({ message, offset, path }) =>
      [yaml.formatPosition(offset), ...(path.length > 0 ? [path.join('.')] : []), message].join(': '),
    );

/** Zod combines all unknown keys, or all errors of a union, in one issue. Returns the specific problems instead. */
function problemsOfIssue(issue: z.core.$ZodIssue, schema: z.ZodType): Problem[] {
  const path = issue.path.map(String);
  if (issue.code === 'unrecognized_keys') {
    const known = keysAt(schema, path);
    return issue.keys.map((key) => unknownKeyProblem(path, key, known));
  }
  if (issue.code === 'invalid_union') {
    const isSpecific = ({ code }: z.core.$ZodIssue) => code === 'unrecognized_keys' || code === 'custom';
    const [deepestIssue] = issue.errors
      .flat()
      .sort((a, b) => b.path.length - a.path.length || Number(isSpecific(b)) - Number(isSpecific(a)));
    if (deepestIssue && (deepestIssue.path.length > 0 || isSpecific(deepestIssue)))
      return problemsOfIssue({ ...deepestIssue, path: [...path, ...deepestIssue.path] }, schema);
  }
  return [{ path, message: firstLine(issue.message) }];
}

/** Keys of the previous release that have no successor, with the reason. */
const removedKeys = new Map([
  ['expectations.forget_after', 'a missing thing is now reported until it returns, is replaced or is accepted'],
]);

const JUDGED_BY_PROMETHEUS =
  'Prometheus judges this alert. Change its rule in rackwatch.yml, or silence it in Alertmanager';

function unknownKeyProblem(path: readonly string[], key: string, known: readonly string[]): Problem {
  const isOfRule =
    path.join() === 'limits' && faultTable.some(({ isRule, name }) => isRule && name === key.split('.')[0]);
  const reason = isOfRule ? JUDGED_BY_PROMETHEUS : removedKeys.get([...path, key].join('.'));
  if (reason) return { path: [...path, key], message: `remove this key: ${reason}`, atKey: true };
  const suggestion = closestMatch(key, known);
  const message = suggestion === undefined ? 'unknown key' : `unknown key: did you mean ${suggestion}?`;
  return { path: [...path, key], message, atKey: true, suggestion };
}

/** If a key is misspelt, removes the errors that this causes, such as "missing" for the correct key. */
function withoutFollowUpErrors(problems: readonly Problem[]): readonly Problem[] {
  const followUpPaths = problems.flatMap(({ suggestion, path }) =>
    suggestion === undefined ? [] : [path.slice(0, -1), [...path.slice(0, -1), suggestion]],
  );
  const ignoredPaths = new Set(followUpPaths.map((path) => path.join('.')));
  return problems.filter(({ path }) => !ignoredPaths.has(path.join('.')));
}
