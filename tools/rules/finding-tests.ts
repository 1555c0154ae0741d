import { stringify } from 'yaml';
import type { FaultDefinition } from '../../src/checks/definition.ts';
import { faultsWithoutPromql } from '../../src/checks/index.ts';
import { groupBy } from '../../src/engine/list-at.ts';
import { renderRules } from '../../src/rules/render.ts';

/** Tests for promtool of the alerts that only repeat the findings of their check. */
export const generateFindingTests = (): readonly (readonly [file: string, text: string])[] =>
  [...groupBy(faultsWithoutPromql, ({ alert }) => alert.file)].map(([file, definitions]) => [
    `alerts/tests/checks-${file}.yml`,
    testsOf(file, definitions),
  ]);

const rules = renderRules();

/** Values of labels in the tests. */
const testLabels = { name: 'THING', member: 'abydos' };
const fillTemplate = (text: string): string =>
  text.replaceAll(/\{\{ \$labels\.(name|member) \}\}/g, (_, label: 'name' | 'member') => testLabels[label]);

/** An alert must resolve within this many minutes after its fault ends. */
const RESOLVE_MINUTES = 10;

/** Each test expects that the alert fires, resolves, and fires again while the member is in maintenance. */
function testsOf(file: string, definitions: readonly FaultDefinition[]): string {
  const tests = definitions.map(({ alert, check, name }) => {
    const waitMinutes = Number.parseInt(alert.for?.[0] ?? '0', 10);
    const faultEnd = 10 + waitMinutes + 2;
    const secondFault = faultEnd + RESOLVE_MINUTES + 5;
    const series = `rackwatch_finding{check="${name}",part="${check?.part}",member="abydos",thing="t.1",name="THING",state="degraded"}`;
    const alertLabels = {
      check: name,
      member: 'abydos',
      thing: 't.1',
      name: 'THING',
      severity: alert.severity,
      component: alert.component,
      absent: 'abydos',
      scope: 'member',
    };
    const expectAt = (minute: number, exp_alerts: readonly object[] = []) => ({
      eval_time: `${minute}m`,
      alertname: name,
      exp_alerts,
    });
    const { annotations = {} } = rules.find((rule) => rule.alert === name) ?? {};
    const exp_annotations = {
      summary: fillTemplate(annotations['summary'] ?? ''),
      description: fillTemplate(annotations['description'] ?? ''),
      verdict: '',
      runbook_url: `/runbooks/${name}.md`,
      dashboard_url: annotations['dashboard_url'],
      dashboard_panel: annotations['dashboard_panel'],
    };
    const alertSeries = Object.entries({ alertname: name, alertstate: 'firing', ...alertLabels })
      .map(([label, value]) => `${label}="${value}"`)
      .join(', ');
    return {
      name,
      interval: '1m',
      input_series: [
        { series, values: `_x10 1x${waitMinutes + 1} _x${RESOLVE_MINUTES + 5} 1x${waitMinutes + 5}` },
        {
          series: 'rackwatch_member_maintenance{member="abydos"}',
          values: `0x${secondFault - 1} 1x${waitMinutes + 5}`,
        },
      ],
      alert_rule_test: [
        expectAt(9),
        expectAt(10 + waitMinutes + 1, [{ exp_labels: alertLabels, exp_annotations }]),
        expectAt(faultEnd + RESOLVE_MINUTES + 2),
      ],
      promql_expr_test: [
        {
          expr: `ALERTS{alertname="${name}", alertstate="firing"}`,
          eval_time: `${secondFault + waitMinutes + 2}m`,
          exp_samples: [{ labels: `ALERTS{${alertSeries}}`, value: 1 }],
        },
      ],
    };
  });
  const text = stringify({ rule_files: [`../rules/${file}.yml`], evaluation_interval: '1m', tests }, { lineWidth: 0 });
  return `# Generated from src/checks by \`npm run rules\`.\n${text}`;
}
