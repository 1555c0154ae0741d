import type { Period } from '../../archive/calendar.ts';
import { keyOfSubject, type Subject } from '../../archive/uptime.ts';
import type { Interval, Observed } from './intervals.ts';

/** The worst first. */
export const losses = ['down', 'planned', 'unknown'] as const;

/** One loss of instances or probes, which they have had together. */
export interface Affected extends Period {
  readonly kind: Subject['kind'];
  readonly names: readonly string[];
  /** Their worst condition, and the monitored time in it. */
  readonly condition: (typeof losses)[number];
  readonly durationMs: number;
  /** They were not back at the last update of the incident. */
  readonly lasts?: true | undefined;
}

type Loss = Subject & Omit<Affected, 'names'>;

/** Further losses of a subject in one incident extend its last one. */
const MAX_LOSSES = 10;

const rankOf = ({ condition }: Pick<Loss, 'condition'>): number => losses.indexOf(condition);

/** @param own the losses of one subject, oldest first. Only those with its worst condition are kept. */
function addLoss(ofSubject: readonly Loss[], loss: Loss): readonly Loss[] {
  const last = ofSubject.at(-1);
  if (!last || rankOf(loss) < rankOf(last)) return [loss];
  if (rankOf(loss) > rankOf(last)) return ofSubject;
  if (!last.lasts && ofSubject.length < MAX_LOSSES) return [...ofSubject, loss];
  return ofSubject.with(-1, { ...loss, fromMs: last.fromMs, durationMs: last.durationMs + loss.durationMs });
}

const toLosses = (affected: readonly Affected[]): readonly Loss[] =>
  affected.flatMap(({ names, ...loss }) => names.map((name) => ({ name, ...loss })));

/**
 * Adds an interval to what an incident has affected so far. The result has the worst first.
 * @param held the observations that the incident has explained at the start of the interval
 * @param own those that it explains at the end
 */
export function addAffected(
  earlier: readonly Affected[],
  { fromMs, observations, toMs }: Interval,
  held: readonly Observed[],
  ofSubject: readonly Observed[],
): readonly Affected[] {
  if (!earlier.some(({ lasts }) => lasts) && ofSubject.length === 0) return earlier;
  const all: Map<string, readonly Loss[]> = Map.groupBy(toLosses(earlier), keyOfSubject);
  const add = ({ condition, kind, name }: Observed, durationMs: number) => {
    if (condition === 'up' || condition === 'stopped') return;
    const loss: Loss = { kind, name, condition, fromMs: toMs - durationMs, toMs, durationMs, lasts: true };
    all.set(keyOfSubject(loss), addLoss(all.get(keyOfSubject(loss)) ?? [], loss));
  };
  if (toMs > fromMs) for (const entry of held) add(entry, toMs - fromMs);
  for (const entry of ofSubject) add(entry, entry.earlierMs ?? 0);
  const back = observations.filter(({ condition }) => condition === 'up' || condition === 'stopped');
  for (const key of back.map(keyOfSubject)) all.set(key, all.get(key)?.map(({ lasts: _, ...loss }) => loss) ?? []);
  return toGroups([...all.values()].flat());
}

/** For two incidents that turn out to be one. A subject of both keeps the losses that are worse, or have begun first. */
export function joinAffected(a: readonly Affected[] = [], b: readonly Affected[] = []): readonly Affected[] {
  const all = Map.groupBy(toLosses(a), keyOfSubject);
  for (const [key, ofSubject] of Map.groupBy(toLosses(b), keyOfSubject)) {
    const first = ofSubject[0] as Loss;
    const other = all.get(key)?.[0];
    if (!other || (rankOf(first) - rankOf(other) || first.fromMs - other.fromMs) < 0) all.set(key, ofSubject);
  }
  return toGroups([...all.values()].flat());
}

const toGroups = (all: readonly Loss[]): readonly Affected[] =>
  [
    ...Map.groupBy(all, (entry) =>
      [entry.kind, entry.condition, entry.fromMs, entry.toMs, entry.durationMs, entry.lasts].join(),
    ).values(),
  ]
    .map((group) => {
      const { name: _, ...loss } = group[0] as Loss;
      return { ...loss, names: group.map(({ name }) => name) };
    })
    .sort((a, b) => rankOf(a) - rankOf(b) || a.fromMs - b.fromMs);

export const lossesOf = (affected: readonly Affected[] | undefined, { kind, name }: Subject): readonly Affected[] =>
  affected?.filter((entry) => entry.kind === kind && entry.names.includes(name)) ?? [];
