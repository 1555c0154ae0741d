import { parse } from 'yaml';
import { sourcesOf } from '../../checks/framework/alert-inputs.ts';
import { limitsByKey } from '../../checks/framework/limits.ts';
import type { Limit, Limits } from '../../checks/framework/template.ts';
import type { RuleSettings } from '../../rules/render.ts';
import { groupsOf, type RuleFile, type RuleGroup } from '../../rules/rule.ts';
import { readShipped } from '../configure/shipped.ts';

/*
 * Loads the 0.6 rules that users' own queries may still need (recording.yml), and the 0.6 expressions that
 * `rackwatch rules --set` prints (thresholds.yml). Neither file is generated, and neither changes.
 */

const withClusterLabel = (expr: string, name = 'cluster'): string =>
  expr.replaceAll(/"[^"]*"|\bcluster\b/g, (token) => (token === 'cluster' ? name : token));

/** Adds recording.yml, without the groups of unused sources, and without the names that the other files record. */
export function withFrozenRecordings(files: readonly RuleFile[], settings: RuleSettings): readonly RuleFile[] {
  const { clusterLabel, isUsed = () => true } = settings;
  const recorded = new Set(files.flatMap(groupsOf).flatMap(({ rules }) => rules.map(({ record }) => record)));
  const frozen = parse(readShipped('alerts/rules/recording.yml')) as { groups: readonly RuleGroup[] };
  const groups = frozen.groups
    .filter(({ name }) => isUsed(sourcesOf(name.replace('-frozen', ''))))
    .map(({ name, rules }) => ({
      name,
      rules: rules
        .filter(({ record }) => !recorded.has(record))
        .map((rule) => ({ rule: { ...rule, expr: withClusterLabel(rule.expr, clusterLabel) }, comment: [] })),
    }));
  const comment = [
    'Recording rules of release 0.6 that no alert or dashboard reads. They are only for your own queries.',
  ];
  return [...files, { name: 'recording', comment, groups }].toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

/** Keyed by alert name. In an expression, `<KEY>` stands for a threshold. */
export const readFrozenExpressions = (): ReadonlyMap<string, string> =>
  new Map(Object.entries(parse(readShipped('alerts/thresholds.yml'))));

export const fillInLimits = (expr: string, limits: Limits, clusterLabel?: string): string =>
  withClusterLabel(expr, clusterLabel).replaceAll(/<([\w.]+)>/g, (_, key) =>
    String(limits.of(limitsByKey.get(key) as Limit)),
  );
