import type { App } from '../../app.ts';
import { plural } from '../../checks/finding.ts';
import { viewCluster } from '../../insights/cluster-view.ts';
import { escapeHtml } from '../html.ts';

/** CSS that marks the server selected with `?without=`. The HTML of the picture is the same for all viewers. */
export const selectedServerStyle = (server: string | undefined): string =>
  server === undefined || !/^[\w.-]+$/.test(server)
    ? ''
    : `[data-server="${server}"]{opacity:.45;outline:4px dashed var(--broken);outline-offset:2px}`;

/** Links to choose a server, and the result of `rackwatch preflight` for the selected one. */
export function renderImpact(app: App, without: string | undefined): string {
  const view = viewCluster(app.facts());
  const names = (view.members ?? []).map(({ name }) => name);
  if (names.length === 0) return '';
  const choices = names.map((name) =>
    name === without
      ? `<b>${escapeHtml(name)}</b>`
      : `<a href="/?without=${encodeURIComponent(name)}">${escapeHtml(name)}</a>`,
  );
  const choice = `<nav class="kiosk-hidden" aria-label="Impact of losing a server">Impact of losing ${choices.join(' · ')}${without === undefined ? '' : ' · <a href="/">none</a>'}</nav>`;
  return without !== undefined && names.includes(without) ? `${choice}${renderLoss(app, without)}` : choice;
}

const headlines = { yes: 'can be rebooted', no: 'cannot be rebooted now', unknown: 'may not be ready for a reboot' };
const marks = { yes: '✓', no: '✗', unknown: '?' };
const states = { yes: 'ok', no: 'broken', unknown: 'unknown' };

function renderLoss(app: App, member: string): string {
  const { answer, moves, reasons, stops } = app.preflight(member);
  const items = reasons.map(({ isUnknown, text, when }) => {
    const [state, mark] = isUnknown ? ['unknown', '?'] : ['broken', '✗'];
    return `<li class="${state}">${mark} ${when === 'now' ? 'Already' : 'During the reboot'}: ${escapeHtml(text)}</li>`;
  });
  const plan = `${plural(moves.length, 'instance')} can move, ${stops.length} would stop until it is back.`;
  return `<section class="panel"><h2>Without ${escapeHtml(member)}</h2><p class="${states[answer]}">${marks[answer]} ${escapeHtml(member)} ${headlines[answer]}.</p><ul>${items.join('')}<li>${plan}</li></ul></section>`;
}
