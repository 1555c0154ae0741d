import type { Config } from '../../config/schema.ts';

type Sources = Config['sources'];

const hasAny =
  (...names: readonly string[]) =>
  (sources: Sources): boolean =>
    names.some((name) => sources[name] !== undefined);

function hasLinks(sources: Sources): boolean {
  const { links = [] } = (sources['lxd'] ?? sources['incus'] ?? {}) as { readonly links?: readonly object[] };
  return links.length > 0 || hasAny('switch')(sources);
}

/** The rows that the shipped Overview has collapsed, by title, and whether the sources provide data for them. */
const optionalRows = {
  Ceph: hasAny('ceph'),
  OVN: hasAny('ovn'),
  BGP: hasAny('frr'),
  Hardware: hasAny('bmc', 'node'),
  Links: hasLinks,
  Services: hasAny('nsd', 'unbound', 'haproxy'),
} as const;

export type OptionalRow = keyof typeof optionalRows;

/** A panel or a row in Grafana's JSON. Only a collapsed row contains its panels; those of an open one follow it. */
export interface GridItem {
  readonly title?: string;
  readonly gridPos: { readonly y: number; readonly h: number };
  readonly collapsed?: boolean;
  readonly panels?: readonly GridItem[];
}

const moveDown = (item: GridItem, units: number): GridItem => ({
  ...item,
  gridPos: { ...item.gridPos, y: item.gridPos.y + units },
  ...(item.panels && { panels: item.panels.map((panel) => moveDown(panel, units)) }),
});

const bottomOf = ({ gridPos }: GridItem): number => gridPos.y + gridPos.h;

/** Opens the rows of the configured sources, and moves everything below them down. */
export function openOverviewRows(items: readonly GridItem[], sources: Sources): readonly GridItem[] {
  const titles = Object.entries(optionalRows).flatMap(([title, hasData]) => (hasData(sources) ? [title] : []));
  let addedHeight = 0;
  return items.flatMap((original) => {
    const item = moveDown(original, addedHeight);
    if (!item.collapsed || !titles.includes(item.title ?? '')) return [item];
    const { panels = [] } = item;
    addedHeight += Math.max(...panels.map(bottomOf)) - bottomOf(item);
    return [{ ...item, collapsed: false, panels: [] }, ...panels];
  });
}
