import { expect, test } from 'vitest';
import { datasource } from '../../dashboards/src/kit/query.ts';
import { built, contentPanels } from './built.ts';

type Fields = ReadonlyMap<string, string>;

/** All fields of an object by their path. A list is one field. */
function fieldsOf(value: unknown, path = ''): [path: string, value: string][] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [[path, JSON.stringify(value)]];
  return Object.entries(value).flatMap(([key, child]) => fieldsOf(child, path === '' ? key : `${path}.${key}`));
}

/** Fields of all panels of a type, with the value if it is the same everywhere. */
function shapeOf(panels: readonly Fields[]): readonly string[] {
  const paths = [...new Set(panels.flatMap((fields) => [...fields.keys()]))].toSorted();
  return paths.map((path) => {
    const values = new Set(panels.map((fields) => fields.get(path)));
    return `${path}: ${values.size === 1 ? [...values][0] : 'varies'}`;
  });
}

/**
 * Most of these fields are defaults of the library that generates the dashboards. Changes by a new release are shown
 * here once instead of in every file.
 */
test('panels of one type have the same structure', () => {
  const byType = new Map<string, Fields[]>();
  for (const panel of built.flatMap(([, dashboard]) => contentPanels(dashboard))) {
    const { options, type } = panel;
    const defaults = panel.fieldConfig?.defaults as { readonly custom?: object } | undefined;
    const fields = new Map(fieldsOf({ options, custom: defaults?.custom ?? {} }));
    byType.set(type, [...(byType.get(type) ?? []), fields]);
  }
  expect(
    Object.fromEntries([...byType].toSorted().map(([type, panels]) => [type, shapeOf(panels)])),
  ).toMatchInlineSnapshot(`
    {
      "bargauge": [
        "options.displayMode: "basic"",
        "options.legend.calcs: []",
        "options.legend.displayMode: "list"",
        "options.legend.placement: "bottom"",
        "options.legend.showLegend: false",
        "options.maxVizHeight: 30",
        "options.minVizHeight: 14",
        "options.minVizWidth: 8",
        "options.namePlacement: "auto"",
        "options.orientation: "horizontal"",
        "options.reduceOptions.calcs: ["lastNotNull"]",
        "options.reduceOptions.fields: """,
        "options.reduceOptions.values: false",
        "options.showUnfilled: true",
        "options.sizing: "manual"",
        "options.text.titleSize: 12",
        "options.text.valueSize: 14",
        "options.valueMode: "color"",
      ],
      "stat": [
        "options.colorMode: varies",
        "options.graphMode: "none"",
        "options.justifyMode: "auto"",
        "options.orientation: "auto"",
        "options.percentChangeColorMode: "standard"",
        "options.reduceOptions.calcs: ["lastNotNull"]",
        "options.reduceOptions.fields: """,
        "options.reduceOptions.values: false",
        "options.showPercentChange: false",
        "options.text.titleSize: varies",
        "options.text.valueSize: varies",
        "options.textMode: varies",
        "options.wideLayout: varies",
      ],
      "state-timeline": [
        "custom.fillOpacity: 70",
        "custom.lineWidth: 0",
        "options.alignValue: "left"",
        "options.legend.calcs: []",
        "options.legend.displayMode: "list"",
        "options.legend.placement: "bottom"",
        "options.legend.showLegend: true",
        "options.mergeValues: true",
        "options.perPage: varies",
        "options.rowHeight: 0.8",
        "options.showValue: "auto"",
        "options.tooltip.mode: "single"",
        "options.tooltip.sort: "asc"",
      ],
      "table": [
        "custom.align: "auto"",
        "custom.inspect: false",
        "options.cellHeight: "sm"",
        "options.footer.countRows: false",
        "options.footer.reducer: []",
        "options.footer.show: false",
        "options.frameIndex: 0",
        "options.showHeader: true",
        "options.showTypeIcons: false",
        "options.sortBy: varies",
      ],
      "timeseries": [
        "custom.axisSoftMax: varies",
        "custom.axisSoftMin: varies",
        "custom.fillOpacity: varies",
        "custom.gradientMode: varies",
        "custom.lineWidth: varies",
        "custom.showPoints: "never"",
        "custom.stacking.group: "A"",
        "custom.stacking.mode: varies",
        "custom.thresholdsStyle.mode: varies",
        "options.legend.calcs: varies",
        "options.legend.displayMode: varies",
        "options.legend.placement: varies",
        "options.legend.showLegend: true",
        "options.legend.sortBy: varies",
        "options.legend.sortDesc: varies",
        "options.tooltip.mode: "multi"",
        "options.tooltip.sort: "desc"",
      ],
    }
  `);
});

test('no dashboard contains a data source, so that an import asks for none', () => {
  const uids = built.flatMap(([, dashboard]) => JSON.stringify(dashboard).match(/"uid":"[^"]*"(?=\})/g) ?? []);
  expect(new Set(uids)).toEqual(new Set([`"uid":${JSON.stringify(datasource.uid)}`]));
});

test('the table of HAProxy lists backends with failed servers first', () => {
  const panels = built.flatMap(([, dashboard]) =>
    dashboard.uid === 'rackwatch-haproxy' ? contentPanels(dashboard) : [],
  );
  expect(panels.find(({ title }) => title === 'Backends')?.options?.sortBy).toEqual([
    { displayName: 'Down', desc: true },
  ]);
});
