/** Metric names in PromQL expressions, including those that a regular expression on `__name__` matches. */
export interface MetricNames {
  has(name: string): boolean;
}

/** Matches `__name__=~"(lxd|incus)_link_up"`, with any of PromQL's three quote characters. */
const metricNameMatcher = /\b__name__\s*=~\s*("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`)/g;

/** The result also contains the names of functions and labels. This is harmless, because no metric has such a name. */
export function metricNamesIn(expr: string): MetricNames {
  const words = new Set(expr.match(/[a-zA-Z_:][a-zA-Z0-9_:]*/g));
  const patterns = [...expr.matchAll(metricNameMatcher)].flatMap(([, quoted = '']) => compile(unquote(quoted)));
  return { has: (name) => words.has(name) || patterns.some((pattern) => pattern.test(name)) };
}

const unquote = (quoted: string): string =>
  quoted.startsWith('`') ? quoted.slice(1, -1) : quoted.slice(1, -1).replaceAll(/\\(.)/g, '$1');

/** Anchored at both ends, as in Prometheus. A pattern that is invalid in JavaScript matches nothing. */
function compile(pattern: string): RegExp[] {
  try {
    return [new RegExp(`^(?:${pattern})$`)];
  } catch {
    return [];
  }
}

/** Whether an expression reads a metric family, including the `_bucket`, `_sum` and `_count` series. */
export const readsFamily = (names: MetricNames, family: string): boolean =>
  ['', '_bucket', '_sum', '_count'].some((suffix) => names.has(family + suffix));

/** The `metrics` of a definition, with the names that Incus has for those of LXD. */
export const metricsOf = ({ metrics = [] }: { readonly metrics?: readonly string[] }): readonly string[] => [
  ...new Set([...metrics, ...metrics.map((name) => name.replace(/^lxd_/, 'incus_'))]),
];
