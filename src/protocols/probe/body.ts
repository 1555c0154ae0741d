import type { IncomingMessage } from 'node:http';
import { pipeline, type Readable, type Transform } from 'node:stream';
import { TextDecoder } from 'node:util';
import { constants, createBrotliDecompress, createUnzip, createZstdDecompress } from 'node:zlib';
import type { HttpQuestion } from './http.ts';
import { failWith } from './result.ts';

/** Takes the next chunk, and returns whether it completes the text. */
type Search = (chunk: Buffer) => boolean;

const endlessTypes = /^(text\/event-stream|multipart\/x-mixed-replace)/i;

/** A document must declare its character set this early (HTML, "Specifying the document's character encoding"). */
const DECLARATION_BYTES = 1024;

/** A zstd window of 8 MiB is the limit for HTTP (RFC 9659). Without it, a server could make us allocate 128 MiB. */
const zstdParams = { [constants.ZSTD_d_windowLogMax]: 23 };

/** Reads until the text, the limit or the end. @returns false if the question has a text that the body lacks */
export async function readBody(response: IncomingMessage, question: HttpQuestion): Promise<boolean> {
  const { maxBodyBytes, onBody, text } = question;
  const { 'content-encoding': encoding = '', 'content-type': type = '' } = response.headers;
  if (text === undefined) {
    const passOn = (chunk: Buffer) => {
      onBody?.(chunk);
      return false;
    };
    if (maxBodyBytes > 0 && !endlessTypes.test(type)) await scan(response, maxBodyBytes, passOn);
    return true;
  }
  const decompressor = createDecompressor(encoding);
  // An error also ends the last stream, and so reaches its reader.
  const body = decompressor ? pipeline(response, decompressor, () => undefined) : response;
  if (await scan(body, maxBodyBytes, searchDocument(text, type))) return true;
  // Clients ignore nonsense such as `UTF-8` or `none`.
  return /compress|,/i.test(encoding) && failWith('BODY_ENCODING');
}

async function scan(body: Readable, maxBytes: number, search: Search): Promise<boolean> {
  let left = maxBytes;
  for await (const chunk of body as AsyncIterable<Buffer>) {
    if (search(chunk.subarray(0, left))) return true;
    left -= chunk.length;
    if (left <= 0) break;
  }
  return false;
}

/** Like browsers, it accepts a stream that lacks its end. */
function createDecompressor(encoding: string): Transform | undefined {
  if (/^(gzip|x-gzip|deflate)$/i.test(encoding)) return createUnzip({ finishFlush: constants.Z_SYNC_FLUSH });
  if (/^br$/i.test(encoding)) return createBrotliDecompress({ finishFlush: constants.BROTLI_OPERATION_FLUSH });
  if (/^zstd$/i.test(encoding))
    return createZstdDecompress({ finishFlush: constants.ZSTD_e_flush, params: zstdParams });
  return undefined;
}

/** Searches in the declared character set, and in UTF-8, because a server often declares a default that is wrong. */
function searchDocument(text: string, contentType: string): Search {
  const inUtf8 = searchIn('utf-8', text);
  let inDeclared: Search | undefined;
  let start = Buffer.alloc(0);
  return (chunk) => {
    if (inUtf8?.(chunk)) return true;
    if (start.length >= DECLARATION_BYTES) return inDeclared?.(chunk) ?? false;
    start = Buffer.concat([start, chunk]);
    const charset = charsetOf(contentType, start.toString('latin1', 0, DECLARATION_BYTES));
    inDeclared = /^utf-?8$/i.test(charset) ? undefined : searchIn(charset, text);
    return inDeclared?.(start) ?? false;
  };
}

function charsetOf(contentType: string, start: string): string {
  if (start.startsWith('\xff\xfe')) return 'utf-16le';
  if (start.startsWith('\xfe\xff')) return 'utf-16be';
  const inHeader = /charset\s*=\s*["']?([\w.:-]+)/i.exec(contentType);
  const inDocument = /<(?:meta[^>]+charset|\?xml[^>]+encoding)\s*=\s*["']?([\w.:-]+)/i.exec(start);
  return (inHeader ?? inDocument)?.[1] ?? 'utf-8';
}

/** Undefined for an unknown character set. */
function searchIn(charset: string, text: string): Search | undefined {
  try {
    const decoder = new TextDecoder(charset);
    let tail = '';
    return (chunk) => {
      tail = tail.slice(-text.length) + decoder.decode(chunk, { stream: true });
      return tail.includes(text);
    };
  } catch {
    return undefined;
  }
}
