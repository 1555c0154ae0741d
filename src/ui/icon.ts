import type { Look } from '../verdict/incidents/states/looks.ts';

const shapes: Readonly<Partial<Record<Look, readonly [color: string, path: string]>>> = {
  ok: ['#18794e', 'm4.5 8.4 2.4 2.4 4.6-5.2'],
  degraded: ['#d98200', 'M8 4v4.5m0 3.2v.1'],
  broken: ['#d92d33', 'm5.2 5.2 5.6 5.6m0-5.6-5.6 5.6'],
  maintenance: ['#0b68cb', 'm4.7 11.3 3-3M9.5 4.4a2.1 2.1 0 1 0 2.1 2.1'],
  accepted: ['#6b7482', 'm4.7 11.3 6.6-6.6'],
  unknown: ['#6b7482', 'M6 6a2 2 0 1 1 3 1.8Q8 8.3 8 9m0 2.9v.1'],
};

/** The icons of the tab by file name, one for each state of the cluster. */
export const icons: ReadonlyMap<string, string> = new Map(
  Object.entries(shapes).map(([look, [color, path]]) => [
    `${look}.svg`,
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 16"><circle cx="8" cy="8" r="8" fill="${color}"/><path d="${path}" fill="none" stroke="#fff" stroke-width="1.8" stroke-linecap="round" stroke-linejoin="round"/></svg>`,
  ]),
);
