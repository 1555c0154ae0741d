import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { buildCatalogue } from '../support/catalogue.ts';
import { labelsOf } from '../support/promql.ts';
import { labelsOfAlert } from './alert-labels.ts';
import { commentOf } from './rule-files.ts';
import {
  type Alert,
  alerts,
  alertsFolder,
  casesOf,
  inhibitRules,
  lacksPromql,
  listShipped,
  matches,
  readShipped,
  ruleTests,
  secondsOf,
  withoutDiagnosis,
} from './shipped.ts';

const catalogue = buildCatalogue();

const dashboards = [
  ...['rackwatch-cluster', 'rackwatch-instances', 'rackwatch-instance', 'rackwatch-storage', 'rackwatch-network'],
  ...[
    'rackwatch-server',
    'rackwatch-dns',
    'rackwatch-haproxy',
    'rackwatch-overview',
    'rackwatch-probes',
    'rackwatch-routing',
    'rackwatch-hardware',
    'rackwatch-maintenance',
    'rackwatch-self',
    'rackwatch-switch',
  ],
];

/** The dead man's switch always fires and uses no series. */
const WATCHDOG = 'Watchdog';

/** Its severity and its texts come from rackwatch. test/labs/alerts/outage-rules.test.ts has them. */
const OUTAGE = 'Outage';

test('the names of alerts are unique', () => {
  expect(new Set(alerts.map(({ alert }) => alert)).size).toBe(alerts.length);
});

