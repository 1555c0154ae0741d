import { hasFindings, identityOf } from '../checks/framework/alert-series.ts';
import { sourcesOfDashboard } from '../checks/framework/dashboard-sources.ts';
import type { AlertDefinition, FaultDefinition } from '../checks/framework/definition.ts';
import { heldPeriods, utcOffset } from '../checks/framework/recordings.ts';
import { cluster, type RenderContext, render, template } from '../checks/framework/template.ts';
import { ofOutage, outage } from '../checks/watching/outage.ts';
import { endedAlerts } from './finding-rules.ts';
import { panelId } from './panel-id.ts';

/** Addresses that complete the links. Without them, annotations have only paths, and Alertmanager adds the host. */
interface Links {
  readonly runbooks?: string | undefined;
  readonly dashboards?: string | undefined;
}

export interface AnnotationSettings extends Links {
  /** Address of the pages. Without it, alerts have no link to their cards. */
  readonly pages?: string | undefined;
  /** `lxc` or `incus`. Without it, commands name both. */
  readonly client?: string | undefined;
  /** Takes names of sources, or of anything else. False only if they include sources, and none is configured. */
  readonly isUsed?: (names: readonly string[]) => boolean;
}

interface AlertContext extends RenderContext {
  /** Whether all series of the expression have the label `alertname`. */
  readonly selectsByName: boolean;
}

export function renderAnnotations(
  fault: FaultDefinition,
  settings: AnnotationSettings,
  context: AlertContext,
): Readonly<Record<string, string>> {
  const { client = '$&', dashboards, pages, runbooks = '' } = settings;
  const { alert } = fault;
  const isOutage = fault === outage;
  const runbook = isOutage ? ofOutage('{{ .Labels.check }}{{ else }}Outage').render(context) : fault.name;
  const [uid, title] = dashboardOf(fault, settings);
  const panel = title === undefined ? undefined : String(panelId(title));
  const description = renderText(fault, 'description', context).replaceAll(/lxc\s\(or\sincus\)/g, client);
  return {
    summary: renderText(fault, 'summary', context),
    description: renderDiagnosis(fault, context) + description,
    ...(pages && (isOutage || hasFindings(fault)) && { card_url: renderCardUrl(fault, pages) }),
    runbook_url: `${withoutTrailingSlash(runbooks)}/runbooks/${runbook}.md`,
    dashboard_url: dashboards
      ? `${withoutTrailingSlash(dashboards)}/d/${uid}?${dashboardQuery(panel, context.clusterLabel)}`
      : `/d/${uid}`,
    ...(panel && { dashboard_panel: panel }),
    ...(alert.hasVerdict !== false && !isOutage && { verdict: verdict.render(context) }),
    ...(alert.hasVerdict !== false && renderTimes(fault, context)),
    ...((isOutage || hasFindings(fault)) && { end_reason: renderEndReason(fault, context) }),
  };
}

/** An alert can fire without the sources of its dashboard, which `configure` then does not write. */
export const dashboardOf = (
  { alert }: FaultDefinition,
  { isUsed = () => true }: AnnotationSettings,
): AlertDefinition['dashboard'] =>
  isUsed(sourcesOfDashboard(alert.dashboard[0])) ? alert.dashboard : ['rackwatch-overview'];

/**
 * A template pipeline that queries the series with the alert's name and identity. If the name comes from a label, all
 * alerts of a file with the same identity have the same text, which the file then defines only once.
 * @param wrap PromQL around them
 */
function queryFor(fault: FaultDefinition, series: string, context: AlertContext, wrap = '%s'): string {
  const { clusterLabel, selectsByName } = context;
  const labels = [clusterLabel, ...(identityOf(fault) ?? [])];
  const matchers = [selectsByName ? 'alert=%q' : `alert='${fault.name}'`, ...labels.map((name) => `${name}=%q`)];
  const values = (selectsByName ? ['alertname', ...labels] : labels).map((name) => `$labels.${name}`);
  return `printf "${wrap.replace('%s', `${series}{${matchers.join(', ')}}`)}" ${values.join(' ')} | query`;
}

/** See "Closing messages" in alerts/README.md. `repaired` sorts last, so it needs all replicas that give a reason. */
function renderEndReason(fault: FaultDefinition, context: AlertContext): string {
  if (fault === outage) return ofOutage('{{ .Labels.end_reason }}').render(context);
  const query = queryFor(fault, endedAlerts.render(context), context);
  return `{{ with ${query} }}{{ sortByLabel "end_reason" . | first | label "end_reason" }}{{ end }}`;
}

function renderCardUrl(fault: FaultDefinition, pages: string): string {
  const labels = fault === outage ? ['outage'] : (identityOf(fault) ?? []);
  const query = labels.map((name) => `${name}={{ $labels.${name} | urlquery }}`).join('&');
  return `${withoutTrailingSlash(pages)}/faults/${fault.name}${query && '?'}${query}`;
}

/** The name of a finding has its project. Like `projectSuffix`, the texts omit the project `default`. */
function renderText(
  { alert, check }: FaultDefinition,
  field: 'summary' | 'description',
  context: RenderContext,
): string {
  const text = render(alert[field], context);
  if (!check || alert.thingLabels) return text;
  return text.replaceAll('{{ $labels.name }}', () => '{{ reReplaceAll "(^| )default/" "$1" $labels.name }}');
}

