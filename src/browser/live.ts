import type { Idiomorph as Library } from 'idiomorph';
import { localizeTimes, localTime } from './times.ts';

/** A script of its own defines it, because browsers cannot import a package by its name. */
declare const Idiomorph: typeof Library;

/** Keeps the title of a hidden tab current. Together, they detect a connection that hangs within half a minute. */
const POLL_MS = 16_000;
const TIMEOUT_MS = 12_000;
const RETRY_MS = 5000;

const banner = document.getElementById('disconnected') as HTMLElement;

/** The title begins with the state. */
const readShown = () => ({ atMs: Date.now(), title: document.title.split(' · ') });
let shown = readShown();

/** Call it after an update, which has restored the headline, the title and the icon. */
function showConnection(): void {
  shown = readShown();
  banner.hidden = true;
}

/** @param status of the answer, if there was one */
function showLoss(status: unknown): void {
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

/** The address of a path of rackwatch, which may be below a reverse proxy. */
export const urlOf = (path: string): URL => new URL(`${document.body.dataset['root']}${path}`, location.href);

/** @throws unless the response is a page of rackwatch */
export async function fetchPage(url: URL | string): Promise<Document> {
  // `fetch` refuses an address with a password, with which a wall display may have been opened.
  const address = Object.assign(new URL(url), { username: '', password: '' });
  const response = await fetch(address, { signal: AbortSignal.timeout(TIMEOUT_MS) });
  const page = new DOMParser().parseFromString(await response.text(), 'text/html');
  if (!page.getElementById('live')) throw new Error('not a page', { cause: response.status });
  return page;
}

/** Keeps the focus, the text that the user is typing, and what the user has opened. */
function show(next: Document): void {
  localizeTimes(next);
  document.title = next.title;
  const [icon, nextIcon] = [document, next].map((page) => page.querySelector('link[rel=icon]'));
  const href = nextIcon?.getAttribute('href');
  if (href && href !== icon?.getAttribute('href')) icon?.setAttribute('href', href);
  for (const part of next.querySelectorAll('[data-live]')) {
    const current = document.getElementById(part.id);
    if (!current) continue;
    void Idiomorph.morph(current, part, {
      ignoreActiveValue: true,
      callbacks: {
        beforeAttributeUpdated: (name) => name !== 'open',
        beforeNodeMorphed: (node) => !(node instanceof Element && node.matches('.menu[open], select:focus')),
      },
    });
  }
  document.dispatchEvent(new Event('updated'));
}

const pollDelay = (page: Document | undefined): number =>
  page && !page.querySelector('[data-incomplete]') ? POLL_MS : RETRY_MS;

let latestRequest = 0;
let poll: ReturnType<typeof setTimeout> | undefined;

export async function refresh(): Promise<void> {
  const request = ++latestRequest;
  const answer = await fetchPage(location.href).catch((error: Error) => error);
  if (request !== latestRequest) return;
  const next = answer instanceof Document ? answer : undefined;
  clearTimeout(poll);
  poll = setTimeout(refresh, pollDelay(next));
  if (!next) return showLoss((answer as Error).cause);
  show(next);
  showConnection();
}

/** Only visible tabs listen for results, because a browser allows six connections to one server. */
export function keepCurrent(): void {
  let results: EventSource | undefined;
  const listen = () => {
    results?.close();
    if (document.hidden) return;
    results = new EventSource(urlOf('live?results'));
    results.onmessage = refresh;
    results.onerror = refresh;
  };
  document.addEventListener('visibilitychange', listen);
  // A browser does not reconnect after an error of a proxy.
  document.addEventListener('updated', () => {
    if (results?.readyState === EventSource.CLOSED && !document.hidden) setTimeout(listen, RETRY_MS);
    if (results?.readyState === EventSource.CLOSED) results = undefined;
  });
  poll = setTimeout(refresh, pollDelay(document));
  listen();
}
