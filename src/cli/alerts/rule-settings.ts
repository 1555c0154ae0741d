import { createLimits } from '../../checks/framework/limits.ts';
import type { Config } from '../../config/schema.ts';
import type { RuleSettings } from '../../rules/render.ts';
import type { BmcConfig } from '../../sources/bmc/config.ts';
import { sources } from '../../sources/index.ts';
import { describeSite } from '../configure/site.ts';

/** Selects the rules that a configuration needs, with its limits. */
export function ruleSettingsOf(config: Config): RuleSettings {
  const bmc = config.sources['bmc'] as BmcConfig | undefined;
  const { incus, lxd } = config.sources;
  return {
    client: Boolean(incus) === Boolean(lxd) ? undefined : incus ? 'incus' : 'lxc',
    pages: config.links.rackwatch && describeSite(config).url,
    limits: createLimits(config.limits),
    hasFleet: Object.keys(bmc?.fleet.modules ?? {}).length > 0,
    isUsed: usesAnyOf(Object.keys(config.sources)),
  };
}

export const usesAnyOf =
  (configured: readonly string[]) =>
  (names: readonly string[]): boolean =>
    names.some((name) => configured.includes(name)) || !sources.some((source) => names.includes(source.name));
