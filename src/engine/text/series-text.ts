/** Small enough that writing, copying or compressing one chunk is fast. */
const CHUNK_BYTES = 128 * 1024;
const FIRST_CHUNK_BYTES = 2048;

/** Number of maps in `#positions`. Growing a single map of 500,000 entries would block the event loop too long. */
const SHARDS = 8;

const SPACE = 0x20;
const LINE_FEED = 0x0a;

/** Stores unique sample lines in buffers. An object per line would make garbage collection slow for large families. */
export class SeriesText {
  readonly #chunks: Buffer[] = [];
  #chunk: Buffer = Buffer.allocUnsafeSlow(FIRST_CHUNK_BYTES);
  /** View of the chunk, for access to four bytes at a time. */
  #view = viewOf(this.#chunk);
  #usedBytes = 0;
  /** Maps the hash of a series to its position (chunk index * CHUNK_BYTES + offset). Collisions use linear probing. */
  readonly #positions: Map<number, number>[] = [];

  /** Adds a sample line. Returns false for a duplicate series. */
  addText(series: string, value: string): boolean {
    const line = `${series} ${value}\n`;
    this.#reserve(line.length * 3);
    const start = this.#usedBytes;
    const end = start + this.#chunk.write(line, start);
    const seriesBytes = end - start === line.length ? series.length : Buffer.byteLength(series);
    return this.#commit(start + seriesBytes, end);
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

  finish(): readonly Buffer[] {
    // Copied to release unused space: a chunk grows by doubling.
    if (this.#usedBytes > 0) this.#chunks.push(Buffer.from(this.#chunk.subarray(0, this.#usedBytes)));
    this.#usedBytes = 0;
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
    const positions = this.#positions[hash & (SHARDS - 1)] ?? new Map<number, number>();
    this.#positions[hash & (SHARDS - 1)] = positions;
    for (let key = hash; ; key = (key + 1) | 0) {
      const position = positions.get(key);
      if (position === undefined) {
        positions.set(key, this.#chunks.length * CHUNK_BYTES + this.#usedBytes);
        this.#usedBytes = lineEnd;
        return true;
      }
      if (this.#isSeriesAt(position, seriesEnd)) return false;
    }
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

export const viewOf = ({ buffer, byteOffset, length }: Uint8Array): DataView =>
  new DataView(buffer, byteOffset, length);

/** Faster than Buffer.copy for a few bytes. Returns the end of the copy. */
function copy(from: DataView, start: number, end: number, to: DataView, toStart: number): number {
  let at = toStart;
  let i = start;
  for (; i + 4 <= end; i += 4, at += 4) to.setUint32(at, from.getUint32(i, true), true);
  for (; i < end; i++) to.setUint8(at++, from.getUint8(i));
  return at;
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
