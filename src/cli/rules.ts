import { stringify } from 'yaml';
import { sourcesOfAlerts } from './alerts/alert-sources.ts';
import { createLimitOverrider } from './alerts/limits.ts';
import { type Rule, type RuleFile, readShippedRuleFiles } from './alerts/shipped-rules.ts';
import type { CliOptions } from './options.ts';

const groupsOf = (files: readonly RuleFile[]) => files.flatMap(({ groups }) => groups);

const formats: Readonly<Record<string, (files: readonly RuleFile[]) => string>> = {
  files: (files) => toYaml({ groups: groupsOf(files) }),
  // One resource for each file, because `kubectl apply` only accepts 256 KiB, and the operator 512 KiB.
  prometheusrule: (files) =>
    files
      .map(({ file, groups }) =>
        toYaml({
          apiVersion: 'monitoring.coreos.com/v1',
          kind: 'PrometheusRule',
          metadata: { name: resourceName(file), labels: { 'app.kubernetes.io/name': 'rackwatch' } },
          spec: { groups },
        }),
      )
      .join('---\n'),
  mixin: (files) => {
    // kube-prometheus puts both lists into one file, in which group names must be unique.
    const groupsWith = (key: 'alert' | 'record', suffix = '') =>
      groupsOf(files)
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

/** Earlier releases printed a single resource named `rackwatch`. One resource keeps this name to replace it. */
const resourceName = (file: string): string =>
  file === 'rackwatch.yml' ? 'rackwatch' : `rackwatch-${file.replace('.yml', '')}`;

const toYaml = (value: object): string => stringify(value, { lineWidth: 0, aliasDuplicateObjects: false });

/** Prints the shipped rules with the limits, labels and links of the command line. */
export async function rules(options: CliOptions): Promise<number> {
  const format = formats[options.format ?? 'files'];
  if (!format) throw new Error(`--format ${options.format}: not one of ${Object.keys(formats).join(', ')}`);
  const files = readShippedRuleFiles();
  if (files.length === 0) throw new Error('alerts/rules is missing from this installation');
  const { isUsed, limits } = options.config === undefined ? withoutConfig : await readConfig(options.config);
  const shippedRules = groupsOf(files).flatMap(({ rules }) => rules);
  const changeLimit = createLimitOverrider(shippedRules, [...limits, ...(options.set ?? [])]);
  const change = (rule: Rule) => renameCluster(completeLinks(changeLimit(rule), options), options['cluster-label']);
  const changedFiles = files
    .filter(({ file }) => isUsed(file.replace('.yml', '')))
    .map(({ file, groups }) => {
      // These files have alerts on several sources.
      const isShared = file === 'rackwatch.yml' || file === 'insights.yml';
      const isRuleUsed = ({ alert = '', labels }: Rule) =>
        !isShared || (isUsed(labels?.['component'] ?? '') && isUsed(alert));
      return { file, groups: groups.map((group) => ({ ...group, rules: group.rules.filter(isRuleUsed).map(change) })) };
    });
  await new Promise((resolve) => process.stdout.write(format(changedFiles), resolve));
  return 0;
}

interface RuleConfig {
  /** In the format of `--set`. */
  readonly limits: readonly string[];
  /** Takes a rule file, a `component` label or an alert. False only if it needs a source that is not configured. */
  readonly isUsed: (name: string) => boolean;
}

const withoutConfig: RuleConfig = { limits: [], isUsed: () => true };

/** Maps rule files, `component` labels and alerts to their sources, where the names differ. */
const sourcesOf: Readonly<Record<string, readonly string[]>> = {
  lxd: ['lxd', 'incus'],
  hardware: ['bmc'],
  routes: ['frr'],
  ...sourcesOfAlerts,
};

/** Imports the sources only here, because loading them takes longer than the rest of the command. */
async function readConfig(file: string): Promise<RuleConfig> {
  const { loadConfig } = await import('../config/load.ts');
  const { insights } = await import('../insights/index.ts');
  const { sources } = await import('../sources/index.ts');
  const config = loadConfig(file, sources, insights);
  return {
    limits: Object.entries(config.limits).map(([alert, limit]) => `${alert}=${limit}`),
    isUsed(name) {
      const names = sourcesOf[name] ?? [name];
      const isSource = sources.some((source) => names.includes(source.name));
      return !isSource || names.some((source) => Object.hasOwn(config.sources, source));
    },
  };
}

/** Template that passes labels to the dashboard variables of the same name, as in alerts/templates/links.tmpl. */
const variables = [
  'cluster',
  'device_class',
  'member',
  'name',
  'network',
  'pool',
  'project',
  'proxy',
  'router',
  'source',
  'switch',
]
  .map((label) => `{{ with $labels.${label} }}&var-${label}={{ . | urlquery }}{{ end }}`)
  .join('')
  .replace('$labels.cluster', 'or $labels.cluster $externalLabels.cluster')
  // In alerts of findings, which have `thing`, `name` is a display name and not a value of the dashboard variable.
  .replace('{{ with $labels.name }}', '{{ with and (not $labels.thing) $labels.name }}');

/** Six hours before the evaluation, as a fixed time, because a notification may be read much later. */
const linkStart =
  '{{ with query "vector((time() - 21600) * 1000)" }}{{ first . | value | printf "%.0f" }}{{ else }}now-6h{{ end }}';

/** Completes the links. The shipped annotations have only paths, because the Alertmanager templates add the host. */
function completeLinks(rule: Rule, { dashboards, runbooks }: CliOptions): Rule {
  if (!rule.annotations) return rule;
  const { dashboard_url, runbook_url, ...texts } = rule.annotations;
  const panel = texts['dashboard_panel'] ? `&viewPanel=${texts['dashboard_panel']}` : '';
  const links = {
    ...(runbook_url && { runbook_url: `${withoutTrailingSlash(runbooks)}${runbook_url}` }),
    ...(dashboard_url && {
      dashboard_url: dashboards
        ? `${withoutTrailingSlash(dashboards)}${dashboard_url}?from=${linkStart}&to=now${panel}${variables}`
        : dashboard_url,
    }),
  };
  return { ...rule, annotations: { ...texts, ...links } };
}

const withoutTrailingSlash = (url = ''): string => url.replace(/\/+$/, '');

/** Renames the label `cluster` in the expression, except in quoted text, and in the templates of the annotations. */
function renameCluster(rule: Rule, label: string | undefined): Rule {
  if (label === undefined) return rule;
  if (!/^[a-zA-Z_]\w*$/.test(label)) throw new Error(`--cluster-label ${label}: not a valid label name`);
  const texts = Object.entries(rule.annotations ?? {}).map(([name, text]) => [
    name,
    text.replaceAll(/(?<=\$(?:labels|externalLabels)\.)cluster\b|\bcluster(?==%q)/g, label),
  ]);
  return {
    ...rule,
    expr: rule.expr.replaceAll(/"[^"]*"|\bcluster\b/g, (match) => (match === 'cluster' ? label : match)),
    ...(rule.annotations && { annotations: Object.fromEntries(texts) }),
  };
}
