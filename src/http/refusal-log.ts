import type { FastifyInstance } from 'fastify';
import type { Logger } from 'pino';
import { plainText } from '../engine/plain-text.ts';
import { TokenBucket } from './token-bucket.ts';

/** A reason is not logged again while it is among this many most recently logged reasons. */
const MAX_REASONS = 100;

/** Prevents a scanner from filling the log. */
const rate = { burst: 20, intervalMs: 60_000 };

/** Logs why a request got 4xx, as Prometheus shows only the code. Skips 401, which precedes every browser login. */
export function logRefusals(server: FastifyInstance, log: Logger): void {
  const logged = new Set<string>();
  const bucket = new TokenBucket();
  server.addHook('onSend', async (request, reply, payload) => {
    const { statusCode: status } = reply;
    if (status < 400 || status >= 500 || status === 401 || request.is404 || typeof payload !== 'string') return;
    const reason = plainText(payload.trim());
    if (logged.has(reason) || !bucket.take(rate)) return;
    logged.add(reason);
    const [oldest] = logged;
    if (logged.size > MAX_REASONS && oldest !== undefined) logged.delete(oldest);
    log.warn({ reason, status, method: request.method, route: request.routeOptions.url }, 'request refused');
  });
}
