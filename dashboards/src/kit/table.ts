import { TableCellDisplayMode, TableSortByFieldStateBuilder } from '@grafana/grafana-foundation-sdk/common';
import type { DynamicConfigValue, ThresholdsConfigBuilder } from '@grafana/grafana-foundation-sdk/dashboard';
import { PanelBuilder } from '@grafana/grafana-foundation-sdk/table';
import { steps } from './colors.ts';
import { type ColumnContent, widthsOf } from './column-widths.ts';
import { type CommonOptions, definePanel, emptyText, type PanelDefinition } from './definition.ts';
import { pixelsOf } from './layout.ts';
import type { Link } from './links.ts';
import { datasource, tableTargets } from './query.ts';
import { toProperties } from './styles.ts';

export interface Column extends ColumnContent {
  readonly decimals?: number;
  readonly thresholds?: ThresholdsConfigBuilder;
  /** Link for values of the column: `/d/uid?var-name=${__data.fields.name}`. */
  readonly link?: Link;
}

interface TableOptions extends CommonOptions {
  readonly queries: readonly string[];
  readonly columns: readonly Column[];
  /** Title of the column to sort by, ascending by default. */
  readonly sortBy?: { readonly title: string; readonly descending?: boolean };
}

const SCROLLBAR_PIXELS = 10;

/** One row per label set, with the values of all queries. */
export const table = (options: TableOptions): PanelDefinition =>
  definePanel(options, (width) => tableBuilder(options, pixelsOf(width) - SCROLLBAR_PIXELS).build());

function tableBuilder({ columns, sortBy, ...options }: TableOptions, pixels: number): PanelBuilder {
  const fields = columns.map(({ field }) => field);
  const panel = new PanelBuilder()
    .datasource(datasource)
    .targets(tableTargets(options.queries))
    .noValue(emptyText(options.needs))
    .thresholds(steps([0, 'unknown']))
    .withTransformation({ id: 'merge', options: {} })
    .withTransformation({ id: 'filterFieldsByName', options: { include: { names: fields } } })
    .withTransformation({
      id: 'organize',
      options: {
        indexByName: Object.fromEntries(fields.map((field, index) => [field, index])),
        renameByName: Object.fromEntries(columns.map(({ field, title }) => [field, title])),
      },
    });
  for (const [index, width] of widthsOf(columns, sortBy?.title, pixels).entries()) {
    const column = columns[index] as Column;
    const size = { id: width.isFixed ? 'custom.width' : 'custom.minWidth', value: width.pixels };
    panel.overrideByName(column.title, [size, ...propertiesOf(column)]);
  }
  if (sortBy) {
    const order = new TableSortByFieldStateBuilder().displayName(sortBy.title).desc(sortBy.descending ?? false);
    panel.sortBy([order]);
  }
  return panel;
}

function propertiesOf({ decimals, link, mappings, thresholds, unit }: Column): DynamicConfigValue[] {
  const isColored = mappings || thresholds;
  return toProperties([
    // Otherwise the text for an empty table appears in each cell without a value. A dash would be a link to nothing.
    ['noValue', link ? '' : '–'],
    ['unit', unit],
    ['decimals', decimals],
    ['mappings', mappings],
    // Numbers that stand for states are text.
    ['custom.align', mappings && !thresholds && !unit ? 'left' : undefined],
    ['thresholds', thresholds?.build()],
    ['custom.cellOptions', isColored ? { type: TableCellDisplayMode.ColorText } : undefined],
    ['links', link ? [link] : undefined],
  ]);
}
