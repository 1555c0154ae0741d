/** Size of a piece of text. Small enough for a fast write, copy or compression. */
const PIECE_BYTES = 128 * 1024;
const FIRST_PIECE_BYTES = 2048;

/** Number of maps in the index. Growing a single map of 500,000 entries would block the event loop for too long. */
const SHARDS = 8;

const SPACE = 0x20;
const LINE_FEED = 0x0a;

/** A set of sample lines as bytes: without an object per line, large families cost no garbage collection. */
export class SeriesText {
  readonly #pieces: Buffer[] = [];
  #piece: Buffer = Buffer.allocUnsafeSlow(FIRST_PIECE_BYTES);
  /** View of the piece, for access to four bytes at a time. */
  #words = viewOf(this.#piece);
  #used = 0;
  /** Position (piece * PIECE_BYTES + offset) of each line by the hash of its series. Collisions use linear probing. */
  readonly #positions: Map<number, number>[] = [];

  /** Adds a sample line. Returns false for a duplicate series. */
  addText(series: string, value: string): boolean {
    const line = `${series} ${value}\n`;
    this.#reserve(line.length * 3);
    const start = this.#used;
    const end = start + this.#piece.write(line, start);
    const seriesBytes = end - start === line.length ? series.length : Buffer.byteLength(series);
    return this.#commit(start + seriesBytes, end);
  }

  /** Like `addText`, from bytes: the series is a range of `text` followed by `tail`, and the value is another range. */
  addBytes(text: DataView, from: number, to: number, tail: DataView, valueFrom: number, valueTo: number): boolean {
    this.#reserve(to - from + tail.byteLength + valueTo - valueFrom + 2);
    const words = this.#words;
    const tailStart = copy(text, from, to, words, this.#used);
    const seriesEnd = copy(tail, 0, tail.byteLength, words, tailStart);
    words.setUint8(seriesEnd, SPACE);
    const valueEnd = copy(text, valueFrom, valueTo, words, seriesEnd + 1);
    words.setUint8(valueEnd, LINE_FEED);
    return this.#commit(seriesEnd, valueEnd + 1);
  }

  finish(): readonly Buffer[] {
    // Copied to release unused space: a piece grows by doubling.
    if (this.#used > 0) this.#pieces.push(Buffer.from(this.#piece.subarray(0, this.#used)));
    this.#used = 0;
    return this.#pieces;
  }

  #reserve(bytes: number): void {
    if (this.#used + bytes <= this.#piece.length && this.#used < PIECE_BYTES) return;
    const newSize = Math.max(this.#used + bytes, this.#piece.length * 2);
    if (this.#used === 0 || newSize <= PIECE_BYTES) {
      const larger = Buffer.allocUnsafeSlow(newSize);
      this.#piece.copy(larger, 0, 0, this.#used);
      this.#use(larger);
      return;
    }
    this.#pieces.push(this.#piece.subarray(0, this.#used));
    // A line longer than a piece is the only one in its piece, so positions stay unique.
    this.#use(Buffer.allocUnsafeSlow(Math.max(bytes, PIECE_BYTES)));
    this.#used = 0;
  }

  #use(piece: Buffer): void {
    this.#piece = piece;
    this.#words = viewOf(piece);
  }

  /** Keeps the line that was just written. If its series is a duplicate, the next line overwrites it. */
  #commit(seriesEnd: number, lineEnd: number): boolean {
    const hash = hashOf(this.#words, this.#used, seriesEnd);
    const positions = this.#positions[hash & (SHARDS - 1)] ?? new Map<number, number>();
    this.#positions[hash & (SHARDS - 1)] = positions;
    for (let key = hash; ; key = (key + 1) | 0) {
      const position = positions.get(key);
      if (position === undefined) {
        positions.set(key, this.#pieces.length * PIECE_BYTES + this.#used);
        this.#used = lineEnd;
        return true;
      }
      if (this.#isSeriesAt(position, seriesEnd)) return false;
    }
  }

  /** Whether the line at a position has the same series as the line that was just written. */
  #isSeriesAt(position: number, seriesEnd: number): boolean {
    const piece = this.#piece;
    const other = this.#pieces[Math.floor(position / PIECE_BYTES)] ?? piece;
    let at = position % PIECE_BYTES;
    for (let i = this.#used; i < seriesEnd; i++) if (piece[i] !== other[at++]) return false;
    return other[at] === SPACE;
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
