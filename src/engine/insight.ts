import type { z } from 'zod';
import type { WallMs } from './clock.ts';
import type { Emit, Metric } from './metric.ts';
import { closedSocketOf, type TargetView } from './target.ts';

/** A typed key for the facts of a source, exported by the source's `facts.ts`. */
export interface FactsOf<F extends object> {
  readonly source: string;
  /** Another source with facts of the same type. Only one of the two can be configured. */
  readonly alternativeSource?: string;
  /** Never set. It only carries the type `F`. */
  readonly facts?: F;
}

export const defineFacts = <F extends object>(source: string, alternativeSource?: string): FactsOf<F> => ({
  source,
  ...(alternativeSource === undefined ? {} : { alternativeSource }),
});

export interface TargetFacts<F extends object> {
  /** Source of the target. If absent, it is `FactsOf.source`. */
  readonly source?: string;
  readonly target: string;
  /** Whether the target answered in its last cycle. The facts may be older. */
  readonly up: boolean;
  readonly ageSeconds: number;
  /** All that is known, also from incomplete and earlier reads. An absent field is unknown. */
  readonly facts: Partial<F>;
  /** The names of the facts that may lack entries. Use `completeFacts`. */
  readonly shortLists?: readonly string[] | undefined;
  /** The names of the facts that are from an earlier cycle, fully or in part. */
  readonly oldLists?: readonly string[] | undefined;
}

/** The facts that the last cycle has read to their end. Only they show that something does not exist. */
export function completeFacts<F extends object>({
  facts,
  oldLists = [],
  shortLists = [],
  up,
}: TargetFacts<F>): Partial<F> {
  if (!up) return {};
  const others = [...oldLists, ...shortLists];
  if (others.length === 0) return facts;
  return Object.fromEntries(Object.entries(facts).filter(([name]) => !others.includes(name))) as Partial<F>;
}

export interface TargetReachability extends Pick<TargetView, 'unansweredSeconds' | 'lastSilence'> {
  readonly target: string;
  /** Whether the target answered in its last cycle. */
  readonly up: boolean;
  /** Whether it is down because its host refuses TCP connections. */
  readonly refuses?: true | undefined;
}

/** The facts of all sources during one scrape. */
export interface FactsView {
  of<F extends object>(source: FactsOf<F>): readonly TargetFacts<F>[];
  /** Reachability of every target that has recently finished a cycle, including targets without current facts. */
  reachability(source: FactsOf<object>): readonly TargetReachability[];
}

export type HasSeen = (thing: Readonly<Record<'source' | 'target' | 'kind' | 'name', string>>) => boolean;

export interface InsightInput<Config = unknown> {
  readonly facts: FactsView;
  readonly emit: Emit;
  readonly nowMs: WallMs;
  /** Whether rackwatch has ever seen an object, such as a power supply. Absent if there is no state file. */
  readonly hasSeen?: HasSeen | undefined;
  /** Configuration of the insight. Empty if the insight has no `configSchema`. */
  readonly config: Config;
  /** The configurations of all enabled insights, by name. */
  readonly configs?: Readonly<Record<string, unknown>>;
}

/** A pure function from the facts of several sources to samples. */
export interface Insight<Schema extends z.ZodObject = z.ZodObject> {
  readonly name: string;
  readonly help: string;
  readonly metrics: readonly Metric<string>[];
  /** Configuration keys under `insights.<name>`. Each must have a default. */
  readonly configSchema?: Schema;
  derive(input: InsightInput<z.output<Schema>>): void;
}

/** An insight without its type parameters, for lists. `defineInsight` checks the types. */
export type AnyInsight = Insight;

export const defineInsight = <S extends z.ZodObject>(insight: Insight<S>): Insight<S> => insight;

const factsViews = new WeakMap<readonly TargetView[], FactsView>();

/** Returns the same object for the same list of views. Insights and checks use this object as their cache key. */
export function factsView(views: readonly TargetView[]): FactsView {
  const facts = factsViews.get(views) ?? createFactsView(views);
  factsViews.set(views, facts);
  return facts;
}

function createFactsView(views: readonly TargetView[]): FactsView {
  const factsBySource = new Map<string, TargetFacts<object>[]>();
  const reachabilityBySource = new Map<string, TargetReachability[]>();
  for (const view of views) {
    const {
      ageSeconds = 0,
      isOutdated,
      lastCycle,
      lastSilence,
      snapshot,
      source,
      target,
      unansweredSeconds,
      up,
    } = view;
    const shortLists = snapshot?.reads?.flatMap((read) => read.shortLists);
    const oldLists = snapshot?.reads?.flatMap((read) => read.oldLists ?? []);
    if (snapshot)
      factsBySource.getOrInsert(source, []).push({
        source,
        target,
        up,
        ageSeconds,
        facts: snapshot.facts,
        oldLists,
        shortLists,
      });
    if (!lastCycle || isOutdated) continue;
    const refuses = closedSocketOf(view) === 'tcp' || undefined;
    reachabilityBySource.getOrInsert(source, []).push({ target, up, refuses, unansweredSeconds, lastSilence });
  }
  return {
    of: <F extends object>({ alternativeSource = '', source }: FactsOf<F>) =>
      (factsBySource.get(source) ?? factsBySource.get(alternativeSource) ?? []) as unknown as TargetFacts<F>[],
    reachability: ({ alternativeSource = '', source }) =>
      reachabilityBySource.get(source) ?? reachabilityBySource.get(alternativeSource) ?? [],
  };
}
