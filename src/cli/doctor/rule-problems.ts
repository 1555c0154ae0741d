import { createLimits, delayKey } from '../../checks/framework/limits.ts';
import { loadLinkOptions } from '../../config/monitoring-access.ts';
import type { Config } from '../../config/schema.ts';
import { clusterLabelOf } from '../../config/schema.ts';
import { durationMsOf } from '../../engine/units.ts';
import { type LoadedRule, readLoadedRules } from '../../protocols/prometheus/rules.ts';
import { renderRuleFiles } from '../../rules/render.ts';
import { ruleSettingsOf } from '../alerts/rule-settings.ts';

/** Empty if no Prometheus is configured or it does not answer. */
export async function readLinkedRules(config: Config): Promise<readonly LoadedRule[]> {
  const url = config.links.prometheus;
  return (url && (await readLoadedRules({ url, ...loadLinkOptions(config, 'prometheus') }))) ?? [];
}

/** A delay of `limits` that differs from the rule in Prometheus, in seconds. */
export interface LimitDifference {
  /** The key in `limits`. */
  readonly alert: string;
  readonly configured: number;
  readonly loaded: number;
}

export function compareDelays(config: Config, rules: readonly LoadedRule[]): readonly LimitDifference[] {
  const limits = createLimits(config.limits);
  const differences: LimitDifference[] = [];
  for (const { duration: loaded = 0, name } of rules) {
    const delay = limits.delayOf(name);
    const configured = delay === undefined ? loaded : durationMsOf(delay) / 1000;
    if (configured !== loaded) differences.push({ alert: delayKey(name), configured, loaded });
  }
  return differences;
}

const alertsAboutRules = ['RackwatchLabelConflict', 'RackwatchTooOld'];

/** The reasons for which the rules in Prometheus miss faults. */
export function listRuleProblems(config: Config, loaded: readonly LoadedRule[]) {
  const problems = loaded
    .filter(({ name }) => alertsAboutRules.includes(name))
    .flatMap(({ alerts = [] }) => alerts)
    .filter(({ labels: { cluster } }) => cluster === undefined || cluster === clusterLabelOf(config))
    .map(({ annotations: { description = '', summary = '' } }) => ({
      problem: summary,
      remedy: description.replace(/\.$/, ''),
    }));
  const names = new Set(loaded.map(({ name }) => name));
  if (!names.has('RackwatchDown')) return problems;
  const missing = renderRuleFiles(ruleSettingsOf(config))
    .filter(
      ({ groups, name }) =>
        name !== 'hosts' && !groups.flatMap(({ rules }) => rules).some(({ rule }) => names.has(rule.alert ?? '')),
    )
    .map(({ name }) => ({
      problem: `Prometheus lacks the alerts of ${name}.yml`,
      remedy: 'Run rackwatch configure, or add that file to your own rules',
    }));
  return [...problems, ...missing];
}
