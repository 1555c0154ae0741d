import { renderRuleFiles } from '../rules/render.ts';
import { groupsOf, type RuleFile } from '../rules/rule.ts';
import { toPrometheusRule, toYaml } from '../rules/yaml.ts';
import { withComments } from './alerts/comments.ts';
import type { CliOptions } from './options.ts';

const notice = ['Printed by `rackwatch rules`.'];

const formats: Readonly<Record<string, (files: readonly RuleFile[]) => string>> = {
  files: (files) => toYaml(notice, files),
  // One resource for each group, because `kubectl apply` expands the aliases, and only accepts 256 KiB.
  prometheusrule: (files) =>
    files
      .flatMap((file) =>
        file.groups.map((group, index) => ({ ...file, comment: index > 0 ? [] : file.comment, groups: [group] })),
      )
      .map((file, index) => toPrometheusRule(index === 0 ? notice : [], file, file.groups[0]?.name ?? ''))
      .join('---\n'),
  mixin: (files) => {
    // kube-prometheus puts both lists into one file, in which group names must be unique.
    const groupsWith = (key: 'alert' | 'record', suffix = '') =>
      files
        .flatMap(groupsOf)
        .map((group) => ({
          ...group,
          name: group.name + suffix,
          rules: group.rules.filter((rule) => rule[key] !== undefined),
        }))
        .filter((group) => group.rules.length > 0);
    const mixin = {
      prometheusAlerts: { groups: groupsWith('alert') },
      prometheusRules: { groups: groupsWith('record', '.rules') },
    };
    return `${JSON.stringify(mixin, null, 2)}\n`;
  },
};

/** Prints the rules with the label and the links of the command line. */
export async function rules(options: CliOptions): Promise<number> {
  const { 'cluster-label': clusterLabel, dashboards, runbooks } = options;
  const format = formats[options.format ?? 'files'];
  if (!format) throw new Error(`--format ${options.format}: not one of ${Object.keys(formats).join(', ')}`);
  if (clusterLabel !== undefined && !/^[a-zA-Z_]\w*$/.test(clusterLabel))
    throw new Error(`--cluster-label ${clusterLabel}: not a valid label name`);
  const ofConfig = options.config === undefined ? {} : await readSettings(options.config);
  const settings = { ...ofConfig, clusterLabel, ...(dashboards && { dashboards }), ...(runbooks && { runbooks }) };
  const text = format(renderRuleFiles(settings).map(withComments));
  await new Promise((resolve) => process.stdout.write(text, resolve));
  return 0;
}

/** Imports the sources only here, because loading them takes longer than the rest of the command. */
const readSettings = async (file: string) => (await import('./alerts/rule-settings.ts')).readRuleSettings(file);
