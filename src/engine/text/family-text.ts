import type { Metric, MetricType } from '../metric.ts';
import type { SeriesLimit } from './series-limit.ts';
import { SeriesText } from './series-text.ts';

export interface FamilyHeader {
  readonly name: string;
  readonly type: MetricType;
  readonly help: string;
}

/** Opens a family for writing. Its first header is kept. Returns undefined if the name is reserved. */
export type OpenFamily = (header: FamilyHeader) => FamilyText | undefined;

export type Families = ReadonlyMap<string, SealedFamily>;

export interface SealedFamily {
  readonly header: FamilyHeader;
  readonly series: number;
  readonly chunks: readonly Buffer[];
}

/** The sample lines of one family in the Prometheus text format. */
export class FamilyText implements SealedFamily {
  readonly header: FamilyHeader;
  series = 0;
  /** Empty before `seal`. */
  chunks: readonly Buffer[] = [];
  readonly #limit: SeriesLimit | undefined;
  readonly #isExposed: boolean;
  #open: SeriesText | undefined = new SeriesText();

  constructor(header: FamilyHeader, limit?: SeriesLimit) {
    this.header = header;
    this.#limit = limit;
    this.#isExposed = limit?.exposes(header.name) ?? true;
  }

  /** Adds a sample line. Returns false for a duplicate, which Prometheus would drop with a warning. */
  add(series: string, value: string): boolean {
    return this.#dropsLine() || this.#count(this.#writer.addText(series, value));
  }

  /** Like `add`, from bytes: the series is a range of `text` followed by `tail`, and the value is another range. */
  addBytes(text: DataView, from: number, to: number, tail: DataView, valueFrom: number, valueTo: number): boolean {
    return this.#dropsLine() || this.#count(this.#writer.addBytes(text, from, to, tail, valueFrom, valueTo));
  }

  /** Ends writing and frees the index of series. */
  seal(): void {
    if (this.#open) this.chunks = this.#open.finish();
    this.#open = undefined;
  }

  get #writer(): SeriesText {
    if (!this.#open) throw new Error(`${this.header.name}: written to after its cycle ended`);
    return this.#open;
  }

  /** Whether the settings drop the next line. Counts lines dropped by `max_series`, including duplicates. */
  #dropsLine(): boolean {
    if (this.#isExposed && !this.#limit?.isReached) return false;
    if (this.#isExposed && this.#limit) this.#limit.leftOut++;
    return true;
  }

  #count(isNew: boolean): boolean {
    if (isNew) {
      this.series++;
      this.#limit?.take();
    }
    return isNew;
  }
}

/**
 * Renders `name{label="value",…}`. Labels with an empty value are omitted, which means the same to Prometheus.
 * https://prometheus.io/docs/instrumenting/exposition_formats/#text-format-details
 */
export function renderSeries<L extends string>(metric: Metric<L>, labels: Readonly<Record<L, string>>): string {
  let text = '';
  for (const label of metric.labels) {
    const value = labels[label];
    if (!value) continue;
    text += `${text === '' ? '{' : ','}${label}="${escapeLabelValue(value)}"`;
  }
  return text === '' ? metric.name : `${metric.name}${text}}`;
}

const needsEscape = /[\\"\n]/;

export function escapeLabelValue(value: string): string {
  if (!needsEscape.test(value)) return value;
  return value.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n');
}

export function renderValue(value: number): string {
  if (Number.isFinite(value)) return String(value);
  if (Number.isNaN(value)) return 'NaN';
  return value > 0 ? '+Inf' : '-Inf';
}

export function renderHeader({ name, type, help }: FamilyHeader): string {
  const text = help.replaceAll('\\', '\\\\').replaceAll('\n', '\\n');
  return `# HELP ${name} ${text}\n# TYPE ${name} ${type}\n`;
}
