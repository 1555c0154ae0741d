import { escapeHtml } from './html.ts';
import { formatPercent, type Item, type ItemKind, type Server } from './item.ts';
import { chipLayout, drawRows, type ItemLayout, itemLink, MARGIN, marks, round, WIDTH } from './svg.ts';

interface RowDefinition extends ItemLayout {
  readonly title: string;
  readonly kinds: readonly ItemKind[];
}

const rowDefinitions: readonly RowDefinition[] = [
  { title: 'power and fans', kinds: ['supply', 'fan'], ...chipLayout },
  { title: 'unhealthy components', kinds: ['component'], ...chipLayout },
  { title: 'OSDs', kinds: ['osd'], gap: 5, sizeOf: () => ({ width: 30, height: 40 }), draw: drawOsd },
  {
    title: 'cluster services',
    kinds: ['monitor', 'manager', 'mds', 'voter', 'northbound', 'southbound'],
    ...chipLayout,
  },
  { title: 'links', kinds: ['link', 'tunnel'], ...chipLayout },
  { title: 'gateways', kinds: ['gateway'], ...chipLayout },
  { title: 'instances', kinds: ['instance'], gap: 3, sizeOf: () => ({ width: 14, height: 14 }), draw: drawInstance },
];

export function drawServerPicture(server: Server): string {
  const rows = rowDefinitions.map((row) => ({
    ...row,
    items: server.items.filter(({ kind }) => row.kinds.includes(kind)),
  }));
  const { bottom, svg } = drawRows(rows, 64);
  return `<svg viewBox="0 0 ${WIDTH + MARGIN} ${round(bottom)}" class="server ${server.state}" role="group" aria-label="${escapeHtml(`server ${server.name}: ${server.status}`)}">
<rect class="case" x="1" y="1" width="${WIDTH + MARGIN - 2}" height="${round(bottom - 2)}" rx="6"/>${drawHeader(server)}${svg}</svg>`;
}

function drawHeader({ airCelsius, loadPerCpu, memoryRatio, name, powered, state, status }: Server): string {
  const power = powered === undefined ? 'power ?' : powered ? 'power on' : 'power off';
  const memory = memoryRatio === undefined ? 'memory ?' : `memory ${formatPercent(memoryRatio)}`;
  const load = loadPerCpu === undefined ? 'load ?' : `load ${loadPerCpu}`;
  const temperatureSuffix = airCelsius === undefined ? '' : `, ${airCelsius} °C`;
  const usedWidth = memoryRatio === undefined ? 0 : Math.min(1, memoryRatio) * 120;
  return `<a href="?part=${encodeURIComponent(`server.${name}`)}" class="server-link ${state}" aria-label="${escapeHtml(`${name}: ${status}`)}"><text class="server-name" x="${MARGIN}" y="24">${marks[state]}${marks[state] === '' ? '' : ' '}${escapeHtml(name)}</text></a>
<text class="server-info" x="${WIDTH}" y="24" text-anchor="end">${power}</text><text class="server-info" x="${MARGIN}" y="41">${escapeHtml(shorten(status))}</text>
<rect class="capacity" x="${MARGIN}" y="50" width="120" height="7" rx="2"/><rect class="used" x="${MARGIN}" y="50" width="${round(usedWidth)}" height="7" rx="2"/><text class="server-info" x="138" y="57">${memory}</text><text class="server-info" x="${WIDTH}" y="57" text-anchor="end">${load}${temperatureSuffix}</text>`;
}

const shorten = (text: string): string => (text.length > 52 ? `${text.slice(0, 51)}…` : text);

/** Draws an OSD as a box whose fill level shows the used space. A broken OSD is crossed out. */
function drawOsd(item: Item, x: number, y: number): string {
  const { usedRatio = 0, label, state } = item;
  const height = round(Math.min(1, usedRatio) * 38);
  const cross = state === 'broken' ? `<path class="cross" d="M${x} ${y}l30 40m0-40l-30 40"/>` : '';
  return itemLink(
    item,
    `<rect x="${x}" y="${y}" width="30" height="40" rx="2"/><rect class="used" x="${x + 1}" y="${round(y + 39 - height)}" width="28" height="${height}"/>${cross}<text x="${x + 15}" y="${y + 24}" text-anchor="middle">${marks[state]}${escapeHtml(label)}</text>`,
  );
}

function drawInstance(item: Item, x: number, y: number): string {
  const { label, state } = item;
  const mark = marks[state] === '' ? label : marks[state];
  const text = mark === '' ? '' : `<text x="${x + 7}" y="${y + 11}" text-anchor="middle">${mark}</text>`;
  return itemLink(item, `<rect x="${x}" y="${y}" width="14" height="14" rx="2"/>${text}`);
}
