import { parse } from 'yaml';
import { wantsWeeklyReport } from '../config/notify.ts';
import type { Config } from '../config/schema.ts';
import type { JsonApi } from '../protocols/prometheus/api.ts';
import { type RuleSettings, renderRuleFiles } from '../rules/render.ts';
import { ruleSettingsOf, usesAnyOf } from './alerts/rule-settings.ts';
import { REHEARSAL_CLUSTER } from './configure/additions.ts';
import { describeSite } from './configure/site.ts';
import { openMonitoringApi, tryLoadConfig } from './monitoring-api.ts';
import type { CliOptions } from './options.ts';
import {
  type AlertmanagerConfig,
  type Change,
  checkAlertmanager,
  type Silence,
} from './upgrade-check/check-alertmanager.ts';
import { checkOutageRoutes } from './upgrade-check/check-outage-routes.ts';
import { checkPrometheus, type LoadedGroup, type ScrapeTarget } from './upgrade-check/check-prometheus.ts';
import { findRouteProblem, ROUTE_REMEDY } from './weekly/route.ts';

const TIMEOUT_MS = 10_000;

/** Prints the changes that this release needs in Prometheus and Alertmanager; returns 1 if there are any. */
export async function upgradeCheck(options: CliOptions): Promise<number> {
  const own = tryLoadConfig(options);
  const prometheus = openMonitoringApi('prometheus', options, own);
  const alertmanager = openMonitoringApi('alertmanager', options, own);
  try {
    const changes = await listChanges(prometheus, alertmanager, own.config);
    process.stdout.write(changes.map(formatChange).join('') || 'Nothing to change for this release.\n');
    return changes.length === 0 ? 0 : 1;
  } finally {
    await Promise.all([prometheus.close(), alertmanager.close()]);
  }
}

async function listChanges(prometheus: JsonApi, alertmanager: JsonApi, config?: Config): Promise<readonly Change[]> {
  const [{ groups }, { activeTargets }, { yaml }, status, silences] = await Promise.all([
    readPrometheus<{ groups: readonly LoadedGroup[] }>(prometheus, 'rules'),
    readPrometheus<{ activeTargets: readonly ScrapeTarget[] }>(prometheus, 'targets?state=active'),
    readPrometheus<{ yaml: string }>(prometheus, 'status/config'),
    getJson<{ config: { original: string } }>(alertmanager, '/api/v2/status'),
    getJson<readonly Silence[]>(alertmanager, '/api/v2/silences'),
  ]);
  const { rule_files: patterns = [] } = parse(yaml) as { rule_files?: readonly string[] };
  return [
    ...checkPrometheus(
      { groups, targets: activeTargets, patterns },
      renderRuleFiles(config ? ruleSettingsOf(config) : await inferSettings(prometheus)),
    ),
    ...checkAlertmanager(parse(status.config.original) as AlertmanagerConfig, silences),
    ...checkOutageRoutes(status.config.original, config ? describeSite(config).cluster : REHEARSAL_CLUSTER),
    ...checkWeeklyReport(config, status.config.original),
  ];
}

/** `configure` only writes the rules of the configured sources. Without the configuration, their series show them. */
async function inferSettings(prometheus: JsonApi): Promise<RuleSettings> {
  const path = `query?query=${encodeURIComponent('group by (source) (rackwatch_target_up)')}`;
  const answer = await readPrometheus<{ result?: { metric: { source: string } }[] }>(prometheus, path).catch(
    () => undefined,
  );
  const scraped = answer?.result?.map(({ metric }) => metric.source) ?? [];
  return scraped.length > 0 ? { isUsed: usesAnyOf(scraped), hasFleet: false } : {};
}

function checkWeeklyReport(config: Config | undefined, alertmanagerConfig: string): readonly Change[] {
  if (!config || !wantsWeeklyReport(config.notify)) return [];
  const problem = findRouteProblem(alertmanagerConfig, describeSite(config).cluster);
  const reason = `the weekly report would not arrive: ${problem}: ${ROUTE_REMEDY}`;
  return problem ? [{ location: 'alertmanager.yml: route', reason, suggestedLines: [] }] : [];
}

const formatChange = ({ location, reason, suggestedLines: lines }: Change): string =>
  `${location}\n  ${reason}\n${lines.length === 0 ? '' : `  write: ${lines.join('\n         ')}\n`}`;

const readPrometheus = async <T>(api: JsonApi, path: string): Promise<T> =>
  (await getJson<{ data: T }>(api, `/api/v1/${path}`)).data;

const getJson = <T>(api: JsonApi, path: string) => api.get(path, AbortSignal.timeout(TIMEOUT_MS)) as Promise<T>;
