import type { PanelDefinition } from './definition.ts';

const COLUMNS = 24;

/** A panel with its width in columns. Panels without one share the rest of their line equally. */
type Cell = PanelDefinition | readonly [panel: PanelDefinition, width: number];

/** Panels side by side. They fill the whole width, so the grid has no holes. */
export interface Line {
  readonly height: number;
  readonly cells: readonly { readonly panel: PanelDefinition; readonly x: number; readonly width: number }[];
}

export interface Row {
  /** The first row has no title, to leave more of the first screen to panels. */
  readonly title?: string;
  readonly isCollapsed?: boolean;
  readonly lines: readonly Line[];
}

/** @param height in units of 38 pixels @throws if the widths do not add up to 24 columns */
export function line(height: number, ...panels: readonly Cell[]): Line {
  const sized = panels.map((cell) => ('title' in cell ? ([cell, 0] as const) : cell));
  const rest = COLUMNS - sized.reduce((sum, [, width]) => sum + width, 0);
  const share = Math.floor(rest / sized.filter(([, width]) => width === 0).length);
  let end = 0;
  const cells = sized.map(([panel, width]) => {
    const x = end;
    end += width || share;
    return { panel, x, width: end - x };
  });
  if (end !== COLUMNS) throw new Error(`the line with "${sized[0]?.[0].title}" has ${end} of ${COLUMNS} columns`);
  return { height, cells };
}

export const top = (...lines: readonly Line[]): Row => ({ lines });

export const row = (title: string, ...lines: readonly Line[]): Row => ({ title, lines });

/** For panels that are normally empty, and for optional hardware. Grafana only queries them when the row is opened. */
export const collapsed = (title: string, ...lines: readonly Line[]): Row => ({ title, lines, isCollapsed: true });

/** Width of a panel's content in pixels, on a screen of 1440 pixels. */
export const pixelsOf = (columns: number): number => columns * 59 - 26;
