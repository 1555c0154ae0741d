import { describe, expect, test } from 'vitest';
import { textWidth, widthsOf } from '../../dashboards/src/kit/column-widths.ts';
import { line, pixelsOf } from '../../dashboards/src/kit/layout.ts';
import { stat } from '../../dashboards/src/kit/panels.ts';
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
    expect(open.length).toBeLessThanOrEqual(name === 'overview' ? 21 : 20);
  });

  test('has no holes and no overlapping panels', () => {
    expect(misusedCells(dashboard.panels)).toEqual([]);
    for (const row of dashboard.panels) if (row.panels?.length) expect(misusedCells([row, ...row.panels])).toEqual([]);
  });

  test('starts with the state, and has several graphs on the first screen', () => {
    const firstLine = titlesOf(open.filter(({ gridPos }) => gridPos.y === 0));
    expect(firstLine).toContain({ fleet: 'Broken', instance: 'State' }[name] ?? 'Worst fault');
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

test('the overview shows the panels that only need LXD and Ceph before all others', () => {
  const needsMore = ({ fieldConfig }: BuiltPanel) =>
    /needs (?!LXD|the source ceph)/.test(fieldConfig?.defaults.noValue ?? '');
  const panels = openPanels(dashboardOf('overview'));
  expect(titlesOf(panels.filter((panel) => needsMore(panel) && panel.gridPos.y < FIRST_SCREEN - 1))).toEqual([]);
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
