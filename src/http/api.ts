import type { FastifyInstance, FastifyReply } from 'fastify';
import type { App } from '../app.ts';
import { codeOf, describeError, type ErrorCode } from '../engine/errors.ts';
import { shareReads } from '../engine/shared-read.ts';
import { reportOf } from '../report/report.ts';
import { findWeek, WEEK_HINT } from '../report/weeks.ts';
import { summariseServers } from '../verdict/incidents/servers.ts';
import { toTargetGroupResponse } from './responses/discovery.ts';
import { toEventsResponse } from './responses/events.ts';
import { toPreflightResponse } from './responses/preflight.ts';
import { toReportResponse } from './responses/report.ts';
import { toServerResponse } from './responses/servers.ts';
import { toVerdictResponse } from './responses/verdict.ts';
import { scrapeTimeoutMs, sendMetrics } from './send-metrics.ts';
import { inTurn } from './turns.ts';

interface ProbeQuery {
  readonly source?: string;
  readonly target?: string;
  readonly module?: string;
}

/**
 * `GET /probe?source=NAME&target=ADDRESS&module=NAME`: metrics of one target that is not in the configuration, for
 * setups in which Prometheus selects the targets. An unreachable target has `rackwatch_target_up 0`.
 */
export function probeRoute(server: FastifyInstance, app: App): void {
  server.get<{ Querystring: ProbeQuery }>('/probe', async (request, reply) => {
    const { module = 'default', source, target } = request.query;
    if (typeof source !== 'string' || typeof target !== 'string' || typeof module !== 'string') {
      return reply.code(400).send('probe needs one source and one target\n');
    }
    app.recordScrape(scrapeTimeoutMs(request) !== undefined);
    try {
      const chunks = await app.probe(source, target, module, app.deadline(scrapeTimeoutMs(request)));
      return await sendMetrics(request, reply, chunks);
    } catch (error) {
      return sendSourceError(reply, error);
    }
  });
}

interface DiscoveryRequest {
  readonly Params: { readonly source: string };
  readonly Querystring: { readonly port?: string };
}

/**
 * `GET /service-discovery/SOURCE[?port=NUMBER]`: addresses in http_sd format, each with the given port. For example,
 * `lxd?port=9100` lists node_exporter on every member, and `haproxy?port=8404` lists HAProxy's built-in exporters.
 * https://prometheus.io/docs/prometheus/latest/http_sd/
 */
export function serviceDiscoveryRoute(server: FastifyInstance, app: App): void {
  server.get<DiscoveryRequest>('/service-discovery/:source', async (request, reply) => {
    const { port } = request.query;
    if (port !== undefined && !isPort(port)) return reply.code(400).send('port must be a number from 0 to 65535\n');
    try {
      const targets = app.discover(request.params.source);
      return await reply.send(targets.map((target) => toTargetGroupResponse(target, port)));
    } catch (error) {
      return sendSourceError(reply, error);
    }
  });
}

/** `text` is an array if the query parameter is repeated. */
const isPort = (text: unknown): boolean => typeof text === 'string' && /^\d{1,5}$/.test(text) && Number(text) < 65_536;

/** `GET /api/verdict`: the state of the cluster and of its parts and servers, with the findings. */
export function verdictRoute(server: FastifyInstance, app: App): void {
  server.get('/api/verdict', async (_request, reply) => {
    const verdict = app.verdict();
    const servers = summariseServers(app.facts(), verdict).map(toServerResponse);
    return reply.header('cache-control', 'no-store').send({
      ...toVerdictResponse(verdict),
      servers,
      isScraped: app.delivery.isScraped,
      delivery: app.delivery.state,
    });
  });
}

/** `GET /api/events`: what the systems have reported in words, the newest first. */
export function eventsRoute(server: FastifyInstance, app: App): void {
  server.get('/api/events', async (_request, reply) =>
    reply.header('cache-control', 'no-store').send(toEventsResponse(app.evaluator.records.latest)),
  );
}

/** `GET /api/report[?week=2026-W52]`: the content of the page Week. */
export function reportRoute(server: FastifyInstance, { evaluator: { records } }: App): void {
  server.get<{ Querystring: { week?: unknown } }>('/api/report', async ({ query }, reply) => {
    const { latest } = records;
    if (!latest) return reply.code(503).send('the cluster has not been read yet\n');
    const week = findWeek(String(query.week), latest.input.nowMs);
    if (query.week !== undefined && !week) return reply.code(400).send(`${WEEK_HINT}\n`);
    const json = await inTurn(() =>
      JSON.stringify(toReportResponse(reportOf(records, records.latest ?? latest, week))),
    );
    return reply.header('cache-control', 'no-store').type('application/json; charset=utf-8').send(json);
  });
}

/** Minimum interval of the reads that confirm a yes, which ignore `min_age`. */
const PREFLIGHT_INTERVAL_MS = 5000;

interface PreflightQuery {
  readonly member?: string | readonly string[];
}

/** `GET /api/preflight?member=NAME`: reads the targets, then reports whether the member can be rebooted now. */
export function preflightRoute(server: FastifyInstance, app: App): void {
  const read = shareReads(() => app.readForPreflight(), PREFLIGHT_INTERVAL_MS);
  server.get<{ Querystring: PreflightQuery }>('/api/preflight', async ({ query: { member = '' } }, reply) => {
    if (typeof member !== 'string' || member === '')
      return reply.code(400).send('name one member: /api/preflight?member=NAME\n');
    await app.read(app.deadline());
    try {
      const result = await app.confirmedPreflight(member, read);
      return await reply.header('cache-control', 'no-store').send(toPreflightResponse(result, app.demo !== undefined));
    } catch (error) {
      return sendSourceError(reply, error);
    }
  });
}

const statusCodes: Readonly<Partial<Record<ErrorCode, number>>> = { forbidden: 403, not_found: 404, unavailable: 503 };

/** Sends the reason why a target or member cannot be read. Rethrows unexpected errors. */
function sendSourceError(reply: FastifyReply, error: unknown): FastifyReply {
  const status = statusCodes[codeOf(error)];
  if (status === undefined) throw error;
  return reply.code(status).send(`${describeError(error)}\n`);
}
