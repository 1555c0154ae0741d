import type { FactsView } from '../engine/insight.ts';
import { cephFacts } from '../sources/ceph/facts.ts';
import { lxdFacts } from '../sources/lxd/facts.ts';
import { type OvnFacts, ovnFacts } from '../sources/ovn/facts.ts';
import { isFresh } from './ceph-layout.ts';
import { currentList } from './known-list.ts';

export const quorumNames = ['cluster', 'ceph', 'northbound', 'southbound'] as const;
export type QuorumName = (typeof quorumNames)[number];

/** A quorum, whose value changes with each election, or the counter of Ceph's completed writes. */
type ValueName = QuorumName | 'cephWrites';

interface TrackedValue {
  readonly value: string | number;
  /** Since when it has this value, as far as rackwatch knows. Times are in milliseconds since the epoch. */
  readonly sinceMs: number;
  /** The reads within `PROGRESS_WINDOW_MS` that found a new value. */
  readonly changesAtMs: readonly number[];
}

/** Recent changes of values that should be stable, or should advance. */
export type Progress = ReadonlyMap<ValueName, TrackedValue>;

export const PROGRESS_WINDOW_MS = 600_000;

/** Adds the current values. A value that is unknown keeps its last entry. */
export function trackProgress(previous: Progress, facts: FactsView, nowMs: number): Progress {
  const next = new Map(previous);
  for (const [name, value] of readValues(facts)) {
    const last = previous.get(name);
    const changesAtMs = last?.changesAtMs.filter((atMs) => nowMs - atMs < PROGRESS_WINDOW_MS) ?? [];
    if (last && (value ?? last.value) === last.value) next.set(name, { ...last, changesAtMs });
    else if (value !== undefined)
      next.set(name, { value, sinceMs: nowMs, changesAtMs: last ? [...changesAtMs, nowMs] : [] });
  }
  return next;
}

export const shiftProgress = (progress: Progress, stepMs: number): Progress =>
  new Map(
    [...progress].map(([name, { changesAtMs, sinceMs, value }]) => [
      name,
      { value, sinceMs: sinceMs + stepMs, changesAtMs: changesAtMs.map((atMs) => atMs + stepMs) },
    ]),
  );

function readValues(facts: FactsView): readonly (readonly [ValueName, string | number | undefined])[] {
  const ceph = facts.of(cephFacts)[0]?.facts ?? {};
  const ovn = facts.of(ovnFacts).find((target) => target.facts.databases)?.facts ?? {};
  return [
    ['cluster', currentList(facts, lxdFacts, 'members').find(({ roles }) => roles.includes('database-leader'))?.name],
    ['ceph', ceph.electionEpoch],
    ['northbound', describeLeadership(ovn, 'northbound')],
    ['southbound', describeLeadership(ovn, 'southbound')],
    ['cephWrites', isFresh(ceph) ? ceph.completedWrites : undefined],
  ];
}

/** The term, or without a control socket the leader. Undefined without a quorum, when the term grows on its own. */
function describeLeadership(
  { databases, raftServers }: Partial<OvnFacts>,
  name: QuorumName,
): string | number | undefined {
  const servers =
    databases
      ?.find(({ db }) => db === name)
      ?.servers.filter(({ connected, model }) => connected && model === 'clustered') ?? [];
  const local = raftServers?.find(({ db }) => db === name);
  if (servers.length === 0) return undefined;
  return local ? (local.status === 'member' ? local.term : undefined) : servers.find(({ leader }) => leader)?.server;
}
