import type { Builder } from '@grafana/grafana-foundation-sdk/cog';
import { TableCellDisplayMode, TableSortByFieldStateBuilder } from '@grafana/grafana-foundation-sdk/common';
import type {
  DynamicConfigValue,
  Panel,
  ThresholdsConfigBuilder,
  ValueMapping,
} from '@grafana/grafana-foundation-sdk/dashboard';
import { PanelBuilder } from '@grafana/grafana-foundation-sdk/table';
import { steps } from './colors.ts';
import { emptyText, type PanelOptions, type SizedPanel } from './panels.ts';
import { datasource, tableTargets } from './query.ts';

/** A table column. `field` is a label of the series, or `Value #A` for the value of query A. */
export interface Column {
  readonly field: string;
  readonly title: string;
  readonly unit?: string;
  readonly decimals?: number;
  readonly width?: number;
  readonly mappings?: ValueMapping[];
  readonly thresholds?: ThresholdsConfigBuilder;
  /** Link for values of the column: `/d/uid?var-name=${__data.fields.name}`. */
  readonly link?: { readonly title: string; readonly url: string };
}

interface TableOptions extends Pick<PanelOptions, 'description' | 'height' | 'needs' | 'title' | 'width'> {
  readonly queries: readonly string[];
  readonly columns: readonly Column[];
  /** Title of the column to sort by, ascending by default. */
  readonly sortBy?: { readonly title: string; readonly descending?: boolean };
}

/** One row per label set, with the values of all queries. */
export function table({ columns, height = 8, sortBy, width, ...options }: TableOptions): SizedPanel {
  const fields = columns.map(({ field }) => field);
  const panel = new PanelBuilder()
    .title(options.title)
    .description(options.description)
    .datasource(datasource)
    .targets(tableTargets(options.queries))
    .noValue(emptyText(options.needs))
    .thresholds(steps([0, 'unknown']))
    // The default minimum of 150 pixels would hide the last of many columns.
    .minWidth(60)
    .withTransformation({ id: 'merge', options: {} })
    .withTransformation({ id: 'filterFieldsByName', options: { include: { names: fields } } })
    .withTransformation({
      id: 'organize',
      options: {
        indexByName: Object.fromEntries(fields.map((field, index) => [field, index])),
        renameByName: Object.fromEntries(columns.map(({ field, title }) => [field, title])),
      },
    });
  for (const column of columns) panel.overrideByName(column.title, propertiesOf(column));
  if (sortBy) {
    const order = new TableSortByFieldStateBuilder().displayName(sortBy.title).desc(sortBy.descending ?? false);
    panel.sortBy([order]);
  }
  return { panel: panel as Builder<Panel>, width, height };
}

function propertiesOf({ decimals, link, mappings, thresholds, unit, width }: Column): DynamicConfigValue[] {
  const isColored = mappings || thresholds;
  const properties: readonly (readonly [id: string, value: unknown])[] = [
    // Otherwise the text for an empty table appears in each cell without a value.
    ['noValue', '–'],
    ['unit', unit],
    ['decimals', decimals],
    ['custom.width', width],
    ['mappings', mappings],
    ['thresholds', thresholds?.build()],
    ['custom.cellOptions', isColored ? { type: TableCellDisplayMode.ColorText } : undefined],
    ['links', link ? [link] : undefined],
  ];
  return properties.flatMap(([id, value]) => (value === undefined ? [] : [{ id, value }]));
}
