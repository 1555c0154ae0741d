import { addMissingFacts, deletedEntries, missingFacts } from './kept-facts.ts';
import { type CollectorRead, hasFailed, type Snapshot, withReads } from './snapshot.ts';
import type { Families } from './text/family-text.ts';
import { missingSeries } from './text/missing-series.ts';

/** The facts and samples that a collector lost when it failed, or when some of its items became unreadable. */
export interface KeptRead extends Pick<CollectorRead, 'collector' | 'facts' | 'unread'> {
  readonly families: Families;
  /** When they were read, in milliseconds of the monotonic clock. */
  readonly takenAt: number;
}

/** Adds what a cycle has lost since the previous one, and removes what it has read again. The newest come first. */
export function keepUnread(kept: readonly KeptRead[], previous: Snapshot | undefined, cycle: Snapshot): KeptRead[] {
  const incomplete = cycle.reads?.filter(({ unread }) => unread.length > 0) ?? [];
  return incomplete.flatMap((read) => {
    const { collector, entryKeys, families, shortLists } = read;
    const isStillUnread = (old: KeptRead) =>
      hasFailed(read) || hasFailed(old) || old.unread.some((item) => read.unread.includes(item));
    const parts = kept.filter((old) => old.collector === collector && isStillUnread(old));
    const last = previous?.reads?.find((one) => one.collector === collector);
    const unread = read.unread.filter((item) => !last?.unread.includes(item));
    if (previous && last?.families && unread.length > 0)
      parts.unshift({ collector, unread, facts: last.facts, families: last.families, takenAt: previous.takenAt });
    if (!families || parts.length === 0) return parts;
    const deleted = deletedEntries(last?.facts ?? {}, read.facts, entryKeys, shortLists);
    return parts.map((old) => ({
      ...old,
      facts: missingFacts(old.facts, read.facts, entryKeys, shortLists),
      families: missingSeries(old.families, families, last?.families, deleted),
    }));
  });
}

/** The result of a cycle, with the last values of what it has not read. */
export function withKept(cycle: Snapshot, kept: readonly KeptRead[]): Snapshot {
  if (kept.length === 0 || !cycle.reads) return cycle;
  const reads = cycle.reads.map((read) => kept.filter((old) => old.collector === read.collector).reduce(addKept, read));
  return { ...withReads(cycle, reads), keptTexts: kept.map(({ families }) => families) };
}

function addKept(read: CollectorRead, { facts, takenAt }: KeptRead): CollectorRead {
  const names = Object.keys(facts);
  if (names.length === 0) return read;
  return {
    ...read,
    facts: addMissingFacts(read.facts, facts, read.entryKeys),
    oldLists: [...(read.oldLists ?? []), ...names],
    keptAt: takenAt,
  };
}
