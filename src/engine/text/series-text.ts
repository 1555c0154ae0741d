import type { Metric } from '../metric.ts';
import { copy, viewOf, writePlain, writePlainSeries } from './series-bytes.ts';
import { SeriesIndex } from './series-index.ts';

/** Small enough that writing, copying or compressing one chunk is fast. */
const CHUNK_BYTES = 128 * 1024;
const FIRST_CHUNK_BYTES = 4096;

const SPACE = 0x20;
const LINE_FEED = 0x0a;

function createFirstChunk() {
  const chunk: Buffer = Buffer.allocUnsafeSlow(FIRST_CHUNK_BYTES);
  return { chunk, view: viewOf(chunk) };
}

/** The first chunks of finished families. Allocating one costs more than writing a small family. */
const spareChunks: ReturnType<typeof createFirstChunk>[] = [];
const MAX_SPARE_CHUNKS = 256;

/** Stores unique sample lines in buffers. An object per line would make garbage collection slow for large families. */
export class SeriesText {
  readonly #chunks: Buffer[] = [];
  readonly #first = spareChunks.pop() ?? createFirstChunk();
  #chunk = this.#first.chunk;
  /** View of the chunk, for access to four bytes at a time. */
  #view = this.#first.view;
  #usedBytes = 0;
  /** The position of each line is its chunk index * CHUNK_BYTES + its offset. */
  readonly #index = new SeriesIndex((position, seriesEnd) => this.#isSeriesAt(position, seriesEnd));

  /** Adds a sample line. Returns false for a duplicate series. */
  addText(series: string, value: string): boolean {
    const line = `${series} ${value}\n`;
    this.#reserve(line.length * 3);
    const start = this.#usedBytes;
    const end = start + this.#chunk.write(line, start);
    const seriesBytes = end - start === line.length ? series.length : Buffer.byteLength(series);
    return this.#commit(start + seriesBytes, end);
  }

  /** Like `addText`, but creates no strings. Adds nothing and returns undefined if `writePlainSeries` gives up. */
  addPlain<L extends string>(
    metric: Metric<L>,
    labels: Readonly<Record<L, string>>,
    value: string,
  ): boolean | undefined {
    this.#reserve(metric.name.length + value.length + 2);
    const view = this.#view;
    const seriesEnd = writePlainSeries(metric, labels, view, this.#usedBytes, this.#chunk.length - value.length - 2);
    if (seriesEnd < 0) return undefined;
    view.setUint8(seriesEnd, SPACE);
    const valueEnd = writePlain(value, view, seriesEnd + 1);
    view.setUint8(valueEnd, LINE_FEED);
    return this.#commit(seriesEnd, valueEnd + 1);
  }

  /** Like `addText`, for bytes. The series is `text[from..to]` + `tail`, the value `text[valueFrom..valueTo]`. */
  addBytes(text: DataView, from: number, to: number, tail: DataView, valueFrom: number, valueTo: number): boolean {
    this.#reserve(to - from + tail.byteLength + valueTo - valueFrom + 2);
    const view = this.#view;
    const tailStart = copy(text, from, to, view, this.#usedBytes);
    const seriesEnd = copy(tail, 0, tail.byteLength, view, tailStart);
    view.setUint8(seriesEnd, SPACE);
    const valueEnd = copy(text, valueFrom, valueTo, view, seriesEnd + 1);
    view.setUint8(valueEnd, LINE_FEED);
    return this.#commit(seriesEnd, valueEnd + 1);
  }

  /** Must be the last call. */
  finish(): readonly Buffer[] {
    // Copied to release unused space: a chunk grows by doubling.
    if (this.#usedBytes > 0) this.#chunks.push(Buffer.from(this.#chunk.subarray(0, this.#usedBytes)));
    const isFirstKept = this.#chunks[0]?.buffer === this.#first.chunk.buffer;
    if (!isFirstKept && spareChunks.length < MAX_SPARE_CHUNKS) spareChunks.push(this.#first);
    return this.#chunks;
  }

  #reserve(bytes: number): void {
    if (this.#usedBytes + bytes <= this.#chunk.length && this.#usedBytes < CHUNK_BYTES) return;
    const newSize = Math.max(this.#usedBytes + bytes, this.#chunk.length * 2);
    if (this.#usedBytes === 0 || newSize <= CHUNK_BYTES) {
      const largerChunk = Buffer.allocUnsafeSlow(newSize);
      this.#chunk.copy(largerChunk, 0, 0, this.#usedBytes);
      this.#setChunk(largerChunk);
      return;
    }
    this.#chunks.push(this.#chunk.subarray(0, this.#usedBytes));
    // A line longer than a chunk is the only one in its chunk, so positions stay unique.
    this.#setChunk(Buffer.allocUnsafeSlow(Math.max(bytes, CHUNK_BYTES)));
    this.#usedBytes = 0;
  }

  #setChunk(chunk: Buffer): void {
    this.#chunk = chunk;
    this.#view = viewOf(chunk);
  }

  /** Keeps the line that was just written. Returns false for a duplicate series, which the next line overwrites. */
  #commit(seriesEnd: number, lineEnd: number): boolean {
    const hash = hashOf(this.#view, this.#usedBytes, seriesEnd);
    if (!this.#index.add(hash, this.#chunks.length * CHUNK_BYTES + this.#usedBytes, seriesEnd)) return false;
    this.#usedBytes = lineEnd;
    return true;
  }

  /** Whether the line at a position has the same series as the line that was just written. */
  #isSeriesAt(position: number, seriesEnd: number): boolean {
    const chunk = this.#chunk;
    const storedChunk = this.#chunks[Math.floor(position / CHUNK_BYTES)] ?? chunk;
    let at = position % CHUNK_BYTES;
    for (let i = this.#usedBytes; i < seriesEnd; i++) if (chunk[i] !== storedChunk[at++]) return false;
    return storedChunk[at] === SPACE;
  }
}

function hashOf(bytes: DataView, start: number, end: number): number {
  let hash = HASH_SEED;
  let i = start;
  for (; i + 4 <= end; i += 4) hash = mix(hash, bytes.getInt32(i, true));
  for (; i < end; i++) hash = mix(hash, bytes.getUint8(i));
  return hash;
}

/** Random, so that a server cannot construct label values with the same hash. */
const HASH_SEED = Math.trunc(Math.random() * 0x7fffffff);

/** Adds a word to a hash; both are signed 32-bit integers. */
function mix(hash: number, word: number): number {
  const product = Math.imul(hash ^ word, 0x9e3779b1);
  return product ^ (product >>> 15);
}
