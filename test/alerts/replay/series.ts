import { Page, type Sample, seriesOf } from '../../support/labs/page.ts';
import { INTERVAL_SECONDS, type Recording } from './recording.ts';

/** A series as Prometheus would have stored it. */
export interface Series extends Pick<Sample, 'name' | 'labels'> {
  /** One value per interval; undefined while the series does not exist. */
  readonly values: readonly (number | undefined)[];
}

export const hasChanged = ({ values }: Series): boolean => new Set(values).size > 1;

/** Labels that the shipped configuration of Prometheus adds. */
const targetLabels = { cluster: 'rack1', job: 'rackwatch', instance: '127.0.0.1:9947' };

type Values = Series['values'];

/** Whether the value has grown with each of the last two scrapes, like a sequence number or a lag. */
function isGrowing(values: Values): boolean {
  const [first = Number.NaN, second = Number.NaN, third = Number.NaN] = values.slice(-3);
  return first < second && second < third;
}

/**
 * Fills the intervals between the scrapes. Counters and other growing values grow evenly. The others have the value of
 * the next scrape, because no step of the scenario lies between the two.
 */
function fillGaps(scraped: Values, times: readonly number[], isCounter: boolean): Values {
  const growsEvenly = isCounter || isGrowing(scraped);
  return scraped.flatMap((value, index) => {
    const previous = scraped[index - 1];
    const length = ((times[index] ?? 0) - (times[index - 1] ?? -INTERVAL_SECONDS)) / INTERVAL_SECONDS;
    if (!growsEvenly || previous === undefined || value === undefined || value < previous)
      return Array.from({ length }, () => value);
    return Array.from({ length }, (_, step) => previous + ((value - previous) * (step + 1)) / length);
  });
}

/** Turns the scrapes into series of these families. Timestamps are shifted to the clock of promtool, which starts at 0. */
export function toSeries({ scrapes, startMs }: Recording, families: ReadonlySet<string>): readonly Series[] {
  const isWanted = (line: string) => families.has(/^(?:# TYPE )?(\w+)/.exec(line)?.[1] ?? '');
  const pages = scrapes.map(({ text }) => new Page(`${text.split('\n').filter(isWanted).join('\n')}\nup 1\n`));
  const scraped = new Map<string, { sample: Sample; values: (number | undefined)[] }>();
  for (const [index, { samples }] of pages.entries())
    for (const sample of samples) {
      const key = seriesOf(sample);
      const series = scraped.get(key) ?? { sample, values: scrapes.map(() => undefined) };
      series.values[index] = sample.value - (sample.name.endsWith('_timestamp_seconds') ? startMs / 1000 : 0);
      scraped.set(key, series);
    }
  const times = scrapes.map(({ seconds }) => seconds);
  const isCounter = (name: string) => pages.some(({ types }) => types.get(name) === 'counter');
  return [...scraped.values()].map(({ sample: { labels, name }, values }) => ({
    name,
    labels: { ...labels, ...targetLabels },
    values: fillGaps(values, times, isCounter(name)),
  }));
}
