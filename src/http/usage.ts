import type { FastifyInstance } from 'fastify';
import type { App } from '../app.ts';
import { groupings, usageTableOf } from '../report/usage.ts';
import { findPeriod, PERIOD_HINT } from '../report/usage-periods.ts';
import { toCsv } from '../report/usage-text.ts';
import { inTurn } from './turns.ts';

type Query = Readonly<Partial<Record<'period' | 'by' | 'format', unknown>>>;

/** `GET /api/usage[?period=2026-12&by=project&format=csv]`: what each instance or project has used. */
export function usageRoute(server: FastifyInstance, { evaluator: { records } }: App): void {
  server.get<{ Querystring: Query }>('/api/usage', async ({ query }, reply) => {
    const { by: grouping = 'instance', format = 'json', period: id = 'week' } = query;
    const { latest } = records;
    if (!latest) return reply.code(503).send('the cluster has not been read yet\n');
    const period = findPeriod(String(id), latest.input.nowMs);
    const by = groupings.find((name) => name === grouping);
    if (!period) return reply.code(400).send(`period: ${PERIOD_HINT}\n`);
    if (!by) return reply.code(400).send('by: name instance or project\n');
    if (format !== 'json' && format !== 'csv') return reply.code(400).send('format: name json or csv\n');
    const read = () => inTurn(() => usageTableOf(records, (records.latest ?? latest).input, { period, by }));
    let table = await read();
    for (; !table; table = await read()) await records.archive.usage.pendingRead;
    reply.header('cache-control', 'no-store');
    if (format === 'json') return reply.send({ period: period.id, ...table });
    reply.header('content-disposition', `attachment; filename="usage-by-${by}-${period.id}.csv"`);
    return reply.type('text/csv; charset=utf-8').send(toCsv(table));
  });
}
