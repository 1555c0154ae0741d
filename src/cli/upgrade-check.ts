import { parse } from 'yaml';
import { loadConfig } from '../config/load.ts';
import { LOCAL_ALERTMANAGER, LOCAL_PROMETHEUS, wantsWeeklyReport } from '../config/notify.ts';
import type { Config } from '../config/schema.ts';
import { describeError } from '../engine/errors.ts';
import { insights } from '../insights/index.ts';
import { fetchUrl } from '../protocols/http/fetch.ts';
import { type RuleSettings, renderRuleFiles } from '../rules/render.ts';
import { sources } from '../sources/index.ts';
import { ruleSettingsOf, usesAnyOf } from './alerts/rule-settings.ts';
import { REHEARSAL_CLUSTER } from './configure/additions.ts';
import { describeSite } from './configure/site.ts';
import { DEFAULT_CONFIG, findConfig } from './default-config.ts';
import type { CliOptions } from './options.ts';
import { splitUrlCredentials } from './server-url.ts';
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
  const { alertmanager = LOCAL_ALERTMANAGER, prometheus = LOCAL_PROMETHEUS } = options;
  const [{ groups }, { activeTargets }, { yaml }, status, silences] = await Promise.all([
    readPrometheus<{ groups: readonly LoadedGroup[] }>(prometheus, 'rules'),
    readPrometheus<{ activeTargets: readonly ScrapeTarget[] }>(prometheus, 'targets?state=active'),
    readPrometheus<{ yaml: string }>(prometheus, 'status/config'),
    getJson<{ config: { original: string } }>(alertmanager, '/api/v2/status'),
    getJson<readonly Silence[]>(alertmanager, '/api/v2/silences'),
  ]);
  const { rule_files: patterns = [] } = parse(yaml) as { rule_files?: readonly string[] };
  const config = tryLoadConfig();
  const changes = [
    ...checkPrometheus(
      { groups, targets: activeTargets, patterns },
      renderRuleFiles(config ? ruleSettingsOf(config) : await inferSettings(prometheus)),
    ),
    ...checkAlertmanager(parse(status.config.original) as AlertmanagerConfig, silences),
    ...checkOutageRoutes(status.config.original, config ? describeSite(config).cluster : REHEARSAL_CLUSTER),
    ...checkWeeklyReport(config, status.config.original),
  ];
  process.stdout.write(changes.map(formatChange).join('') || 'Nothing to change for this release.\n');
  return changes.length === 0 ? 0 : 1;
}

/** The command also runs on hosts without a configuration of rackwatch, and for users who cannot read it. */
function tryLoadConfig(): Config | undefined {
  try {
    return loadConfig(findConfig() ?? DEFAULT_CONFIG, sources, insights);
  } catch {
    return undefined;
  }
}

/** `configure` only writes the rules of the configured sources. Without the configuration, their series show them. */
async function inferSettings(prometheus: string): Promise<RuleSettings> {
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

const readPrometheus = async <T>(url: string, path: string): Promise<T> =>
  (await getJson<{ data: T }>(url, `/api/v1/${path}`)).data;

async function getJson<T>(address: string, path: string): Promise<T> {
  const { authorization, url } = splitUrlCredentials(address);
  const base = url.replace(/\/+$/, '');
  const options = { signal: AbortSignal.timeout(TIMEOUT_MS), headers: authorization ? { authorization } : {} };
  const response = await fetchUrl(`${base}${path}`, options).catch((error: Error) => {
    throw new Error(`${base}: ${describeError(error.cause ?? error)}`);
  });
  if (!response.ok) throw new Error(`${base}${path}: HTTP ${response.status}`);
  return (await response.json()) as T;
}
