import { loadConfig } from '../../config/load.ts';
import type { Config } from '../../config/schema.ts';
import { insights } from '../../insights/index.ts';
import type { RuleSettings } from '../../rules/render.ts';
import type { BmcConfig } from '../../sources/bmc/config.ts';
import { sources } from '../../sources/index.ts';
import { describeSite } from '../configure/site.ts';

/** The links for the alerts about the monitoring itself, and whether the rules for `/probe` are needed. */
export function ruleSettingsOf(config: Config, { grafanaUrl, url } = describeSite(config)): RuleSettings {
  return { runbooks: url, dashboards: grafanaUrl, hasFleet: hasFleet(config.sources) };
}

export const hasFleet = (configured: Config['sources']): boolean =>
  Object.keys((configured['bmc'] as BmcConfig | undefined)?.fleet.modules ?? {}).length > 0;

export const readRuleSettings = (file: string): RuleSettings => ruleSettingsOf(loadConfig(file, sources, insights));
