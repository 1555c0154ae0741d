import type { FiringAlert } from '../protocols/prometheus/api.ts';
import type { Verdict } from '../verdict/verdict.ts';
import { escapeHtml } from './html.ts';
import { allItems, type Item, type Rack, type Server } from './item.ts';
import { renderAlertList } from './recent.ts';
import { marks } from './svg.ts';
import { formatSince } from './verdict-view.ts';

/** An item, or a server as a whole. */
type PanelItem = Omit<Item, 'kind'> & { readonly kind: string };

/** Settings for the links to Grafana and Alertmanager. */
interface PageLinks {
  /** Dashboard UIDs by kind of item. */
  readonly dashboards: Readonly<Record<string, string>>;
  readonly grafana?: string | undefined;
  readonly alertmanager?: string | undefined;
  /** Value of the label `cluster`, if Prometheus monitors several clusters. */
  readonly cluster?: string | undefined;
}

interface PanelInput {
  readonly rack: Rack;
  readonly verdict: Verdict;
  readonly links: PageLinks;
  /** Firing alerts, if Alertmanager is configured. */
  readonly alerts: readonly FiringAlert[];
  readonly nowMs: number;
}

/** Renders the details, findings, alerts and links of an item. Returns undefined if the rack has no such item. */
export function renderPanel(id: string, { alerts, links, nowMs, rack, verdict }: PanelInput): string | undefined {
  const server = rack.servers.find(({ name }) => `server.${name}` === id);
  const item: PanelItem | undefined = server ? asItem(server) : allItems(rack).find((candidate) => candidate.id === id);
  if (!item) return undefined;
  const hostServer = server ?? rack.servers.find(({ items }) => items.some((candidate) => candidate.id === id));
  const rows = [
    ['State', `${marks[item.state]} ${item.status}`.trim()] as const,
    ...(hostServer && !server ? [['Member', hostServer.name] as const] : []),
    ...item.details,
  ];
  const itemFindings = verdict.parts
    .flatMap(({ findings }) => findings)
    .filter(({ member, thing }) => (server ? member === server.name : thing === id || thing.startsWith(`${id}.`)));
  const findingLines = itemFindings.map(
    ({ sinceMs, text }) => `<li>${escapeHtml(text)} <span class="dim">${formatSince(sinceMs, nowMs)}</span></li>`,
  );
  const memberAlerts = alerts.filter(({ labels }) => hostServer !== undefined && labels['member'] === hostServer.name);
  return `<section id="part" class="panel" aria-labelledby="part-name"><h2 id="part-name">${escapeHtml(item.name)}</h2>
<dl>${rows.map(([label, value]) => `<dt>${escapeHtml(label)}</dt><dd>${escapeHtml(value)}</dd>`).join('')}</dl>
${findingLines.length === 0 ? '' : `<ul>${findingLines.join('')}</ul>`}${renderAlertList(memberAlerts, nowMs)}<p>${renderLinks(item, hostServer?.name, links)}<a href="/">Close</a></p></section>`;
}

const asItem = ({ details, name, state, status }: Server): PanelItem => ({
  id: `server.${name}`,
  kind: 'server',
  label: name,
  name: `server ${name}`,
  state,
  status,
  details,
});

const renderLinks = (item: PanelItem, member: string | undefined, links: PageLinks): string =>
  itemLinks(item, member, links)
    .map(({ href, text }) => `<a href="${escapeHtml(href)}" rel="noreferrer">${escapeHtml(text)}</a> · `)
    .join('');

export function itemLinks(
  { variables, kind }: Pick<PanelItem, 'variables' | 'kind'>,
  member: string | undefined,
  links: PageLinks,
) {
  const { alertmanager, cluster, dashboards, grafana } = links;
  const result: { readonly href: string; readonly text: string }[] = [];
  const dashboard = dashboards[kind];
  if (grafana !== undefined && dashboard !== undefined) {
    const values = { ...(cluster === undefined ? {} : { cluster }), ...(variables ?? (member && { member })) };
    const query = new URLSearchParams();
    for (const [name, value] of Object.entries(values)) query.set(`var-${name}`, value);
    result.push({ href: `${withoutTrailingSlash(grafana)}/d/${dashboard}?${query}`, text: 'Dashboard' });
  }
  if (alertmanager !== undefined) {
    const filter = member === undefined ? '' : `?filter=${encodeURIComponent(`{member="${member}"}`)}`;
    result.push({ href: `${withoutTrailingSlash(alertmanager)}/#/alerts${filter}`, text: 'Alerts' });
  }
  return result;
}

const withoutTrailingSlash = (url: string): string => url.replace(/\/+$/, '');
