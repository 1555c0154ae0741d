import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { SyntaxNode } from '@lezer/common';
import { parser } from '@prometheus-io/lezer-promql';
import { describe, expect, test } from 'vitest';
import { dashboards } from '../../dashboards/src/index.ts';
import { datasource } from '../../dashboards/src/kit/query.ts';
import { isQuickRate } from '../../dashboards/src/kit/rate-window.ts';
import { faultsByName } from '../../src/checks/index.ts';
import { sources } from '../../src/sources/index.ts';
import { linkedVariables } from '../../src/telemetry/alert-links.ts';
import { readShippedRules } from '../alerts/rule-files.ts';
import { buildCatalogue } from '../support/catalogue.ts';
import { isRightOfSet, labelsOf, seriesOf } from '../support/promql.ts';
import {
  type BuiltDashboard,
  type BuiltPanel,
  built,
  contentPanels,
  overrideLinks,
  readLabelValues,
  substitute,
  type Target,
} from './built.ts';

const catalogue = buildCatalogue();
const folder = fileURLToPath(new URL('../../dashboards/', import.meta.url));
const uids = built.map(([, { uid }]) => uid);

/** Variables that Grafana defines. */
const GRAFANA = ['__rate_interval', '__interval', '__range', '__value', '__data', '__url_time_range'];

/** Any values, because only the syntax is tested. */
const anyValues = ({ templating }: BuiltDashboard) =>
  Object.fromEntries([
    ...GRAFANA.map((name) => [name, '5m']),
    ...templating.list.map(({ current, name, type }) => [name, type === 'textbox' ? current?.value : '.*']),
  ]);

const targetsOf = (dashboard: BuiltDashboard): readonly (Target & { readonly panel: BuiltPanel })[] =>
  contentPanels(dashboard).flatMap((panel) => (panel.targets ?? []).map((target) => ({ ...target, panel })));

test('the committed files equal the generated ones', () => {
  const files = readdirSync(folder).filter((name) => name.endsWith('.json'));
  const committed = files.map((name) => readFileSync(`${folder}${name}`, 'utf8'));
  const generated = Object.values(dashboards).map((dashboard) => `${JSON.stringify(dashboard, null, 2)}\n`);
  expect(committed.toSorted()).toEqual(generated.toSorted());
});

test('every dashboard has a unique uid and title', () => {
  expect(uids.length).toBe(16);
  expect(new Set(uids).size).toBe(uids.length);
  expect(new Set(built.map(([, { title }]) => title)).size).toBe(uids.length);
  for (const [name, { uid }] of built) expect(uid).toBe(`rackwatch-${name}`);
});

