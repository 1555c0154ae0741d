import { SourceError } from '../../engine/errors.ts';
import { requireAtMost } from '../../engine/size-limits.ts';
import { incrementDepth, JsonBudget } from '../json.ts';

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const COMMA = 0x2c;
const isOpeningBracket = (byte: number): boolean => byte === 0x7b || byte === 0x5b;
const isClosingBracket = (byte: number): boolean => byte === 0x7d || byte === 0x5d;
const isSpace = (byte: number): boolean => byte === 0x20 || byte === 0x0a || byte === 0x0d || byte === 0x09;

/** Longer messages are split between rows, because parsing them at once would take several milliseconds. */
const SPLIT_THRESHOLD_BYTES = 2 ** 18;

/** What can't be split is in memory three times, and once more as objects. Larger limits allow a quarter of their size. */
const MAX_UNSPLIT_BYTES = 2 ** 26;

/**
 * Splits a byte stream into JSON values. OVSDB sends them without length or delimiter (RFC 7047 section 4), so a value
 * ends where its brackets are balanced. Scans bytes instead of text, because JSON syntax is ASCII and a chunk can end
 * inside a UTF-8 character.
 */
export class JsonFramer {
  readonly #maxBytes: number;
  readonly #maxUnsplitBytes: number;
  /** Received chunks of the current message, without the parts that were already returned. */
  #chunks: Buffer[] = [];
  #bufferedBytes = 0;
  #returnedBytes = 0;
  #splitter = new RowSplitter();
  #depth = 0;
  #inString = false;
  #escaped = false;

