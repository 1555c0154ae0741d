import { stringify } from 'yaml';
import { queryOf } from '../../dashboards/built.ts';

/** Test for promtool: the panel counts a failed and an unplugged power supply, and no healthy one. */
export function failedSupplies(): string {
  const seriesOf = (psu: string, failed: number, inputLost: number) => [
    { series: `bmc_psu_failed{job="rackwatch",member="a",psu="${psu}"}`, values: `${failed}` },
    { series: `bmc_psu_input_lost{job="rackwatch",member="a",psu="${psu}"}`, values: `${inputLost}` },
  ];
  const expr = queryOf('hardware', 'Failed power supplies');
  const test = {
    interval: '1m',
    input_series: [...seriesOf('healthy', 0, 0), ...seriesOf('failed', 1, 0), ...seriesOf('unplugged', 0, 1)],
    promql_expr_test: [{ expr, eval_time: '0m', exp_samples: [{ labels: '{}', value: 2 }] }],
  };
  return stringify({ tests: [test] }, { lineWidth: 0 });
}
