import type { FastifyInstance } from 'fastify';
import type { App } from '../app.ts';
import { type PageQuery, renderLive, renderPage } from '../ui/page.ts';
import { contentSecurityPolicy } from '../ui/script.ts';
import { liveRoute } from './live.ts';
import { MonitoringReader } from './monitoring.ts';

/** `GET /` is the status page, and `GET /live` sends its changes. */
export function statusPageRoutes(server: FastifyInstance, app: App): void {
  const monitoring = new MonitoringReader(() => app.config.links, app.log);
  server.addHook('onClose', () => monitoring.close());
  server.get<{ Querystring: PageQuery }>('/', async ({ query }, reply) => {
    if (Array.isArray(query.part)) return reply.code(400).send('name one part: /?part=ID\n');
    return reply
      .type('text/html; charset=utf-8')
      .header('content-security-policy', contentSecurityPolicy)
      .header('cache-control', 'no-store')
      .send(renderPage(app, query, monitoring.read(Date.now())));
  });
  liveRoute(server, () => renderLive(app, monitoring.read(Date.now())));
}
