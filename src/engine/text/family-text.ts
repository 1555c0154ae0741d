import { cleanText } from '../clean-text.ts';
import type { Metric, MetricType } from '../metric.ts';
import type { SeriesLimit } from './series-limit.ts';
import { SeriesText } from './series-text.ts';

export interface FamilyHeader {
  readonly name: string;
  readonly type: MetricType;
  readonly help: string;
}

/** Opens a metric family for writing. Later calls do not change its header. Returns undefined for a reserved name. */
export type OpenFamily = (header: FamilyHeader) => FamilyText | undefined;

export type Families = ReadonlyMap<string, SealedFamily>;

/** A metric family after its last sample was written. `series` is the number of its series. */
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
  #seriesText: SeriesText | undefined = new SeriesText();

  constructor(header: FamilyHeader, limit?: SeriesLimit) {
    this.header = header;
    this.#limit = limit;
    this.#isExposed = limit?.exposes(header.name) ?? true;
  }

  /** Adds a sample line. Returns false for a duplicate, which Prometheus would drop with a warning. */
  add(series: string, value: string): boolean {
    return this.#shouldDrop() || this.#countIfNew(this.#writer.addText(series, value));
  }

  /** Like `add` with the result of `renderSeries`, but faster. */
  addSample<L extends string>(metric: Metric<L>, labels: Readonly<Record<L, string>>, value: string): boolean {
    if (this.#shouldDrop()) return true;
    const writer = this.#writer;
    return this.#countIfNew(
      writer.addPlain(metric, labels, value) ?? writer.addText(renderSeries(metric, labels), value),
    );
  }

  /** Like `add`, for bytes. The series is `text[from..to]` + `tail`, the value `text[valueFrom..valueTo]`. */
  addBytes(text: DataView, from: number, to: number, tail: DataView, valueFrom: number, valueTo: number): boolean {
    return this.#shouldDrop() || this.#countIfNew(this.#writer.addBytes(text, from, to, tail, valueFrom, valueTo));
  }

  /** Ends writing and frees the index that detects duplicate series. */
  seal(): void {
    if (this.#seriesText) this.chunks = this.#seriesText.finish();
    this.#seriesText = undefined;
  }

  get #writer(): SeriesText {
    if (!this.#seriesText) throw new Error(`${this.header.name}: a sample was added after the cycle ended`);
    return this.#seriesText;
  }

  /** Whether the family filters or `max_series` drop the next line. Counts drops by `max_series`, even duplicates. */
  #shouldDrop(): boolean {
    if (this.#isExposed && !this.#limit?.isReached) return false;
    if (this.#isExposed && this.#limit) this.#limit.droppedSeries++;
    return true;
  }

  #countIfNew(isNew: boolean): boolean {
    if (isNew) {
      this.series++;
      this.#limit?.countOneSeries();
    }
    return isNew;
  }
}

/**
 * Renders `name{label="value",…}`. Omits labels with an empty value, which Prometheus treats as absent.
 * https://prometheus.io/docs/instrumenting/exposition_formats/#text-format-details
 */
export function renderSeries<L extends string>(metric: Metric<L>, labels: Readonly<Record<L, string>>): string {
  let text = '';
  for (const label of metric.labels) {
    const value = labels[label];
    if (!value) continue;
    text += `${text === '' ? '{' : ','}${label}="${escapeLabelValue(cleanText(value))}"`;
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
