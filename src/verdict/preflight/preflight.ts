import type { CheckInput } from '../../checks/check.ts';
import { affectsState, type DatedFinding, type Finding, findingKey } from '../../checks/finding.ts';
import { instanceId } from '../../checks/ids.ts';
import { findFaults } from '../../checks/index.ts';
import { thingId } from '../../checks/things.ts';
import { partsOf } from '../../checks/watching/targets.ts';
import type { FactsView } from '../../engine/insight.ts';
import { changeFacts, changeTargets } from '../../model/changed-facts.ts';
import { instanceName } from '../../model/index-of-instances.ts';
import { membersByName } from '../../model/index-of-members.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import { type Destination, findDestinations, isPinnedToMember } from '../../model/survival/destinations.ts';
import { memoryLosses } from '../../model/survival/memory.ts';
import { poolsWithUnknownAvailability } from '../../model/survival/storage.ts';
import { type InstanceFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { causesFirst, findingsOf, type Verdict } from '../verdict.ts';
import { withoutMember } from './without-member.ts';

/** Whether a member can be rebooted now, and the reasons against it. */
export interface Preflight {
  readonly member: string;
  /** `unknown` if all reasons against the reboot are missing information. */
  readonly answer: 'yes' | 'no' | 'unknown';
  /** Sorted with causes first. */
  readonly reasons: readonly Reason[];
  /** The conditions for a reboot that hold. Each one that does not hold is a reason. */
  readonly conditions: readonly Condition[];
  /** Facts that do not prevent the reboot, such as unrelated faults and running operations. */
  readonly notes: readonly Note[];
  /** Running instances that can move, with the members that may run them. */
  readonly moves: readonly { readonly instance: string; readonly to: readonly string[] }[];
  /**
   * Running instances that no other member can run. Instances that a placement scriptlet assigns are neither here
   * nor in `moves`.
   */
  readonly stops: readonly string[];
}

export interface Reason {
  /** `now` for an existing fault, `then` for a fault that the reboot would cause. */
  readonly when: 'now' | 'then';
  readonly isUnknown: boolean;
  readonly text: string;
  readonly check: string;
  readonly thing: string;
  /** What would end the reason, such as `wait until Ceph has recovered`. */
  readonly remedy?: string;
}

export interface Condition {
  readonly kind: 'quorum' | 'storage' | 'network' | 'service' | 'instances';
  /** A sentence with its numbers, such as `2 of 3 Ceph monitors remain, and 2 are needed`. */
  readonly text: string;
}

export interface Note {
  readonly text: string;
  /** Set if the note is a finding. */
  readonly check?: string;
  readonly thing?: string;
}

interface PreflightInput {
  readonly member: string;
  readonly verdict: Verdict;
  readonly input: CheckInput;
  /** Counts the working, expected and required units of each redundant component in the simulated facts. */
  readonly computeRedundancyRows: (facts: FactsView) => CheckInput['rows'];
}

/** Runs the checks on the facts as they would be without the member. */
export function preflight({ input: currentInput, member, computeRedundancyRows, verdict }: PreflightInput): Preflight {
  const input = { ...currentInput, facts: withoutRootPools(currentInput.facts) };
  const destinations = findDestinations(input.facts, member);
  const clusterMembers = membersByName(input.facts);
  const reasons = [
    ...(clusterMembers.has(member) ? [] : [membersUnknownReason]),
    ...findCurrentReasons(verdict, member, input.targets),
    // A reboot of the only server always interrupts everything, so its effects do not block it.
    ...(clusterMembers.size === 1
      ? []
      : [
          ...findPlacementReasons(input, member, destinations),
          ...poolsWithUnknownAvailability(input.facts, member).map((pool) => describeUnknownPool(pool, member)),
          ...findNewOutages(simulateLoss(input, member, destinations, computeRedundancyRows), verdict, member),
        ]),
  ];
  const hasKnownReason = reasons.some(({ isUnknown }) => !isUnknown);
  return {
    member,
    answer: reasons.length === 0 ? 'yes' : hasKnownReason ? 'no' : 'unknown',
    reasons,
    conditions: [],
    notes: [],
    moves: destinations.flatMap(({ instance, members = [] }) =>
      members.length === 0 ? [] : [{ instance: instanceName(instance), to: members }],
    ),
    stops: destinations.filter(({ members }) => members?.length === 0).map(({ instance }) => instanceName(instance)),
  };
}

/** Returns the findings that the checks would report after the member is evacuated and shut down. */
function simulateLoss(
  input: CheckInput,
  member: string,
  destinations: readonly Destination[],
  rowsOf: PreflightInput['computeRedundancyRows'],
): readonly Finding[] {
  const moves = new Map<InstanceFacts, string>();
  for (const { instance, members = [] } of destinations) if (members[0] !== undefined) moves.set(instance, members[0]);
  const facts = withoutMember(input.facts, { member, moves, servers: input.servers ?? {} });
  // Ignores targets that are already down, and those that go down with the member.
  const targets = input.targets.filter(({ source, target }) =>
    facts.reachability({ source }).some((reached) => reached.target === target && reached.up),
  );
  // The simulation does not change the routing tables, so they cannot be compared with the expected routes.
  const noRouteFaults = { missingRoutes: [], strayRoutes: [] };
  return findFaults({ ...input, ...noRouteFaults, facts, targets, rows: rowsOf(facts), missing: [] });
}

const membersUnknownReason: Reason = {
  when: 'now',
  isUnknown: true,
  text: 'the members of the cluster are unknown',
  check: 'TargetSilent',
  thing: 'cluster',
};

const describeUnknownPool = (pool: string, member: string): Reason => ({
  when: 'then',
  isUnknown: true,
  check: 'CephPgsInactive',
  thing: thingId('cephpool', pool),
  text: `whether ${pool} serves all data without ${member} is unknown: configure monitor_keyring, or the failure_domain of the pool`,
});

/**
 * Removes the pool of the root disk (the first in `pools`) from all instances. An evacuation copies the root disk to
 * the new member, so this pool does not tie the instance to its member. The insight `survival` keeps the pool, because
 * it models a failure, which makes the member's local pools unavailable.
 */
const withoutRootPools = oncePerView((facts) =>
  changeTargets(facts, lxdFacts, (target) =>
    changeFacts(target, ({ instances }) =>
      instances ? { instances: instances.map((instance) => ({ ...instance, pools: instance.pools.slice(1) })) } : {},
    ),
  ),
);

/** Problems of rackwatch itself and unconfirmed faults count as missing information, not as faults of the cluster. */
const toReason = ({ check, part, state, text, thing }: Finding, when: Reason['when']): Reason => ({
  when,
  isUnknown: state === 'unknown' || state === 'info' || part === 'watching',
  text,
  check,
  thing,
});

/**
 * Whether the finding only reports `noout`, which operators set for the reboot: globally, or for one host with
 * `ceph osd set-group`. Returns false if the health check OSD_FLAGS has no details, because the flag is then unknown.
 */
const isNooutFlag = ({ details: [, ...flags] = [], thing }: DatedFinding): boolean =>
  thing.endsWith('.noout') ||
  (thing.endsWith('.OSD_FLAGS') &&
    flags.length > 0 &&
    flags.every((line) => /( has flags noout|^and \d+ more)$/.test(line)));

/** Current faults elsewhere in the cluster. With the reboot as a second failure, they could cause an outage. */
function findCurrentReasons(verdict: Verdict, member: string, targets: CheckInput['targets']): readonly Reason[] {
  const ignoredIdPrefixes = [...listBmcIds(member, targets), ...listIrrelevantCollectorIds(targets)];
  return findingsOf(verdict)
    .filter((finding) => finding.cause === undefined && finding.member !== member)
    .filter((finding) => affectsState(finding) || finding.isUnconfirmed)
    .filter((finding) => !isNooutFlag(finding))
    .filter(({ thing }) => !ignoredIdPrefixes.some((id) => `${thing}.`.startsWith(`${id}.`)))
    .toSorted(causesFirst)
    .map((finding) => toReason(finding, 'now'));
}

/** Id prefixes of the member's BMC target and its collectors. Their failures do not prevent the reboot. */
const listBmcIds = (member: string, targets: CheckInput['targets']): readonly string[] =>
  targets
    .filter((target) => target.target === member && partsOf(target).every((part) => part === 'hardware'))
    .flatMap(({ source }) => [thingId('target', source, member), thingId('collector', source, member)]);

/** Collectors that do not affect whether a reboot is safe. If any other collector fails, the answer is unknown. */
const irrelevantCollectors: ReadonlySet<string> = new Set([
  ...['buckets', 'certificates', 'images', 'operations', 'software', 'warnings'],
  ...['event-logs', 'histograms', 'power', 'processors', 'rpki', 'transceivers'],
]);

const listIrrelevantCollectorIds = (targets: CheckInput['targets']): readonly string[] =>
  targets.flatMap(({ failed, partial, source, target }) =>
    [...failed, ...partial]
      .filter((collector) => irrelevantCollectors.has(collector))
      .map((collector) => thingId('collector', source, target, collector)),
  );

/**
 * Reports instances that no other member may run, and a lack of memory on the other members. Instances that are bound
 * to the member do not prevent the reboot, because they are configured to stop with it.
 */
function findPlacementReasons(
  { facts }: CheckInput,
  member: string,
  destinations: readonly Destination[],
): readonly Reason[] {
  const reasons = destinations.flatMap((destination): Reason[] => {
    const { instance, members, obstacle } = destination;
    const common = { when: 'then', check: 'InstanceDown', thing: instanceId(instance) } as const;
    const name = instanceName(instance);
    if (members === undefined)
      return [{ ...common, isUnknown: true, text: `a placement scriptlet decides where ${name} goes` }];
    if (obstacle === undefined || isPinnedToMember(destination)) return [];
    const text = `no other member may run ${name} (${obstacle.replaceAll('_', ' ')})`;
    return [{ ...common, isUnknown: false, text }];
  });
  const memoryImpact = memoryLosses(facts).find((loss) => loss.member === member);
  if (memoryImpact?.survives !== false) return reasons;
  const text = `the other members lack memory for the instances of ${member}`;
  const thing = thingId('server', member);
  return [...reasons, { when: 'then', isUnknown: false, check: 'MemberLossNotSurvivable', thing, text }];
}

/** Outages that the reboot would cause, except the expected ones: of the member, its instances and its hardware. */
function findNewOutages(findings: readonly Finding[], verdict: Verdict, member: string): readonly Reason[] {
  const currentStates = new Map(findingsOf(verdict).map(({ key, state }) => [key, state]));
  const outages = findings
    .filter(({ check, part, state }) => state === 'broken' && part !== 'hardware' && check !== 'InstanceDown')
    .filter(({ thing }) => thing !== thingId('server', member))
    .filter((finding) => currentStates.get(findingKey(finding)) !== 'broken');
  // RedundancyBelowMinimum is omitted if another finding already reports an outage of the same part.
  const reportedParts = new Set(outages.filter((finding) => !isBelowMinimum(finding)).map(({ part }) => part));
  return outages
    .filter((finding) => !isBelowMinimum(finding) || !reportedParts.has(finding.part))
    .map((finding) => toReason(finding, 'then'));
}

const isBelowMinimum = ({ check }: Finding): boolean => check === 'RedundancyBelowMinimum';
