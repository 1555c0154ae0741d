import type { SourceSettings } from '../../../engine/source.ts';
import { patternOf, type SeriesBounds, SeriesLimit } from '../../../engine/text/series-limit.ts';
import { readsFamily } from '../../alerts/metric-names.ts';
import type { DoctorInput } from '../input.ts';
import type { AlertsThatCannotFire } from '../report.ts';
import { type UnmatchedLine, unmatched } from './line.ts';

const KEYS = ['keep_families', 'drop_families'] as const;

export const unmatchedFamilies = (input: DoctorInput): readonly UnmatchedLine[] =>
  Object.entries(input.config.sources).flatMap(([source, settings]) => {
    const known = familiesOf(source, input);
    return KEYS.flatMap((key) =>
      ((settings as SeriesBounds | undefined)?.[key] ?? []).flatMap((pattern, index) => {
        const expression = patternOf(pattern);
        if (known.length === 0 || known.some((family) => expression.test(family))) return [];
        const { did_you_mean: suggestion, ...line } = unmatched(
          `sources.${source}.${key}.${index}`,
          pattern,
          'no metric family matches',
          prefixesLike(pattern, known),
        );
        return [{ ...line, did_you_mean: suggestion && pattern.endsWith('*') ? `${suggestion}*` : suggestion }];
      }),
    );
  });

/** For "did you mean": cuts family names to as many words as the pattern has, so `lxd_cpuu_*` finds `lxd_cpu_`. */
const prefixesLike = (pattern: string, known: readonly string[]): readonly string[] => {
  if (!pattern.endsWith('*')) return known;
  const words = pattern.replace(/\*+$/, '').split('_').length;
  return known.map((family) => {
    const prefix = family.split('_').slice(0, words);
    return pattern.endsWith('_*') ? `${prefix.slice(0, -1).join('_')}_` : prefix.join('_');
  });
};

/** Families that the collectors of a source declare, and families that it passes through from its targets. */
function familiesOf(source: string, { sources, views }: DoctorInput): readonly string[] {
  const targets = views.filter((view) => view.source === source && view.snapshot);
  if (targets.length === 0) return [];
  const declared = sources.find(({ name }) => name === source)?.collectors.flatMap(({ metrics }) => metrics) ?? [];
  // Includes families that keep_families or drop_families hides; they have no series.
  const exposed = targets.flatMap(({ snapshot }) =>
    (snapshot?.texts ?? []).flatMap((families) => [...families.keys()]),
  );
  return [...new Set([...declared.map(({ name }) => name), ...exposed])];
}

/** Alerts that read families hidden by `keep_families` or `drop_families`. */
export const alertsWithoutFamilies = (input: DoctorInput): readonly AlertsThatCannotFire[] =>
  Object.entries(input.config.sources).flatMap(([source, settings]): readonly AlertsThatCannotFire[] => {
    const bounds = (settings ?? {}) as SourceSettings & SeriesBounds;
    const keys = KEYS.filter((key) => (bounds[key] ?? []).length > 0);
    const limit = new SeriesLimit(bounds);
    const hidden = familiesOf(source, input).filter((family) => !limit.exposes(family));
    const alerts = input.alerts.filter(({ metrics }) => hidden.some((family) => readsFamily(metrics, family)));
    if (keys.length === 0 || alerts.length === 0) return [];
    const reason = `${keys.join(' and ')}: ${hidden.length} families are dropped`;
    return [{ source, reason, alerts: alerts.map(({ name }) => name), intended: true }];
  });
