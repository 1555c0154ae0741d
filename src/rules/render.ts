import { identityOf, mayBeExplained } from '../checks/alert-series.ts';
import type { FaultDefinition } from '../checks/definition.ts';
import { faults } from '../checks/index.ts';
import { defaultLimits } from '../checks/limits.ts';
import { heldAcceptances, heldAs } from '../checks/recordings.ts';
import type { Limits } from '../checks/template.ts';
import { type Recording, type RenderContext, render } from '../checks/template.ts';
import { fasterAlerts } from '../checks/watching/blackout-alerts.ts';
import { explainedAlerts } from '../checks/watching/outage.ts';
import { type Links, renderAnnotations } from './annotations.ts';
import { alertFiles, type RecordingFile } from './files.ts';
import { dashboardRecordings } from './recording.ts';
import { type CommentedRule, groupsOf, type Rule, type RuleFile } from './rule.ts';

export interface RuleSettings extends Links {
  readonly limits?: Limits;
  readonly clusterLabel?: string | undefined;
}

/** The files that `alerts/prometheus.yml` loads, sorted by name. */
export function renderRuleFiles(settings: RuleSettings = {}): readonly RuleFile[] {
  const withAlerts = Object.entries(alertFiles).map(([name, comment]) => {
    const selected = faults.filter(({ alert }) => alert.file === name);
    const { context, recordings } = createContext(name, settings);
    // The recording rules of a fault that is switched off remain, because dashboards and users read them.
    const alerts = selected
      .map((fault) => renderAlert(fault, settings, context))
      .filter(({ rule }) => !context.limits.isOff(rule.alert ?? ''));
    // A scrape can arrive between two rules. An alert must not see its fault before the explanation.
    const explanation = explainedAlerts.render(context);
    const isExplanation = ({ rule }: CommentedRule) => Number(rule.record === explanation);
    const inputs = recordings().toSorted((a, b) => isExplanation(a) - isExplanation(b));
    return { name, comment, groups: [{ name, rules: [...inputs, ...alerts] }] };
  });
  return [...withAlerts, renderRecordingFile(dashboardRecordings, settings)].toSorted((a, b) =>
    a.name < b.name ? -1 : 1,
  );
}

/** All rules of `renderRuleFiles`, as Prometheus reads them. */
export const renderRules = (settings?: RuleSettings): readonly Rule[] =>
  renderRuleFiles(settings)
    .flatMap(groupsOf)
    .flatMap(({ rules }) => rules);

/** The condition of one alert, without the label `explained`. */
export const renderExpression = (fault: FaultDefinition, limits: Limits): string =>
  withoutAccepted(fault, { ...createContext(fault.alert.file, { limits }).context, alert: fault.name });

export function renderRecordingFile(file: RecordingFile, settings: RuleSettings = {}): RuleFile {
  const groups = file.groups.map(({ recordings: list, ...group }) => {
    const { context, recordings } = createContext(file.name, settings);
    for (const recording of list) context.record(recording);
    return { ...group, rules: recordings() };
  });
  return { ...file, groups };
}

/** The context collects the recording rules that templates use, each after the rules that it reads. */
function createContext(file: string, { clusterLabel = 'cluster', limits = defaultLimits }: RuleSettings) {
  const recordings = new Map<string, CommentedRule>();
  const context: RenderContext = {
    clusterLabel,
    limits,
    file,
    alert: '',
    delay: '',
    record({ comment, expr, name }: Recording) {
      const rule = { record: name, expr: render(expr, context) };
      const known = recordings.get(name);
      if (known && known.rule.expr !== rule.expr) throw new Error(`${file}: ${name} has two different expressions`);
      if (!known) recordings.set(name, { rule, comment: comment.map((line) => render(line, context)) });
    },
  };
  return { context, recordings: () => [...recordings.values()] };
}

const defaultKeepFiring = ['5m', undefined] as const;

function renderAlert(fault: FaultDefinition, settings: RuleSettings, fileContext: RenderContext): CommentedRule {
  const { alert, name } = fault;
  const { comment = [], component, keepFiringFor = defaultKeepFiring, labels, severity } = alert;
  const delay = fileContext.limits.delayOf(name) ?? alert.for?.[0];
  const context = { ...fileContext, alert: name, delay: delay ?? '' };
  const [keepFiring, keepFiringReason] = keepFiringFor || [];
  return {
    comment: comment.map((line) => render(line, context)),
    notes: { for: alert.for?.[1], keep_firing_for: keepFiringReason, dashboard_panel: alert.dashboard[1] },
    rule: {
      alert: name,
      expr: withExplained(fault, context),
      ...(delay && { for: delay }),
      ...(keepFiring && { keep_firing_for: keepFiring }),
      labels: { severity, component, ...labels },
      annotations: renderAnnotations(fault, settings, context),
    },
  };
}

function withoutOutage(alert: FaultDefinition['name'], context: RenderContext): string {
  const check = fasterAlerts.get(alert);
  if (!check) return '';
  const effects = heldAs(`${context.file}_outage_effect`, 'rackwatch_finding_cause_info{cause_check="ClusterSilent"}', [
    'Effects of the loss of all servers, which AllSourcesSilent or ClusterSilent reports in one notification.',
  ]);
  return `\nunless on (${context.clusterLabel}) ${effects.render(context)}{check="${check}"}`;
}

/** Excludes accepted faults. An alert that fires for findings needs no such clause: it ignores accepted ones. */
function withoutAccepted({ alert: { expr, thingLabels }, name }: FaultDefinition, context: RenderContext): string {
  const fault = render(expr, context);
  if (!thingLabels) return fault;
  const labels = [context.clusterLabel, ...thingLabels].join(', ');
  return `(${fault})${withoutOutage(name, context)}\nunless on (${labels}) ${heldAcceptances.render(context)}{alert="${name}"}`;
}

/**
 * Adds the label `explained`. A new label ends the alert without it, so one that has fired stays as it is. A template
 * would be shorter, but Prometheus 2 writes its text into `ALERTS` if the result is empty.
 */
function withExplained(fault: FaultDefinition, context: RenderContext): string {
  const expr = withoutAccepted(fault, context);
  if (!mayBeExplained(fault)) return expr;
  const labels = [context.clusterLabel, ...(identityOf(fault.alert) ?? [])].join(', ');
  return [
    `(${expr})`,
    `* on (${labels}) group_left (explained) topk by (${labels}) (1, ${explainedAlerts.render(context)}{alert="${fault.name}"})`,
    `unless on (${labels}) ALERTS{alertname="${fault.name}", alertstate="firing", explained=""}`,
    `or ignoring (explained) (${expr})`,
  ].join('\n');
}
