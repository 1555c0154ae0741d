import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { renamedAlerts } from '../../src/cli/upgrade-check/old-names.ts';
import { loadConfig } from '../../src/config/load.ts';
import { insights } from '../../src/insights/index.ts';
import { sources } from '../../src/sources/index.ts';
import { readShippedRules } from '../alerts/rule-files.ts';
import {
  alerts,
  alertsInMaintenance,
  conditionOf,
  rules as currentRules,
  type InhibitRule,
  isMuted,
  type LabelSet,
} from '../alerts/shipped.ts';
import { buildCatalogue } from '../support/catalogue.ts';
import { labelsOf } from '../support/promql.ts';
import { type Constraints, listKeys } from './config-keys.ts';
import { parseMetrics } from './metrics.ts';
import { linesOf, pathOf, read, releases, releasesWith } from './releases.ts';

interface ReleasedRule {
  readonly alert?: string;
  readonly record?: string;
  readonly labels?: LabelSet;
}

const rulesOf = (release: string): readonly ReleasedRule[] =>
  readdirSync(pathOf(release, 'rules')).flatMap((file) => {
    const { groups } = parse(read(release, `rules/${file}`)) as { groups: { rules: ReleasedRule[] }[] };
    return groups.flatMap(({ rules }) => rules);
  });

const root = fileURLToPath(new URL('../../', import.meta.url));
const catalogue = buildCatalogue();

/** Keys that are read under their old name, by src/config/old-keys.ts. */
const OLD_KEYS = ['sources.frr.lxd.socket', 'sources.frr.routers[].lxd.socket'];

/** Labels that the expression of the rule now sets for some of its alerts. */
const LABELS_OF_EXPRESSIONS = ['CephHealthReduced maintenance=expected'];

test('each released commit has its files', () => {
  expect(releases).toEqual(
    expect.arrayContaining(['50d1b83', 'c88e6a2', 'aac7411', 'cb10dc5', '7193db1', '31d271f', '0985e58', '879977a']),
  );
});

describe.each(releases)('files of %s', (release) => {
  test('the example configuration is valid', () => {
    const config = loadConfig(pathOf(release, 'rackwatch.yaml'), sources, insights);
    expect(Object.keys(config.sources).length).toBeGreaterThanOrEqual(5);
  });

  test('each key of the configuration still exists and accepts the same values', () => {
    const schema = readFileSync(new URL('../../src/config/rackwatch.schema.json', import.meta.url), 'utf8');
    const currentKeys = listKeys(JSON.parse(schema));
    const releasedKeys = JSON.parse(read(release, 'keys.json')) as Readonly<Record<string, readonly Constraints[]>>;
    const isAccepted = (key: string, released: Constraints) =>
      currentKeys[key]?.some((current) => acceptsAll(current, released));
    const broken = Object.entries(releasedKeys).filter(
      ([key, alternatives]) => !OLD_KEYS.includes(key) && !alternatives.every((released) => isAccepted(key, released)),
    );
    expect(broken.map(([key, released]) => ({ key, released, current: currentKeys[key] }))).toEqual([]);
  });

  test('each metric still has its name, type and labels', () => {
    const metrics = new Map(currentMetrics().map(([name = '', ...typeAndLabels]) => [name, typeAndLabels]));
    const changed = linesOf(release, 'metrics.txt').filter((line) => {
      const [name = '', ...typeAndLabels] = line.split(' ');
      return !typeAndLabels.every((word) => metrics.get(name)?.includes(word));
    });
    expect(changed).toEqual([]);
  });

  test('queries of released dashboards use existing metrics and labels', () => {
    const problems = linesOf(release, 'queries.txt').flatMap((query) => {
      const withValues = query
        // No series has this label. The dashboards of 0.8.0 use it to switch a part of a query off.
        .replaceAll(', recorded=~"$recorded"', '')
        .replaceAll('$price', '1')
        .replaceAll(/\$__\w+|\$\{__\w+\}/g, '5m')
        .replaceAll(/\$\{?\w+(:\w+)?\}?/g, 'any');
      return labelsOf(withValues, catalogue).problems.map((problem) => `${query}: ${problem}`);
    });
    expect(problems).toEqual([]);
  });

  test('each rule exists with its labels, under its old name or the one that the upgrade check shows', () => {
    const currentLabels = new Map(alerts.map((alert) => [alert.alert, alert.labels]));
    const differences = rulesOf(release).flatMap(({ alert, labels = {}, record = '' }) => {
      if (alert === undefined) return catalogue.has(record) || record.startsWith('ipmi_') ? [] : [record];
      const current = currentLabels.get(alert) ?? currentLabels.get(renamedAlerts[alert] ?? '');
      const changed = Object.entries(labels).filter(([name, value]) => current?.[name] !== value);
      return changed.map(([name, value]) => `${alert} ${name}=${value}`);
    });
    expect(differences.filter((line) => !LABELS_OF_EXPRESSIONS.includes(line))).toEqual([]);
  });

  test('the released alertmanager.yml mutes the alerts that a planned reboot explains', () => {
    const { inhibit_rules: rules } = parse(read(release, 'alertmanager.yml')) as { inhibit_rules: InhibitRule[] };
    const source = { alertname: 'MemberInMaintenance', member: 'abydos', absent: 'abydos' };
    const unmuted = alertsInMaintenance.filter((target) => isMuted(target, source) && !isMuted(target, source, rules));
    expect([...new Set(unmuted.map(({ alertname }) => alertname))]).toEqual([]);
  });
});

