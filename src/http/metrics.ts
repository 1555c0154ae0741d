import type { FastifyInstance } from 'fastify';
import type { App } from '../app.ts';
import type { TargetFilter } from '../engine/target-pool.ts';
import { scrapeTimeoutMs, sendMetrics } from './send-metrics.ts';

interface Query {
  readonly source?: string | string[];
  readonly target?: string | string[];
}

/** `GET /metrics`, with the repeatable filters `source` and `target`. */
export function metricsRoute(server: FastifyInstance, app: App): void {
  server.get<{ Querystring: Query }>('/metrics', async (request, reply) => {
    const filter = readFilter(request.query);
    const configured = app.sourceNames;
    const unknown = filter.sources.filter((name) => !configured.includes(name));
    if (unknown.length > 0) {
      const names = unknown.join(', ');
      return reply.code(400).send(`source ${names} is not configured; configured are: ${configured.join(', ')}\n`);
    }
    app.recordScrape(scrapeTimeoutMs(request) !== undefined);
    const chunks = await app.scrape(app.deadline(scrapeTimeoutMs(request)), filter, () => request.socket.destroyed);
    return sendMetrics(request, reply, chunks);
  });
}

function readFilter({ source, target }: Query): TargetFilter {
  const toList = (value: string | string[] | undefined) => (value === undefined ? [] : [value].flat());
  return { sources: toList(source), targets: toList(target) };
}
