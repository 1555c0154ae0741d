import { localTime } from './times.ts';

const banner = document.getElementById('disconnected') as HTMLElement;

/** The title begins with the state. */
const readShown = () => ({ atMs: Date.now(), title: document.title.split(' · ') });
let shown = readShown();

/** Call it after an update, which has restored the headline, the title and the icon. */
export function showConnection(): void {
  shown = readShown();
  banner.hidden = true;
}

/** @param status of the answer, if there was one */
export function showLoss(status: unknown): void {
  const isRefused = status === 401 || status === 403;
  const headline = isRefused ? 'rackwatch has refused the login' : 'No connection to rackwatch';
  const [state, ...names] = shown.title;
  const text = `${headline}. The last known state, from ${localTime('moment', shown.atMs)}, was: ${state}.`;
  if (banner.textContent !== text) banner.textContent = text;
  banner.hidden = false;
  document.title = [isRefused ? 'Login refused' : 'No connection', ...names].join(' · ');
  document.querySelector('link[rel=icon]')?.setAttribute('href', banner.dataset['icon'] ?? '');
  document.querySelector('.heading h1')?.replaceChildren(headline);
  const mark = document.querySelector('.heading > .mark');
  for (const [name, value] of Object.entries({
    class: 'state mark unknown',
    title: 'Unknown',
    'aria-label': 'Unknown',
  }))
    mark?.setAttribute(name, value);
}
