import { escapeHtml } from './html.ts';
import { allItems, type Card, type Item, type Rack } from './item.ts';
import { drawServerPicture } from './server-picture.ts';
import { chipLayout, drawRows, MARGIN, marks, round, WIDTH } from './svg.ts';

export const renderRack = (rack: Rack): string =>
  `<div class="rack" role="group" aria-label="The rack">${rack.servers
    .map((server) => `<div data-server="${escapeHtml(server.name)}">${drawServerPicture(server)}</div>`)
    .join('')}${rack.cards.map(drawCard).join('')}</div>${renderAsText(rack)}`;

function drawCard({ rows, state, title, status }: Card): string {
  const { bottom, svg } = drawRows(
    rows.map((row) => ({ ...row, ...chipLayout })),
    36,
  );
  const height = round(bottom);
  const headline = `${marks[state]} ${title}`.trim();
  return `<div><svg viewBox="0 0 ${WIDTH + MARGIN} ${height}" class="server ${state}" role="group" aria-label="${escapeHtml(title)}"><rect class="case" x="1" y="1" width="${WIDTH + MARGIN - 2}" height="${round(height - 2)}" rx="6"/><text class="server-name" x="${MARGIN}" y="24">${escapeHtml(headline)}</text><text class="server-info" x="${WIDTH}" y="24" text-anchor="end">${escapeHtml(status)}</text>${svg}</svg></div>`;
}

function renderAsText(rack: Rack): string {
  const problemItems = allItems(rack).filter(({ state }) => state !== 'ok');
  const serverLines = rack.servers.map(
    ({ details, name, items, status }) =>
      `<li>${escapeHtml(name)}: ${escapeHtml(status)}. ${details.map(([label, value]) => `${label} ${escapeHtml(value)}`).join(', ')}. ${countByKind(items)}.</li>`,
  );
  const problemLines = problemItems.map(({ name, status }) => `<li>${escapeHtml(name)}: ${escapeHtml(status)}</li>`);
  return `<details class="kiosk-hidden"><summary>The picture as text</summary><ul>${serverLines.join('')}</ul>
<p>${problemItems.length === 0 ? 'All items are ok.' : `Items that are not ok: ${problemItems.length}`}</p><ul>${problemLines.join('')}</ul></details>`;
}

function countByKind(items: readonly Item[]): string {
  const counts = new Map<string, number>();
  for (const { kind } of items) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  return [...counts].map(([kind, count]) => `${kind} ${count}`).join(', ');
}
