import { readsFamily } from '../../../checks/framework/metric-names.ts';
import type { SourceSettings } from '../../../engine/source.ts';
import { globToRegExp, SeriesLimit, type SeriesLimitSettings } from '../../../engine/text/series-limit.ts';
import type { DoctorInput } from '../input.ts';
import type { AlertsThatCannotFire } from '../report.ts';
import { type UnmatchedLine, unmatched } from './line.ts';

const FILTER_KEYS = ['keep_families', 'drop_families'] as const;

export const unmatchedFamilies = (input: DoctorInput): readonly UnmatchedLine[] =>
  Object.entries(input.config.sources).flatMap(([source, settings]) => {
    const known = familiesOf(source, input);
    return FILTER_KEYS.flatMap((key) =>
      ((settings as SeriesLimitSettings | undefined)?.[key] ?? []).flatMap((pattern, index) => {
        const regex = globToRegExp(pattern);
        if (known.length === 0 || known.some((family) => regex.test(family))) return [];
        const { did_you_mean: suggestion, ...line } = unmatched(
          `sources.${source}.${key}.${index}`,
          pattern,
          'no metric family matches',
          suggestionCandidates(pattern, known),
        );
        return [{ ...line, did_you_mean: suggestion && pattern.endsWith('*') ? `${suggestion}*` : suggestion }];
      }),
    );
  });

/** For "did you mean": cuts family names to as many words as the pattern has, so `lxd_cpuu_*` finds `lxd_cpu_`. */
const suggestionCandidates = (pattern: string, known: readonly string[]): readonly string[] => {
  if (!pattern.endsWith('*')) return known;
  const wordCount = pattern.replace(/\*+$/, '').split('_').length;
  return known.map((family) => {
    const prefix = family.split('_').slice(0, wordCount);
    return pattern.endsWith('_*') ? `${prefix.slice(0, -1).join('_')}_` : prefix.join('_');
  });
};

/** Families that the collectors of a source declare, and families that it passes through from its targets. */
function familiesOf(source: string, { sources, views }: DoctorInput): readonly string[] {
  const targets = views.filter((view) => view.source === source && view.snapshot);
  if (targets.length === 0) return [];
  const declared = sources.find(({ name }) => name === source)?.collectors.flatMap(({ metrics }) => metrics) ?? [];
  // Includes families that are dropped by keep_families or drop_families and so have no series.
  const collected = targets.flatMap(({ snapshot }) =>
    (snapshot?.texts ?? []).flatMap((families) => [...families.keys()]),
  );
  return [...new Set([...declared.map(({ name }) => name), ...collected])];
}

/** Alerts that read families dropped by `keep_families` or `drop_families`. */
export const alertsOnDroppedFamilies = (input: DoctorInput): readonly AlertsThatCannotFire[] =>
  Object.entries(input.config.sources).flatMap(([source, settings]): readonly AlertsThatCannotFire[] => {
    const bounds = (settings ?? {}) as SourceSettings & SeriesLimitSettings;
    const keys = FILTER_KEYS.filter((key) => (bounds[key] ?? []).length > 0);
    const limit = new SeriesLimit(bounds);
    const dropped = familiesOf(source, input).filter((family) => !limit.exposes(family));
    const alerts = input.alerts.filter(({ metrics }) => dropped.some((family) => readsFamily(metrics, family)));
    if (keys.length === 0 || alerts.length === 0) return [];
    const reason = `${keys.join(' and ')}: ${dropped.length} families are dropped`;
    return [{ source, reason, alerts: alerts.map(({ name }) => name), intended: true }];
  });
