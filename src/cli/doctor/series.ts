import { type MetricNames, readsFamily } from '../../checks/metric-names.ts';
import type { Config } from '../../config/schema.ts';
import type { SourceSettings } from '../../engine/source.ts';
import type { TargetView } from '../../engine/target.ts';

export interface SeriesReport {
  readonly total: number;
  readonly sources: readonly SourceSeries[];
  /** Largest families first. */
  readonly families: readonly FamilySeries[];
}

interface SourceSeries {
  readonly source: string;
  readonly series: number;
  /** Number of series of the largest target. `max_series` applies to this number. */
  readonly most_of_one_target: number;
  /** Configured limit; null if there is none. */
  readonly max_series: number | null;
  /** Largest families that no shipped alert or panel uses: candidates for `drop_families`. */
  readonly unused: readonly FamilySeries[];
}

interface FamilySeries {
  readonly source: string;
  readonly family: string;
  readonly series: number;
}

const MAX_FAMILIES = 10;
const MAX_UNUSED = 5;

/** @param usedMetrics metrics that alerts and panels read */
export function countAllSeries(config: Config, views: readonly TargetView[], usedMetrics: MetricNames): SeriesReport {
  const sourceNames = [...new Set(views.map(({ source }) => source))];
  const sources = sourceNames.map((source) => {
    const targets = views.filter((view) => view.source === source);
    const families = countByFamily(source, targets);
    const settings = config.sources[source] as SourceSettings | undefined;
    return {
      families,
      summary: {
        source,
        series: sumSeries(families),
        most_of_one_target: Math.max(0, ...targets.map((view) => sumSeries(countByFamily(source, [view])))),
        max_series: (settings?.['max_series'] as number | undefined) ?? null,
        unused: families.filter(({ family }) => !readsFamily(usedMetrics, family)).slice(0, MAX_UNUSED),
      },
    };
  });
  const families = sources.flatMap((source) => source.families).toSorted((a, b) => b.series - a.series);
  return {
    total: sumSeries(families),
    sources: sources.map(({ summary }) => summary),
    families: families.slice(0, MAX_FAMILIES),
  };
}

/** Largest families first. */
function countByFamily(source: string, views: readonly TargetView[]): readonly FamilySeries[] {
  const counts = new Map<string, number>();
  for (const { snapshot } of views)
    for (const families of snapshot?.texts ?? [])
      for (const [family, { series }] of families) counts.set(family, (counts.get(family) ?? 0) + series);
  return [...counts]
    .filter(([, series]) => series > 0)
    .map(([family, series]) => ({ source, family, series }))
    .toSorted((a, b) => b.series - a.series);
}

const sumSeries = (families: readonly FamilySeries[]): number =>
  families.reduce((total, { series }) => total + series, 0);

export function describeSeries({ families, sources, total }: SeriesReport): readonly string[] {
  if (total === 0) return [];
  const sourceLines = sources.flatMap(({ max_series: limit, most_of_one_target: largest, series, source, unused }) => {
    const line = `${source}: ${series}, at most ${largest} per target${limit === null ? '' : ` (max_series: ${limit})`}`;
    if (unused.length === 0) return [line];
    const names = unused.map(({ family }) => family).join(', ');
    return [line, `  ${sumSeries(unused)} unused by alerts and panels: drop_families: [${names}]`];
  });
  if (families.length === 0) return sourceLines;
  return [...sourceLines, `largest: ${families.map(({ family, series }) => `${family} ${series}`).join(', ')}`];
}
