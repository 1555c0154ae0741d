import { parser } from '@prometheus-io/lezer-promql';
import { expect, test } from 'vitest';
import { FAULTS_TITLE } from '../../dashboards/src/kit/findings.ts';
import { hasFindings } from '../../src/checks/framework/alert-series.ts';
import { metricsOf } from '../../src/checks/framework/metric-names.ts';
import { faults, faultsByName } from '../../src/checks/index.ts';
import { panelId } from '../../src/rules/panel-id.ts';
import { labelsOfAlert } from '../alerts/alert-labels.ts';
import { isRightOfSet } from '../alerts/durations.ts';
import { readShippedRules } from '../alerts/rule-files.ts';
import { alerts, readShipped } from '../alerts/shipped.ts';
import { buildCatalogue } from '../support/catalogue.ts';
import { seriesOf } from '../support/promql.ts';
import { alertSubjects } from './alert-subjects.ts';
import { type BuiltDashboard, type BuiltPanel, built, contentPanels } from './built.ts';

const catalogue = buildCatalogue();
const recordings = new Map(
  readShippedRules().flatMap(({ rules }) => rules.flatMap(({ expr, record }) => (record ? [[record, expr]] : []))),
);

/** Recordings that only repeat the helpers below. */
const SCRAPE_STATE = /^(rackwatch_scrapes:|instance:rackwatch_(scrapes|build_info):)/;

/** Families that locate an alert or show whether its source answers. An alert is about them if it uses no others. */
const HELPERS = ['ALERTS', 'up', 'rackwatch_absence_info', 'rackwatch_build_info', 'rackwatch_target_up'];

interface Selection {
  readonly family: string;
  readonly selector: string;
}

/** All families that an expression selects, except on the right side of `and` and `unless`, which only filters. */
function listSelections(expression: string): readonly Selection[] {
  const expr = expression.replaceAll(/\$__\w+|\$\{__range\}/g, '5m');
  const selections: Selection[] = [];
  parser.parse(expr).iterate({
    enter: ({ node }) => {
      if (isRightOfSet(node)) return false;
      if (node.name !== 'VectorSelector') return true;
      const textOf = ({ from, to }: { from: number; to: number }) => expr.slice(from, to);
      selections.push(...seriesOf(node, textOf).map((family) => ({ family, selector: textOf(node) })));
      return true;
    },
  });
  return selections;
}

/** The families that an alert is about. A panel shows them or their recordings. */
function familiesOf(expr: string): ReadonlySet<string> {
  const expressions = [expr];
  const families = new Set<string>();
  // The expressions of recordings are appended during the iteration.
  for (const expression of expressions)
    for (const { family } of listSelections(expression)) {
      if (families.has(family)) continue;
      families.add(family);
      expressions.push(recordings.get(family) ?? '');
    }
  const subjects = [...families].filter((family) => !HELPERS.includes(family) && !SCRAPE_STATE.test(family));
  return new Set(subjects.length > 0 ? subjects : families);
}

/** Variables of a dashboard that a link can fill with a label of the alert. */
function variablesFor({ templating }: BuiltDashboard, labels: ReadonlySet<string>): readonly string[] {
  const linkedNames =
    /match "\^\(([\w|]+)\)\$" \.Name/.exec(readShipped('templates/links.tmpl'))?.[1]?.split('|') ?? [];
  const names = templating.list.map(({ name }) => name);
  // The name of a finding is free text.
  const isFinding = (name: string) => name === 'name' && labels.has('thing');
  return linkedNames.filter(
    (name) => name !== 'cluster' && !isFinding(name) && names.includes(name) && labels.has(name),
  );
}

/** Whether a panel shows the series of an alert, and restricts them to the thing that the link selects. */
function shows(panel: BuiltPanel, families: ReadonlySet<string>, variables: readonly string[]): boolean {
  const selectors = (panel.targets ?? [])
    .flatMap((target) => listSelections(target.expr))
    .filter(({ family }) => families.has(family))
    .map(({ selector }) => selector);
  // A network or a volume is identified without its member.
  const required = variables.length > 1 ? variables.filter((name) => name !== 'member') : variables;
  const isUsed = (name: string) => selectors.some((selector) => new RegExp(`\\$${name}\\b`).test(selector));
  return selectors.length > 0 && required.every(isUsed);
}

/** The panel of an alert of findings shows those, or a metric that has the facts of its check. */
function subjectOf(name: string, expr: string): string {
  if (/^Rackwatch(TooOld|LabelConflict)$/.test(name)) return 'instance:rackwatch_scrapes:success_ratio3m';
  const fault = faultsByName.get(name);
  if (!fault || (name !== 'Outage' && !hasFindings(fault))) return expr;
  if (fault.alert.dashboard[1] === FAULTS_TITLE) return 'rackwatch_finding';
  return alertSubjects[name] ?? metricsOf(fault).join(' or ');
}

// The dead man's switch has no series.
test.each(alerts.filter(({ alert }) => alert !== 'Watchdog'))(
  'the link of $alert opens a panel that shows its series, filtered by its labels',
  ({ alert, annotations, expr, file, labels }) => {
    const [, dashboard] = built.find(([, { uid }]) => annotations['dashboard_url'] === `/d/${uid}`) ?? [];
    if (!dashboard) throw new Error(`no such dashboard: ${annotations['dashboard_url']}`);
    const families = familiesOf(subjectOf(alert, expr));
    const variables = variablesFor(
      dashboard,
      new Set([...labelsOfAlert({ alert, annotations, expr, file, labels }, catalogue), ...Object.keys(labels)]),
    );
    const suitableLines = contentPanels(dashboard)
      .filter((panel) => shows(panel, families, variables))
      .map(({ id, title }) => `dashboard_panel: "${id}" # ${title}`);
    const [, rule = ''] = readShipped(`rules/${file}`).split(`- alert: ${alert}\n`);
    const [line] = /dashboard_panel: .*/.exec(rule.split('\n\n', 1)[0] ?? '') ?? [];
    expect(suitableLines, `the rule needs one of these lines:\n${suitableLines.join('\n')}\n`).toContain(line);
  },
);

test.each(faults.filter(({ alert, check }) => check && !alert.thingLabels))(
  'the panel of $name lists the findings of its part',
  ({ alert, check }) => {
    const [, dashboard] = built.find(([, { uid }]) => uid === alert.dashboard[0]) ?? [];
    const panel = (dashboard ? contentPanels(dashboard) : []).find(({ id }) => id === panelId(FAULTS_TITLE));
    // The panel of the overview lists all parts.
    const [, part = check?.part] =
      /rackwatch_finding\{[^}]*part="(\w+)"/.exec(panel?.targets?.[0]?.expr ?? expect.unreachable('no such panel')) ??
      [];
    expect(part).toBe(check?.part);
  },
);