  /** @param maxBytes maximum size of a value */
  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
    this.#maxUnsplitBytes = Math.max(MAX_UNSPLIT_BYTES, maxBytes / 4);
  }

  /**
   * @returns the complete values, parsed. Long messages of an OVSDB monitor are returned in parts. Each part except
   * the last has `more: true`.
   * @throws SourceError `protocol` for invalid data, `too_large` if a value exceeds the limit. The stream cannot be
   * used afterwards.
   */
  push(chunk: Buffer): unknown[] {
    // Most chunks are a complete value, which can be parsed without scanning.
    const object = this.#depth === 0 && chunk.length <= this.#maxBytes ? parseObject(chunk) : undefined;
    if (object !== undefined) return [object];
    const values: unknown[] = [];
    let start = 0;
    for (let index = 0; index < chunk.length; index++) {
      if (!this.#scanByte(chunk[index] as number, this.#bufferedBytes + index - start)) continue;
      values.push(this.#takeValue(chunk.subarray(start, index + 1)));
      start = index + 1;
    }
    // Copies the rest, because the caller reuses the chunk's memory.
    if (start < chunk.length && (this.#depth > 0 || this.#bufferedBytes > 0))
      this.#append(Buffer.from(chunk.subarray(start)));
    if (this.#bufferedBytes > SPLIT_THRESHOLD_BYTES && this.#splitter.canSplit) values.push(...this.#takeFragment());
    return values;
  }

  /** Processes one byte, and returns whether it ends a value. `offset` is its position in the buffered message. */
  #scanByte(byte: number, offset: number): boolean {
    if (this.#inString) {
      if (this.#escaped) this.#escaped = false;
      else if (byte === BACKSLASH) this.#escaped = true;
      else if (byte === QUOTE) this.#inString = false;
      return false;
    }
    if (byte === QUOTE && this.#depth > 0) this.#inString = true;
    else if (isOpeningBracket(byte)) this.#depth = incrementDepth(this.#depth);
    else if (isClosingBracket(byte) && this.#depth > 0) return --this.#depth === 0;
    else if (this.#depth === 0 && !isSpace(byte)) throw new SourceError('protocol', 'not a JSON-RPC stream');
    this.#splitter.process(byte, this.#depth, offset);
    return false;
  }

  #append(chunk: Buffer): void {
    this.#bufferedBytes += chunk.length;
    if (this.#returnedBytes + this.#bufferedBytes > this.#maxBytes)
      throw new SourceError('too_large', `a message exceeds ${this.#maxBytes} bytes`);
    requireAtMost(this.#bufferedBytes, this.#maxUnsplitBytes, 'bytes in one piece');
    this.#chunks.push(chunk);
  }

  #takeValue(lastChunk: Buffer): unknown {
    this.#append(lastChunk);
    const bytes = this.#chunks.length === 1 ? lastChunk : Buffer.concat(this.#chunks);
    this.#chunks = [];
    this.#bufferedBytes = 0;
    this.#returnedBytes = 0;
    return parse(bytes.toString('utf8'), this.#maxUnsplitBytes);
  }

  #takeFragment(): unknown[] {
    const buffered = Buffer.concat(this.#chunks);
    const { fragment, rest = buffered } = this.#splitter.split(buffered) ?? {};
    this.#chunks = [rest];
    this.#returnedBytes += buffered.length - rest.length;
    this.#bufferedBytes = rest.length;
    return fragment === undefined ? [] : [parse(fragment, this.#maxUnsplitBytes)];
  }
}

/**
 * The brackets that are still open where the rows of a table begin, as in
 * `{"id":1,"result":[true,"transaction",{"Table":{"uuid":{…},"uuid":{…}}}]}`.
 */
const BRACKETS_BEFORE_ROWS = '{[{{';

/** Finds positions between two rows at which a long message of an OVSDB monitor can be split. */
class RowSplitter {
  #openBrackets = '';
  #tablesStart = 0;
  #tableNameStart = 0;
  #rowsStart = 0;
  /** Offset of the comma after the last complete row. */
  #lastRowComma: number | undefined;

  /**
   * Processes a byte outside of strings.
   * @param depth number of open brackets after this byte
   */
  process(byte: number, depth: number, offset: number): void {
    if (depth > BRACKETS_BEFORE_ROWS.length) return;
    if (byte === COMMA) {
      this.#lastRowComma = depth === 4 ? offset : undefined;
      if (depth === 3) this.#tableNameStart = offset + 1;
    } else if (isOpeningBracket(byte)) {
      this.#openBrackets = this.#openBrackets.slice(0, depth - 1) + String.fromCharCode(byte);
      this.#lastRowComma = undefined;
      if (depth === 3) this.#tablesStart = this.#tableNameStart = offset + 1;
      if (depth === 4) this.#rowsStart = offset + 1;
    }
  }

  get canSplit(): boolean {
    return this.#lastRowComma !== undefined && this.#openBrackets === BRACKETS_BEFORE_ROWS;
  }

  /**
   * Splits after the last complete row. `part` is a complete message with `more: true`, and `rest` is the beginning of
   * a message with the same header. Returns undefined if the header contains neither the id nor the method.
   */
  split(message: Buffer): { readonly fragment: string; readonly rest: Buffer } | undefined {
    const comma = this.#lastRowComma;
    const header = message.subarray(0, this.#tablesStart);
    // The keys of a JSON object can be in any order, so the id or method may follow the rows.
    if (!/"id":\d|"method":/.test(header.toString('latin1'))) this.#openBrackets = '';
    if (comma === undefined || !this.canSplit) return undefined;
    const tableName = message.subarray(this.#tableNameStart, this.#rowsStart);
    this.#tableNameStart = this.#tablesStart;
    this.#rowsStart = this.#tablesStart + tableName.length;
    this.#lastRowComma = undefined;
    return {
      fragment: `${message.toString('utf8', 0, comma)}}}],"more":true}`,
      rest: Buffer.concat([header, tableName, message.subarray(comma + 1)]),
    };
  }
}

function parse(text: string, maxBytes: number): unknown {
  try {
    return JsonBudget.forLongResponse(maxBytes).parse(text);
  } catch (error) {
    if (error instanceof SourceError) throw error;
    throw new SourceError('protocol', 'a message is not JSON', { cause: error });
  }
}

/** Returns undefined unless the chunk is exactly one complete object. */
function parseObject(chunk: Buffer): object | undefined {
  if (chunk[0] !== 0x7b || chunk.at(-1) !== 0x7d) return undefined;
  try {
    return JSON.parse(chunk.toString('utf8'));
  } catch {
    return undefined;
  }
}
