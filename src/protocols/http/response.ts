import type { Dispatcher } from 'undici';
import { SourceError } from '../../engine/errors.ts';
import { yieldIfNeeded } from '../../engine/event-loop.ts';
import type { CredentialType } from './authorization.ts';

export interface HttpResponse {
  readonly status: number;
  /** Names are in lower case. */
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly body: Buffer;
  /** Kind of credentials in the request; undefined if it had none. */
  readonly credentials?: CredentialType | undefined;
  /** Local times at which the request was sent and the response began, in milliseconds since the epoch. */
  readonly requestedAt: number;
  readonly respondedAt: number;
}

interface ReaderOptions {
  readonly path: string;
  readonly credentials: CredentialType | undefined;
  readonly maxBodyBytes: number;
  readonly budget: ByteBudget | undefined;
}

/** Receives one response and limits its size. */
export class ResponseReader {
  readonly #options: ReaderOptions;
  readonly #requestedAt = Date.now();
  readonly #body = new Body();
  #receivedBytes = 0;
  #head: Pick<HttpResponse, 'status' | 'headers' | 'respondedAt'> = { status: 0, headers: {}, respondedAt: 0 };

  constructor(options: ReaderOptions) {
    this.#options = options;
  }

  start(status: number, headers: HttpResponse['headers']): void {
    this.#head = { status, headers, respondedAt: Date.now() };
    const contentLength = Number(headers['content-length']);
    if (contentLength <= this.#options.maxBodyBytes) this.#body.allocate(contentLength);
  }

  add(controller: Dispatcher.DispatchController, chunk: Buffer): void {
    const { budget, maxBodyBytes, path } = this.#options;
    this.#receivedBytes += chunk.length;
    const budgetError = budget?.spend(chunk.length);
    if (budgetError) controller.abort(budgetError);
    else if (this.#receivedBytes <= maxBodyBytes) this.#body.add(chunk);
    else controller.abort(new SourceError('too_large', `${path}: the response exceeds ${maxBodyBytes} bytes`));
  }

  async end(): Promise<HttpResponse> {
    const [{ headers, respondedAt, status }, { credentials }] = [this.#head, this.#options];
    return { status, headers, body: await this.#body.join(), credentials, requestedAt: this.#requestedAt, respondedAt };
  }
}

/** Chosen to be longer than one cycle of a slow target. */
const BUDGET_PERIOD_MS = 60_000;

/**
 * Limits the total size of a server's responses, because hundreds of responses could fill the memory even if each is
 * below `maxBodyBytes`.
 */
export class ByteBudget {
  readonly #bytesPerPeriod: number;
  #remainingBytes: number;
  #periodStart = performance.now();

  constructor(bytesPerPeriod: number) {
    this.#bytesPerPeriod = bytesPerPeriod;
    this.#remainingBytes = bytesPerPeriod;
  }

  /** @returns an error if the budget is exceeded */
  spend(bytes: number): SourceError | undefined {
    if (performance.now() - this.#periodStart > BUDGET_PERIOD_MS) {
      this.#periodStart = performance.now();
      this.#remainingBytes = this.#bytesPerPeriod;
    }
    this.#remainingBytes -= bytes;
    if (this.#remainingBytes >= 0) return undefined;
    return new SourceError('too_large', `the server sent more than ${this.#bytesPerPeriod} bytes within a minute`);
  }
}

/** Limits the memory that is allocated in advance, because a server can announce more bytes than it sends. */
const MAX_ALLOCATED_BYTES = 4 * 1024 * 1024;

/** Small chunks are copied into blocks that double up to this size, because each buffer has an overhead. */
const BLOCK_BYTES = 64 * 1024;
/** Chunks above this size are kept without copying. */
const MAX_SMALL_CHUNK_BYTES = 16 * 1024;

const emptyBlock = Buffer.alloc(0);

/** Collects a response body without blocking the event loop for large copies. */
export class Body {
  readonly #fullBlocks: Buffer[] = [];
  #block: Buffer = emptyBlock;
  #usedBytes = 0;

  allocate(contentLength: number): void {
    if (contentLength > 0 && contentLength <= MAX_ALLOCATED_BYTES) this.#block = Buffer.allocUnsafeSlow(contentLength);
  }

  add(chunk: Buffer): void {
    const copiedBytes = chunk.copy(this.#block, this.#usedBytes);
    this.#usedBytes += copiedBytes;
    if (copiedBytes === chunk.length) return;
    const rest = chunk.subarray(copiedBytes);
    if (this.#usedBytes > 0) this.#fullBlocks.push(this.#block);
    if (rest.length > MAX_SMALL_CHUNK_BYTES) this.#fullBlocks.push(rest);
    const size = Math.min(BLOCK_BYTES, Math.max(rest.length, 2 * this.#block.length));
    this.#block = rest.length > MAX_SMALL_CHUNK_BYTES ? emptyBlock : Buffer.allocUnsafeSlow(size);
    this.#usedBytes = rest.copy(this.#block);
  }

  /** Joins all chunks. For large bodies it yields to the event loop. */
  async join(): Promise<Buffer> {
    const lastBlock = this.#block.subarray(0, this.#usedBytes);
    if (this.#fullBlocks.length === 0) return lastBlock;
    const blocks = [...this.#fullBlocks, lastBlock];
    const body = Buffer.allocUnsafeSlow(blocks.reduce((sum, block) => sum + block.length, 0));
    let offset = 0;
    for (const block of blocks) {
      offset += block.copy(body, offset);
      await yieldIfNeeded();
    }
    return body;
  }
}
