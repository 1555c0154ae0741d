import { Readable } from 'node:stream';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { yieldIfNeeded } from '../engine/event-loop.ts';
import { TEXT_FORMAT } from '../engine/text/exposition.ts';

/** Responses larger than this are streamed. */
const MAX_UNSTREAMED_BYTES = 1024 * 1024;

/**
 * Size of one write of a streamed response. It is large because each write waits for a turn of the event loop, which is
 * slow while a large cluster is being read. With 64 kB, a response took more than half a minute.
 */
const WRITE_BYTES = 512 * 1024;

/** Upper limit of the scrape timeout that a client can request. */
const MAX_SCRAPE_TIMEOUT_SECONDS = 120;

/** The timeout that Prometheus sends. https://prometheus.io/docs/instrumenting/writing_exporters/#scheduling */
export function scrapeTimeoutMs(request: FastifyRequest): number | undefined {
  const seconds = Number(request.headers['x-prometheus-scrape-timeout-seconds']);
  return Number.isFinite(seconds) && seconds > 0 ? Math.min(seconds, MAX_SCRAPE_TIMEOUT_SECONDS) * 1000 : undefined;
}

export function sendMetrics(reply: FastifyReply, chunks: readonly Buffer[]): FastifyReply {
  // The compression plugin only sets `vary` if it compresses.
  reply.header('content-type', TEXT_FORMAT).header('vary', 'accept-encoding');
  const bytes = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
  if (bytes <= MAX_UNSTREAMED_BYTES) return reply.send(Buffer.concat(chunks, bytes));
  return reply.header('content-length', bytes).send(Readable.from(coalesce(chunks), { objectMode: false }));
}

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
