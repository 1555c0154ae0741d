/* The label matchers in the routes and inhibition rules of an Alertmanager configuration. */

/** Has the key `matchers`, or the older `match` and `match_re`. Inhibition rules prefix `source_` or `target_`. */
export type WithMatchers = Readonly<Record<string, unknown>>;

export interface InhibitRule extends WithMatchers {
  readonly equal?: readonly string[];
}

export function readMatchers(config: WithMatchers, prefix: '' | 'source_' | 'target_'): readonly Matcher[] {
  const texts = (config[`${prefix}matchers`] ?? []) as readonly string[];
  const readLegacy = (key: string, operator: Matcher['operator']) =>
    Object.entries(config[`${prefix}${key}`] ?? {}).map(([label, value]) => ({
      label,
      operator,
      value: String(value),
    }));
  return [...texts.flatMap(parseMatchers), ...readLegacy('match', '='), ...readLegacy('match_re', '=~')];
}

type Labels = Readonly<Record<string, string>>;

/** A missing label counts as an empty one. */
export const matchesAll = (matchers: readonly Matcher[], labels: Labels): boolean =>
  matchers.every(({ label, operator, value }) => {
    const actual = labels[label] ?? '';
    return (operator.endsWith('~') ? matchesPattern(value, actual) : value === actual) !== operator.startsWith('!');
  });

/** Whether an alert with these labels satisfies the matchers of a route. */
export const matchesRoute = (route: object, labels: Labels): boolean =>
  matchesAll(readMatchers(route as WithMatchers, ''), labels);

export interface Matcher {
  readonly label: string;
  readonly operator: '=' | '!=' | '=~' | '!~';
  readonly value: string;
}

/** Parses matchers such as `alertname=~"A|B"`, or `{alertname="A", severity="critical"}`. */
export const parseMatchers = (text: string): readonly Matcher[] =>
  [...text.replace(/^\s*\{(.*)\}\s*$/s, '$1').matchAll(matcherPattern)].map(([, label = '', operator, value = '']) => ({
    label,
    operator: operator as Matcher['operator'],
    value: value.startsWith('"') ? unquote(value) : value.trim(),
  }));

const matcherPattern = /"?([\w:]+)"?\s*(=~|!~|!=|=)\s*("(?:[^"\\]|\\.)*"|[^,]*)/gs;

function unquote(text: string): string {
  try {
    return String(JSON.parse(text));
  } catch {
    return text.slice(1, -1);
  }
}

export const formatMatcher = ({ label, operator, value }: Matcher): string =>
  `${label}${operator}${JSON.stringify(value)}`;

/** Alertmanager anchors patterns. A pattern that is valid in Go but not in JavaScript matches nothing. */
export function matchesPattern(pattern: string, text: string): boolean {
  try {
    return new RegExp(`^(?:${pattern})$`).test(text);
  } catch {
    return false;
  }
}
