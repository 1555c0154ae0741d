import { stringify } from 'yaml';

export interface Case {
  /** Values at each minute, by series. */
  readonly series: Readonly<Record<string, string>>;
  /** Expressions with their values after ten minutes, by labels. */
  readonly results: readonly (readonly [expr: string, values: Readonly<Record<string, number>>])[];
}

/** Text of a test file for promtool. */
export function toTestFile(...cases: readonly Case[]): string {
  const tests = cases.map(({ results, series }) => ({
    interval: '1m',
    input_series: Object.entries(series).map(([name, values]) => ({ series: name, values })),
    promql_expr_test: results.map(([expr, values]) => ({
      expr,
      eval_time: '10m',
      exp_samples: Object.entries(values).map(([labels, value]) => ({ labels, value })),
    })),
  }));
  return stringify({ tests }, { lineWidth: 0 });
}
