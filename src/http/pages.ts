import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { App } from '../app.ts';
import { waitAtMost } from '../engine/clock.ts';
import { rangeOf, type View, type Visit } from '../ui/context.ts';
import { RUNBOOKS } from '../ui/markdown.ts';
import { textPage } from '../ui/pages/runbook.tsx';
import { type Rendered, renderLive, renderPage } from '../ui/render.tsx';
import { showsReboots, views } from '../ui/routes.ts';
import { acceptRoute } from './accept.ts';
import { assetRoute } from './assets.ts';
import { liveRoute } from './live.ts';
import { MonitoringReader } from './monitoring.ts';
import { sendText } from './send-metrics.ts';
import { readText } from './texts.ts';
import { inTurn } from './turns.ts';

/** The symbols of the states are images in the stylesheet. */
const contentSecurityPolicy = [
  "default-src 'none'",
  "style-src 'self'",
  "script-src 'self'",
  "connect-src 'self'",
  "img-src 'self' data:",
  "form-action 'self'",
  "base-uri 'none'",
  "frame-ancestors 'none'",
].join('; ');

/** In a large cluster, a page is shown without the answers, and gets them with its next update. */
const MAX_WAIT_FOR_REBOOTS_MS = 500;

async function rebootAnswers({ evaluator }: App): Promise<Visit['reboots']> {
  const { latest } = evaluator.records;
  return latest && waitAtMost(evaluator.rebootAnswers.matching(latest), MAX_WAIT_FOR_REBOOTS_MS);
}

/** After this time, a page is shown with a note in place of the values, and gets them with its next update. */
const MAX_WAIT_FOR_ARCHIVE_MS = 2000;

/** Rendering starts the read of a long time range, which continues between other work. */
async function renderWithArchive(visit: () => Visit, view: View): Promise<Rendered> {
  const render = () => inTurn(() => renderPage(visit(), view));
  const first = await render();
  const current = visit();
  const read = current.app.evaluator.records.archive.pendingRead(rangeOf(current));
  if (!read) return first;
  await waitAtMost(read, MAX_WAIT_FOR_ARCHIVE_MS);
  return render();
}

function sendPage(request: FastifyRequest, reply: FastifyReply, { html, isFound }: Rendered): Promise<FastifyReply> {
  reply.code(isFound ? 200 : 404).type('text/html; charset=utf-8');
  reply.header('content-security-policy', contentSecurityPolicy).header('cache-control', 'no-store');
  return sendText(request, reply, html);
}

/** The pages with their files, their runbooks and their updates. */
export function pageRoutes(server: FastifyInstance, app: App, requiresLogin: () => boolean): void {
  const monitoring = new MonitoringReader(() => app.config, app.log);
  server.addHook('onClose', () => monitoring.close());
  const stateOfButtons = acceptRoute(server, app, requiresLogin);
  const visitOf = ({ params, url }: Pick<FastifyRequest, 'params' | 'url'>, reboots?: Visit['reboots']): Visit => {
    const [, path = '', query] = /^(?:https?:\/\/[^/]*)?\/([^?]*)\??(.*)$/s.exec(url) ?? [];
    const nowMs = Date.now();
    const address = { path, query: new URLSearchParams(query), params: params as Visit['params'] };
    return { app, ...address, nowMs, monitoring: monitoring.read(nowMs), reboots, ...stateOfButtons(address.query) };
  };

  for (const [route, view] of Object.entries(views))
    server.get<{ Querystring: { part?: unknown } }>(route, async (request, reply) => {
      if (Array.isArray(request.query.part)) return reply.code(400).send('name one part: /?part=ID\n');
      const reboots = showsReboots(route) ? await rebootAnswers(app) : undefined;
      return sendPage(request, reply, await renderWithArchive(() => visitOf(request, reboots), view));
    });
  const sendFile = async (request: FastifyRequest, reply: FastifyReply, file: string) => {
    const [text, visit] = [await readText(file), visitOf(request)];
    return sendPage(request, reply, renderPage(visit, text && textPage(text, visit)));
  };
  // Alerts and other runbooks link to the name of the file.
  server.get<{ Params: { name: string } }>('/runbooks/:name', (request, reply) =>
    sendFile(request, reply, `${RUNBOOKS}${request.params.name.replace(/\.md$/, '') || 'README'}.md`),
  );
  server.get<{ Params: { '*': string } }>('/manual/*', (request, reply) =>
    sendFile(request, reply, request.params['*']),
  );
  // The rules of 0.9 fire this alert with a later release, and link to this page.
  server.get('/runbooks/RackwatchTooOld.md', (_request, reply) => reply.redirect('RackwatchRulesOutdated'));
  server.get('/runbooks', (_request, reply) => reply.redirect('runbooks/README'));
  server.register(assetRoute);
  liveRoute(server, app.log, {
    version: () => `${app.evaluator.records.latest?.input.nowMs ?? 0} ${app.demo?.latestRun?.log.length ?? ''}`,
    render: async () => renderLive(visitOf({ url: '/', params: {} }, await rebootAnswers(app)), views['/']),
  });
}
