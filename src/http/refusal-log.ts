import type { FastifyInstance } from 'fastify';
import type { Logger } from 'pino';
import { plainText } from '../engine/plain-text.ts';
import { refusedForms } from './refuse-form.ts';
import { TokenBucket } from './token-bucket.ts';

/** Number of logged reasons that are remembered in order to suppress duplicates. */
const MAX_REASONS = 100;

/** Prevents a scanner from filling the log. */
const logRateLimit = { burst: 20, intervalMs: 60_000 };

/** Logs the reason of 4xx responses, as Prometheus only shows the status. Skips 401, a normal step of a login. */
export function logRefusals(server: FastifyInstance, log: Logger): void {
  const logged = new Set<string>();
  const bucket = new TokenBucket();
  server.addHook('onSend', async (request, reply, payload) => {
    const { statusCode: status } = reply;
    if (status < 400 || status >= 500 || status === 401 || request.is404 || typeof payload !== 'string') return;
    const reason = plainText(refusedForms.get(reply) ?? payload.trim());
    if (logged.has(reason) || !bucket.take(logRateLimit)) return;
    logged.add(reason);
    const [oldest] = logged;
    if (logged.size > MAX_REASONS && oldest !== undefined) logged.delete(oldest);
    log.warn({ reason, status, method: request.method, route: request.routeOptions.url }, 'request refused');
  });
}
