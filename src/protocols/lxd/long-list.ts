import { codeOf } from '../../engine/errors.ts';
import { yieldIfNeeded } from '../../engine/event-loop.ts';
import { MAX_LIST_ITEMS, requireAtMost } from '../../engine/size-limits.ts';
import { incrementDepth, isOpeningBracket, JsonBudget } from '../json.ts';

/** Longer responses are parsed in chunks: JSON.parse blocks for hundreds of ms on 5,000 instances (15 MB). */
export const LONG_RESPONSE_BYTES = 1024 * 1024;

/** Minimum size of a chunk, except for the last one. */
const CHUNK_BYTES = 256 * 1024;

const LIST_START = '"metadata":[';
/** Only a few short keys precede the list. */
const MAX_HEADER_BYTES = 1000;

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const COMMA = 0x2c;
const CLOSING_BRACKET = 0x5d;
const isClosingBracket = (byte: number): boolean => byte === 0x7d || byte === 0x5d;

/**
 * Like JSON.parse for responses with a long list in `metadata`, but yields to the event loop. Returns undefined for any
 * other response, including invalid JSON. The caller then parses it normally and reports the error.
 * @param maxBytes the limit for the size of responses
 * @throws SourceError `too_large`
 */
export async function parseLongList(body: Buffer, maxBytes = body.length): Promise<object | undefined> {
  const headerLength = body.subarray(0, MAX_HEADER_BYTES).indexOf(LIST_START);
  if (headerLength < 0) return undefined;
  const items: unknown[] = [];
  const budget = JsonBudget.forLongResponse(maxBytes);
  try {
    let start = headerLength + LIST_START.length;
    for (;;) {
      const end = findChunkEnd(body, start);
      for (const item of budget.parse(`[${body.toString('utf8', start, end)}]`) as readonly unknown[]) items.push(item);
      requireAtMost(items.length, MAX_LIST_ITEMS, 'items');
      start = end + 1;
      if (body[end] !== COMMA) break;
      await yieldIfNeeded();
    }
    const envelope = `${body.toString('utf8', 0, headerLength)}"metadata":null${body.toString('utf8', start)}`;
    return { ...(budget.parse(envelope) as object), metadata: items };
  } catch (error) {
    if (codeOf(error) === 'too_large') throw error;
    return undefined;
  }
}

/** Returns the position of the list's end, or of the first comma between items after at least `CHUNK_BYTES`. */
function findChunkEnd(body: Buffer, start: number): number {
  let depth = 0;
  for (let position = start; position < body.length; position++) {
    const byte = body[position] as number;
    if (byte === QUOTE) position = findStringEnd(body, position);
    else if (isOpeningBracket(byte)) depth = incrementDepth(depth);
    else if (depth > 0) depth -= isClosingBracket(byte) ? 1 : 0;
    else if (byte === CLOSING_BRACKET || (byte === COMMA && position - start >= CHUNK_BYTES)) return position;
  }
  throw new SyntaxError('the list is not closed');
}

function findStringEnd(body: Buffer, quotePosition: number): number {
  let position = quotePosition + 1;
  while (position < body.length && body[position] !== QUOTE) position += body[position] === BACKSLASH ? 2 : 1;
  return position;
}
