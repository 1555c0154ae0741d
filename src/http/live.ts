import type { ServerResponse } from 'node:http';
import type { FastifyInstance } from 'fastify';
import type { Logger } from 'pino';
import { describeError } from '../engine/errors.ts';

const TICK_MS = 1000;
/** A heartbeat is sent after this many ticks without a change, because proxies close idle streams. */
const HEARTBEAT_TICKS = 14;
const MAX_VIEWERS = 50;
/** A viewer with more unsent data is disconnected. The browser reconnects by itself. */
const MAX_PENDING_BYTES = 4 * 1024 * 1024;

export interface LiveSource {
  /** Changes with each new result. */
  version(): string;
  /** The HTML of the overview. */
  render(): Promise<string>;
}

interface Viewer {
  readonly response: ServerResponse;
  /** Whether it only gets the version, and then requests its own page. */
  readonly wantsVersion: boolean;
  sentVersion?: string;
  idleTicks: number;
}

function send(viewer: Viewer, text: string): void {
  viewer.idleTicks = 0;
  if (viewer.response.writableLength > MAX_PENDING_BYTES) viewer.response.destroy();
  else if (!viewer.response.writableEnded) viewer.response.write(text);
}

/**
 * `GET /live`: a server-sent event for each new result. It has the content of the overview, which is rendered once for
 * all viewers. With `?results`, it only has a version. https://html.spec.whatwg.org/multipage/server-sent-events.html
 */
export function liveRoute(server: FastifyInstance, log: Pick<Logger, 'error'>, source: LiveSource): void {
  const viewers = new Set<Viewer>();
  let rendered: { readonly version: string; readonly html: Promise<string> } | undefined;
  let timer: NodeJS.Timeout | undefined;

  const update = async (viewer: Viewer): Promise<void> => {
    const version = source.version();
    if (version === viewer.sentVersion)
      return void (++viewer.idleTicks >= HEARTBEAT_TICKS && send(viewer, ': heartbeat\n\n'));
    viewer.sentVersion = version;
    if (!viewer.wantsVersion && rendered?.version !== version) rendered = { version, html: source.render() };
    try {
      send(viewer, `data: ${JSON.stringify(viewer.wantsVersion ? version : await rendered?.html)}\n\n`);
    } catch (error) {
      log.error({ reason: describeError(error) }, 'cannot render the page');
    }
  };
  const removeViewer = (viewer: Viewer): void => {
    viewers.delete(viewer);
    if (viewers.size > 0) return;
    clearInterval(timer);
    [timer, rendered] = [undefined, undefined];
  };

  server.get<{ Querystring: { results?: string } }>('/live', async ({ query }, reply) => {
    if (viewers.size >= MAX_VIEWERS) return reply.code(503).send('Too many viewers.\n');
    reply.hijack();
    const viewer: Viewer = { response: reply.raw, wantsVersion: query.results !== undefined, idleTicks: 0 };
    reply.raw.writeHead(200, {
      'content-type': 'text/event-stream',
      'cache-control': 'no-store',
      'x-accel-buffering': 'no',
    });
    for (const event of ['close', 'error']) reply.raw.on(event, () => removeViewer(viewer));
    viewers.add(viewer);
    timer ??= setInterval(() => void Promise.all([...viewers].map(update)), TICK_MS).unref();
    await update(viewer);
    return reply;
  });
  server.addHook('preClose', async () => {
    clearInterval(timer);
    for (const { response } of viewers) response.end();
  });
}
