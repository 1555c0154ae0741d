import type { FaultDefinition } from '../checks/definition.ts';
import { cluster, type RenderContext, render, template } from '../checks/template.ts';
import { panelId } from './panel-id.ts';

/** Addresses that complete the links. Without them, annotations have only paths, and Alertmanager adds the host. */
export interface Links {
  readonly runbooks?: string | undefined;
  readonly dashboards?: string | undefined;
}

/** @param mutedKinds number of kinds of alert that this one mutes, if the description should state it */
export function renderAnnotations(
  { alert, name }: FaultDefinition,
  { dashboards, runbooks = '' }: Links,
  mutedKinds: number | undefined,
  context: RenderContext,
): Readonly<Record<string, string>> {
  const [uid, title, id] = alert.dashboard;
  const panel = title === undefined ? undefined : String(id ?? panelId(title));
  const description = render(alert.description, context);
  const muting = `With rackwatch's inhibition rules, this mutes ${mutedKinds} kinds of alert about its effects.`;
  return {
    summary: render(alert.summary, context),
    description: mutedKinds === undefined ? description : `${description}\n${muting}`,
    runbook_url: `${withoutTrailingSlash(runbooks)}/runbooks/${name}.md`,
    dashboard_url: dashboards
      ? `${withoutTrailingSlash(dashboards)}/d/${uid}?${dashboardQuery(panel, context.clusterLabel)}`
      : `/d/${uid}`,
    ...(panel && { dashboard_panel: panel }),
    ...(alert.hasVerdict !== false && { verdict: verdict.render(context) }),
  };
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

/** The causes of the current faults and the state of the cluster. */
const verdict = template`
  {{ range printf "topk(3, count by (cause_check, cause_thing) (max by (check, thing, cause_check, cause_thing) (last_over_time(rackwatch_finding_cause_info{${cluster}=%q}[5m]))))" $labels.${cluster} | query -}}
  {{ reReplaceAll "[.]" " " .Labels.cause_thing }} ({{ .Labels.cause_check }}) explains {{ .Value }} other fault{{ if ne .Value 1.0 }}s{{ end }}
  {{- range $index, $kind := printf "topk(5, count by (kind) (label_replace(max by (thing) (last_over_time(rackwatch_finding_cause_info{${cluster}=%q, cause_thing=%q, thing=~'(instance|link|mon|network|osd|session|tunnel)[.].+'}[5m])), 'kind', '$1', 'thing', '([a-z]+).*')))" $labels.${cluster} .Labels.cause_thing | query -}}
  {{ if $index }},{{ else }}, including those of{{ end }} {{ .Value }} {{ .Labels.kind | reReplaceAll "osd" "OSD" | reReplaceAll "mon" "monitor" }}{{ if ne .Value 1.0 }}s{{ end }}{{ end }}.{{ " " }}
  {{- end -}}
  {{ range $index, $part := printf "max by (part, state) (last_over_time(rackwatch_verdict{${cluster}=%q, part!='cluster', state!='ok'}[5m])) == 1" $labels.${cluster} | query | sortByLabel "part" -}}
  {{ if $index }}, {{ else }}State of the cluster: {{ end }}{{ .Labels.part }} {{ .Labels.state }}
  {{- end }}
`;
