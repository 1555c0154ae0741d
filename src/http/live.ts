import type { ServerResponse } from 'node:http';
import type { FastifyInstance } from 'fastify';

const TICK_MS = 2000;
/** A heartbeat is sent after this many ticks without a change, because proxies close idle streams. */
const HEARTBEAT_TICKS = 7;
const MAX_VIEWERS = 50;
/** A viewer with more unsent data is disconnected. The browser reconnects by itself. */
const MAX_PENDING_BYTES = 4 * 1024 * 1024;

/**
 * `GET /live`: server-sent events with the live part of the page. It is rendered once for all viewers and sent if it has
 * changed. https://html.spec.whatwg.org/multipage/server-sent-events.html
 */
export function liveRoute(server: FastifyInstance, render: () => string): void {
  const viewers = new Set<ServerResponse>();
  let [lastMessage, ticks] = ['', 0];
  let timer: NodeJS.Timeout | undefined;

  const send = (viewer: ServerResponse, text: string): void => {
    if (viewer.writableLength > MAX_PENDING_BYTES) viewer.destroy();
    else viewer.write(text);
  };
  const tick = (): void => {
    try {
      const text = `data: ${JSON.stringify(render())}\n\n`;
      const isNew = text !== lastMessage;
      lastMessage = text;
      if (isNew) for (const viewer of viewers) send(viewer, text);
      else if (++ticks % HEARTBEAT_TICKS === 0) for (const viewer of viewers) send(viewer, ': heartbeat\n\n');
    } catch (error) {
      server.log.error({ err: error }, 'cannot render the page');
    }
  };
  const removeViewer = (viewer: ServerResponse): void => {
    viewers.delete(viewer);
    if (viewers.size > 0) return;
    clearInterval(timer);
    timer = undefined;
  };

  server.get('/live', async (_request, reply) => {
    if (viewers.size >= MAX_VIEWERS) return reply.code(503).send('Too many viewers.\n');
    reply.hijack();
    const viewer = reply.raw;
    viewer.writeHead(200, {
      'content-type': 'text/event-stream',
      'cache-control': 'no-store',
      'x-accel-buffering': 'no',
    });
    viewer.on('close', () => removeViewer(viewer));
    viewer.on('error', () => removeViewer(viewer));
    viewers.add(viewer);
    // Nothing was rendered while there were no viewers, so the last message may be hours old.
    if (!timer) lastMessage = '';
    if (lastMessage !== '') send(viewer, lastMessage);
    if (timer) return reply;
    timer = setInterval(tick, TICK_MS).unref();
    tick();
    return reply;
  });
  server.addHook('preClose', async () => {
    clearInterval(timer);
    for (const viewer of viewers) viewer.end();
  });
}