test.each(releasesWith('recording-rules.txt'))('the recording rules of %s still exist', (release) => {
  const names = new Set(currentRules.map(({ record }) => record));
  expect(linesOf(release, 'recording-rules.txt').filter((name) => !names.has(name))).toEqual([]);
});

test.each(releasesWith('shipped-rules'))('the alert expressions of %s use existing metrics and labels', (release) => {
  const rules = readShippedRules(pathOf(release, 'shipped-rules'))
    .flatMap((group) => group.rules)
    .filter(({ alert }) => alert);
  expect(rules.length).toBeGreaterThan(100);
  expect(rules.flatMap(({ expr }) => labelsOf(conditionOf(expr), catalogue).problems)).toEqual([]);
});

test.each(releasesWith('dashboards.txt'))('the dashboards of %s keep their UIDs', (release) => {
  const files = readdirSync(`${root}dashboards`).filter((name) => name.endsWith('.json'));
  const uids = files.map((file) => JSON.parse(readFileSync(`${root}dashboards/${file}`, 'utf8')).uid);
  expect(linesOf(release, 'dashboards.txt').filter((uid) => !uids.includes(uid))).toEqual([]);
});

test.each(releasesWith('exports.txt'))('the package still has the exports of %s', async (release) => {
  const { exports } = JSON.parse(readFileSync(`${root}package.json`, 'utf8'));
  for (const [entry = '', name = ''] of linesOf(release, 'exports.txt').map((line) => line.split(' ')))
    expect(await import(root + exports[entry].default), entry).toHaveProperty(name);
});

/** Whether all values that satisfy the released constraints satisfy the current ones. Compares only their form. */
function acceptsAll(current: Constraints, released: Constraints): boolean {
  return Object.entries(current).every(([keyword, limit]) => {
    const releasedLimit = released[keyword];
    if (keyword === 'enum')
      return (releasedLimit as unknown[] | undefined)?.every((value) => (limit as unknown[]).includes(value));
    // Patterns do not match an empty text.
    if (keyword === 'minLength' && limit === 1 && 'pattern' in released) return true;
    return limit === releasedLimit || WIDER.some(([before, after]) => before === releasedLimit && after === limit);
  });
}

const ENDPOINT = '^(https:\\/\\/[^\\s/]+\\/?|unix:\\/\\/\\/\\S+)$';

const RELEASED_IPV6 =
  '(([0-9a-fA-F]{1,4}:){7}[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,7}:|([0-9a-fA-F]{1,4}:){1,6}:[0-9a-fA-F]{1,4}|([0-9a-fA-F]{1,4}:){1,5}(:[0-9a-fA-F]{1,4}){1,2}|([0-9a-fA-F]{1,4}:){1,4}(:[0-9a-fA-F]{1,4}){1,3}|([0-9a-fA-F]{1,4}:){1,3}(:[0-9a-fA-F]{1,4}){1,4}|([0-9a-fA-F]{1,4}:){1,2}(:[0-9a-fA-F]{1,4}){1,5}|[0-9a-fA-F]{1,4}:((:[0-9a-fA-F]{1,4}){1,6})|:((:[0-9a-fA-F]{1,4}){1,7}|:))';
const IPV6 =
  '((([0-9a-fA-F]{1,4}:){6}|:(:[0-9a-fA-F]{1,4}){0,5}:|([0-9a-fA-F]{1,4}:){1,5}:|([0-9a-fA-F]{1,4}:){1,4}:[0-9a-fA-F]{1,4}:|([0-9a-fA-F]{1,4}:){1,3}(:[0-9a-fA-F]{1,4}){1,2}:|([0-9a-fA-F]{1,4}:){1,2}(:[0-9a-fA-F]{1,4}){1,3}:|[0-9a-fA-F]{1,4}:(:[0-9a-fA-F]{1,4}){1,4}:)([0-9a-fA-F]{1,4}:[0-9a-fA-F]{1,4}|((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])\\.){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9]))|([0-9a-fA-F]{1,4}:){1,7}:|([0-9a-fA-F]{1,4}:){1,6}:[0-9a-fA-F]{1,4}|::([0-9a-fA-F]{1,4})?)';

/** Patterns that match more values than those that they replaced. */
const WIDER: readonly (readonly [released: unknown, current: unknown])[] = [
  ['^(https:\\/\\/[^\\s/]+|unix:\\/\\/\\/\\S+)$', ENDPOINT],
  // The URLs of `frr: lxd: endpoints:` were not checked by the schema.
  [undefined, ENDPOINT],
  // zod 4.7 also describes the IPv6 addresses that end in an IPv4 address, which it accepted before.
  ...['', '\\/(12[0-8]|1[01][0-9]|[1-9]?[0-9])'].map(
    (length) => [`^${RELEASED_IPV6}${length}$`, `^${IPV6}${length}$`] as const,
  ),
  // Domain names may contain any octet, and the root is valid.
  [
    '^(?=.{1,253}$)([\\w-]{1,63}\\.)*[\\w-]{1,63}\\.?$',
    '^(\\.|(?=.{1,254}$)([!-\\-/-~]{1,63}\\.)*[!-\\-/-~]{1,63}\\.?)$',
  ],
];

function currentMetrics(): readonly (readonly string[])[] {
  const files = readdirSync(`${root}src`, { recursive: true, encoding: 'utf8' });
  return files
    .filter((name) => name.endsWith('METRICS.md'))
    .flatMap((file) => parseMetrics(readFileSync(`${root}src/${file}`, 'utf8')));
}
