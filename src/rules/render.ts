import { sourcesOf, sourcesOfAlert } from '../checks/framework/alert-inputs.ts';
import { followsFindings, hasFindings, identityOf, isForProbe } from '../checks/framework/alert-series.ts';
import type { FaultDefinition } from '../checks/framework/definition.ts';
import { defaultLimits } from '../checks/framework/limits.ts';
import { heldAcceptances } from '../checks/framework/recordings.ts';
import type { Limits } from '../checks/framework/template.ts';
import { type Recording, type RenderContext, render } from '../checks/framework/template.ts';
import { faults } from '../checks/index.ts';
import { explainedAlerts } from '../checks/watching/outage.ts';
import { prometheusDuration } from '../engine/units.ts';
import { timing } from '../model/timing.ts';
import { type AnnotationSettings, dashboardOf, renderAnnotations } from './annotations.ts';
import { alertFiles, type RecordingFile } from './files.ts';
import { selectFindings } from './finding-rules.ts';
import { type CommentedGroup, type CommentedRule, groupsOf, type Rule, type RuleFile } from './rule.ts';

export interface RuleSettings extends AnnotationSettings {
  readonly limits?: Limits;
  readonly clusterLabel?: string | undefined;
  /** False if no BMC is read with `/probe`. */
  readonly hasFleet?: boolean;
}

/** Shorter than the five minutes for which Prometheus looks back. */
const HISTORY_INTERVAL = '4m';

/** The files that `alerts/prometheus.yml` loads, sorted by name. */
export function renderRuleFiles(settings: RuleSettings = {}): readonly RuleFile[] {
  const { isUsed = () => true } = settings;
  return Object.entries(alertFiles)
    .filter(([name]) => isUsed(sourcesOf(name)))
    .map(([name, comment]) => {
      const selected = faults.filter(({ alert }) => alert.file === name && isUsed(sourcesOfAlert(alert)));
      return { name, comment, groups: renderAlertGroups(name, selected, settings) };
    });
}

function renderAlertGroups(name: string, selected: readonly FaultDefinition[], settings: RuleSettings) {
  const { context, recordings } = createContext(name, settings);
  const alerts = selected.map((fault) => renderAlert(fault, settings, context)).filter(({ rule }) => rule.expr !== '');
  // A scrape can arrive between two rules. An alert must not see its fault before the explanation.
  const isExplanation = ({ rule }: CommentedRule) => Number(rule.record?.includes('_explained_'));
  const inputs = recordings().toSorted((a, b) => isExplanation(a) - isExplanation(b));
  const groups: readonly CommentedGroup[] = [
    { name: `${name}-history`, interval: HISTORY_INTERVAL, rules: inputs.filter(({ isOfHistory }) => isOfHistory) },
    { name, rules: [...inputs.filter(({ isOfHistory }) => !isOfHistory), ...alerts] },
  ];
  return groups.filter(({ rules }) => rules.length > 0);
}

/** All rules of `renderRuleFiles`, as Prometheus reads them. */
export const renderRules = (settings?: RuleSettings): readonly Rule[] =>
  renderRuleFiles(settings)
    .flatMap(groupsOf)
    .flatMap(({ rules }) => rules);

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
  const recordings = new Map<string, CommentedRule & { readonly isOfHistory: boolean }>();
  const context: RenderContext = {
    clusterLabel,
    limits,
    file,
    alert: '',
    delay: '',
    record({ comment, expr, isOfHistory, name }: Recording) {
      const rule = { record: name, expr: render(expr, context) };
      const known = recordings.get(name);
      if (known && known.rule.expr !== rule.expr) throw new Error(`${file}: ${name} has two different expressions`);
      if (!known)
        recordings.set(name, {
          rule,
          isOfHistory: isOfHistory === true,
          comment: comment.map((line) => render(line, context)),
        });
    },
  };
  return { context, recordings: () => [...recordings.values()] };
}

function renderAlert(fault: FaultDefinition, settings: RuleSettings, fileContext: RenderContext): CommentedRule {
  const { alert, name } = fault;
  const {
    comment = [],
    component,
    keepFiringFor = [
      prometheusDuration(hasFindings(fault) ? timing.rules.keepFindingFiring : timing.rules.keepPromqlFiring),
      undefined,
    ],
    labels,
    severity,
  } = alert;
  const delay = fileContext.limits.delayOf(name) ?? alert.for?.[0];
  const context = { ...fileContext, alert: name, delay: delay ?? '' };
  const [keepFiring, keepFiringReason] = keepFiringFor || [];
  const ownLabels = Object.entries(labels ?? {}).map(([label, value]) => [label, render(value, context)]);
  const ofFindings = hasFindings(fault) ? selectFindings(fault).render(context) : '';
  const expr = renderCondition(fault, ofFindings, settings, context);
  return {
    comment: comment.map((line) => render(line, context)),
    notes: {
      for: delay === alert.for?.[0] ? alert.for?.[1] : undefined,
      keep_firing_for: keepFiringReason,
      dashboard_panel: dashboardOf(fault, settings)[1],
    },
    rule: {
      alert: name,
      expr,
      ...(delay && { for: delay }),
      ...(keepFiring && { keep_firing_for: keepFiring }),
      labels: { severity, component, ...Object.fromEntries(ownLabels) },
      annotations: renderAnnotations(fault, settings, { ...context, selectsByName: expr === ofFindings }),
    },
  };
}

/** Empty if the alert is switched off, unless rackwatch does that itself, and so can switch it on again. */
function renderCondition(
  fault: FaultDefinition,
  ofFindings: string,
  settings: RuleSettings,
  context: RenderContext,
): string {
  const { alert, name } = fault;
  const hasPromql = alert.expr && !(isForProbe(fault) && settings.hasFleet === false);
  // Its recording rules remain in any case, because dashboards and users read them.
  const expr = hasPromql ? render(alert.expr, context) : '';
  if (!expr || context.limits.isOff(name)) return ofFindings;
  const own = followsFindings(fault) ? withVerdict(fault, expr, context) : expr;
  return ofFindings ? `${own}\nor on (${listIdentity(fault, context)}) ${ofFindings}` : own;
}

const listIdentity = (fault: FaultDefinition, { clusterLabel }: RenderContext): string =>
  [clusterLabel, ...(identityOf(fault) ?? [])].join(', ');

/**
 * Excludes accepted faults, and adds the label `explained`. A new label ends the alert without it, so one that has fired
 * stays as it is. A template would be shorter, but Prometheus 2 writes its text into `ALERTS` if the result is empty.
 */
function withVerdict(fault: FaultDefinition, condition: string, context: RenderContext): string {
  const labels = listIdentity(fault, context);
  const expr = `(${condition})\nunless on (${labels}) ${heldAcceptances.render(context)}{alert="${fault.name}"}`;
  const { coveredBy } = fault.alert;
  let explanations = `${explainedAlerts.render(context)}{alert="${fault.name}"}`;
  if (coveredBy)
    explanations += `\nor label_replace(ALERTS{alertname="${coveredBy}", alertstate="firing"}, "explained", "true", "", "")`;
  return [
    `(${expr})`,
    `* on (${labels}) group_left (explained) topk by (${labels}) (1, ${explanations})`,
    `unless on (${labels}) ALERTS{alertname="${fault.name}", alertstate="firing", explained=""}`,
    `or ignoring (explained) (${expr})`,
  ].join('\n');
}
