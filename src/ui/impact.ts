import type { App } from '../app.ts';
import { plural } from '../checks/finding.ts';
import { viewCluster } from '../model/cluster-view.ts';
import { escapeHtml } from './html.ts';

/** Marks the server selected with `?without=`. It uses CSS because all viewers share the diagram's HTML. */
export const selectedServerStyle = (server: string | undefined): string =>
  server === undefined || !/^[\w.-]+$/.test(server)
    ? ''
    : `[data-server="${server}"]{opacity:.45;outline:4px dashed var(--broken);outline-offset:2px}`;

/** Links to choose a server, and the result of `rackwatch preflight` for the selected one. */
export function renderImpact(app: App, selected: string | undefined): string {
  const view = viewCluster(app.facts());
  const names = (view.members ?? []).map(({ name }) => name);
  if (names.length === 0) return '';
  const links = names.map((name) =>
    name === selected
      ? `<b>${escapeHtml(name)}</b>`
      : `<a href="/?without=${encodeURIComponent(name)}">${escapeHtml(name)}</a>`,
  );
  const nav = `<nav class="kiosk-hidden" aria-label="Impact of losing a server">Impact of losing ${links.join(' · ')}${selected === undefined ? '' : ' · <a href="/">none</a>'}</nav>`;
  return selected !== undefined && names.includes(selected) ? `${nav}${renderPreflight(app, selected)}` : nav;
}

const headlines = { yes: 'can be rebooted', no: 'cannot be rebooted now', unknown: 'may not be ready for a reboot' };
const marks = { yes: '✓', no: '✗', unknown: '?' };
const cssClasses = { yes: 'ok', no: 'broken', unknown: 'unknown' };

function renderPreflight(app: App, member: string): string {
  const { answer, moves, reasons, stops } = app.preflight(member);
  const items = reasons.map(({ isUnknown, text, when }) => {
    const [cssClass, mark] = isUnknown ? ['unknown', '?'] : ['broken', '✗'];
    return `<li class="${cssClass}">${mark} ${when === 'now' ? 'Already' : 'During the reboot'}: ${escapeHtml(text)}</li>`;
  });
  const plan = `${plural(moves.length, 'instance')} can move, ${stops.length} would stop until it is back.`;
  return `<section class="panel"><h2>Without ${escapeHtml(member)}</h2><p class="${cssClasses[answer]}">${marks[answer]} ${escapeHtml(member)} ${headlines[answer]}.</p><ul>${items.join('')}<li>${plan}</li></ul></section>`;
}
