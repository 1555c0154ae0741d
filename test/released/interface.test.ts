import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { loadConfig } from '../../src/config/load.ts';
import { insights } from '../../src/insights/index.ts';
import { sources } from '../../src/sources/index.ts';
import { alerts, alertsFolder, readRules, rules } from '../alerts/shipped.ts';
import { buildCatalogue } from '../support/catalogue.ts';
import { labelsOf } from '../support/promql.ts';
import { type Constraints, listKeys } from './config-keys.ts';
import { listDashboards, listMetrics, listOptions } from './names.ts';
import { INTERFACE, linesOf, pathOf, read } from './releases.ts';
import { isAnnounced, listSilentlyRemoved } from './upgrade-steps.ts';

// What the manual of the latest release shows must still exist, unless the changelog's upgrade steps name it.

const root = fileURLToPath(new URL('../../', import.meta.url));
const catalogue = buildCatalogue();
const releasedAlerts = readRules(pathOf(INTERFACE, 'rules')).filter(({ alert }) => alert);

test('the example configuration is valid', () => {
  const config = loadConfig(pathOf(INTERFACE, 'rackwatch.yaml'), sources, insights);
  expect(Object.keys(config.sources).length).toBeGreaterThanOrEqual(5);
});

test('each key of the configuration exists, and accepts the same values', () => {
  const currentKeys = listKeys(JSON.parse(readFileSync(`${root}src/config/rackwatch.schema.json`, 'utf8')));
  const releasedKeys: typeof currentKeys = JSON.parse(read(INTERFACE, 'keys.json'));
  const kept = Object.keys(releasedKeys).filter((key) =>
    releasedKeys[key]?.every((released) => currentKeys[key]?.some((current) => acceptsAll(current, released))),
  );
  expect(listSilentlyRemoved(Object.keys(releasedKeys), kept)).toEqual([]);
});

test('each metric has its name, type and labels', () => {
  const current = new Map(listMetrics(root).map(([name = '', ...typeAndLabels]) => [name, typeAndLabels]));
  const released = linesOf(INTERFACE, 'metrics.txt').map((line) => line.split(' '));
  const changed = released.filter(
    ([name = '', ...typeAndLabels]) => !typeAndLabels.every((word) => current.get(name)?.includes(word)),
  );
  expect(released.length).toBeGreaterThan(100);
  expect(changed.filter(([name = '']) => !isAnnounced(name))).toEqual([]);
});

test('each alert has its name, and the labels by which people route it', () => {
  const current = new Map(alerts.map(({ alert, labels }) => [alert, labels]));
  const changed = releasedAlerts.filter(({ alert = '', labels = {} }) =>
    ['severity', 'component'].some((name) => alert !== 'Outage' && current.get(alert)?.[name] !== labels[name]),
  );
  expect(releasedAlerts.length).toBeGreaterThan(100);
  expect(changed.map(({ alert }) => alert).filter((alert) => !isAnnounced(alert))).toEqual([]);
});

test.each([
  ['commands and options', linesOf(INTERFACE, 'options.txt'), listOptions(root)],
  ['UIDs and files of the dashboards', linesOf(INTERFACE, 'dashboards.txt'), listDashboards(root)],
  ['recording rules', linesOf(INTERFACE, 'recording-rules.txt'), rules.flatMap(({ record }) => record ?? [])],
  ['rule files', readdirSync(pathOf(INTERFACE, 'rules')), readdirSync(`${alertsFolder}rules`)],
])('the %s exist', (_, released, current) => {
  expect(listSilentlyRemoved(released, current)).toEqual([]);
});

test('the package has its exports', async () => {
  const { exports } = JSON.parse(readFileSync(`${root}package.json`, 'utf8'));
  for (const [entry = '', name = ''] of linesOf(INTERFACE, 'exports.txt').map((line) => line.split(' ')))
    if (!isAnnounced(name)) expect(await import(root + exports[entry].default), entry).toHaveProperty(name);
});

const isAnnouncedLoss = (problem: string): boolean =>
  isAnnounced(problem.replace(/there is no series |ALERTS has no label /, ''));

const withValues = (query: string): string =>
  query
    .replaceAll('$price', '1')
    .replaceAll(/\$__\w+|\$\{__\w+\}/g, '5m')
    .replaceAll(/\$\{?\w+(:\w+)?\}?/g, 'any');

test('the queries of the released dashboards use existing metrics and labels', () => {
  const queries = linesOf(INTERFACE, 'queries.txt').map(withValues);
  const broken = queries
    .map((query) => ({ query, problems: labelsOf(query, catalogue).problems }))
    .filter(({ problems }) => problems.length > 0 && !problems.some(isAnnouncedLoss));
  expect(queries.length).toBeGreaterThan(100);
  expect(broken).toEqual([]);
});

/** Whether all values that satisfy the released constraints satisfy the current ones. Compares only their form. */
function acceptsAll(current: Constraints, released: Constraints): boolean {
  return Object.entries(current).every(([keyword, limit]) => {
    const releasedLimit = released[keyword];
    if (keyword === 'enum')
      return (releasedLimit as unknown[] | undefined)?.every((value) => (limit as unknown[]).includes(value));
    return limit === releasedLimit || WIDER.some(([before, after]) => before === releasedLimit && after === limit);
  });
}

const DURATION = String.raw`^(0|(\d+(\.\d+)?([nuµm]s|[smhdwySHDW]))+)$`;

/** Patterns that match more values than those that they replaced. */
const WIDER: readonly (readonly [released: unknown, current: unknown])[] = [
  [String.raw`^\d+(ms|s|m|h|d)$`, DURATION],
  [String.raw`^(?=\d)(\d+y)?(\d+w)?(\d+d)?(\d+h)?(\d+m)?(\d+s)?(\d+ms)?$`, DURATION],
];