/** `Cause: langara is powered off. Affected: web/www1 and web/www2. `, or nothing if rackwatch has no finding. */
function renderDiagnosis(definition: FaultDefinition, context: RenderContext): string {
  if (!identityOf(definition)) return '';
  const isCauseInSummary = render(definition.alert.summary, context).includes('.Labels.cause');
  const cause = isCauseInSummary ? '' : '{{ with .Labels.cause }}Cause: {{ . }}. {{ end }}';
  // A description is never shared, so it can name its alert.
  const named = { ...context, selectsByName: false };
  return [
    `{{ range ${queryFor(definition, 'rackwatch_alert_diagnosis_info', named, 'topk(1, %s)')} -}}`,
    `${cause}{{ with .Labels.hint }}{{ . }}. {{ end }}{{ with .Labels.affected }}Affected: {{ . }}. {{ end }}{{ end -}}`,
    '',
  ].join('\n');
}

const withoutTrailingSlash = (url: string): string => url.replace(/\/+$/, '');

/** Six hours before the evaluation, as a fixed time, because a notification may be read much later. */
const linkStart =
  '{{ with query "vector((time() - 21600) * 1000)" }}{{ first . | value | printf "%.0f" }}{{ else }}now-6h{{ end }}';

const variables = [
  ...['cluster', 'device_class', 'member', 'name', 'network', 'pool'],
  ...['project', 'proxy', 'router', 'source', 'switch'],
];

/** Passes labels to the dashboard variables of the same name, as in alerts/templates/links.tmpl. */
function dashboardQuery(panel: string | undefined, clusterLabel: string): string {
  const values: Readonly<Record<string, string>> = {
    cluster: `or $labels.${clusterLabel} $externalLabels.${clusterLabel}`,
    // In alerts of findings, which have `thing`, `name` is a display name and not a value of the dashboard variable.
    name: 'and (not $labels.thing) $labels.name',
  };
  const parameters = variables.map(
    (name) => `{{ with ${values[name] ?? `$labels.${name}`} }}&var-${name}={{ . | urlquery }}{{ end }}`,
  );
  return `from=${linkStart}&to=now${panel ? `&viewPanel=${panel}` : ''}${parameters.join('')}`;
}

/**
 * The minute of the evaluation in UTC. Prometheus keeps the annotations during `keep_firing_for`, so in a resolved
 * alert this is the time at which its condition has ended.
 */
const lastSeen = '{{ query "vector(time())" | first | value | humanizeTimestamp | printf "%.16s" }}';

/** Formats a sample whose value is a local time: `2026-12-18 23:44 +0100`. */
const localTime = '{{ slice (humanizeTimestamp .Value) 0 16 }} {{ .Labels.utc_offset }}';

/** `lastSeen` in the time zone of rackwatch. */
const lastSeenLocal = template`{{ range printf "time() + ${utcOffset}{${cluster}=%q}" $labels.${cluster} | query }}${localTime}{{ end }}`;

const periodOfOutage = ofOutage(
  template`{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}${lastSeenLocal}{{ end }}`,
);

/** See "Times in messages" in alerts/README.md. Of several replicas, the one that saw the fault first counts. */
function renderTimes(fault: FaultDefinition, context: AlertContext): Readonly<Record<string, string>> {
  const times = { last_seen: lastSeen, last_seen_local: lastSeenLocal.render(context) };
  if (fault === outage) return { ...times, fault_period: periodOfOutage.render(context) };
  if (!identityOf(fault) || !hasFindings(fault)) return times;
  const period = [
    `{{ with ${queryFor(fault, heldPeriods.render(context), context)} -}}`,
    `{{ with sortByLabel "since" . | first }}{{ .Labels.since }}/{{ with .Labels.until }}{{ . }}{{ else }}${localTime}{{ end }}{{ end }}{{ end }}`,
  ].join('\n');
  return { ...times, fault_period: period };
}

/** One sentence: `The overall state is broken, with 19 instances down, mainly because of langara.` */
const verdict = template`
  {{ $cluster := $labels.${cluster} }}{{ range printf "topk(1, rackwatch_verdict{${cluster}=%q, part='cluster'} == 1)" $cluster | query -}}
  {{ if eq .Labels.state "ok" }}rackwatch finds no outage{{ else if eq .Labels.state "unknown" }}The overall state is unknown{{ else }}The overall state is {{ .Labels.state }}
  {{- range printf "max(rackwatch_verdict_instances_down{${cluster}=%q}) > 0" $cluster | query }}, with {{ .Value }} instance{{ if ne .Value 1.0 }}s{{ end }} down{{ end }}
  {{- range printf "topk(1, count by (cause_thing) (rackwatch_finding_cause_info{${cluster}=%q, cause_thing=~'(server|instance|osd|link|supply)[.].+'} and on (${cluster}, check, thing) rackwatch_finding{state=%q}))" $cluster .Labels.state | query }}
  {{- range printf "topk(1, rackwatch_finding{${cluster}=%q, thing=%q})" $cluster .Labels.cause_thing | query }}, mainly because of {{ if match "Maintenance|Evacuated" .Labels.check }}the maintenance of {{ end }}{{ reReplaceAll "^default/" "" .Labels.name }}{{ end }}{{ end }}{{ end }}.
  {{- end }}
`;
