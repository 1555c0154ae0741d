import type { Subject } from '../archive/uptime.ts';
import { keyOfSubject } from '../archive/uptime.ts';
import { groupBy } from '../engine/list-at.ts';
import type { Interval } from './intervals.ts';

/** The worst first. */
export const losses = ['down', 'planned', 'unknown'] as const;

/** Instances or probes that an incident has affected in the same way. */
export interface Affected {
  readonly kind: Subject['kind'];
  readonly names: readonly string[];
  /** Their worst condition, when it began, and how long it lasted in all. */
  readonly condition: (typeof losses)[number];
  readonly fromMs: number;
  readonly durationMs: number;
}

/** Adds an interval to what an incident has affected so far. The result has the worst first. */
export function addAffected(
  earlier: readonly Affected[],
  { fromMs, observations, toMs }: Interval,
): readonly Affected[] {
  const all = new Map<string, Subject & Omit<Affected, 'names'>>();
  for (const { names, ...loss } of earlier)
    for (const name of names) all.set(keyOfSubject({ kind: loss.kind, name }), { name, ...loss });
  for (const { condition, earlierMs = 0, kind, name } of observations) {
    if (condition === 'up' || condition === 'stopped') continue;
    const [key, durationMs] = [keyOfSubject({ kind, name }), earlierMs + toMs - fromMs];
    const known = all.get(key);
    if (known?.condition === condition) all.set(key, { ...known, durationMs: known.durationMs + durationMs });
    else if (!known || losses.indexOf(condition) < losses.indexOf(known.condition))
      all.set(key, { kind, name, condition, fromMs: toMs - earlierMs, durationMs });
  }
  return [...groupBy(all.values(), (one) => [one.kind, one.condition, one.fromMs, one.durationMs].join()).values()]
    .map((group) => {
      const { name: _, ...loss } = group[0] as (typeof group)[number];
      return { ...loss, names: group.map(({ name }) => name) };
    })
    .sort((a, b) => losses.indexOf(a.condition) - losses.indexOf(b.condition));
}

export const lossOf = (affected: readonly Affected[] | undefined, { kind, name }: Subject): Affected | undefined =>
  affected?.find((one) => one.kind === kind && one.names.includes(name));
