import { loadLinkOptions } from '../../config/monitoring-access.ts';
import type { Config } from '../../config/schema.ts';
import { clusterLabelOf } from '../../config/schema.ts';
import { type LoadedRule, readLoadedRules } from '../../protocols/prometheus/rules.ts';
import { rulesDigest } from '../../rules/faults.ts';
import type { Report } from './report.ts';

/** Empty if no Prometheus is configured or it does not answer. */
export async function readLinkedRules(config: Config): Promise<readonly LoadedRule[]> {
  const url = config.links.prometheus;
  return (url && (await readLoadedRules({ url, ...loadLinkOptions(config, 'prometheus') }))) ?? [];
}

/** The reasons for which the rules in Prometheus miss faults. */
export function listRuleProblems(config: Config, loaded: readonly LoadedRule[]): Report['rules'] {
  const conflicts = loaded
    .filter(({ name }) => name === 'RackwatchLabelConflict')
    .flatMap(({ alerts = [] }) => alerts)
    .filter(({ labels: { cluster } }) => cluster === undefined || cluster === clusterLabelOf(config))
    .map(({ annotations: { description = '', summary = '' } }) => ({
      problem: summary,
      remedy: description.replace(/\.$/, ''),
    }));
  return [...conflicts, ...listOutdatedRules(loaded)];
}

function listOutdatedRules(loaded: readonly LoadedRule[]): Report['rules'] {
  const names = new Set(loaded.map(({ name }) => name));
  const digests = loaded.filter(({ name }) => name === 'rackwatch:rules:info').map(({ labels }) => labels?.['digest']);
  if (digests.length === 0 && !names.has('RackwatchDown')) return [];
  const problems = [
    !digests.includes(rulesDigest) && 'Prometheus lacks faults.yml of this release, so faults may raise no alert',
    !names.has('RackwatchRulesOutdated') && 'Prometheus lacks rackwatch.yml of this release',
    [...names].some((name) => name.endsWith(':rackwatch_alert:held')) &&
      'Prometheus still loads rule files of release 0.9 or earlier',
  ];
  const remedy = 'Run rackwatch configure, or replace all its rule files with the output of rackwatch rules';
  return problems.filter((problem) => problem !== false).map((problem) => ({ problem, remedy }));
}
