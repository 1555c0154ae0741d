import { afterPause } from './forms.ts';
import { fetchPage, urlOf } from './live.ts';

/** Shows the results of the search below its field. `/` focuses the field, and the arrow keys select a result. */
export function suggestWhileTyping(): void {
  const field = document.querySelector<HTMLInputElement>('#search');
  const list = document.getElementById('suggestions');
  if (!field || !list) return;
  field.addEventListener(
    'input',
    afterPause(() => suggest(field, list)),
  );
  document.addEventListener('keydown', (event) => {
    const target = event.target as HTMLElement;
    if (event.key === '/' && !target.matches('input, select')) {
      event.preventDefault();
      field.select();
      field.focus();
    }
    if (!target.closest('search')) return;
    if (event.key === 'Escape') {
      list.hidden = true;
      field.focus();
    }
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const stops: HTMLElement[] = [field, ...list.querySelectorAll('a')];
    stops[stops.indexOf(target) + step]?.focus();
  });
}

async function suggest(field: HTMLInputElement, list: HTMLElement): Promise<void> {
  const { value } = field;
  const url = urlOf(`search?${new URLSearchParams({ q: value })}`);
  const page = value.trim() === '' ? undefined : await fetchPage(url).catch(() => undefined);
  if (field.value !== value) return;
  const results = [...(page?.getElementById('results')?.children ?? [])];
  // The links are relative to the page of the search.
  for (const link of results.flatMap((result) => [...result.querySelectorAll('a')]))
    link.href = String(new URL(link.getAttribute('href') ?? '', url));
  list.replaceChildren(...results);
  list.hidden = results.length === 0;
}
