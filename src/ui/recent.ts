import type { FactsView } from '../engine/insight.ts';
import type { FiringAlert } from '../protocols/prometheus/api.ts';
import { lxdFacts } from '../sources/lxd/facts.ts';
import type { FindingChange } from '../verdict/history.ts';
import { escapeHtml } from './html.ts';
import { formatSince } from './verdict-view.ts';

interface TimelineEntry {
  readonly atMs: number;
  readonly text: string;
  /** Used as the CSS class. */
  readonly state: string;
}

const MAX_SHOWN_ENTRIES = 12;

/** Findings that began or ended, and events of members and instances; newest first. */
export function renderRecentEvents(facts: FactsView, changes: readonly FindingChange[]): string {
  const entries = [...changes.filter(({ finding }) => !finding.isPending).map(toEntry), ...eventsOf(facts)].toSorted(
    (a, b) => b.atMs - a.atMs,
  );
  if (entries.length === 0) return '';
  const lines = entries.slice(0, MAX_SHOWN_ENTRIES).map(renderEntry);
  return `<section><h2>Recent events</h2><ol class="log">${lines.join('')}</ol></section>`;
}

const toEntry = ({ atMs, finding, isOver }: FindingChange): TimelineEntry => ({
  atMs,
  text: isOver ? `resolved: ${finding.text}` : finding.text,
  state: isOver ? 'ok' : finding.state,
});

const eventsOf = (facts: FactsView): readonly TimelineEntry[] =>
  facts
    .of(lxdFacts)
    .flatMap(({ facts: { recentEvents = [] } }) => recentEvents)
    .map(({ action, at, subject }) => ({ atMs: at, text: `${subject}: ${action.replaceAll('-', ' ')}`, state: 'dim' }));

function renderEntry({ atMs, state, text }: TimelineEntry): string {
  const iso = new Date(atMs).toISOString();
  return `<li><time datetime="${iso}">${iso.slice(5, 16).replace('T', ' ')}</time> <span class="${state}">${escapeHtml(text)}</span></li>`;
}

const severityRanks: Readonly<Record<string, number>> = { critical: 0, warning: 1, info: 2 };
const rankOf = ({ labels }: FiringAlert): number => severityRanks[labels['severity'] ?? ''] ?? 3;
const severityClasses: Readonly<Record<string, string>> = { critical: 'broken', warning: 'degraded' };

/** Section with the firing alerts; an empty string if Alertmanager is not configured or does not answer. */
export function renderAlerts(alerts: readonly FiringAlert[] | undefined, nowMs: number): string {
  if (!alerts) return '';
  return `<section><h2>Alerts</h2>${renderAlertList(alerts, nowMs) || '<p>No alert fires.</p>'}</section>`;
}

/** Most severe alerts first, with links to their runbooks. */
export function renderAlertList(alerts: readonly FiringAlert[], nowMs: number): string {
  const lines = alerts
    .filter(({ labels }) => labels['severity'] !== 'none')
    .toSorted((a, b) => rankOf(a) - rankOf(b) || b.startedAtMs - a.startedAtMs)
    .map((alert) => renderAlert(alert, nowMs));
  return lines.length === 0 ? '' : `<ul class="findings">${lines.join('')}</ul>`;
}

function renderAlert({ annotations, labels, startedAtMs }: FiringAlert, nowMs: number): string {
  const name = escapeHtml(labels['alertname'] ?? 'unnamed alert');
  const runbook = annotations['runbook_url'] ?? '';
  const title = /^https?:\/\//.test(runbook) ? `<a href="${escapeHtml(runbook)}" rel="noreferrer">${name}</a>` : name;
  return `<li class="${severityClasses[labels['severity'] ?? ''] ?? 'dim'}"><b>${title}</b> ${escapeHtml(annotations['summary'] ?? '')} <span class="dim">${escapeHtml(labels['severity'] ?? '')}, ${formatSince(startedAtMs, nowMs)}</span></li>`;
}