describe.each(alerts.filter(({ alert }) => alert !== OUTAGE))('$alert', (alert) => {
  const labels = labelsOfAlert(alert, catalogue);

  test('uses existing series and labels', () => {
    expect(labelsOf(alert.expr, catalogue).problems).toEqual([]);
  });

  test('has the labels for routing, grouping and inhibition', () => {
    expect(['critical', 'warning', 'info', 'none']).toContain(alert.labels['severity']);
    expect(alert.labels['component']).toMatch(/^[a-z]+$/);
    expect(['expected', undefined]).toContain(alert.labels['maintenance']);
    expect(['severity', 'component', 'maintenance', 'absent', 'scope']).toEqual(
      expect.arrayContaining(Object.keys(alert.labels)),
    );
    const absent = alert.labels['absent'] ?? '{{ $labels.alertname }}';
    expect([...labels, 'alertname'].map((name) => `{{ $labels.${name} }}`)).toContain(absent);
    expect(Object.keys(alert.labels).filter((name) => labels.has(name))).toEqual([]);
  });

  test('describes the fault, its severity and the first step', () => {
    const {
      summary = '',
      description: full = '',
      verdict,
      last_seen,
      last_seen_local,
      fault_period,
      end_reason,
      ...links
    } = alert.annotations;
    const description = withoutDiagnosis(full);
    expect(summary.length).toBeGreaterThan(10);
    // If the text has alternatives, the first one counts. Queries are no text.
    expect(description.length).toBeGreaterThan(
      (summary.split('{{- else')[0] ?? '').replaceAll(/\{\{.*?\}\}/g, '').length,
    );
    expect(links).toEqual({
      runbook_url: `/runbooks/${alert.alert}.md`,
      dashboard_url: expect.any(String),
      dashboard_panel: alert.alert === WATCHDOG ? undefined : expect.stringMatching(/^\d+$/),
    });
    expect(dashboards).toContain(/^\/d\/([a-z-]+)/.exec(links['dashboard_url'] ?? '')?.[1]);
    expect(existsSync(`${alertsFolder}runbooks/${alert.alert}.md`)).toBe(true);
    expect(verdict).toBe(alert.alert === WATCHDOG ? undefined : alerts[0]?.annotations['verdict']);
    expect(last_seen).toBe(alert.alert === WATCHDOG ? undefined : alerts[0]?.annotations['last_seen']);
    expect(last_seen_local === undefined).toBe(alert.alert === WATCHDOG);
    // Each alert with a finding, and no other one, can close as repaired.
    expect(end_reason === undefined).toBe(fault_period === undefined);
    const used = Object.values({ summary, description, ...links }).flatMap((text) => [
      ...text.matchAll(/\$labels\.(\w+)/g),
    ]);
    expect(used.map(([, name]) => name).filter((name) => !labels.has(name ?? ''))).toEqual([]);
  });

  test('has a comment with the reason for its `for`', () => {
    const text = readShipped(`rules/${alert.file}`).split(`- alert: ${alert.alert}\n`)[1]?.split('\n\n')[0] ?? '';
    for (const key of ['for', 'keep_firing_for'] as const) {
      const line = text.split('\n').find((candidate) => candidate.trim().startsWith(`${key}: `));
      expect(line !== undefined).toBe(alert[key] !== undefined);
      // README.md explains the usual durations.
      if (line && !/keep_firing_for: [35]m$/.test(line)) expect(line).toMatch(/: \d+[smhd] # .{15,}/);
    }
  });

  if (alert.alert !== WATCHDOG && !lacksPromql(alert)) {
    test('has tests for no fault, firing, resolved and in maintenance', () => {
      expect(coverageOf(alert)).toEqual({ silent: true, fires: true, recovers: true, inMaintenance: true });
    });
  }
});

/** Cases that `alerts/tests` covers for an alert, of these four. */
function coverageOf({ alert }: Alert) {
  const suite = ruleTests.find(({ name }) => name === alert);
  const cases = suite ? casesOf(suite).toSorted((a, b) => a.seconds - b.seconds) : [];
  const firstFiring = cases.findIndex(({ firing }) => firing.length > 0);
  return {
    silent: firstFiring > 0,
    fires: firstFiring >= 0,
    recovers: firstFiring >= 0 && cases.slice(firstFiring).some(({ firing }) => firing.length === 0),
    inMaintenance: cases.some(({ isInMaintenance }) => isInMaintenance),
  };
}

test('every runbook and every test belongs to an alert', () => {
  const names = new Set(alerts.map(({ alert }) => alert));
  const runbooks = listShipped('runbooks', '.md').map((file) => file.replace('.md', ''));
  expect(runbooks.filter((name) => !names.has(name))).toEqual(['README']);
  expect(ruleTests.map(({ name }) => name).filter((name) => !names.has(name))).toEqual([]);
});

test('the tests do not copy the texts of alerts', () => {
  expect(ruleTests.filter(({ alert_rule_test }) => alert_rule_test).map(({ name }) => name)).toEqual([]);
});

test('the tests use existing series and labels', () => {
  // That one is about the labels of a scrape target.
  const others = ruleTests.filter(({ name }) => name !== 'RackwatchLabelConflict');
  const series = new Set(others.flatMap(({ input_series }) => input_series.map(({ series: name }) => name)));
  expect([...series].flatMap((name) => labelsOf(name, catalogue).problems)).toEqual([]);
});

test('the index of the runbooks lists every alert, and agrees with its rule, its comment and its runbook', () => {
  const rows = readShipped('runbooks/README.md')
    .split('\n')
    .filter((line) => line.startsWith('| ['))
    .map((line) =>
      line
        .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1')
        .slice(2, -2)
        .split(' | '),
    );
  expect(rows.map(([name]) => name).toSorted()).toEqual(alerts.map(({ alert }) => alert).toSorted());
  for (const { alert, file, for: wait, labels } of alerts) {
    const [, condition, severity, delay, limits = ''] = rows.find(([name]) => name === alert) ?? [];
    const comment = commentOf(readShipped(`rules/${file}`), alert);
    expect(severity).toBe(alert === OUTAGE ? 'by effect' : labels['severity']);
    expect(delay).toContain(wait ?? (alert === OUTAGE ? 'in rackwatch' : 'none'));
    expect(comment).toContain(`Fires when: ${condition} Delay: ${delay}. Key: ${alert}.for`);
    const thresholds = [...comment.matchAll(/Threshold: ([\d.]*\d).*? Key: (\S+)/g)];
    expect(thresholds.map(([, value, key]) => `\`${key}: ${value}\``).join(', ')).toBe(limits);
    const runbook = readShipped(`runbooks/${alert}.md`).replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1');
    expect(runbook.replaceAll(/\s+/g, ' ')).toContain(`# ${alert} ${condition}`);
  }
});

test('prometheus.yml loads all rule files except those with older names', () => {
  const { rule_files } = parse(readShipped('prometheus.yml')) as { rule_files: string[] };
  const expected = listShipped('rules', '.yml').filter((file) => !/^(compat-|recording)/.test(file));
  expect(rule_files.toSorted()).toEqual(expected.map((file) => `rules/${file}`).toSorted());
});

test('with BMCs of a fleet, a lost scrape and a scrape of half a minute end no alert', () => {
  const { scrape_configs: jobs } = parse(readShipped('prometheus.yml')) as {
    scrape_configs: { job_name: string; scrape_interval: string; scrape_timeout: string }[];
  };
  const bmc = jobs.find(({ job_name }) => job_name === 'bmc');
  const gap = 2 * secondsOf(bmc?.scrape_interval ?? '') + secondsOf(bmc?.scrape_timeout ?? '');
  const ranges = [...readShipped('rules/bmc.yml').matchAll(/\[(\d+[smhd])\]/g)].map(([, range = '']) => range);
  expect(gap).toBeGreaterThan(0);
  expect(ranges.filter((range) => secondsOf(range) < gap)).toEqual([]);
});

test('inhibition rules use existing alerts and labels', () => {
  for (const { equal, source_matchers } of inhibitRules) {
    const sources = alerts.filter(({ alert }) => source_matchers.every((one) => matches(one, { alertname: alert })));
    expect(sources.length).toBeGreaterThan(0);
    for (const source of sources)
      expect([...labelsOfAlert(source, catalogue), ...Object.keys(source.labels)]).toEqual(
        expect.arrayContaining([...equal]),
      );
  }
});
