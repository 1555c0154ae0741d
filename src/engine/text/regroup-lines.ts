import { isUtf8 } from 'node:buffer';
import { SourceError } from '../errors.ts';
import { escapeLabelValue, type OpenFamily } from './family-text.ts';
import { type Destination, TextFamilies, type TextRules } from './regroup-family.ts';
import { parseSample } from './regroup-sample.ts';
import { LabelScanner, scanName, scanNumber } from './regroup-scan.ts';
import { viewOf } from './series-bytes.ts';

/** Longer lines are skipped. */
export const MAX_LINE_BYTES = 64 * 1024;

/** Reading fails early once the number of invalid lines exceeds both this limit and the number of samples. */
const MAX_INVALID_LINES = 100;

const SPACE = 0x20;
const OPENING_BRACE = 0x7b;
const MINUS = 0x2d;
const LINE_FEED = 0x0a;
const CARRIAGE_RETURN = 0x0d;
const byteOrderMark = Buffer.from('\ufeff');

export interface RegroupOptions extends TextRules {
  /** Opens the family to which samples are written. A collector passes the function `family` of its input. */
  readonly family: OpenFamily;
  /** Added to every sample. Samples that already have one of these labels are refused. */
  readonly labels?: Readonly<Record<string, string>>;
  /** Samples with one of these labels are refused as well. */
  readonly forbiddenLabels?: readonly string[];
  /** Drops samples whose value is not a valid count or size: negative, 2^63 or more, or not a number. */
  readonly onlyCounts?: boolean;
}

/** Groups the lines of a Prometheus metrics text by metric family. The public fields are counters. */
export class LineGrouper {
  series = 0;
  /** Dropped duplicates. LXD 5.0.2 prints every sample twice. */
  duplicates = 0;
  /** Invalid lines. */
  skipped = 0;
  /** Samples dropped by `onlyCounts`. */
  impossible = 0;
  /** Samples dropped as possibly forged: they violate `isStrict`, or have a label in `forbiddenLabels` or `labels`. */
  refused = 0;
  /** Samples from which `labelsOf` removed a label. */
  trimmed = 0;
  readonly #families: TextFamilies;
  readonly #addedLabelsText: string;
  readonly #onlyCounts: boolean;
  readonly #forbiddenLabels: ReadonlySet<string>;
  readonly #scanner: LabelScanner;
  /** The added labels and the closing brace, for samples without and with labels of their own. */
  readonly #tailWithoutLabels: DataView;
  readonly #tailAfterLabels: DataView;
  /** View of the current lines, for copying four bytes at a time. */
  #view = viewOf(Buffer.alloc(0));
  /** Name and destination of the previous sample, cached because consecutive samples usually share them. */
  #cachedName = Buffer.alloc(0);
  #destination: Destination | undefined;
  /** True if samples named `#cachedName` violate `isStrict` at this position. */
  #isOutOfPlace = false;
  #lineCount = 0;
  #sampleCount = 0;
  #firstError: string | undefined;

  constructor({ family, labels = {}, forbiddenLabels = [], onlyCounts = false, ...rules }: RegroupOptions) {
    // Prometheus treats a label with an empty value as missing.
    const addedLabels = Object.entries(labels).filter(([, value]) => value !== '');
    this.#forbiddenLabels = new Set([...forbiddenLabels, ...addedLabels.map(([name]) => name)]);
    this.#families = new TextFamilies(family, rules);
    this.#onlyCounts = onlyCounts;
    this.#scanner = new LabelScanner(['__name__', ...this.#forbiddenLabels]);
    this.#addedLabelsText = addedLabels.map(([name, value]) => `${name}="${escapeLabelValue(value)}"`).join(',');
    this.#tailWithoutLabels = viewOf(Buffer.from(this.#addedLabelsText && `{${this.#addedLabelsText}}`));
    this.#tailAfterLabels = viewOf(Buffer.from(this.#addedLabelsText ? `,${this.#addedLabelsText}}` : '}'));
  }

  /** @param lines complete lines: the last byte is a line feed */
  read(lines: Buffer): void {
    // Prometheus rejects the whole scrape if it is not valid UTF-8.
    const text = isUtf8(lines) ? lines : Buffer.from(lines.toString('utf8'));
    this.#view = viewOf(text);
    let at = this.#lineCount === 0 && text.subarray(0, 3).equals(byteOrderMark) ? 3 : 0;
    while (at < text.length) {
      this.#lineCount++;
      const next = this.#readFastPath(text, at);
      at = next < 0 ? this.#readSlowPath(text, at) : next;
    }
  }

