import type { FindingState, VerdictState } from '../checks/finding.ts';
import { escapeHtml } from './html.ts';
import type { Item, ItemRow } from './item.ts';

/** Symbols that distinguish the states without relying on colour. */
export const marks: Readonly<Record<VerdictState | FindingState, string>> = {
  ok: '',
  info: 'ℹ',
  degraded: '△',
  broken: '✗',
  unknown: '?',
};

/** Width of a server in SVG user units. */
export const WIDTH = 340;
export const MARGIN = 10;

export interface Box {
  readonly width: number;
  readonly height: number;
}

/** A link to the details of an item. */
export function itemLink({ id, name, state, status }: Item, content: string): string {
  const label = escapeHtml(`${name}: ${status}`);
  return `<a href="?part=${encodeURIComponent(id)}" class="item ${state}"><title>${label}</title>${content}</a>`;
}

const CHARACTER_WIDTH = 6.1;
const CHIP_HEIGHT = 17;

const chipText = ({ label, state }: Item): string => `${marks[state]}${marks[state] === '' ? '' : ' '}${label}`;

export const chipSize = (item: Item): Box => ({
  width: chipText(item).length * CHARACTER_WIDTH + 10,
  height: CHIP_HEIGHT,
});

export function drawChip(item: Item, x: number, y: number): string {
  const { width } = chipSize(item);
  return itemLink(
    item,
    `<rect x="${round(x)}" y="${y}" width="${round(width)}" height="${CHIP_HEIGHT}" rx="3"/><text x="${round(x + 5)}" y="${y + 12.5}">${escapeHtml(chipText(item))}</text>`,
  );
}

export const round = (value: number): number => Math.round(value * 10) / 10;

/** How the items of a row are drawn. */
export interface ItemLayout {
  readonly gap: number;
  sizeOf(item: Item): Box;
  draw(item: Item, x: number, y: number): string;
}

/** A chip is a small rounded box with the label of the item. */
export const chipLayout: ItemLayout = { gap: 4, sizeOf: chipSize, draw: drawChip };

interface Drawing {
  readonly svg: string;
  readonly bottom: number;
}

/** Draws rows with their titles. Empty rows are left out. */
export function drawRows(rows: readonly (ItemRow & ItemLayout)[], top: number): Drawing {
  let [svg, y] = ['', top];
  for (const { items, title, ...layout } of rows) {
    if (items.length === 0) continue;
    if (title !== '')
      svg += `<text class="row-title" x="${MARGIN}" y="${y + 9}">${titleWithCounts(title, items)}</text>`;
    const drawing = drawItems(items, layout, title === '' ? y : y + 14);
    svg += drawing.svg;
    y = drawing.bottom + 10;
  }
  return { svg, bottom: y };
}

/** Arranges items in lines that fit the width. */
function drawItems(items: readonly Item[], { draw, gap, sizeOf }: ItemLayout, top: number): Drawing {
  let [svg, x, y, lineHeight] = ['', MARGIN, top, 0];
  for (const item of items) {
    const { height, width } = sizeOf(item);
    if (x > MARGIN && x + width > WIDTH) {
      x = MARGIN;
      y += lineHeight + gap;
      lineHeight = 0;
    }
    svg += draw(item, x, y);
    x += width + gap;
    lineHeight = Math.max(lineHeight, height);
  }
  return { svg, bottom: y + lineHeight };
}

function titleWithCounts(title: string, items: readonly Item[]): string {
  const notOkCount = items.filter(({ state }) => state !== 'ok').length;
  return escapeHtml(notOkCount === 0 ? `${title} ${items.length}` : `${title} ${items.length}, not ok ${notOkCount}`);
}
