import { createLimits } from '../checks/framework/limits.ts';
import { renderRuleFiles } from '../rules/render.ts';
import { groupsOf, type RuleFile } from '../rules/rule.ts';
import { toPrometheusRule, toYaml } from '../rules/yaml.ts';
import { limitsNotice, withComments } from './alerts/comments.ts';
import type { CliOptions } from './options.ts';

const notice = [
  'Printed by `rackwatch rules`. Without --config, it assumes that rackwatch has the default limits.',
  ...limitsNotice,
];

const formats: Readonly<Record<string, (files: readonly RuleFile[]) => string>> = {
  files: (files) => toYaml(notice, files),
  // One resource for each file, because `kubectl apply` only accepts 256 KiB, and the operator 512 KiB.
  prometheusrule: (files) =>
    files.map((file, index) => toPrometheusRule(index === 0 ? notice : [], file, resourceName(file))).join('---\n'),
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

const resourceName = ({ name }: RuleFile): string => (name === 'rackwatch' ? 'rackwatch' : `rackwatch-${name}`);

/** Prints the rules with the limits, labels and links of the command line. */
export async function rules(options: CliOptions): Promise<number> {
  const { 'cluster-label': clusterLabel, dashboards, runbooks } = options;
  const format = formats[options.format ?? 'files'];
  if (!format) throw new Error(`--format ${options.format}: not one of ${Object.keys(formats).join(', ')}`);
  if (clusterLabel !== undefined && !/^[a-zA-Z_]\w*$/.test(clusterLabel))
    throw new Error(`--cluster-label ${clusterLabel}: not a valid label name`);
  const config = options.config === undefined ? undefined : await readConfig(options.config);
  const limits = createLimits(config?.limits ?? {});
  const settings = { ...config?.settings, limits, clusterLabel, dashboards, runbooks };
  const text = format(renderRuleFiles(settings).map((file) => withComments(file, limits)));
  await new Promise((resolve) => process.stdout.write(text, resolve));
  return 0;
}

/** Imports the sources only here, because loading them takes longer than the rest of the command. */
const readConfig = async (file: string) => (await import('./alerts/read-config.ts')).readConfig(file);
