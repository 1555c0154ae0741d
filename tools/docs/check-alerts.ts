import { readFileSync } from 'node:fs';
import { stringify } from 'yaml';
import { FAULTS_TITLE } from '../../dashboards/src/kit/findings.ts';
import { panelId } from '../../dashboards/src/kit/panel-id.ts';
import type { Check, CheckAlert } from '../../src/checks/check.ts';

type AlertingCheck = Check & { readonly alert: CheckAlert };

/** Everything below this line of a rule file is generated. */
const RULES_MARK = '      # Generated from src/checks by `npm run docs`: change the check instead.';
const INDEX_MARK = '<!-- Generated from src/checks by `npm run docs` -->';

/**
 * Generates the rule, test and runbook of each check that has an alert.
 * @param root path of the repository, with a trailing slash
 */
export function* describeCheckAlerts(checks: readonly Check[], root: string): Generator<[file: string, text: string]> {
  const alertingChecks = checks.filter((check): check is AlertingCheck => check.alert !== undefined);
  for (const file of new Set(alertingChecks.map(({ alert }) => alert.file))) {
    const fileChecks = alertingChecks.filter(({ alert }) => alert.file === file);
    const path = `alerts/rules/${file}.yml`;
    const [head = ''] = readFileSync(root + path, 'utf8').split(RULES_MARK);
    yield [path, `${head.trimEnd()}\n\n${RULES_MARK}\n${recordingRuleOf(file)}\n${fileChecks.map(ruleOf).join('\n')}`];
    yield [`alerts/tests/checks-${file}.yml`, testsOf(file, fileChecks)];
  }
  for (const check of alertingChecks) yield [`alerts/runbooks/${check.name}.md`, runbookOf(check)];
  const index = 'alerts/runbooks/README.md';
  const [head = ''] = readFileSync(root + index, 'utf8').split(INDEX_MARK);
  const rows = alertingChecks.map(
    ({ alert, name }) => `| [${name}](${name}.md) | ${alert.severity} | ${alert.for[0]} |`,
  );
  const table = ['', '## Findings', '', '| alert | severity | after |', '|---|---|---|', ...rows, ''].join('\n');
  if (rows.length > 0) yield [index, `${head.trimEnd()}\n\n${INDEX_MARK}\n${table}`];
}

const quote = (text: string): string => JSON.stringify(text);

/**
 * A recording rule that keeps the last findings while scrapes fail, like the other recording rules of the file. It
 * removes the label `state`, so that `for` does not restart when the fault gets worse.
 */
function recordingRuleOf(file: string): string {
  const name = `rackwatch_scrapes:${file}_finding`;
  const newest =
    'max without (instance, replica, job) (max without (part, state) (rackwatch_finding{state!~"unknown|accepted"}))';
  const whileScrapesFail = `${name} and on (cluster) ${file}:rackwatch_scrapes:lost`;
  const afterOutage = `last_over_time(${name}[5m]) and on (cluster) ${file}:rackwatch_scrapes:down`;
  return `      - record: ${name}\n        expr: ${newest} or ${whileScrapesFail} or ${afterOutage}\n`;
}

const ruleOf = ({ alert, name }: AlertingCheck): string => `      - alert: ${name}
        expr: rackwatch_scrapes:${alert.file}_finding{check="${name}"} == 1
        for: ${alert.for[0]} # ${alert.for[1]}
        keep_firing_for: 5m
        labels: { severity: ${alert.severity}, component: ${alert.component}, absent: "{{ $labels.member }}", scope: member }
        annotations:
          summary: ${quote(alert.summary)}
          description: ${quote(alert.description)}
          runbook_url: /runbooks/${name}.md
          dashboard_url: /d/${alert.dashboard}
          dashboard_panel: "${panelId(FAULTS_TITLE)}" # ${FAULTS_TITLE}
          verdict: *verdict
`;

const runbookOf = ({ alert, name }: AlertingCheck): string =>
  `# ${name}\n\n${alert.summary.replaceAll(/\{\{ \$labels\.(\w+) \}\}/g, (_, label: string) => label.toUpperCase())}.\n\n${alert.runbook.trim()}\n`;

/** Values of labels in the tests. */
const testLabels = { name: 'THING', member: 'abydos' };
const fillTemplate = (text: string): string =>
  text.replaceAll(/\{\{ \$labels\.(name|member) \}\}/g, (_, label: 'name' | 'member') => testLabels[label]);

/** An alert must resolve within this many minutes after its fault ends. */
const RESOLVE_MINUTES = 10;

/** Each test expects that the alert fires, resolves, and fires again while the member is in maintenance. */
function testsOf(file: string, checks: readonly AlertingCheck[]): string {
  const tests = checks.map(({ alert, name, part }) => {
    const waitMinutes = Number.parseInt(alert.for[0], 10);
    const faultEnd = 10 + waitMinutes + 2;
    const secondFault = faultEnd + RESOLVE_MINUTES + 5;
    const series = `rackwatch_finding{check="${name}",part="${part}",member="abydos",thing="t.1",name="THING",state="degraded"}`;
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
    const exp_annotations = {
      summary: fillTemplate(alert.summary),
      description: fillTemplate(alert.description),
      verdict: '',
      runbook_url: `/runbooks/${name}.md`,
      dashboard_url: `/d/${alert.dashboard}`,
      dashboard_panel: String(panelId(FAULTS_TITLE)),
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
  return `# Generated from src/checks by \`npm run docs\`.\n${text}`;
}
