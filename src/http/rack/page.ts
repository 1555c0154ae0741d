import type { FastifyInstance } from 'fastify';
import type { App } from '../../app.ts';
import { version } from '../../version.ts';
import { renderDemo, renderProgress } from '../demo-controls.ts';
import { escapeHtml } from '../html.ts';
import { renderRedundancy } from '../redundancy.ts';
import { renderTargets, renderUnreported } from '../targets.ts';
import { renderImpact, selectedServerStyle } from './impact.ts';
import { renderPanel } from './item-panel.ts';
import { liveRoute } from './live.ts';
import { drawRack } from './model.ts';
import { type Monitoring, MonitoringReader } from './monitoring.ts';
import { renderRack } from './rack-picture.ts';
import { renderAlerts, renderRecent } from './recent.ts';
import { policy, script } from './script.ts';
import { style } from './style.ts';
import { renderFindings, renderVerdict } from './verdict-view.ts';

interface Query {
  /** Id of the item whose details are shown. */
  readonly part?: string;
  /** Server whose loss is simulated. */
  readonly without?: string;
  /** Hides all controls, for a wall display. */
  readonly kiosk?: string;
  /** Reloads the page every few seconds, for a browser without scripts. */
  readonly follow?: string;
}

const FOLLOW_SECONDS = 5;

/** `GET /` is the status page, `GET /live` sends its changes, and `GET /api/verdict` returns the verdict as JSON. */
export function rackPage(server: FastifyInstance, app: App): void {
  // The page shows the result of the last scrape. The demo scrapes itself, because it may run without Prometheus.
  const refresh = async () => void (app.demo && (await app.scrape(app.deadline())));
  const monitoring = new MonitoringReader(() => app.config.links, app.log);
  server.addHook('onClose', () => monitoring.close());
  server.get<{ Querystring: Query }>('/', async ({ query }, reply) => {
    if (Array.isArray(query.part)) return reply.code(400).send('name one part: /?part=ID\n');
    await refresh();
    return reply
      .type('text/html; charset=utf-8')
      .header('content-security-policy', policy)
      .header('cache-control', 'no-store')
      .send(renderPage(app, query, monitoring.read(Date.now())));
  });
  server.get('/api/verdict', async (_request, reply) => {
    await refresh();
    return reply.header('cache-control', 'no-store').send(app.verdict());
  });
  liveRoute(server, async () => {
    await refresh();
    return renderLive(app, monitoring.read(Date.now()));
  });
}

/** The part of the page that is updated while it is open; the same for all viewers. */
function renderLive(app: App, { alerts, history }: Monitoring): string {
  const verdict = app.verdict();
  const nowMs = Date.now();
  return `<section aria-label="Verdict">${renderVerdict(verdict, { prometheus: history, local: app.history, nowMs })}</section>
${renderRack(drawRack(app.facts(), verdict, app.serverMembers))}
<section><h2>Findings</h2>${renderFindings(verdict, nowMs)}</section>${renderAlerts(alerts, nowMs)}${app.demo ? renderProgress(app.demo) : ''}${renderRecent(app.facts(), app.history.changes)}
<div class="kiosk-hidden"><details><summary>Redundancy</summary>${renderRedundancy(app.outlook())}</details>
<details><summary>Targets</summary>${renderTargets(app.views())}${renderUnreported(app.facts())}</details></div>`;
}

function renderPage(app: App, { follow, kiosk, part, without }: Query, monitoring: Monitoring): string {
  const head = follow === undefined ? '' : `<meta http-equiv="refresh" content="${FOLLOW_SECONDS}">`;
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">${head}
<title>rackwatch</title><link rel="icon" href="data:,"><style>${style}${selectedServerStyle(without)}</style></head>
<body class="page${kiosk === undefined ? '' : ' kiosk'}">
<header>${app.demo ? '<div class="demo" role="note">Demo: everything shown here is simulated.</div>' : ''}<h1>rackwatch</h1><span class="dim">${version}</span><nav><a href="/metrics">Metrics</a> · <a href="/api/verdict">Verdict as JSON</a> · <a href="/config">Configuration</a> ·
<a href="/?kiosk">Kiosk</a><noscript> · ${follow === undefined ? '<a href="/?follow">Start auto-refresh</a>' : '<a href="/">Stop auto-refresh</a>'}</noscript></nav></header>
<main>${part === undefined ? '' : renderSelectedItem(app, part, monitoring)}${renderImpact(app, without)}<div id="live">${renderLive(app, monitoring)}</div></main>
${app.demo ? `<aside class="demo-controls" aria-label="Demo">${renderDemo(app.demo)}</aside>` : ''}<script>${script}</script></body></html>
`;
}

function renderSelectedItem(app: App, part: string, { alerts = [] }: Monitoring): string {
  const verdict = app.verdict();
  const rack = drawRack(app.facts(), verdict, app.serverMembers);
  const panel = renderPanel(part, {
    rack,
    verdict,
    links: { ...app.config.links, dashboards: app.dashboards },
    alerts,
    nowMs: Date.now(),
  });
  return panel ?? `<p class="panel">There is no data for ${escapeHtml(part)}. <a href="/">Close</a></p>`;
}
