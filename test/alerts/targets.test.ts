import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { App } from '../../src/app.ts';
import { parseConfig } from '../../src/config/problems.ts';
import { configSchema } from '../../src/config/schema.ts';
import { startDemoRack } from '../../src/demo/index.ts';
import { sources } from '../../src/sources/index.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { alerts, type LabelSet } from './shipped.ts';

/** Alerts on all targets of a source, or on all sources. They mute the alert for a single target. */
const groupAlerts = ['AllSourcesSilent', 'FrrAllRoutersSilent'];

/** Alerts that fire if only this target does not respond. */
const silentAlertsOf = (target: LabelSet): readonly string[] =>
  alerts
    .filter(({ alert }) => alert.endsWith('Silent') && !groupAlerts.includes(alert))
    .filter(({ expr }) => selectorsOf(expr).some((selector) => selects(selector, target)))
    .map(({ alert }) => alert);

/** BMCs have their own family, with the protocol as label. */
const selectorsOf = (expr: string): readonly string[] => [
  ...[...expr.matchAll(/\brackwatch_scrapes:target_up\{([^}]*)\}/g)].map(([, matchers = '']) => matchers),
  ...(/\bbmc_up\b/.test(expr) ? ['source="bmc"'] : []),
];

const selects = (matchers: string, target: LabelSet): boolean =>
  [...matchers.matchAll(/(\w+)(=~|!~|!=|=)"([^"]*)"/g)].every(([, label = '', operator = '', value = '']) => {
    const isEqual = new RegExp(`^(?:${value})$`).test(target[label] ?? '');
    return operator.startsWith('!') ? !isEqual : isEqual;
  });

test('exactly one alert reports each silent target of the rack', async () => {
  const rack = await startDemoRack();
  const config = parseConfig(configSchema(sources), stringify({ sources: rack.sources }), 'demo');
  const app = new App({ config, sources, insights: [], log: createLogger('silent') });
  try {
    const page = Buffer.concat(await app.scrape(app.deadline())).toString('utf8');
    const samples = [...page.matchAll(/^rackwatch_target_up\{source="(\w+)",target="([^"]+)"\}/gm)];
    const targets = samples.map(([, source = '', target = '']) => ({ source, target }));
    expect(new Set(targets.map(({ source }) => source)).size).toBeGreaterThan(4);
    expect(targets.filter((target) => silentAlertsOf(target).length !== 1)).toEqual([]);
  } finally {
    await app.close();
    await rack.close();
  }
});

test.each([
  [{ source: 'lxd', target: 'instances' }, 'TargetSilent'],
  [{ source: 'incus', target: 'cluster' }, 'ClusterSilent'],
  [{ source: 'lxd', target: 'abydos' }, 'MemberSilent'],
  [{ source: 'ovn', target: 'ovn' }, 'OvnSilent'],
  [{ source: 'ovn', target: 'abydos' }, 'OvnVswitchSilent'],
  [{ source: 'bmc', target: 'abydos' }, 'BmcSilent'],
  [{ source: 'something-new', target: 'first' }, 'TargetSilent'],
])('%j is reported by %s', (target, alert) => {
  expect(silentAlertsOf(target)).toEqual([alert]);
});
