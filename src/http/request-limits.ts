import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';

/** Concurrent requests beyond this number get 503. node_exporter has the same default. */
const MAX_IN_FLIGHT = 40;

/** Maximum number of responses being sent at once. Beyond it, the connection of the oldest response is closed. */
const MAX_SENDING = 64;

/** Connections are closed after this time without progress. A slow client that keeps reading is not affected. */
const IDLE_TIMEOUT_MS = 30_000;

export const requestLimits = {
  bodyLimit: 16 * 1024,
  requestTimeout: 10_000,
  http: { headersTimeout: 10_000, maxHeaderSize: 16 * 1024 },
  routerOptions: { maxParamLength: 200 },
} as const;

/** A refused health check could make a service manager restart rackwatch, and `/live` has its own limit. */
const unlimitedRoutes: ReadonlySet<string | undefined> = new Set(['/-/healthy', '/live']);

export function limitRequests(server: FastifyInstance, idleMs = IDLE_TIMEOUT_MS): void {
  limitInFlight(server);
  limitSending(server, idleMs);
}

function limitInFlight(server: FastifyInstance): void {
  // These routes wait for targets. Each has its own limit, so that neither they nor the pages can starve a scrape.
  const byRoute = new Map(
    ['/metrics', '/api/preflight', '/probe', '/-/ready'].map((url) => [url, new Set<FastifyRequest>()]),
  );
  const others = new Set<FastifyRequest>();
  const groupOf = ({ routeOptions }: FastifyRequest) => byRoute.get(routeOptions.url ?? '') ?? others;
  server.addHook('onRequest', async (request, reply) => {
    if (unlimitedRoutes.has(request.routeOptions.url)) return;
    const inFlight = groupOf(request);
    if (inFlight.size >= MAX_IN_FLIGHT) {
      await reply.code(503).header('retry-after', '1').send('Too many concurrent requests.\n');
      return;
    }
    inFlight.add(request);
    reply.raw.once('close', () => inFlight.delete(request));
  });
  // limitSending counts the response from here on.
  server.addHook('onSend', async (request) => {
    groupOf(request).delete(request);
  });
}

/** Limits the memory used by responses that clients do not read. */
function limitSending(server: FastifyInstance, idleMs: number): void {
  const sending = new Set<FastifyReply>();
  server.addHook('onSend', async (_request, reply) => {
    // Node restarts this timer whenever the client reads.
    reply.raw.setTimeout(idleMs, () => reply.raw.destroy());
    sending.add(reply);
    reply.raw.once('close', () => sending.delete(reply));
    const [oldest] = sending;
    if (sending.size > MAX_SENDING) oldest?.raw.destroy();
  });
}
