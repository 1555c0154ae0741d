import { escapeHtml } from '../html.ts';
import { type Item, type ItemKind, percent, type Server } from './item.ts';
import { chips, drawRows, itemLink, LEFT, type Look, marks, round, WIDTH } from './svg.ts';

interface Group extends Look {
  readonly title: string;
  readonly kinds: readonly ItemKind[];
}

const groups: readonly Group[] = [
  { title: 'power and fans', kinds: ['supply', 'fan'], ...chips },
  { title: 'unhealthy components', kinds: ['component'], ...chips },
  { title: 'OSDs', kinds: ['osd'], gap: 5, sizeOf: () => ({ width: 30, height: 40 }), draw: drawOsd },
  {
    title: 'cluster services',
    kinds: ['monitor', 'manager', 'mds', 'voter', 'northbound', 'southbound'],
    ...chips,
  },
  { title: 'links', kinds: ['link', 'tunnel'], ...chips },
  { title: 'gateways', kinds: ['gateway'], ...chips },
  { title: 'instances', kinds: ['instance'], gap: 3, sizeOf: () => ({ width: 14, height: 14 }), draw: drawInstance },
];

export function drawServerPicture(server: Server): string {
  const rows = groups.map((group) => ({
    ...group,
    items: server.items.filter(({ kind }) => group.kinds.includes(kind)),
  }));
  const { bottom: y, text: body } = drawRows(rows, 64);
  return `<svg viewBox="0 0 ${WIDTH + LEFT} ${round(y)}" class="server ${server.state}" role="group" aria-label="${escapeHtml(`server ${server.name}: ${server.status}`)}">
<rect class="case" x="1" y="1" width="${WIDTH + LEFT - 2}" height="${round(y - 2)}" rx="6"/>${drawHead(server)}${body}</svg>`;
}

function drawHead({ airCelsius, loadPerCpu, memoryRatio, name, powered, state, status }: Server): string {
  const power = powered === undefined ? 'power ?' : powered ? 'power on' : 'power off';
  const memory = memoryRatio === undefined ? 'memory ?' : `memory ${percent(memoryRatio)}`;
  const load = loadPerCpu === undefined ? 'load ?' : `load ${loadPerCpu}`;
  const air = airCelsius === undefined ? '' : `, ${airCelsius} °C`;
  const full = memoryRatio === undefined ? 0 : Math.min(1, memoryRatio) * 120;
  return `<a href="?part=${encodeURIComponent(`server.${name}`)}" class="head ${state}" aria-label="${escapeHtml(`${name}: ${status}`)}"><text class="n" x="${LEFT}" y="24">${marks[state]}${marks[state] === '' ? '' : ' '}${escapeHtml(name)}</text></a>
<text class="w" x="${WIDTH}" y="24" text-anchor="end">${power}</text><text class="w" x="${LEFT}" y="41">${escapeHtml(shorten(status))}</text>
<rect class="track" x="${LEFT}" y="50" width="120" height="7" rx="2"/><rect class="full" x="${LEFT}" y="50" width="${round(full)}" height="7" rx="2"/><text class="w" x="138" y="57">${memory}</text><text class="w" x="${WIDTH}" y="57" text-anchor="end">${load}${air}</text>`;
}

const shorten = (text: string): string => (text.length > 52 ? `${text.slice(0, 51)}…` : text);

/** A box filled to the used space of the OSD, crossed out if it is broken. */
function drawOsd(item: Item, x: number, y: number): string {
  const { fill = 0, label, state } = item;
  const height = round(Math.min(1, fill) * 38);
  const cross = state === 'broken' ? `<path class="x" d="M${x} ${y}l30 40m0-40l-30 40"/>` : '';
  return itemLink(
    item,
    `<rect x="${x}" y="${y}" width="30" height="40" rx="2"/><rect class="full" x="${x + 1}" y="${round(y + 39 - height)}" width="28" height="${height}"/>${cross}<text x="${x + 15}" y="${y + 24}" text-anchor="middle">${marks[state]}${escapeHtml(label)}</text>`,
  );
}

function drawInstance(item: Item, x: number, y: number): string {
  const { label, state } = item;
  const mark = marks[state] === '' ? label : marks[state];
  const text = mark === '' ? '' : `<text x="${x + 7}" y="${y + 11}" text-anchor="middle">${mark}</text>`;
  return itemLink(item, `<rect x="${x}" y="${y}" width="14" height="14" rx="2"/>${text}`);
}
