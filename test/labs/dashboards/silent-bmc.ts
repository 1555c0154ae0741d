import { stringify } from 'yaml';
import { built, contentPanels, substitute } from '../../dashboards/built.ts';

const titles = [
  'Failed power supplies',
  'Critical sensors',
  'Chassis faults',
  'Sensors beyond their limits',
  'Faults by chassis',
  'New entries by kind',
];

/** Test for promtool: the panels show "no faults" for a BMC that answers, and no data for one that does not. */
export function silentBmc(): string {
  const hardware = built.filter(([, { uid }]) => uid === 'rackwatch-hardware');
  const panels = hardware.flatMap(([, dashboard]) => contentPanels(dashboard));
  const expectations = titles.flatMap((title) => {
    const [target] = panels.find((panel) => panel.title === title)?.targets ?? [];
    const sumOf = (member: string) => `sum(${substitute(target?.expr ?? '', { cluster: '.*', job: '.*', member })})`;
    return [
      { expr: sumOf('answering'), eval_time: '0m', exp_samples: [{ labels: '{}', value: 0 }] },
      { expr: sumOf('silent'), eval_time: '0m', exp_samples: [] },
    ];
  });
  const input_series = Object.entries({ answering: '1', silent: '0' }).flatMap(([member, values]) => [
    { series: `bmc_up{job="rackwatch",member="${member}"}`, values },
    { series: `rackwatch_target_up{job="rackwatch",source="bmc",target="${member}"}`, values },
  ]);
  return stringify({ tests: [{ interval: '1m', input_series, promql_expr_test: expectations }] }, { lineWidth: 0 });
}
