import type { App } from '../app.ts';
import type { FiringAlert } from '../protocols/prometheus/api.ts';
import type { HistoryScope, Span } from '../verdict/history.ts';
import { version } from '../version.ts';
import { renderDemo, renderScenarioLog } from './demo-controls.ts';
import { escapeHtml } from './html.ts';
import { renderImpact, selectedServerStyle } from './impact.ts';
import { renderPanel } from './item-panel.ts';
import { buildRack } from './model.ts';
import { renderRack } from './rack-picture.ts';
import { renderAlerts, renderRecentEvents } from './recent.ts';
import { renderRedundancy } from './redundancy.ts';
import { script } from './script.ts';
import { style } from './style.ts';
import { renderAge, renderTargets, renderUnreported } from './targets.ts';
import { renderFindings, renderVerdict } from './verdict-view.ts';

export interface PageQuery {
  /** Id of the item whose details are shown. */
  readonly part?: string;
  /** Server whose loss is simulated. */
  readonly without?: string;
  /** Hides all controls, for a wall display. */
  readonly kiosk?: string;
  /** Reloads the page every few seconds, for a browser without JavaScript. */
  readonly follow?: string;
}

/** Data from Prometheus and Alertmanager, if their addresses are configured. */
export interface MonitoringData {
  /** States of the last 24 hours, including the time before this process was started. */
  readonly history?: ReadonlyMap<HistoryScope, readonly Span[]>;
  readonly alerts?: readonly FiringAlert[];
}

const AUTO_REFRESH_SECONDS = 5;

/** Renders the section of the page that `/live` updates. It is the same for all viewers. */
export function renderLive(app: App, { alerts, history }: MonitoringData): string {
  const verdict = app.verdict();
  const nowMs = Date.now();
  const acceptSettings = { configFile: app.configFile, stateFile: app.config.expectations.state_file };
  return `<section aria-label="Verdict">${renderVerdict(verdict, { prometheus: history, local: app.history, nowMs })}${renderAge(app.views(), app.config)}</section>
${renderRack(buildRack(app.facts(), verdict, app.serverMembers))}
<section><h2>Findings</h2>${renderFindings(verdict, nowMs, acceptSettings)}</section>${renderAlerts(alerts, nowMs)}${app.demo ? renderScenarioLog(app.demo) : ''}${renderRecentEvents(app.facts(), app.history.changes)}
<div class="kiosk-hidden"><details><summary>Redundancy</summary>${renderRedundancy(app.failureImpact())}</details>
<details><summary>Targets</summary>${renderTargets(app.views())}${renderUnreported(app.facts())}</details></div>`;
}

export function renderPage(
  app: App,
  { follow, kiosk, part: itemId, without }: PageQuery,
  monitoring: MonitoringData,
): string {
  const metaTag = follow === undefined ? '' : `<meta http-equiv="refresh" content="${AUTO_REFRESH_SECONDS}">`;
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">${metaTag}
<title>rackwatch</title><link rel="icon" href="data:,"><style>${style}${selectedServerStyle(without)}</style></head>
<body class="page${kiosk === undefined ? '' : ' kiosk'}">
<header>${app.demo ? '<div class="demo" role="note">Demo: everything shown here is simulated.</div>' : ''}<h1>rackwatch</h1><span class="dim">${version}</span><nav><a href="/metrics">Metrics</a> · <a href="/api/verdict">Verdict as JSON</a> · <a href="/config">Configuration</a> ·
<a href="/?kiosk">Kiosk</a><noscript> · ${follow === undefined ? '<a href="/?follow">Start auto-refresh</a>' : '<a href="/">Stop auto-refresh</a>'}</noscript></nav></header>
<main>${itemId === undefined ? '' : renderSelectedItem(app, itemId, monitoring)}${renderImpact(app, without)}<div id="live">${renderLive(app, monitoring)}</div></main>
${app.demo ? `<aside class="demo-controls" aria-label="Demo">${renderDemo(app.demo)}</aside>` : ''}<script>${script}</script></body></html>
`;
}

function renderSelectedItem(app: App, itemId: string, { alerts = [] }: MonitoringData): string {
  const verdict = app.verdict();
  const rack = buildRack(app.facts(), verdict, app.serverMembers);
  const panel = renderPanel(itemId, {
    rack,
    verdict,
    links: { ...app.config.links, dashboards: app.dashboards },
    alerts,
    nowMs: Date.now(),
  });
  return panel ?? `<p class="panel">There is no data for ${escapeHtml(itemId)}. <a href="/">Close</a></p>`;
}
