import { Readable } from 'node:stream';
import { promisify } from 'node:util';
import { constants, createGzip, gzip, gzipSync } from 'node:zlib';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { yieldIfNeeded } from '../engine/event-loop.ts';
import { TEXT_FORMAT } from '../engine/text/exposition.ts';

const gzipAsync = promisify(gzip);

/** A higher level would only save a tenth of the size, and cost much more CPU time. */
const gzipOptions = { level: constants.Z_BEST_SPEED };

/** Responses larger than this are streamed. */
const MAX_UNSTREAMED_BYTES = 1024 * 1024;

/**
 * Size of one write of a streamed response. It is large because each write waits for a turn of the event loop, which is
 * slow while a large cluster is being read. With 64 kB, a response took more than half a minute.
 */
const WRITE_BYTES = 512 * 1024;

/** Up to this size, synchronous compression (0.1 ms) is faster than a call to the thread pool. */
const MAX_SYNC_GZIP_BYTES = 128 * 1024;

/** Upper limit of the scrape timeout that a client can request. */
const MAX_SCRAPE_TIMEOUT_SECONDS = 120;

/** The timeout that Prometheus sends. https://prometheus.io/docs/instrumenting/writing_exporters/#scheduling */
export function scrapeTimeoutMs(request: FastifyRequest): number | undefined {
  const seconds = Number(request.headers['x-prometheus-scrape-timeout-seconds']);
  return Number.isFinite(seconds) && seconds > 0 ? Math.min(seconds, MAX_SCRAPE_TIMEOUT_SECONDS) * 1000 : undefined;
}

export async function sendMetrics(
  request: FastifyRequest,
  reply: FastifyReply,
  chunks: readonly Buffer[],
): Promise<FastifyReply> {
  reply.header('content-type', TEXT_FORMAT).header('vary', 'accept-encoding');
  const bytes = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
  const useGzip = acceptsGzip(request.headers['accept-encoding']);
  if (useGzip) reply.header('content-encoding', 'gzip');
  if (bytes <= MAX_UNSTREAMED_BYTES) {
    const body = Buffer.concat(chunks, bytes);
    return reply.send(useGzip ? await compressBody(body) : body);
  }
  const bodyStream = Readable.from(coalesce(chunks), { objectMode: false });
  if (!useGzip) return reply.header('content-length', bytes).send(bodyStream);
  const gzipStream = createGzip({ ...gzipOptions, chunkSize: WRITE_BYTES / 8 });
  bodyStream.on('error', (error) => gzipStream.destroy(error));
  return reply.send(bodyStream.pipe(gzipStream));
}

/** Sends a page or one of its files, compressed if the client accepts that. */
export async function sendText(request: FastifyRequest, reply: FastifyReply, text: string): Promise<FastifyReply> {
  reply.header('vary', 'accept-encoding');
  if (!acceptsGzip(request.headers['accept-encoding'])) return reply.send(text);
  return reply.header('content-encoding', 'gzip').send(await compressBody(Buffer.from(text)));
}

const compressBody = (body: Buffer): Buffer | Promise<Buffer> =>
  body.length <= MAX_SYNC_GZIP_BYTES ? gzipSync(body, gzipOptions) : gzipAsync(body, gzipOptions);

/** Joins small buffers: each write to the socket or the compressor has a fixed cost. */
async function* coalesce(chunks: readonly Buffer[]): AsyncGenerator<Buffer> {
  // Yields to the event loop after each write. Otherwise a fast client would get the whole response in a single turn.
  let pending: Buffer[] = [];
  let bytes = 0;
  for (const chunk of chunks) {
    if (bytes > 0 && bytes + chunk.length > WRITE_BYTES) {
      yield pending.length === 1 ? (pending[0] as Buffer) : Buffer.concat(pending, bytes);
      await yieldIfNeeded();
      pending = [];
      bytes = 0;
    }
    pending.push(chunk);
    bytes += chunk.length;
  }
  if (bytes > 0) yield Buffer.concat(pending, bytes);
}

/** RFC 9110 section 12.5.3: a weight of 0 means "not acceptable", and `*` only applies to unlisted codings. */
function acceptsGzip(header: string | string[] | undefined): boolean {
  const codings = String(header ?? '')
    .toLowerCase()
    .split(',');
  const find = (pattern: RegExp) => codings.find((coding) => pattern.test(coding));
  const entry = find(/^\s*(x-)?gzip\s*(;|$)/) ?? find(/^\s*\*\s*(;|$)/);
  return entry !== undefined && !/;\s*q=0(\.0*)?\s*(;|$)/.test(entry);
}
