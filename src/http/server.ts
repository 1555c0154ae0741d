import Fastify, { type FastifyInstance } from 'fastify';
import { Histogram } from 'prom-client';
import type { App } from '../app.ts';
import { describeError } from '../engine/errors.ts';
import { controlAccess } from './access-control.ts';
import { adminRoutes } from './admin.ts';
import { eventsRoute, preflightRoute, probeRoute, reportRoute, serviceDiscoveryRoute, verdictRoute } from './api.ts';
import { demoRoutes } from './demo-controls.ts';
import { metricsRoute } from './metrics.ts';
import { pageRoutes } from './pages.ts';
import { logRefusals } from './refusal-log.ts';
import { limitRequests, requestLimits } from './request-limits.ts';
import { usageRoute } from './usage.ts';
import { hasLogin, type WebConfig } from './web-config.ts';
import { applyWebConfig } from './web-protection.ts';

function rejectSchema(): never {
  throw new Error('routes must not have schemas');
}

/** No route has a schema, so Fastify need not load its schema compilers, which would slow down the start. */
const serverOptions = {
  ...requestLimits,
  schemaController: { compilersFactory: { buildValidator: rejectSchema, buildSerializer: rejectSchema } },
};

/** @param isExposed whether the server will listen beyond loopback */
export function buildServer(app: App, web?: WebConfig, isExposed = false): FastifyInstance {
  const server = (web?.tls
    ? Fastify({ ...serverOptions, https: web.tls })
    : Fastify(serverOptions)) as unknown as FastifyInstance;
  measureRequests(server, app);
  logRefusals(server, app.log);
  const isLoginWaived = () => app.config.login === 'none';
  controlAccess(server, () => ({
    hosts: app.config.hosts,
    isLoginSettled: isLoginWaived() || hasLogin(currentWebConfig?.()),
  }));
  limitRequests(server);
  const currentWebConfig = web && applyWebConfig(server, web, app.log, () => isExposed && !isLoginWaived());
  metricsRoute(server, app);
  adminRoutes(server, app);
  verdictRoute(server, app);
  eventsRoute(server, app);
  reportRoute(server, app);
  usageRoute(server, app);
  preflightRoute(server, app);
  probeRoute(server, app);
  serviceDiscoveryRoute(server, app);
  pageRoutes(server, app, () => (currentWebConfig?.().users.size ?? 0) > 0);
  if (app.demo) demoRoutes(server, app.demo);
  server.setNotFoundHandler((_request, reply) => reply.code(404).type('text/plain').send('Not found.\n'));
  server.setErrorHandler((error: Error & { statusCode?: number }, _request, reply) => {
    const status = error.statusCode ?? 500;
    if (status >= 500) app.log.error({ reason: describeError(error) }, 'request failed');
    return reply
      .code(status)
      .type('text/plain')
      .send(status >= 500 ? 'Internal error; see the log.\n' : `${error.message}\n`);
  });
  return server;
}

/** Labels durations with the route pattern, because the requested path would let clients create any label value. */
function measureRequests(server: FastifyInstance, app: App): void {
  const duration = new Histogram({
    name: 'rackwatch_http_request_duration_seconds',
    help: 'Time to answer HTTP requests.',
    labelNames: ['method', 'route', 'code'],
    buckets: [0.005, 0.025, 0.1, 0.5, 1, 2.5, 5, 10],
    registers: [app.registry],
  });
  server.addHook('onResponse', async (request, reply) => {
    const route = request.routeOptions.url ?? 'none';
    const labels = { method: request.method, route, code: String(reply.statusCode) };
    duration.observe(labels, reply.elapsedTime / 1000);
  });
}
