import { formatDuration, formatTime, type TimeStyle } from '../usage/format.ts';

export const localTime = (style: TimeStyle, atMs: number): string =>
  formatTime(style, atMs, Date.now(), (ms) => new Date(ms).getTimezoneOffset());

/** Replaces the times in UTC by those of the viewer's zone, and notes when each age was current. */
export function localizeTimes(root: ParentNode): void {
  for (const element of root.querySelectorAll<HTMLElement>('[data-time]')) {
    const { prefix = '', style, time } = element.dataset;
    element.textContent = prefix + localTime(style as TimeStyle, Number(time));
  }
  // The clocks of the browser and of rackwatch may differ, so ages come from rackwatch.
  for (const { dataset } of root.querySelectorAll<HTMLElement>('[data-age]'))
    dataset['since'] = String(Date.now() - Number(dataset['age']));
}

export function keepAgesCurrent(): void {
  setInterval(() => {
    for (const element of document.querySelectorAll<HTMLElement>('[data-since]'))
      element.textContent = formatDuration(Date.now() - Number(element.dataset['since']));
  }, 1000);
}
