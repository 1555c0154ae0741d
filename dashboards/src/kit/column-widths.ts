import type { ValueMapping } from '@grafana/grafana-foundation-sdk/dashboard';

export interface ColumnContent {
  /** A label of the series, or `Value #A` for the value of query A. */
  readonly field: string;
  readonly title: string;
  readonly unit?: string;
  readonly mappings?: ValueMapping[];
  /** Pixels that the longest usual value needs, if that differs from a short name or a number. */
  readonly width?: number;
}

const PADDING = 16;
const SORT_ARROW = 18;
/** For names of about twelve characters. */
const LABEL_WIDTH = 100;
/** For a number with its unit: `123.4 Mb/s`. */
const QUANTITY_WIDTH = 90;

/** Estimated width in pixels of a text in Grafana's font, at 14 pixels. */
export const textWidth = (text: string): number =>
  Math.ceil([...text].reduce((sum, character) => sum + characterWidth(character), 0));

function characterWidth(character: string): number {
  if (/[ ijlt.,:/]/.test(character)) return 4.3;
  if (/[fr-]/.test(character)) return 5.6;
  if (/[mwMW]/.test(character)) return 12.4;
  return /[a-z0-9]/.test(character) ? 8.3 : 10;
}

const textsOf = (mappings: readonly ValueMapping[]): string[] =>
  [...JSON.stringify(mappings).matchAll(/"text":"([^"]*)"/g)].map(([, text = '']) => text);

function contentWidth({ field, mappings, unit, width }: ColumnContent): number {
  if (width !== undefined) return width;
  if (!field.startsWith('Value')) return LABEL_WIDTH;
  const hasUnit = unit !== undefined && !/^(short|none|percentunit|celsius|watt|volt)$/.test(unit);
  return Math.max(hasUnit ? QUANTITY_WIDTH : 60, ...textsOf(mappings ?? []).map((text) => textWidth(text) + PADDING));
}

/**
 * Grafana gives all columns without a width an equal share, whatever they contain. Columns that need more than this
 * share therefore get a fixed width, and the others a minimum.
 * @throws if the columns do not fit into `available` pixels
 */
export function widthsOf(
  columns: readonly ColumnContent[],
  sortedTitle: string | undefined,
  available: number,
): readonly { readonly pixels: number; readonly isFixed: boolean }[] {
  const needs = columns.map((column) =>
    Math.max(contentWidth(column), textWidth(column.title) + PADDING + (column.title === sortedTitle ? SORT_ARROW : 0)),
  );
  const total = needs.reduce((sum, need) => sum + need, 0);
  if (total > available)
    throw new Error(`the columns ${columns.map(({ title }) => title).join(', ')} need ${total} of ${available} pixels`);
  let share = available / needs.length;
  let rest = available;
  for (const [index, need] of needs.toSorted((a, b) => b - a).entries()) {
    if (need <= share) break;
    rest -= need;
    share = rest / (needs.length - index - 1);
  }
  return needs.map((pixels) => ({ pixels, isFixed: pixels > share }));
}
