/*
 * Parses sample lines quickly, without decoding them. Supports the usual format `name{a="x",b="y"} 1.5` and returns
 * -1 for everything else, which regroup-sample.ts then parses. Every scan stops at a line feed. The caller guarantees
 * that there is one, so bounds are not checked.
 */

const DOT = 0x2e;
const COMMA = 0x2c;
const QUOTE = 0x22;
const EQUALS = 0x3d;
const BACKSLASH = 0x5c;
const CLOSING_BRACE = 0x7d;
const LINE_FEED = 0x0a;
const LOWER_E = 0x65;
const LOWER_N = 0x6e;
const PLUS = 0x2b;
const MINUS = 0x2d;

const METRIC_CHAR = 1;
const LABEL_CHAR = 2;
const DIGIT = 4;

/** Lines with more labels are left to regroup-sample.ts. */
const MAX_LABELS = 64;

const charClasses = new Uint8Array(256);
for (const char of 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_')
  charClasses[char.charCodeAt(0)] = METRIC_CHAR | LABEL_CHAR;
for (const char of '0123456789') charClasses[char.charCodeAt(0)] = METRIC_CHAR | LABEL_CHAR | DIGIT;
charClasses[':'.charCodeAt(0)] = METRIC_CHAR;

const isInClass = (charClass: number, byte: number): boolean => ((charClasses[byte] as number) & charClass) !== 0;

/** Returns the end of the metric name at `at`, or -1 if there is none. */
export function scanName(bytes: Uint8Array, at: number): number {
  if (isInClass(DIGIT, bytes[at] as number)) return -1;
  let end = at;
  while (isInClass(METRIC_CHAR, bytes[end] as number)) end++;
  return end > at ? end : -1;
}

export class LabelScanner {
  /** Hashes of label names: first the forbidden ones, then those of the current line. */
  readonly #hashes: Int32Array;
  readonly #forbiddenCount: number;

  constructor(forbidden: readonly string[]) {
    const hashes = forbidden.map(hashLabelName);
    this.#hashes = Int32Array.of(...hashes, ...new Int32Array(MAX_LABELS));
    this.#forbiddenCount = forbidden.length;
  }

  /** Returns the position of the closing brace, or -1 if a label is malformed, not allowed or possibly repeated. */
  scan(bytes: Uint8Array, from: number, allowed?: Int32Array): number {
    let at = from;
    for (let index = this.#forbiddenCount; index < this.#hashes.length; index++) {
      at = this.#scanPair(bytes, at, index);
      if (allowed && at >= 0 && !allowed.includes(this.#hashes[index] as number)) return -1;
      if (at < 0 || bytes[at] === CLOSING_BRACE) return at;
      if (bytes[at++] !== COMMA) return -1;
    }
    return -1;
  }

  /** Returns the position after `name="value"`, or -1. Stores the hash of the name at `index`. */
  #scanPair(bytes: Uint8Array, from: number, index: number): number {
    const hashes = this.#hashes;
    let at = from;
    let byte = bytes[at] as number;
    if (!isInClass(LABEL_CHAR, byte) || isInClass(DIGIT, byte)) return -1;
    let hash = 0;
    for (; isInClass(LABEL_CHAR, byte); byte = bytes[++at] as number) hash = nextHash(hash, byte);
    if (byte !== EQUALS || bytes[at + 1] !== QUOTE) return -1;
    for (let i = 0; i < index; i++) if (hashes[i] === hash) return -1;
    hashes[index] = hash;
    return scanQuoted(bytes, at + 2);
  }
}

export const hashLabelName = (name: string): number => Buffer.from(name).reduce(nextHash, 0);

const nextHash = (hash: number, byte: number): number => (Math.imul(hash, 31) + byte) | 0;

/** Returns the position after the closing quote, or -1 for an invalid escape. */
function scanQuoted(bytes: Uint8Array, from: number): number {
  for (let at = from; ; at++) {
    const byte = bytes[at] as number;
    if (byte === QUOTE) return at + 1;
    if (byte === LINE_FEED) return -1;
    if (byte !== BACKSLASH) continue;
    const escaped = bytes[++at];
    if (escaped !== QUOTE && escaped !== BACKSLASH && escaped !== LOWER_N) return -1;
  }
}

/** Returns the end of a decimal number that is safely within the range of a double, or -1 for any other value. */
export function scanNumber(bytes: Uint8Array, from: number): number {
  let at = skipSign(bytes, from);
  const start = at;
  at = skipDigits(bytes, at);
  let digits = at - start;
  if (bytes[at] === DOT) {
    const fractionStart = ++at;
    at = skipDigits(bytes, at);
    digits += at - fractionStart;
  }
  if (digits === 0 || digits > 40) return -1;
  if (((bytes[at] as number) | 0x20) !== LOWER_E) return at;
  const exponentStart = skipSign(bytes, at + 1);
  at = skipDigits(bytes, exponentStart);
  return at > exponentStart && at <= exponentStart + 2 ? at : -1;
}

const skipSign = (bytes: Uint8Array, at: number): number => (bytes[at] === MINUS || bytes[at] === PLUS ? at + 1 : at);

function skipDigits(bytes: Uint8Array, from: number): number {
  let at = from;
  while (isInClass(DIGIT, bytes[at] as number)) at++;
  return at;
}
