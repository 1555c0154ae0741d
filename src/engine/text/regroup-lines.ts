import { isUtf8 } from 'node:buffer';
import { SourceError } from '../errors.ts';
import { escapeLabelValue, type OpenFamily } from './family-text.ts';
import { type Destination, TextFamilies, type TextRules } from './regroup-family.ts';
import { parseSample } from './regroup-sample.ts';
import { LabelScanner, scanName, scanNumber } from './regroup-scan.ts';
import { viewOf } from './series-text.ts';

/** Longer lines are skipped. */
export const MAX_LINE_BYTES = 64 * 1024;

/** Reading fails early if there are more invalid lines than this, and more invalid lines than samples. */
const MAX_INVALID_LINES = 100;

const SPACE = 0x20;
const OPEN = 0x7b;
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

/** Sorts the lines of a text by family. */
export class LineGrouper {
  series = 0;
  /** Dropped duplicates. LXD 5.0.2 prints every sample twice. */
  duplicates = 0;
  /** Invalid lines. */
  skipped = 0;
  /** Samples dropped by `onlyCounts`. */
  impossible = 0;
  /** Possibly forged samples: in the section of another family, or with a label of `forbiddenLabels` or `labels`. */
  refused = 0;
  /** Samples from which `labelsOf` removed a label. */
  trimmed = 0;
  readonly #families: TextFamilies;
  /** Rendered labels that are added to every sample. */
  readonly #labels: string;
  readonly #onlyCounts: boolean;
  readonly #forbiddenLabels: ReadonlySet<string>;
  readonly #scanner: LabelScanner;
  readonly #tailWithoutLabels: DataView;
  readonly #tailAfterLabels: DataView;
  /** View of the current lines, for copying four bytes at a time. */
  #view = viewOf(Buffer.alloc(0));
  /** Name and destination of the previous sample, cached because consecutive samples usually share them. */
  #name = Buffer.alloc(0);
  #destination: Destination | undefined;
  /** Whether samples of that name are not allowed in this section. */
  #isOutOfPlace = false;
  #lines = 0;
  #samples = 0;
  #firstInvalidLine: string | undefined;

  constructor({ family, labels = {}, forbiddenLabels = [], onlyCounts = false, ...rules }: RegroupOptions) {
    // Prometheus treats a label with an empty value as missing.
    const added = Object.entries(labels).filter(([, value]) => value !== '');
    this.#forbiddenLabels = new Set([...forbiddenLabels, ...added.map(([name]) => name)]);
    this.#families = new TextFamilies(family, rules);
    this.#onlyCounts = onlyCounts;
    this.#scanner = new LabelScanner(['__name__', ...this.#forbiddenLabels]);
    this.#labels = added.map(([name, value]) => `${name}="${escapeLabelValue(value)}"`).join(',');
    this.#tailWithoutLabels = viewOf(Buffer.from(this.#labels && `{${this.#labels}}`));
    this.#tailAfterLabels = viewOf(Buffer.from(this.#labels ? `,${this.#labels}}` : '}'));
  }

  /** @param lines complete lines: the last byte is a line feed */
  read(lines: Buffer): void {
    // Prometheus rejects the whole scrape if it is not valid UTF-8.
    const text = isUtf8(lines) ? lines : Buffer.from(lines.toString('utf8'));
    this.#view = viewOf(text);
    let at = this.#lines === 0 && text.subarray(0, 3).equals(byteOrderMark) ? 3 : 0;
    while (at < text.length) {
      this.#lines++;
      const next = this.#readFastPath(text, at);
      at = next < 0 ? this.#readSlowPath(text, at) : next;
    }
  }

