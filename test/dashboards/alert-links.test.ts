import { parser } from '@prometheus-io/lezer-promql';
import { expect, test } from 'vitest';
import { FAULTS_TITLE } from '../../dashboards/src/kit/findings.ts';
import { hasFindings } from '../../src/checks/framework/definition.ts';
import { metricsOf } from '../../src/checks/framework/metric-names.ts';
import { faults, faultsByName } from '../../src/checks/index.ts';
import { panelId } from '../../src/rules/dashboards.ts';
import { linksOf } from '../../src/telemetry/alert-links.ts';
import { labelNamesOf } from '../../src/verdict/alerts/series.ts';
import { readShippedRules } from '../alerts/rule-files.ts';
import { alerts } from '../alerts/shipped.ts';
import { isRightOfSet, seriesOf } from '../support/promql.ts';
import { alertSubjects } from './alert-subjects.ts';
import { type BuiltPanel, built, contentPanels } from './built.ts';

const recordings = new Map(
  readShippedRules().flatMap(({ rules }) => rules.flatMap(({ expr, record }) => (record ? [[record, expr]] : []))),
);

/** Recordings that only repeat the helpers below. */
const SCRAPE_STATE = /^instance:rackwatch_scrapes:/;

/** Families that locate an alert or show whether its source answers. An alert is about them if it uses no others. */
const HELPERS = ['up', 'rackwatch_build_info', 'rackwatch_target_up'];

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
  if (/^Rackwatch(Down|RulesOutdated|LabelConflict)$/.test(name)) return 'instance:rackwatch_scrapes:success_ratio3m';
  const fault = faultsByName.get(name);
  if (!fault || (name !== 'Outage' && !hasFindings(fault))) return expr;
  if (fault.alert.dashboard[1] === FAULTS_TITLE) return 'rackwatch_finding';
  return alertSubjects[name] ?? metricsOf(fault).join(' or ');
}

// The dead man's switch has no series.
test.each(alerts.filter(({ alert }) => alert !== 'Watchdog'))(
  'the link of $alert opens a panel that shows its series, filtered by its labels',
  ({ alert, expr }) => {
    const fault = faultsByName.get(alert) ?? expect.unreachable();
    const labels = Object.fromEntries((hasFindings(fault) ? labelNamesOf(fault) : []).map((name) => [name, 'x']));
    const texts = { summary: '', description: '', verdict: '', sinceMs: 0 };
    // Only an instance has a project.
    const firing = { fault, labels: labels['thing'] ? { ...labels, project: '' } : labels, runbook: alert, texts };
    const { pathname, searchParams } = new URL(linksOf(firing, { grafanaUrl: 'http://grafana' }).dashboard_url);
    const [, dashboard] = built.find(([, { uid }]) => pathname === `/d/${uid}`) ?? expect.unreachable(pathname);
    const variables = dashboard.templating.list
      .map(({ name }) => name)
      .filter((name) => searchParams.has(`var-${name}`));
    const suitable = contentPanels(dashboard).filter((panel) =>
      shows(panel, familiesOf(subjectOf(alert, expr)), variables),
    );
    expect(
      suitable.map(({ id }) => String(id)),
      suitable.map(({ title }) => title).join(),
    ).toContain(searchParams.get('viewPanel'));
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
