import { formatTime, formatValue } from '../usage/format.ts';
import type { Unit } from '../usage/measures.ts';
import { localTime } from './times.ts';

/** Shows the values of one step in the legend of a graph. Returns a function that undoes this. */
function point(chart: SVGSVGElement, clientX: number): () => void {
  const legend = [...(chart.parentElement?.querySelectorAll<HTMLElement>('[data-values]') ?? [])];
  const time = chart.parentElement?.querySelector('.pointed');
  const pointer = chart.querySelector('.pointer');
  const series = legend.map(({ dataset }) => dataset['values']?.split(',') ?? []);
  const { left, width } = chart.getBoundingClientRect();
  const last = (series[0]?.length ?? 1) - 1;
  const index = Math.max(0, Math.min(last, Math.round((last * (clientX - left)) / width)));
  const { from, step, unit } = chart.dataset;
  const earlier = legend.map((element) => [...element.childNodes]);
  for (const [line, element] of legend.entries()) {
    const value = series[line]?.[index];
    element.replaceChildren(value ? formatValue(unit as Unit, Number(value)) : 'no data');
  }
  const atMs = Number(from) + index * Number(step);
  time?.replaceChildren(Number(step) < 86_400_000 ? localTime('moment', atMs) : formatTime('date', atMs, atMs));
  for (const name of ['x1', 'x2']) pointer?.setAttribute(name, `${(100 * index) / last}%`);
  return () => {
    for (const [line, element] of legend.entries()) element.replaceChildren(...(earlier[line] ?? []));
    time?.replaceChildren();
    pointer?.removeAttribute('x1');
  };
}

export function followPointer(): void {
  let undo: (() => void) | undefined;
  let repeat: (() => void) | undefined;
  document.addEventListener('pointermove', ({ clientX, target }) => {
    const chart = (target as Element).closest<SVGSVGElement>('.chart[data-unit]');
    undo?.();
    repeat = () => {
      undo = chart ? point(chart, clientX) : undefined;
    };
    repeat();
  });
  // An update has replaced the legend.
  document.addEventListener('updated', () => repeat?.());
}
