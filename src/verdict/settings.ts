import { createLimits } from '../checks/framework/limits.ts';
import { listClusterValues } from '../config/cluster-values.ts';
import type { ExpectationsConfig } from '../config/expectations.ts';
import { configuredInsights, settingsDigests } from '../config/load.ts';
import { listOwnCertificates } from '../config/own-certificates.ts';
import type { ReloadOptions } from '../config/reloader.ts';
import type { Config } from '../config/schema.ts';
import { describeSetup } from '../model/watching/not-verified/setup.ts';
import type { InputSettings } from './findings/check-input.ts';
import { migrateEntries, migrationTo } from './migration.ts';

export interface EvaluatorSettings extends InputSettings {
  readonly expectations: ExpectationsConfig;
  /**
   * Digest of the settings of each configured source. Targets that disappear when the digest changes were removed
   * from the configuration, so they are not reported as missing.
   */
  readonly digests: Readonly<Record<string, string>>;
}

export function evaluatorSettingsOf(
  config: Config,
  available: Pick<ReloadOptions, 'sources' | 'insights'>,
  delivery: NonNullable<InputSettings['delivery']> & { readonly isScraped: boolean },
  readProcessHealth: InputSettings['readProcessHealth'],
): EvaluatorSettings {
  return {
    insights: configuredInsights(config, available.insights),
    expectations: migrateEntries(config.expectations, migrationTo(config.sources)),
    limits: createLimits(config.limits),
    notMonitored: config.not_monitored,
    setup: describeSetup(config, available, () => delivery.isScraped),
    clusterValues: listClusterValues(config),
    delivery,
    readProcessHealth,
    ownCertificates: listOwnCertificates(config),
    digests: settingsDigests(config, available.sources),
    profiles: new Map(available.sources.map(({ name, profile }) => [name, profile])),
  };
}
