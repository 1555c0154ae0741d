import { renderBmcProbeFile } from './bmc-probe.ts';
import { faultsFile } from './faults.ts';
import { type Links, renderMonitoringFile } from './monitoring.ts';
import { groupsOf, mapRules, type Rule, type RuleFile } from './rule.ts';

export interface RuleSettings extends Links {
  readonly clusterLabel?: string | undefined;
  /** False if no BMC is read with `/probe`. */
  readonly hasFleet?: boolean;
}

/** The files that `alerts/prometheus.yml` loads. */
export function renderRuleFiles({ clusterLabel, hasFleet = true, ...links }: RuleSettings = {}): readonly RuleFile[] {
  const files = [faultsFile, renderMonitoringFile(links), ...(hasFleet ? [renderBmcProbeFile(links)] : [])];
  if (!clusterLabel) return files;
  return files.map((file) =>
    mapRules(file, (commented) => ({ ...commented, rule: rename(commented.rule, clusterLabel) })),
  );
}

/** All rules of `renderRuleFiles`, as Prometheus reads them. */
export const renderRules = (settings?: RuleSettings): readonly Rule[] =>
  renderRuleFiles(settings)
    .flatMap(groupsOf)
    .flatMap(({ rules }) => rules);

/** Gives the label `cluster` another name. In templates, only selectors and label variables have that label. */
function rename({ annotations, expr, labels, ...rule }: Rule, label: string): Rule {
  const inTemplates = (texts: Readonly<Record<string, string>>) =>
    Object.fromEntries(
      Object.entries(texts).map(([name, text]) => [name, text.replaceAll(/(?<=\{|[lL]abels\.)cluster\b/g, label)]),
    );
  return {
    ...rule,
    expr: expr.replaceAll(/\bcluster\b/g, label),
    ...(labels && { labels: inTemplates(labels) }),
    ...(annotations && { annotations: inTemplates(annotations) }),
  };
}
