import { loadConfig } from '../../config/load.ts';
import { insights } from '../../insights/index.ts';
import { sources } from '../../sources/index.ts';
import { ruleSettingsOf } from './rule-settings.ts';

/** What `rules --config` takes from the configuration. */
export function readConfig(file: string) {
  const config = loadConfig(file, sources, insights);
  return { limits: config.limits, settings: ruleSettingsOf(config) };
}
