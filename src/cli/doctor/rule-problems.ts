import type { Config } from '../../config/schema.ts';
import { clusterLabelOf } from '../../config/schema.ts';
import { renderRuleFiles } from '../../rules/render.ts';
import { ruleSettingsOf } from '../alerts/rule-settings.ts';
import type { LoadedRule } from './rule-limits.ts';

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
      remedy: 'Run rackwatch configure again, and reload Prometheus',
    }));
  return [...problems, ...missing];
}