  /** @throws SourceError if there were more invalid lines than samples */
  end(): void {
    if (this.skipped > this.#samples) this.#giveUp();
  }

  /** Reads a sample in the usual format. Returns the start of the next line, or -1 for any other line. */
  #readFastPath(bytes: Buffer, start: number): number {
    const nameEnd = this.#readName(bytes, start);
    if (nameEnd < 0) return -1;
    if (this.#isOutOfPlace) {
      this.refused++;
      return bytes.indexOf(LINE_FEED, nameEnd) + 1;
    }
    const { labelHashes, text } = this.#destination as Destination;
    if (!text) {
      // Dropped families are not parsed: Ceph has four hundred families, most of which are dropped.
      this.#samples++;
      return bytes.indexOf(LINE_FEED, nameEnd) + 1;
    }
    const labelled = bytes[nameEnd] === OPEN;
    const seriesEnd = labelled ? this.#scanner.scan(bytes, nameEnd + 1, labelHashes) : nameEnd;
    if (seriesEnd < 0) return -1;
    const valueStart = labelled ? seriesEnd + 2 : seriesEnd + 1;
    if (bytes[valueStart - 1] !== SPACE) return -1;
    const valueEnd = scanNumber(bytes, valueStart);
    if (valueEnd < 0) return -1;
    if (this.#onlyCounts && !isCountAt(bytes, valueStart, valueEnd)) return -1;
    const lineEnd = bytes[valueEnd] === CARRIAGE_RETURN ? valueEnd + 1 : valueEnd;
    if (bytes[lineEnd] !== LINE_FEED || lineEnd - start > MAX_LINE_BYTES) return -1;
    const tail = labelled ? this.#tailAfterLabels : this.#tailWithoutLabels;
    this.#samples++;
    this.#count(text.addBytes(this.#view, start, seriesEnd, tail, valueStart, valueEnd));
    return lineEnd + 1;
  }

  /** Selects the family. Returns the end of the name, or -1 if there is none. */
  #readName(bytes: Buffer, start: number): number {
    const name = this.#name;
    let i = 0;
    while (i < name.length && bytes[start + i] === name[i]) i++;
    const end = start + i;
    if (i === name.length && i > 0 && (bytes[end] === OPEN || bytes[end] === SPACE)) return end;
    const otherEnd = scanName(bytes, start);
    if (otherEnd < 0 || (bytes[otherEnd] !== OPEN && bytes[otherEnd] !== SPACE)) return -1;
    this.#name = Buffer.from(bytes.subarray(start, otherEnd));
    const sampleName = bytes.toString('latin1', start, otherEnd);
    this.#isOutOfPlace = !this.#families.isAllowedInSection(sampleName);
    this.#destination = this.#families.of(sampleName);
    return otherEnd;
  }

  /** Reads any line. Returns the start of the next one. */
  #readSlowPath(bytes: Buffer, start: number): number {
    const end = bytes.indexOf(LINE_FEED, start);
    const tooLong = end - start > MAX_LINE_BYTES;
    const line = bytes.toString('utf8', start, tooLong ? start + 200 : end).trim();
    if (tooLong) this.#skip(line);
    else if (line.startsWith('#')) this.#declare(line);
    else if (line !== '') this.#readSample(line);
    return end + 1;
  }

  /** Resets the cached name, because a comment may begin a new section. */
  #declare(comment: string): void {
    this.#families.declare(comment);
    this.#name = Buffer.alloc(0);
  }

  #readSample(line: string): void {
    const sample = parseSample(line);
    if (!sample) {
      this.#skip(line);
      return;
    }
    if (!this.#families.isAllowedInSection(sample.name)) {
      this.refused++;
      return;
    }
    this.#samples++;
    const { labels: allowed, text: family } = this.#families.of(sample.name);
    if (!family) return;
    const labels = [...sample.labels];
    // A server must not set labels that we add.
    if (labels.some(([label]) => this.#forbiddenLabels.has(label))) this.refused++;
    else if (this.#onlyCounts && !isCount(Number(sample.value))) this.impossible++;
    else {
      const exposed = allowed ? labels.filter(([label]) => allowed.has(label)) : labels;
      if (exposed.length < labels.length) this.trimmed++;
      this.#count(family.add(this.#renderSeries(sample.name, exposed), sample.value));
    }
  }

  #renderSeries(name: string, labels: readonly (readonly [string, string])[]): string {
    const rendered = [...labels.map(([label, value]) => `${label}="${value}"`), this.#labels].filter(Boolean).join(',');
    return rendered === '' ? name : `${name}{${rendered}}`;
  }

  #count(isNew: boolean): void {
    if (isNew) this.series++;
    else this.duplicates++;
  }

  #skip(line: string): void {
    this.skipped++;
    this.#firstInvalidLine ??= `line ${this.#lines} is not a sample: ${JSON.stringify(line.slice(0, 80))}`;
    if (this.skipped > MAX_INVALID_LINES && this.skipped > this.#samples) this.#giveUp();
  }

  #giveUp(): never {
    throw new SourceError('protocol', `the response is not in the Prometheus format: ${this.#firstInvalidLine}`);
  }
}

/** A number with fewer characters and without an exponent is below 2^63. */
const SHORT_NUMBER = 19;

/** Whether a number can be a count. Skips the conversion for short numbers without a minus sign or exponent. */
function isCountAt(bytes: Buffer, start: number, end: number): boolean {
  let at = start;
  while (at < end && bytes[at] !== MINUS && (bytes[at] as number) <= 0x39) at++;
  return (at === end && end - start < SHORT_NUMBER) || isCount(Number(bytes.toString('latin1', start, end)));
}

const isCount = (value: number): boolean => value >= 0 && value < 2 ** 63;