  /** @throws SourceError if there were more invalid lines than samples */
  end(): void {
    if (this.skipped > this.#sampleCount) this.#throwFormatError();
  }

  /** Reads a sample in the usual format. Returns the start of the next line, or -1 for any other line. */
  #readFastPath(bytes: Buffer, start: number): number {
    const nameEnd = this.#readName(bytes, start);
    if (nameEnd < 0) return -1;
    if (this.#isOutOfPlace) {
      this.refused++;
      return bytes.indexOf(LINE_FEED, nameEnd) + 1;
    }
    const { isKept, labelHashes, open } = this.#destination as Destination;
    if (!isKept) {
      // Dropped families are not parsed: Ceph has four hundred families, most of which are dropped.
      this.#sampleCount++;
      return bytes.indexOf(LINE_FEED, nameEnd) + 1;
    }
    const hasLabels = bytes[nameEnd] === OPENING_BRACE;
    const seriesEnd = hasLabels ? this.#scanner.scan(bytes, nameEnd + 1, labelHashes) : nameEnd;
    if (seriesEnd < 0) return -1;
    const valueStart = hasLabels ? seriesEnd + 2 : seriesEnd + 1;
    if (bytes[valueStart - 1] !== SPACE) return -1;
    const valueEnd = scanNumber(bytes, valueStart);
    if (valueEnd < 0) return -1;
    if (this.#onlyCounts && !isCountAt(bytes, valueStart, valueEnd)) return -1;
    const lineEnd = bytes[valueEnd] === CARRIAGE_RETURN ? valueEnd + 1 : valueEnd;
    if (bytes[lineEnd] !== LINE_FEED || lineEnd - start > MAX_LINE_BYTES) return -1;
    const tail = hasLabels ? this.#tailAfterLabels : this.#tailWithoutLabels;
    this.#sampleCount++;
    const text = open();
    if (text) this.#count(text.addBytes(this.#view, start, seriesEnd, tail, valueStart, valueEnd));
    return lineEnd + 1;
  }

  /** Reads the metric name and sets `#destination`. Returns the end of the name, or -1 if there is no name. */
  #readName(bytes: Buffer, start: number): number {
    const name = this.#cachedName;
    let i = 0;
    while (i < name.length && bytes[start + i] === name[i]) i++;
    const end = start + i;
    if (i === name.length && i > 0 && (bytes[end] === OPENING_BRACE || bytes[end] === SPACE)) return end;
    const newNameEnd = scanName(bytes, start);
    if (newNameEnd < 0 || (bytes[newNameEnd] !== OPENING_BRACE && bytes[newNameEnd] !== SPACE)) return -1;
    this.#cachedName = Buffer.from(bytes.subarray(start, newNameEnd));
    const sampleName = bytes.toString('latin1', start, newNameEnd);
    this.#isOutOfPlace = !this.#families.isAllowedInSection(sampleName);
    this.#destination = this.#families.destinationOf(sampleName);
    return newNameEnd;
  }

  /** Reads any line. Returns the start of the next one. */
  #readSlowPath(bytes: Buffer, start: number): number {
    const end = bytes.indexOf(LINE_FEED, start);
    const tooLong = end - start > MAX_LINE_BYTES;
    const line = bytes.toString('utf8', start, tooLong ? start + 200 : end).trim();
    if (tooLong) this.#skipInvalidLine(line);
    else if (line.startsWith('#')) this.#declare(line);
    else if (line !== '') this.#readSample(line);
    return end + 1;
  }

  /** Resets the cached name, because a comment may begin a new section. */
  #declare(comment: string): void {
    this.#families.readComment(comment);
    this.#cachedName = Buffer.alloc(0);
  }

  #readSample(line: string): void {
    const sample = parseSample(line);
    if (!sample) {
      this.#skipInvalidLine(line);
      return;
    }
    if (!this.#families.isAllowedInSection(sample.name)) {
      this.refused++;
      return;
    }
    this.#sampleCount++;
    const { isKept, labels: allowed, open } = this.#families.destinationOf(sample.name);
    const family = isKept ? open() : undefined;
    if (!family) return;
    const labels = [...sample.labels];
    // The server must not set forbidden labels, which include those that rackwatch adds.
    if (labels.some(([label]) => this.#forbiddenLabels.has(label))) this.refused++;
    else if (this.#onlyCounts && !isCount(Number(sample.value))) this.impossible++;
    else {
      const keptLabels = allowed ? labels.filter(([label]) => allowed.has(label)) : labels;
      if (keptLabels.length < labels.length) this.trimmed++;
      this.#count(family.add(this.#renderSeries(sample.name, keptLabels), sample.value));
    }
  }

  #renderSeries(name: string, labels: readonly (readonly [string, string])[]): string {
    const pairs = labels.map(([label, value]) => `${label}="${value}"`);
    const rendered = [...pairs, this.#addedLabelsText].filter(Boolean).join(',');
    return rendered === '' ? name : `${name}{${rendered}}`;
  }

  #count(isNew: boolean): void {
    if (isNew) this.series++;
    else this.duplicates++;
  }

  #skipInvalidLine(line: string): void {
    this.skipped++;
    this.#firstError ??= `line ${this.#lineCount} is not a sample: ${JSON.stringify(line.slice(0, 80))}`;
    if (this.skipped > MAX_INVALID_LINES && this.skipped > this.#sampleCount) this.#throwFormatError();
  }

  #throwFormatError(): never {
    throw new SourceError('protocol', `the response is not in the Prometheus format: ${this.#firstError}`);
  }
}

/** A number with at most this many characters and without an exponent is below 2^63. */
const MAX_SHORT_NUMBER_LENGTH = 18;

/** Whether a number can be a count. Avoids parsing short numbers without a minus sign or exponent. */
function isCountAt(bytes: Buffer, start: number, end: number): boolean {
  let at = start;
  while (at < end && bytes[at] !== MINUS && (bytes[at] as number) <= 0x39) at++;
  const isShortAndPlain = at === end && end - start <= MAX_SHORT_NUMBER_LENGTH;
  return isShortAndPlain || isCount(Number(bytes.toString('latin1', start, end)));
}

const isCount = (value: number): boolean => value >= 0 && value < 2 ** 63;
