import { formatMinute, formatTime, formatValue } from '../usage/format.ts';
import type { Unit } from '../usage/measures.ts';
import { refresh } from './live.ts';
import { localTime } from './times.ts';

/** How far beside a peak a pointer still hits it. */
const FINGER_PX = 20;
const MOUSE_PX = 3;
/** A neighbour must be this many times as high to count as a peak. */
const PEAK_FACTOR = 1.1;

interface Position {
  readonly chart: SVGSVGElement;
  readonly step: number;
}

const chartOf = ({ target }: Event) => (target as Element).closest<SVGSVGElement>('.chart[data-unit]');
const legendOf = (chart: Element) => [...(chart.parentElement?.querySelectorAll<HTMLElement>('[data-values]') ?? [])];
const linesOf = (chart: Element) => legendOf(chart).map(({ dataset }) => dataset['values']?.split(',') ?? []);
const lastStepOf = (chart: Element) => (linesOf(chart)[0]?.length ?? 1) - 1;
const clamp = (chart: Element, step: number) => Math.max(0, Math.min(lastStepOf(chart), step));
const timeOf = ({ chart: { dataset }, step }: Position) => Number(dataset['from']) + step * Number(dataset['step']);

/** Shows the values of one step in the legend of a graph. Returns a function that undoes this. */
function show({ chart, step }: Position): () => void {
  const unit = chart.dataset['unit'] as Unit;
  const atMs = timeOf({ chart, step });
  const texts = [
    Number(chart.dataset['step']) < 86_400_000 ? localTime('moment', atMs) : formatTime('date', atMs, atMs),
    ...linesOf(chart).map((values) => (values[step] ? formatValue(unit, Number(values[step])) : 'no data')),
  ];
  const elements = [chart.parentElement?.querySelector('.pointed'), ...legendOf(chart)];
  const earlier = elements.map((element) => [...(element?.childNodes ?? [])]);
  for (const [index, element] of elements.entries()) element?.replaceChildren(texts[index] ?? '');
  const pointer = chart.querySelector('.pointer');
  for (const name of ['x1', 'x2']) pointer?.setAttribute(name, `${(100 * step) / lastStepOf(chart)}%`);
  return () => {
    for (const [index, element] of elements.entries()) element?.replaceChildren(...(earlier[index] ?? []));
    pointer?.removeAttribute('x1');
  };
}

let pointed: Position | undefined;
let undo: (() => void) | undefined;

function point(position: Position | undefined): void {
  undo?.();
  pointed = position;
  undo = position && show(position);
}

/** The step below the pointer, or a peak within its reach. */
function locate(event: MouseEvent, reachPx: number): Position | undefined {
  const chart = chartOf(event);
  if (!chart) return undefined;
  const lines = linesOf(chart);
  const { left, width } = chart.getBoundingClientRect();
  const stepAt = (x: number) => clamp(chart, Math.round((lastStepOf(chart) * (x - left)) / width));
  const heightAt = (step: number) => Math.max(...lines.map((values) => Number(values[step])));
  const exact = stepAt(event.clientX);
  const end = stepAt(event.clientX + reachPx);
  let peak = exact;
  for (let step = stepAt(event.clientX - reachPx); step <= end; step++)
    if (heightAt(step) > heightAt(peak)) peak = step;
  return { chart, step: heightAt(peak) > PEAK_FACTOR * heightAt(exact) ? peak : exact };
}

let needsScroll = false;

/** All times share one entry of the history, so that Back closes the list. */
function go(url: URL): void {
  const isChange = url.searchParams.has('at') && new URLSearchParams(location.search).has('at');
  history[isChange ? 'replaceState' : 'pushState'](null, '', url);
  // The next page has the chosen values in its legends.
  pointed = undefined;
  needsScroll = true;
  void refresh();
}

/** Only a graph with a link to its peak can list instances. */
function choose(position: Position): void {
  const link = position.chart.parentElement?.querySelector<HTMLAnchorElement>('.sets-time');
  if (!link) return;
  const url = new URL(link.href);
  url.searchParams.set('at', formatMinute(timeOf(position)));
  go(url);
}

function followLink(event: MouseEvent): void {
  const link = (event.target as Element).closest<HTMLAnchorElement>('.sets-time');
  if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  // The link that closes the list disappears with it.
  if (!link.hash) link.closest('#moment')?.previousElementSibling?.querySelector('svg')?.focus();
  go(new URL(link.href));
}

function followKey(event: KeyboardEvent): void {
  const chart = chartOf(event);
  if (!chart || event.altKey || event.ctrlKey || event.metaKey) return;
  const last = lastStepOf(chart);
  const from = pointed?.chart === chart ? pointed.step : Number(chart.dataset['chosen'] ?? last);
  const stride = event.shiftKey ? 10 : 1;
  const step = { ArrowLeft: from - stride, ArrowRight: from + stride, Home: 0, End: last, Enter: from }[event.key];
  if (step === undefined) return;
  event.preventDefault();
  const position = { chart, step: clamp(chart, step) };
  point(position);
  if (event.key === 'Enter') choose(position);
}

export function operateCharts(): void {
  let reachPx = MOUSE_PX;
  // Not every browser reports the kind of pointer with a click.
  document.addEventListener('pointerdown', ({ pointerType }) => {
    reachPx = pointerType === 'touch' ? FINGER_PX : MOUSE_PX;
  });
  document.addEventListener('pointermove', (event) => point(locate(event, MOUSE_PX)));
  document.addEventListener('pointercancel', () => point(undefined));
  document.addEventListener('focusout', ({ target }) => target === pointed?.chart && point(undefined));
  document.addEventListener('click', (event) => {
    point(locate(event, reachPx));
    if (pointed) choose(pointed);
    else followLink(event);
  });
  document.addEventListener('keydown', followKey);
  window.addEventListener('popstate', refresh);
  document.addEventListener('updated', () => {
    // The update has replaced the legend.
    undo = pointed && show(pointed);
    if (needsScroll) document.querySelector('#moment :is(table, .foot)')?.scrollIntoView({ block: 'nearest' });
    needsScroll = false;
  });
}
