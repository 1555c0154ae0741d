import { parseClock } from '../usage/format.ts';
import { refresh } from './live.ts';

/** Calls `run` when the user has stopped typing. */
export function afterPause(run: () => Promise<void>): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  return () => {
    clearTimeout(timer);
    timer = setTimeout(run, 120);
  };
}

export function applyFiltersWhileTyping(): void {
  const refreshSoon = afterPause(refresh);
  document.addEventListener('input', ({ target }) => {
    const form = (target as Element).closest<HTMLFormElement>('form[data-filter]');
    if (!form) return;
    const url = new URL(location.href);
    const fields = [...form.querySelectorAll<HTMLInputElement>('[name]')].filter(({ value }) => value !== '');
    url.search = String(new URLSearchParams(fields.map(({ name, value }) => [name, value])));
    history.replaceState(null, '', url);
    refreshSoon();
  });
}

/** The controls of the demo do not leave the page. */
export function sendFormsInPlace(): void {
  document.addEventListener('submit', async (event) => {
    const form = event.target as HTMLFormElement;
    if (!form.matches('[data-in-place]')) return;
    event.preventDefault();
    const action = event.submitter?.getAttribute('formaction') ?? form.action;
    closeMenu(form.closest('details'));
    await fetch(action, { method: 'POST', redirect: 'manual' }).catch(() => undefined);
    await refresh();
  });
}

/** "Until the morning" means that of the viewer. Many servers have their clock in UTC. */
export function sendTimesWithZone(): void {
  const convert = (event: Event) => {
    const { formData } = event as FormDataEvent;
    const untilMs = parseClock(String(formData.get('until')), Date.now());
    if (untilMs) formData.set('until', new Date(untilMs).toISOString());
  };
  document.addEventListener('formdata', convert, { capture: true });
}

function closeMenu(menu: Element | null): void {
  if (menu?.contains(document.activeElement)) menu.querySelector('summary')?.focus();
  menu?.removeAttribute('open');
}

/** Escape and a click elsewhere close a menu. */
export function manageMenus(): void {
  const openMenus = () => [...document.querySelectorAll('.menu[open]')];
  document.addEventListener('click', ({ target }) => {
    for (const menu of openMenus()) if (!menu.contains(target as Node)) closeMenu(menu);
  });
  document.addEventListener('keydown', ({ key }) => {
    if (key === 'Escape') for (const menu of openMenus()) closeMenu(menu);
  });
}
