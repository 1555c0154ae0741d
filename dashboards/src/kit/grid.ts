import type { Panel, RowPanel } from '@grafana/grafana-foundation-sdk/dashboard';
import type { PanelDefinition } from './definition.ts';
import type { Row } from './layout.ts';
import { type DashboardName, type Link, linkOfSeries, linkTo, linkToPanel } from './links.ts';

export interface Grid {
  readonly name: DashboardName;
  readonly rows: readonly Row[];
  /** Names of the variables that the user can change. */
  readonly variables: readonly string[];
}

/** Positions the panels and adds their links. In Grafana's format, only a collapsed row contains its panels. */
export function panelsOf(grid: Grid): (Panel | RowPanel)[] {
  const result: (Panel | RowPanel)[] = [];
  let y = 0;
  for (const [index, { isCollapsed = false, lines, title }] of grid.rows.entries()) {
    const gridPos = { x: 0, y, w: 24, h: 1 };
    if (title !== undefined) y++;
    const panels = lines.flatMap(({ cells, height }) => {
      y += height;
      return cells.map(({ panel, width, x }) => ({
        ...withLinks(panel.build(width), detailsOf(panel, grid)),
        id: panel.id,
        gridPos: { x, y: y - height, w: width, h: height },
      }));
    });
    if (title !== undefined)
      result.push({
        type: 'row',
        id: index + 1,
        title,
        gridPos,
        collapsed: isCollapsed,
        panels: isCollapsed ? panels : [],
      });
    if (isCollapsed) y = gridPos.y + 1;
    else result.push(...panels);
  }
  return result;
}

/** @throws if the dashboard lacks the panel with the details */
function detailsOf({ details, next, title }: PanelDefinition, { name, rows, variables }: Grid): Link | undefined {
  // A shared panel must not link to the dashboard that it is on.
  if (next !== undefined && next !== name) return linkTo(next);
  if (details === undefined) return undefined;
  const cells = rows.flatMap(({ lines }) => lines.flatMap((line) => line.cells));
  const target = cells.find(({ panel }) => panel.title === details)?.panel;
  if (!target) throw new Error(`${name}: "${title}" links to the missing panel "${details}"`);
  return linkToPanel(name, target, variables);
}

/** A click on a tile opens its details. Other panels have that link in their header, and their series link by name. */
function withLinks(panel: Panel, details: Link | undefined): Panel {
  const isTile = panel.type === 'stat';
  const { defaults, overrides = [] } = panel.fieldConfig ?? {};
  const valueLink = isTile ? details : linkOfSeries(panel);
  return {
    ...panel,
    ...(details && !isTile ? { links: [details] } : {}),
    fieldConfig: { defaults: { ...defaults, ...(valueLink ? { links: [valueLink] } : {}) }, overrides },
  } as Panel;
}
