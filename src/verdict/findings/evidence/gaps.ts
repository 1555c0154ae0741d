import type { SourceProfile } from '../../../engine/cluster-part.ts';
import type { FactsView } from '../../../engine/insight.ts';
import { type CollectorRead, hasFailed, type Snapshot, withReads } from '../../../engine/snapshot.ts';
import { ageMsOf, type TargetView } from '../../../engine/target.ts';
import { thingId } from '../../../model/things.ts';

export type Profiles = ReadonlyMap<string, SourceProfile>;

/** A target or a collector whose facts are not current. */
export interface Gap {
  /** The id of its thing. */
  readonly id: string;
  /** The age of its last facts in the view that has them. */
  readonly ageMs: number;
  readonly maxAgeMs: number;
}

/** The targets as they would be with other facts for the gaps. */
export interface Variant {
  readonly views: readonly TargetView[];
  readonly gaps: readonly Gap[];
}

/** @param read absent for the whole target */
export function gapOf(view: TargetView, read?: CollectorRead): Gap {
  const { maxAgeMs, source, target } = view;
  const id = read ? thingId('collector', source, target, read.collector) : thingId('target', source, target);
  return { id, ageMs: ageMsOf(view, read), maxAgeMs };
}

/** Whether a target has not returned the state of its system. */
export const isSilent = ({ snapshot, source, up }: TargetView, profiles: Profiles): boolean =>
  !up || !snapshot || profiles.get(source)?.isCurrent?.(snapshot.facts) === false;

export const hasGap = (view: TargetView, profiles: Profiles): boolean =>
  isSilent(view, profiles) || view.snapshot?.reads?.some(({ unread }) => unread.length > 0) === true;

/** Only the facts that the last cycles have read. */
export function withoutOldFacts(views: readonly TargetView[]): Variant {
  const gaps: Gap[] = [];
  const strip = (view: TargetView): TargetView => {
    const { lastCycle, snapshot } = view;
    if (!snapshot || !lastCycle) return view;
    const kept = snapshot.reads?.filter(({ keptAt }) => keptAt !== undefined) ?? [];
    gaps.push(...(snapshot.takenAt < lastCycle.takenAt ? [gapOf(view)] : kept.map((read) => gapOf(view, read))));
    return { ...view, snapshot: lastCycle };
  };
  return { views: views.map(strip), gaps };
}

/** For views that outlive their cycles. Checks need no samples, which take most of the memory. */
export function withoutSamples(view: TargetView): TargetView {
  const { lastCycle, snapshot } = view;
  return {
    ...view,
    ...(lastCycle && { lastCycle: onlyFacts(lastCycle) }),
    ...(snapshot && { snapshot: onlyFacts(snapshot) }),
  };
}

const onlyFacts = ({ reads, ...snapshot }: Snapshot): Snapshot => ({
  ...snapshot,
  texts: [],
  keptTexts: [],
  ...(reads && { reads: reads.map(({ families: _, ...read }) => read) }),
});

/** The current facts, and the earlier ones of the targets and collectors that have lost some since. */
export function withLostFacts(
  views: readonly TargetView[],
  earlier: readonly TargetView[],
  profiles: Profiles,
): Variant {
  const keyOf = ({ source, target }: TargetView) => `${source} ${target}`;
  const earlierViews = new Map(earlier.map((view) => [keyOf(view), view]));
  const gaps: Gap[] = [];
  const fill = (view: TargetView): TargetView => {
    const old = earlierViews.get(keyOf(view));
    if (!old?.snapshot || !hasGap(view, profiles)) return view;
    if (!view.snapshot || (isSilent(view, profiles) && !isSilent(old, profiles))) {
      gaps.push(gapOf(old));
      return old;
    }
    const reads = view.snapshot.reads?.map((read) => {
      const oldRead = old.snapshot?.reads?.find(({ collector }) => collector === read.collector);
      if (!oldRead || !hasLostFacts(read, oldRead)) return read;
      gaps.push(gapOf(old, oldRead));
      return oldRead;
    });
    return reads ? { ...view, snapshot: withReads(view.snapshot, reads) } : view;
  };
  return { views: views.map(fill), gaps };
}

/** An item that was already unreadable has not contributed to a finding, unless its last facts were kept then. */
function hasLostFacts(read: CollectorRead, old: CollectorRead): boolean {
  if (read.unread.length === 0) return false;
  // A failed read keeps all facts. One that only lacks items keeps the lists whose entries have keys.
  if (old.keptAt !== undefined && hasFailed(old) && !hasFailed(read)) return true;
  if (old.keptAt !== undefined && old.keptAt !== read.keptAt)
    return hasFailed(old) || read.unread.length >= old.unread.length;
  return !hasFailed(old) && read.unread.some((item) => !old.unread.includes(item));
}

/** In a variant, targets stay as silent as they are, because that is evidence too. */
export const withReachabilityOf = (real: FactsView, variant: FactsView): FactsView => ({
  of: (source) => variant.of(source),
  reachability(source) {
    const asked = new Map(real.reachability(source).map((entry) => [entry.target, entry]));
    return variant.reachability(source).map((entry) => asked.get(entry.target) ?? entry);
  },
});
