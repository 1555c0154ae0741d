import type { Period } from '../archive/calendar.ts';
import { keyOfSubject, type Subject } from '../archive/uptime.ts';
import { groupBy } from '../engine/list-at.ts';
import type { Interval } from './intervals.ts';

/** The worst first. */
export const losses = ['down', 'planned', 'unknown'] as const;

/** One loss of instances or probes, which they have had together. */
export interface Affected extends Period {
  readonly kind: Subject['kind'];
  readonly names: readonly string[];
  /** Their worst condition, and the monitored time in it. */
  readonly condition: (typeof losses)[number];
  readonly durationMs: number;
  /** They were not back at the last update of the incident, which may have ended by an acceptance. */
  readonly lasts?: true | undefined;
}

type Loss = Subject & Omit<Affected, 'names'>;
type Observed = Interval['observations'][number];

/** Further losses of a subject in one incident extend its last one. */
const MAX_LOSSES = 10;

const rankOf = ({ condition }: Pick<Loss, 'condition'>): number => losses.indexOf(condition);

/** @param own the losses of one subject, oldest first. Only those with its worst condition are kept. */
function addLoss(own: readonly Loss[], loss: Loss): readonly Loss[] {
  const last = own.at(-1);
  if (!last || rankOf(loss) < rankOf(last)) return [loss];
  if (rankOf(loss) > rankOf(last)) return own;
  if (!last.lasts && own.length < MAX_LOSSES) return [...own, loss];
  return own.with(-1, { ...loss, fromMs: last.fromMs, durationMs: last.durationMs + loss.durationMs });
}

/**
 * Adds an interval to what an incident has affected so far. The result has the worst first.
 * @param isOwn selects the observations that the incident explains
 */
export function addAffected(
  earlier: readonly Affected[],
  interval: Interval,
  isOwn: (one: Observed) => boolean,
): readonly Affected[] {
  const { fromMs, observations, toMs } = interval;
  if (!earlier.some(({ lasts }) => lasts) && !observations.some(isOwn)) return earlier;
  const single = earlier.flatMap(({ names, ...loss }) => names.map((name): Loss => ({ name, ...loss })));
  const all: Map<string, readonly Loss[]> = groupBy(single, keyOfSubject);
  for (const observation of observations) {
    const { condition, earlierMs = 0, kind, name } = observation;
    const key = keyOfSubject(observation);
    const own = all.get(key) ?? [];
    if (condition === 'up' || condition === 'stopped')
      all.set(
        key,
        own.map(({ lasts: _, ...loss }) => loss),
      );
    else if (isOwn(observation)) {
      const times = { fromMs: toMs - earlierMs, toMs, durationMs: earlierMs + toMs - fromMs };
      all.set(key, addLoss(own, { kind, name, condition, ...times, lasts: true }));
    }
  }
  return toGroups([...all.values()].flat());
}

const toGroups = (all: readonly Loss[]): readonly Affected[] =>
  [...groupBy(all, (one) => [one.kind, one.condition, one.fromMs, one.toMs, one.durationMs, one.lasts].join()).values()]
    .map((group) => {
      const { name: _, ...loss } = group[0] as Loss;
      return { ...loss, names: group.map(({ name }) => name) };
    })
    .sort((a, b) => rankOf(a) - rankOf(b) || a.fromMs - b.fromMs);

export const lossesOf = (affected: readonly Affected[] | undefined, { kind, name }: Subject): readonly Affected[] =>
  affected?.filter((one) => one.kind === kind && one.names.includes(name)) ?? [];
