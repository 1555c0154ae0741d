import type { Config } from '../../config/schema.ts';
import { DEFAULT_MAX_SERIES } from '../../engine/size-limits.ts';
import type { SourceSettings } from '../../engine/source.ts';
import type { TargetView } from '../../engine/target.ts';
import { isUsedFamily } from '../../telemetry/used-families.ts';

export interface SeriesReport {
  /** The series of `/metrics`, including the derived ones and those about rackwatch. */
  readonly exported: number;
  /** The part of `exported` that `only_used_metrics` would omit. */
  readonly unused: number;
  /** The series that the sources provide, before `only_used_metrics` applies. */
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
  readonly max_series: number;
  /** Largest families that no shipped dashboard or rule reads. */
  readonly unused: readonly FamilySeries[];
}

interface FamilySeries {
  readonly source: string;
  readonly family: string;
  readonly series: number;
}

const MAX_FAMILIES = 10;
const MAX_UNUSED = 5;

/** @param page the text of `/metrics` */
export function countAllSeries(config: Config, views: readonly TargetView[], page: string): SeriesReport {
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
        max_series: (settings?.['max_series'] as number | undefined) ?? DEFAULT_MAX_SERIES,
        unused: families.filter(isUnused).slice(0, MAX_UNUSED),
      },
    };
  });
  const families = sources.flatMap((source) => source.families).toSorted((a, b) => b.series - a.series);
  return {
    ...countExported(page),
    total: sumSeries(families),
    sources: sources.map(({ summary }) => summary),
    families: families.filter((family) => !config.only_used_metrics || !isUnused(family)).slice(0, MAX_FAMILIES),
  };
}

function countExported(page: string): Pick<SeriesReport, 'exported' | 'unused'> {
  const counts = { exported: 0, unused: 0 };
  let isUsed = true;
  for (const line of page.split('\n')) {
    if (line.startsWith('# TYPE ')) isUsed = isUsedFamily(line.split(' ')[2] ?? '');
    if (line === '' || line.startsWith('#')) continue;
    counts.exported++;
    if (!isUsed) counts.unused++;
  }
  return counts;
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

const isUnused = ({ family }: FamilySeries): boolean => !isUsedFamily(family);

const sumSeries = (families: readonly FamilySeries[]): number =>
  families.reduce((total, { series }) => total + series, 0);

export function describeSeries({ families, sources, total, unused }: SeriesReport): readonly string[] {
  if (total === 0) return [];
  const lines = sources.map(
    ({ max_series: limit, most_of_one_target: largest, series, source }) =>
      `read from ${source}: ${series}, at most ${largest} per target (max_series: ${limit})`,
  );
  if (families.length > 0)
    lines.push(`largest: ${families.map(({ family, series }) => `${family} ${series}`).join(', ')}`);
  if (unused > 0)
    lines.push(`To omit the ${unused} series that no shipped dashboard or rule reads, set only_used_metrics: true.`);
  return lines;
}
