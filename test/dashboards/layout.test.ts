import { describe, expect, test } from 'vitest';
import { textWidth, widthsOf } from '../../dashboards/src/kit/column-widths.ts';
import { line, pixelsOf } from '../../dashboards/src/kit/layout.ts';
import { stat } from '../../dashboards/src/kit/panels.ts';
import { openOverviewRows } from '../../src/cli/configure/overview-rows.ts';
import type { Config } from '../../src/config/schema.ts';
import { type BuiltPanel, built, contentPanels, dashboardOf, openPanels } from './built.ts';

/** Grid units below the controls of a dashboard, on a screen that is 900 pixels high. */
const FIRST_SCREEN = 19;

const titlesOf = (panels: readonly BuiltPanel[]) => panels.map(({ title }) => title);

/** Cells of the grid, from its first line to its last, that no panel or several panels cover. */
function misusedCells(panels: readonly BuiltPanel[]): string[] {
  const top = Math.min(...panels.map(({ gridPos }) => gridPos.y));
  const bottom = Math.max(...panels.map(({ gridPos }) => gridPos.y + gridPos.h));
  const cells = Array.from(
    { length: 24 * (bottom - top) },
    (_, index) => [index % 24, top + Math.floor(index / 24)] as const,
  );
  const covers = ({ gridPos: { h, w, x, y } }: BuiltPanel, [column, row]: readonly [number, number]) =>
    column >= x && column < x + w && row >= y && row < y + h;
  return cells.filter((cell) => panels.filter((panel) => covers(panel, cell)).length !== 1).map(String);
}

describe.each(built)('%s', (name, dashboard) => {
  const open = openPanels(dashboard);

  test('has unique ids, and at most 20 open panels', () => {
    const ids = [...dashboard.panels.filter(({ type }) => type === 'row'), ...contentPanels(dashboard)].map(
      ({ id }) => id,
    );
    expect(new Set(ids).size).toBe(ids.length);
    expect(open.length).toBeLessThanOrEqual(20);
  });

  test('has no holes and no overlapping panels', () => {
    expect(misusedCells(dashboard.panels)).toEqual([]);
    for (const row of dashboard.panels) if (row.panels?.length) expect(misusedCells([row, ...row.panels])).toEqual([]);
  });

  test('starts with the state, and has several graphs on the first screen', () => {
    const firstLine = titlesOf(open.filter(({ gridPos }) => gridPos.y === 0));
    expect(firstLine).toContain({ fleet: 'Broken', maintenance: 'In maintenance' }[name] ?? 'State');
    const visible = open.filter(({ gridPos }) => gridPos.y + gridPos.h <= FIRST_SCREEN + 1);
    expect(visible.filter(({ type }) => /timeseries|timeline/.test(type)).length).toBeGreaterThanOrEqual(2);
  });

  test('has tables that are normally empty only in collapsed rows', () => {
    const withPlaceholder = open.filter(
      ({ targets, type }) => type === 'table' && targets?.[0]?.expr.includes('"none"'),
    );
    expect(titlesOf(withPlaceholder)).toEqual([]);
  });

  test('has titles that fit beside their icons at 1440 pixels', () => {
    const needed = ({ links = [], title = '' }: BuiltPanel) => textWidth(title) + 44 + (links.length > 0 ? 32 : 0);
    expect(titlesOf(contentPanels(dashboard).filter((panel) => needed(panel) > pixelsOf(panel.gridPos.w)))).toEqual([]);
  });
});

test('the open panels of the overview fill the first screen, and need nothing but LXD or Incus', () => {
  const panels = openPanels(dashboardOf('overview'));
  expect(titlesOf(panels.filter(({ fieldConfig }) => fieldConfig?.defaults.noValue?.includes('needs')))).toEqual([]);
  expect(Math.max(...panels.map(({ gridPos }) => gridPos.y + gridPos.h))).toBe(FIRST_SCREEN);
});

test.each([
  [{ lxd: { links: [] } }, []],
  [{ incus: { links: [{ device: 'eth0', role: 'wan' }] }, node: {} }, ['Hardware', 'Links']],
  [{ lxd: {}, ovn: {}, haproxy: {} }, ['OVN', 'Services']],
  [
    { ceph: {}, ovn: {}, frr: {}, bmc: {}, switch: {}, nsd: {} },
    ['Ceph', 'OVN', 'BGP', 'Hardware', 'Links', 'Services'],
  ],
])('with the sources %j, `configure` opens the rows %j of the overview', (sources, rows) => {
  const shipped = dashboardOf('overview');
  const panels = openOverviewRows(shipped.panels, sources as Config['sources']) as readonly BuiltPanel[];
  const openRows = panels.filter((panel) => panel.type === 'row' && panel.panels?.length === 0);
  expect(titlesOf(openRows)).toEqual(['Servers', 'Instances', ...rows]);
  expect(titlesOf(contentPanels({ ...shipped, panels }))).toEqual(titlesOf(contentPanels(shipped)));
  expect(misusedCells(panels)).toEqual([]);
  for (const row of panels) if (row.panels?.length) expect(misusedCells([row, ...row.panels])).toEqual([]);
});

test('a line that leaves a hole is rejected', () => {
  const tile = stat({ title: 'Tile', description: '', queries: {} });
  expect(line(3, [tile, 10], tile, tile).cells.map(({ width, x }) => [x, width])).toEqual([
    [0, 10],
    [10, 7],
    [17, 7],
  ]);
  expect(() => line(3, [tile, 9], tile, tile)).toThrow('has 23 of 24 columns');
});

test('a column that needs more than an equal share gets a fixed width, and too many columns are rejected', () => {
  const columns = [300, 160, 60, 60].map((width) => ({ field: 'name', title: 'Id', width }));
  expect(widthsOf(columns, undefined, 700).map(({ isFixed }) => isFixed)).toEqual([true, true, false, false]);
  expect(() => widthsOf(columns, undefined, 579)).toThrow('need 580 of 579 pixels');
});
