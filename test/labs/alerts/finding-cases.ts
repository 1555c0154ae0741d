import { labelNamesOf } from '../../../src/checks/framework/alert-series.ts';
import type { FaultDefinition } from '../../../src/checks/framework/definition.ts';
import { faults } from '../../../src/checks/index.ts';
import { alertsFolder, type LabelSet, type RuleTest, secondsOf, type TestFile } from '../../alerts/shipped.ts';

/** Other labels have their name as their value. */
const examples: LabelSet = {
  member: 'abydos',
  project: 'infra',
  name: 'dns1',
  thing: 't.1',
  target: 'ovn',
  peer: '192.0.2.1',
  afi: 'ipv4',
  db: 'northbound',
  osd: '5',
  device_class: 'hdd',
};

const format = (labels: LabelSet) => `{${Object.entries(labels).map(([name, value]) => `${name}="${value}"`)}}`;

/** The alert fires after its delay with the labels of its series, and ends within five minutes. */
function caseOf(fault: FaultDefinition): RuleTest {
  const { component, file, isPerReplica, labels: ofRule = {}, severity } = fault.alert;
  const labels = Object.fromEntries(labelNamesOf(fault).map((name) => [name, examples[name] ?? name]));
  const fixed = Object.entries(ofRule).map(([name, text]) => [
    name,
    String(text).replace(/\{\{ \$labels\.(\w+) \}\}/, (_, from) => `${labels[from]}`),
  ]);
  const firing = format({
    ...labels,
    ...Object.fromEntries(fixed),
    component,
    severity,
    ...(isPerReplica && { instance: 'a' }),
  });
  const minutes = secondsOf(fault.alert.for?.[0] ?? '') / 60;
  const expectAt = (minute: number, series: readonly string[]) => ({
    expr: `sum without (alertname, alertstate) (ALERTS{alertname="${fault.name}", alertstate="firing"})`,
    eval_time: `${minute}m`,
    exp_samples: series.map((one) => ({ labels: one, value: 1 })),
  });
  const series = `rackwatch_alert${format({ alert: fault.name, rule_file: file, sources: 'lxd', instance: 'a', ...labels })}`;
  return {
    name: fault.name,
    interval: '1m',
    input_series: [{ series, values: `_ 2x${minutes + 1} stale` }],
    promql_expr_test: [expectAt(minutes, []), expectAt(minutes + 1, [firing]), expectAt(minutes + 7, [])],
  };
}

/** Tests for promtool of the alerts without PromQL. Each file of rules is loaded alone. */
export const casesOfFindings: readonly TestFile[] = [
  ...Map.groupBy(
    faults.filter(({ alert }) => !alert.expr),
    ({ alert }) => alert.file,
  ),
].map(([file, own]) => ({
  rule_files: [`${alertsFolder}rules/${file}.yml`],
  tests: own.map(caseOf),
}));
