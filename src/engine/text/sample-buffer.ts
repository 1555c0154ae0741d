import type { Emit, Metric } from '../metric.ts';
import { type Families, type FamilyHeader, FamilyText, renderValue } from './family-text.ts';
import { SeriesLimit } from './series-limit.ts';

/** Some servers send large numbers as strings. */
const NUMERIC_STRING = /^-?\d+(\.\d+)?$/;

/** Collects the samples of one collector as text, grouped by metric family. */
export class SampleBuffer {
  readonly #families = new Map<string, FamilyText>();
  readonly #limit: SeriesLimit;
  duplicates = 0;
  readonly nonNumericMetrics = new Set<string>();

  constructor(limit = new SeriesLimit()) {
    this.#limit = limit;
  }

  readonly emit: Emit = <L extends string>(metric: Metric<L>, labels: Readonly<Record<L, string>>, value: number) => {
    const number = typeof value === 'string' && NUMERIC_STRING.test(value) ? Number(value) : value;
    if (typeof number !== 'number' || Number.isNaN(number)) this.nonNumericMetrics.add(metric.name);
    else if (!this.family(metric).addSample(metric, labels, renderValue(number))) this.duplicates++;
  };

  /** Returns the family with this name, and creates it on first use. Later calls do not change its HELP or TYPE. */
  readonly family = (header: FamilyHeader): FamilyText => {
    let family = this.#families.get(header.name);
    if (!family) {
      family = new FamilyText(header, this.#limit);
      this.#families.set(header.name, family);
    }
    return family;
  };

  seal(): Families {
    for (const family of this.#families.values()) family.seal();
    return this.#families;
  }
}