test('no function removes names that distinguish series of LXD and Incus', () => {
  const panels = built.flatMap(([, dashboard]) => targetsOf(dashboard).map(({ expr }) => expr ?? ''));
  const calls = [...panels, ...readShippedRules().flatMap(({ rules }) => rules.map(({ expr }) => expr))].flatMap(
    (expr) => [...expr.matchAll(/(\w+)\(\{__name__=~[^}]*\}\[/g)],
  );
  expect([...new Set(calls.map(([, name]) => name))]).toEqual(['last_over_time']);
});

/** Graphs that combine two directions or two systems, or that filter the native metrics. */
const longGraphs = [
  ...['Top instances by disk', 'Top instances by traffic', 'File systems'],
  ...['OOM kills and crashes', 'WAN', 'Busiest links', 'Gateway moves', 'Lost frames'],
];

const withoutFallback = (expr: string) => expr.replace(/ or on\(\) rate\(.*? and ignoring\(member\) \w+\{.*?\}/, '');

test('without its fallback for slow scrapes, the query of a graph has at most 440 characters, or is a known exception', () => {
  const titles = built
    .flatMap(([, dashboard]) => targetsOf(dashboard))
    .filter(({ expr, range }) => range && withoutFallback(expr).length > 440)
    .map(({ panel }) => panel.title);
  expect(new Set(titles)).toEqual(new Set(longGraphs));
});

test('links set every variable', () => {
  const variables = built.flatMap(([, { templating }]) => templating.list.filter(({ type }) => type === 'query'));
  const names = new Set(variables.map(({ name }) => name).filter((name) => name !== 'job'));
  // No alert has the first label, and the second one comes from the configuration.
  names.delete('probe');
  names.delete('cluster');
  expect(linkedVariables.toSorted()).toEqual([...names].toSorted());
});

test.each([
  ['StoragePoolFull', '_storage_pool_'],
  ['HostDiskNearlyFull', 'node_filesystem_avail_bytes'],
  ['HostArrayDegraded', 'node_md_disks'],
  ['HostClockFree', 'node_timex_'],
  ['OperationHangs', '_operations_oldest_start_timestamp_seconds'],
  ['AlertmanagerNotificationsFailing', 'alertmanager_notification_requests_failed_total'],
  ['PrometheusAlertsDropped', 'prometheus_notifications_dropped_total'],
])('the link of %s opens a panel with %s', (name, family) => {
  const [, dashboard] = built.find(([, { uid }]) => uid === faultsByName.get(name)?.alert.dashboard[0]) ?? [];
  expect(dashboard && targetsOf(dashboard).some(({ expr }) => expr.includes(family))).toBe(true);
});

describe.each(built)('%s', (_, dashboard) => {
  const { list } = dashboard.templating;
  const names = list.map(({ name }) => name);
  const panels = contentPanels(dashboard);
  const targets = targetsOf(dashboard);

  test('has a description, a tag, and a selectable data source that starts with the default one', () => {
    expect(dashboard.description).toMatch(/.{20,}[.?]$/);
    expect(dashboard.tags).toContain('rackwatch');
    expect(list[0]?.current).toEqual({ text: 'default', value: 'default' });
    expect(list.slice(0, 3).map(({ name, type }) => [name, type])).toEqual([
      ['datasource', 'datasource'],
      ['cluster', 'query'],
      ['job', 'query'],
    ]);
  });

  test('defines the variables that it uses, and uses all of them', () => {
    const texts = [
      ...targets.map(({ expr }) => expr),
      ...list.map(({ definition = '' }) => definition),
      ...panels.map(({ datasource }) => datasource?.uid ?? ''),
      ...panels.flatMap(overrideLinks).map(({ url }) => url),
    ];
    const usedNames = new Set(
      texts.flatMap((text) => [...text.matchAll(/\$\{?([a-z_]+)/g)].map(([, name = '']) => name)),
    );
    expect([...usedNames].filter((name) => !names.includes(name) && !GRAFANA.includes(name))).toEqual([]);
    expect(names.filter((name) => !usedNames.has(name))).toEqual([]);
  });

  test('takes the values of variables from series that its panels show', () => {
    for (const { definition = '' } of list.filter(
      ({ name, type }) => type === 'query' && !['cluster', 'job'].includes(name),
    )) {
      const { label, series } = readLabelValues(definition);
      const { labels, problems } = labelsOf(substitute(series, anyValues(dashboard)), catalogue);
      expect(problems, definition).toEqual([]);
      expect([...labels], definition).toContain(label);
      const name = /__name__=~"([^"]+)"/.exec(series)?.[1] ?? series.split('{')[0] ?? '';
      const metric = name.replace(/^\((\w+)\|.*\)$/, '$1');
      expect(
        targets.some(({ expr }) => expr.includes(metric)),
        definition,
      ).toBe(true);
    }
  });

  test('every panel has a description, a unit, and an explanation for missing data', () => {
    expect(panels.flatMap(problemsOf)).toEqual([]);
    const titles = panels.map(({ title }) => title);
    expect(new Set(titles).size).toBe(titles.length);
  });

  test('no query returns a constant without data', () => {
    const withConstant = targets.filter(({ expr }) => /\bvector\s*\(/.test(expr));
    expect(withConstant.map(({ panel }) => panel.title)).toEqual([]);
  });

  test('sorts tables by existing columns', () => {
    for (const { fieldConfig, options, title } of panels) {
      const columns = fieldConfig?.overrides.map(({ matcher }) => matcher.options);
      for (const { displayName } of options?.sortBy ?? []) expect(columns, title).toContain(displayName);
    }
  });

  test.each(targets.map((target) => [`${target.panel.title} ${target.refId}`, target] as const))(
    '%s has valid queries',
    (_title, target) => {
      const expression = substitute(target.expr, anyValues(dashboard));
      const { labels, problems } = labelsOf(expression, catalogue);
      expect(problems).toEqual([]);
      const legend = [...(target.legendFormat ?? '').matchAll(/\{\{(\w+)\}\}/g)].map(([, label]) => label ?? '');
      expect(legend.filter((label) => !labels.has(label))).toEqual([]);
      expect(misusedRatesIn(expression)).toEqual([]);
      expect(target.datasource?.uid).toBe(datasource.uid);
      expect([target.range ?? false, target.instant ?? false].filter(Boolean)).toHaveLength(1);
      expect(unfilteredSelectorsIn(target.expr)).toEqual([]);
      // Panels over a long range must not skip samples between two points, unless they show a mean over a set time.
      if (target.range && !isQuickRate(target.expr))
        expect(fixedRatesIn(target.expr).filter((rate) => !means.includes(rate))).toEqual([]);
    },
  );
});

/** Rates with a constant window, as `family[window]`. */
const fixedRatesIn = (expression: string): string[] =>
  [...expression.matchAll(/rate\(([^[{]*)[^[]*(\[(?!\$__rate_interval)[^\]]*\])/g)].map(
    ([, family, window]) => `${family}${window}`,
  );

/** Graphs that keep their window in every time range. */
const means = [
  ...['sum', 'count'].map((part) => `rackwatch_ceph_osd_operation_latency_seconds_${part}[5m]`),
  ...['lxd', 'incus'].flatMap((server) =>
    ['receive', 'transmit'].map((way) => `${server}_link_${way}_bytes_total[5m]`),
  ),
  'node_cpu_seconds_total[5m]',
  'ifHCInOctets[8m15s]',
  'ifHCOutOctets[8m15s]',
];

function problemsOf(panel: BuiltPanel): string[] {
  const defaults = panel.fieldConfig?.defaults ?? {};
  const isTable = panel.type === 'table';
  const checks: readonly (readonly [isOk: boolean, problem: string])[] = [
    [(panel.title ?? '').length > 2, 'has no title'],
    [/.{15,}[.?]$/.test(panel.description ?? ''), 'has no description that ends as a sentence'],
    [panel.datasource?.uid === datasource.uid, 'has another data source'],
    [(panel.targets ?? []).length > 0, 'has no query'],
    [isTable || defaults.unit !== undefined, 'has no unit'],
    [
      /^(nothing known|needs the rule files$)/.test(defaults.noValue ?? ''),
      'does not show "nothing known" without data',
    ],
    [panel.type !== 'timeseries' || panel.options?.legend?.showLegend === true, 'has no legend'],
  ];
  return checks.filter(([isOk]) => !isOk).map(([, problem]) => `${panel.title} ${problem}`);
}

/** Counters with names of other projects. */
const countersWithoutTotal = new Set([
  'node_nf_conntrack_stat_insert_failed',
  ...sources
    .flatMap(({ collectors }) => collectors.flatMap(({ metrics }) => metrics))
    .filter(({ name, type }) => type === 'counter' && !name.endsWith('_total'))
    .map(({ name }) => name),
]);

/** The range or the subquery that has the samples of a selector. */
function rangeOf(node: SyntaxNode): SyntaxNode | undefined {
  const { parent } = node;
  if (parent?.name === 'MatrixSelector' && parent.parent?.name === 'StepInvariantExpr') return parent.parent;
  if (parent?.name === 'MatrixSelector' || parent?.name === 'SubqueryExpr') return parent;
  const isFiltered = parent?.name === 'ParenExpr' || (parent?.getChild('Unless') && parent.from === node.from);
  return parent && isFiltered ? rangeOf(parent) : undefined;
}

/** Counters without `rate`, and `rate` of other types. */
function misusedRatesIn(expression: string): string[] {
  const problems: string[] = [];
  parser.parse(expression).iterate({
    enter: ({ from, name, node, to }) => {
      // After `and` or `unless`, only the presence of a series matters.
      if (name !== 'VectorSelector' || isRightOfSet(node)) return;
      const metrics = seriesOf(node, (part) => expression.slice(part.from, part.to));
      const isCounter = metrics.some(
        (metric) =>
          (/_total$|_(sum|count|bucket)$/.test(metric) && !gauges.has(metric)) || countersWithoutTotal.has(metric),
      );
      const call = rangeOf(node)?.parent?.parent;
      const callee = call ? expression.slice(call.from, call.to).split('(')[0] : '';
      const isRate = ['rate', 'increase', 'irate', 'resets'].includes(callee ?? '');
      if (isCounter !== isRate) problems.push(`${expression.slice(from, to)} in ${callee || 'no function'}`);
    },
  });
  return problems;
}

/** Gauges with names of counters, which other exporters have chosen. */
const gauges = new Set([
  'lxd_cpu_effective_total',
  'incus_cpu_effective_total',
  'lxd_procs_total',
  'incus_procs_total',
  'frr_bgp_peer_prefixes_received_count_total',
  'frr_bgp_peer_prefixes_advertised_count_total',
  'frr_route_total',
  'frr_route_rib_count',
]);

/**
 * Selectors without the cluster or the job. Recordings and series of Prometheus have no job. With `external_labels`, the
 * variable `cluster` has a value after a click on a link in a mail, and the series do not have the label.
 */
function unfilteredSelectorsIn(expression: string): string[] {
  const unfiltered: string[] = [];
  const validExpression = expression
    .replaceAll(/\$__(rate_interval|interval|range)|\$\{__range\}/g, '5m')
    .replaceAll('$price', '1');
  parser.parse(validExpression).iterate({
    enter: ({ from, name, to }) => {
      if (name !== 'VectorSelector') return;
      const text = validExpression.slice(from, to);
      if (!text.startsWith('ALERTS{cluster=') && !text.includes('cluster=~"$cluster|"')) unfiltered.push(text);
      // Other programs have their own jobs.
      if (
        !/^(ALERTS\b|node_|prometheus_|alertmanager_)|:/.test(text.split('{')[0] ?? '') &&
        !text.includes('job=~"$job"')
      )
        unfiltered.push(text);
    },
  });
  return unfiltered;
}
