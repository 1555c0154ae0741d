import { awaitsFirstRead, type WatchedTarget } from '../../../checks/framework/check.ts';
import { type DatedFinding, findingKey, isWorse } from '../../../checks/framework/finding.ts';
import type { SplitThing } from '../../../checks/hardware/servers.ts';
import { type Acceptance, type AcceptanceList, covers, isInForce, revoked } from './acceptance.ts';
import type { AcceptanceLines } from './files.ts';
import { findByName } from './select.ts';

export interface Situation {
  readonly findings: readonly DatedFinding[];
  readonly previousFindings: readonly DatedFinding[];
  readonly targets: readonly WatchedTarget[];
  readonly nowMs: number;
  /** The keys of the acceptances that end, because their faults are over. */
  readonly recovered?: ReadonlySet<string>;
  readonly splitThings?: readonly SplitThing[];
}

/**
 * Completes the acceptances that were stored without knowledge of the fault: by an earlier release, or without a
 * running process. Ends those that were only meant until their fault ends. Returns the lines to add. This is a pure function.
 */
export function reconcileAcceptances(acceptances: AcceptanceList, situation: Situation): AcceptanceLines {
  const entries: Acceptance[] = [];
  const scopes: Acceptance[] = [];
  const open = [...acceptances.values()].filter((acceptance) => isInForce(acceptance, situation.nowMs));
  const byKey = new Map(open.length === 0 ? [] : situation.findings.map((finding) => [finding.key, finding]));
  for (const acceptance of open) {
    const { successors, settled } = settleOne(acceptance, byKey.get(findingKey(acceptance)), situation);
    // An acceptance without a revision is from an earlier release, and so older than that of the successor.
    const inherited = successors
      .filter(({ key }) => acceptance.revision !== undefined || !acceptances.has(key))
      .map((successor) => inherit(acceptance, successor));
    entries.push(...inherited);
    if (situation.recovered?.has(findingKey(acceptance))) entries.push(revoked(acceptance));
    scopes.push(...inherited, ...(isSameScope(settled, acceptance) ? [] : [settled]));
  }
  return { entries, scopes };
}

const isSameScope = (a: Acceptance, b: Acceptance): boolean =>
  (['state', 'items', 'unread', 'isReplaced'] as const).every(
    (field) => JSON.stringify(a[field]) === JSON.stringify(b[field]),
  );

interface Outcome {
  readonly settled: Acceptance;
  /** Findings with other ids that the acceptance means. */
  readonly successors: readonly DatedFinding[];
}

function settleOne(acceptance: Acceptance, finding: DatedFinding | undefined, situation: Situation): Outcome {
  const isSplit = situation.splitThings?.some(({ formerThing }) => formerThing === acceptance.thing);
  if (isSplit) return settleSplit(acceptance, situation);
  const { successors, unread } = findRenamed(acceptance, situation);
  if (finding) return { successors, settled: { ...narrow(acceptance, finding), unread } };
  const named = acceptance.state === undefined && successors.length === 0 ? findNamed(acceptance, situation) : [];
  if (successors.length + named.length === 0) return { successors, settled: { ...acceptance, unread } };
  // An ambiguous name must not wait until one of its findings is left.
  return {
    successors: named.length === 1 ? named : successors,
    settled: { ...acceptance, unread: [], isReplaced: true },
  };
}

/**
 * The user has accepted the fault of one part. The acceptance ends if several parts have that fault now, or if the last
 * verdict named another part.
 */
function settleSplit(acceptance: Acceptance, { findings, nowMs, previousFindings, splitThings }: Situation): Outcome {
  const settled = { ...acceptance, unread: [], isReplaced: true };
  const [successor, ...others] = findings.filter((finding) => wasFiledUnder(finding, acceptance));
  if (!successor || others.length > 0 || !covers(acceptance, successor, nowMs)) return { successors: [], settled };
  const earlier = previousFindings.find(({ key }) => key === findingKey(acceptance));
  const formerName = splitThings?.find(({ thing }) => thing === successor.thing)?.formerName;
  return { successors: earlier && earlier.name !== formerName ? [] : [successor], settled };
}

const wasFiledUnder = ({ formerId }: DatedFinding, acceptance: Acceptance): boolean =>
  formerId !== undefined && findingKey(formerId) === findingKey(acceptance);

/** Limits the acceptance to the state and the items that are first seen. */
function narrow(acceptance: Acceptance, { awaitsFirstRead, isUnconfirmed, items, state }: DatedFinding): Acceptance {
  if (awaitsFirstRead || isUnconfirmed) return acceptance;
  return { ...acceptance, state: acceptance.state ?? state, items: acceptance.items ?? items };
}

function inherit(former: Acceptance, successor: DatedFinding): Acceptance {
  const { endsAfterRecovery, endsWithFault, state: formerState, untilMs } = former;
  const end = { untilMs, endsWithFault, endsAfterRecovery };
  const acceptance = narrow({ check: successor.check, thing: successor.thing, ...end, unread: [] }, successor);
  return formerState && isWorse(successor.state, formerState) ? { ...acceptance, state: formerState } : acceptance;
}

function findNamed({ check, thing }: Acceptance, { findings }: Situation): readonly DatedFinding[] {
  const candidates = findings.filter((finding) => finding.check === check && !finding.awaitsFirstRead);
  return findByName(candidates, thing);
}

/**
 * Finds the findings whose former id is that of the acceptance. They must exist when `serve` first looks, or appear
 * with the first read of a target or collector that had no data then.
 */
function findRenamed(acceptance: Acceptance, { findings, previousFindings, targets }: Situation) {
  const { unread: before } = acceptance;
  if (before?.length === 0) return { successors: [], unread: before };
  const renamed = findings.filter((finding) => wasFiledUnder(finding, acceptance));
  if (before === undefined)
    return { successors: renamed, unread: renamed.length > 0 ? [] : targets.flatMap(listUnread) };
  const { hasFirstRead, unread } = followReads(new Set(before), targets);
  const successors = hasFirstRead
    ? renamed.filter((successor) => !previousFindings.some(({ key }) => key === successor.key))
    : [];
  return { successors, unread: successors.length > 0 ? [] : unread };
}

const idOf = ({ source, target }: WatchedTarget, collector = ''): string => `${source} ${target} ${collector}`;

const listUnread = (target: WatchedTarget): readonly string[] =>
  target.up ? [...target.failed, ...target.partial].map((collector) => idOf(target, collector)) : [idOf(target)];

/** Removes the targets and collectors that have been read since, and adds the targets that these have discovered. */
function followReads(before: ReadonlySet<string>, targets: readonly WatchedTarget[]) {
  const unread = new Set(before);
  const readSources = new Set<string>();
  for (const target of targets.filter(({ up }) => up)) {
    const stillUnread = listUnread(target);
    const read = [...before].filter((id) => id.startsWith(idOf(target)) && !stillUnread.includes(id));
    for (const id of read) unread.delete(id);
    if (read.includes(idOf(target))) for (const id of stillUnread) unread.add(id);
    if (read.length > 0) readSources.add(target.source);
  }
  for (const target of targets) if (awaitsFirstRead(target) && readSources.has(target.source)) unread.add(idOf(target));
  return { hasFirstRead: readSources.size > 0, unread: [...unread] };
}
