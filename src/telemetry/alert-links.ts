import { HOUR_MS } from '../engine/units.ts';
import { dashboardOf } from '../rules/dashboards.ts';
import type { FiringAlert } from '../verdict/alerts/report.ts';
import { identityOf } from '../verdict/alerts/series.ts';

/** What completes the links in notifications. */
export interface LinkBases {
  /** Of the web UI, without a final slash. */
  readonly url?: string;
  readonly grafanaUrl?: string | undefined;
  /** The value of `links.cluster`. */
  readonly cluster?: string | undefined;
  /** The settings by source. */
  readonly sources?: Readonly<Record<string, unknown>>;
}

/** Labels that are also variables of the dashboards. */
export const linkedVariables = [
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
];

/** Hosted stores reject a longer label. */
const MAX_URL_LENGTH = 1000;

export function linksOf(alert: FiringAlert, { cluster, grafanaUrl, sources, url = '' }: LinkBases) {
  const { fault, labels, runbook, texts } = alert;
  const identity = fault.name === 'Outage' ? ['outage'] : identityOf(fault);
  const { panel = '', uid } = dashboardOf(fault, sources);
  // Without a project, the `name` of an alert that `thing` identifies is only display text.
  const named = linkedVariables.filter(
    (name) => labels[name] && (name !== 'name' || !labels['thing'] || labels['project']),
  );
  const dashboardQuery = [
    // A fixed time, because a notification may be read much later.
    ['from', String(Math.floor(texts.sinceMs - HOUR_MS))],
    ['to', 'now'],
    ...(panel ? [['viewPanel', panel]] : []),
    ...(cluster ? [['var-cluster', cluster]] : []),
    ...named.map((name) => [`var-${name}`, labels[name] ?? '']),
  ];
  return {
    card_url: withQuery(
      `${url}/faults/${fault.name}`,
      identity.map((name) => [name, labels[name] ?? '']),
    ),
    runbook_url: `${url}/runbooks/${runbook}.md`,
    dashboard_url: grafanaUrl ? withQuery(`${grafanaUrl}/d/${uid}`, dashboardQuery) : `${url}/`,
    dashboard_panel: panel,
  };
}

/** Without its parameters, a link still leads to the right page. */
function withQuery(page: string, parameters: string[][]): string {
  const url = `${page}?${new URLSearchParams(parameters)}`;
  return parameters.length === 0 || url.length > MAX_URL_LENGTH ? page : url;
}
