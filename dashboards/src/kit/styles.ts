import type { DynamicConfigValue, MatcherConfig, ValueMapping } from '@grafana/grafana-foundation-sdk/dashboard';
import type { Link } from './links.ts';
import { type Queries, refIdOf } from './query.ts';

/** Differences of some series from the others of their panel. */
export interface Style {
  /** Replaces the legend. */
  readonly name?: string;
  /** A colour name of Grafana, or a colour of CSS. */
  readonly color?: string;
  /** For limits and other references. */
  readonly dashed?: boolean;
  /** Draws the series below the axis. */
  readonly below?: boolean;
  readonly unit?: string;
  readonly mappings?: ValueMapping[];
  readonly links?: readonly Link[];
}

/** Styles by the legend of a query, or by a regular expression for the names of series: `/^hdd/`. */
export type Styles = Readonly<Record<string, Style>>;

export const limitStyle: Style = { color: 'text', dashed: true };

/** Omits undefined values. */
export const toProperties = (pairs: readonly (readonly [id: string, value: unknown])[]): DynamicConfigValue[] =>
  pairs.flatMap(([id, value]) => (value === undefined ? [] : [{ id, value }]));

/** @throws for a style of a missing query */
export function overridesOf(queries: Queries, styles: Styles = {}) {
  const matcherOf = (key: string): MatcherConfig => {
    if (key.startsWith('/')) return { id: 'byRegexp', options: key };
    if (!(key in queries)) throw new Error(`a style for the missing query "${key}"`);
    return { id: 'byFrameRefID', options: refIdOf(Object.keys(queries).indexOf(key)) };
  };
  return Object.entries(styles).map(([key, { below, color, dashed, links, mappings, name, unit }]) => ({
    matcher: matcherOf(key),
    properties: toProperties([
      ['displayName', name],
      ['color', color && { mode: 'fixed', fixedColor: color }],
      ['custom.lineStyle', dashed && { fill: 'dash', dash: [6, 6] }],
      ['custom.lineWidth', dashed && 1],
      ['custom.fillOpacity', dashed && 0],
      ['custom.transform', below && 'negative-Y'],
      ['unit', unit],
      ['mappings', mappings],
      ['links', links],
    ]),
  }));
}
