import type { FactsView } from '../../../engine/insight.ts';
import { lookUp } from '../../../engine/look-up.ts';
import {
  type InstanceFacts,
  lxdFacts,
  type MemberFacts,
  type PlacementGroupFacts,
  type ProjectFacts,
} from '../../../sources/lxd/facts.ts';
import { instancesByMember, knownInstances } from '../../instances/index-of-instances.ts';
import { usesLocalDevice } from '../../instances/local-devices.ts';
import { knownList } from '../../known-list.ts';
import { usesMemory } from '../../members/host-memory.ts';
import { membersByName, onlineMembers } from '../../members/index-of-members.ts';
import { oncePerView } from '../../once-per-view.ts';
import type { Departure } from '../services/remainder.ts';

/**
 * Reason why no other member can run an instance. Either its evacuation policy, a local device or a local pool pins it
 * to its member, or a placement rule excludes the last candidate.
 */
export type Obstacle = 'policy' | 'device' | 'pool' | PlacementRule;
type PlacementRule = 'architecture' | 'scheduler' | 'cluster_group' | 'project' | 'placement_group';

/** Where an instance can move if its member is lost. */
export interface Destination {
  readonly instance: InstanceFacts;
  /**
   * Members that may run it, regardless of free memory. Undefined if a placement scriptlet chooses among them.
   * Instances with the same demands share this list.
   */
  readonly members: readonly string[] | undefined;
  /** Set if the instance is pinned to its member, or if a placement rule excludes all candidates. */
  readonly obstacle?: Obstacle;
}

/**
 * Finds the members to which the running instances of `lostMember` can move, by the placement rules of LXD and Incus.
 * @param how An evacuation copies the root disk to the new member, while a failure makes all local pools unavailable.
 * @param members candidates; by default all online members that answer
 */
export function findDestinations(
  facts: FactsView,
  lostMember: string,
  how: Departure['how'] = 'fails',
  members: readonly MemberFacts[] = onlineMembers(facts),
): readonly Destination[] {
  const context = contextOf(facts);
  const candidates = members.filter(({ name }) => name !== lostMember);
  const placements = new Map<string, Placement>();
  return (instancesByMember(facts).get(lostMember) ?? []).filter(usesMemory).map((instance) => {
    const pinReason = findPinReason(facts, instance, how, context);
    if (pinReason) return { instance, members: [], obstacle: pinReason };
    const demands = demandsOf(instance, context);
    const placement = placements.get(demands) ?? place(instance, candidates, context);
    placements.set(demands, placement);
    return { instance, ...placement };
  });
}

/** Whether the instance stops with its member, because of its evacuation policy, a local device or a local pool. */
export const isPinnedToMember = ({ obstacle }: Destination): boolean =>
  obstacle !== undefined && ['policy', 'device', 'pool'].includes(obstacle);

/** Running instances that no other member could run even if all members were online. */
export const instancesWithoutDestination = oncePerView((facts): readonly Destination[] => {
  const members = [...membersByName(facts).values()];
  if (members.length < 2) return [];
  return members
    .flatMap(({ name }) => findDestinations(facts, name, 'fails', members))
    .filter(({ obstacle }) => obstacle);
});

interface Context {
  readonly localPools: ReadonlySet<string>;
  /** Networks of the `default` project, the only project that can have managed bridges. Undefined if unknown. */
  readonly managedNetworks: ReadonlySet<string> | undefined;
  readonly projects: ReadonlyMap<string, ProjectFacts>;
  readonly placementGroups: ReadonlyMap<string, PlacementGroupFacts>;
  /** By placement group: the member of each instance of the group. */
  readonly groupMembers: ReadonlyMap<string, readonly string[]>;
  readonly hasScriptlet: boolean;
}

const groupKey = (project: string, name: string): string => JSON.stringify([project, name]);

const contextOf = oncePerView((facts): Context => {
  const pools = knownList(facts, lxdFacts, 'pools') ?? [];
  const projects = knownList(facts, lxdFacts, 'projects') ?? [];
  const networks = knownList(facts, lxdFacts, 'networks');
  const placementGroups = knownList(facts, lxdFacts, 'placementGroups') ?? [];
  const groupMembers = new Map<string, string[]>();
  for (const { member, placementGroup, project } of knownInstances(facts) ?? [])
    if (placementGroup !== undefined) groupMembers.getOrInsert(groupKey(project, placementGroup), []).push(member);
  return {
    localPools: new Set(pools.filter(({ shared }) => !shared).map(({ name }) => name)),
    managedNetworks:
      networks && new Set(networks.filter(({ project }) => project === 'default').map(({ name }) => name)),
    projects: new Map(projects.map((project) => [project.name, project])),
    placementGroups: new Map(placementGroups.map((group) => [groupKey(group.project, group.name), group])),
    groupMembers,
    hasScriptlet: facts.of(lxdFacts).some((target) => target.facts.placementScriptlet),
  };
});

type Placement = Omit<Destination, 'instance'>;

/**
 * A cache key with every instance property that `placementRules` read. Only valid among the instances of one member.
 */
function demandsOf({ architecture, clusterGroup, placementGroup, project }: InstanceFacts, context: Context): string {
  const isProjectRelevant = placementGroup !== undefined || context.projects.get(project)?.clusterGroups;
  if (!isProjectRelevant && clusterGroup === undefined) return architecture ?? '';
  return JSON.stringify([architecture, clusterGroup, placementGroup, project]);
}

function place(instance: InstanceFacts, members: readonly MemberFacts[], context: Context): Placement {
  let candidates = members;
  for (const [obstacle, testFor] of placementRules) {
    const allows = testFor(instance, context);
    if (!allows) continue;
    const allowed = candidates.filter(allows);
    if (allowed.length === 0 && candidates.length > 0) return { members: [], obstacle };
    candidates = allowed;
  }
  const isChosenByScriptlet = context.hasScriptlet && candidates.length > 0;
  return { members: isChosenByScriptlet ? undefined : candidates.map(({ name }) => name) };
}

const stoppingPolicies: ReadonlySet<string | undefined> = new Set(['stop', 'force-stop', 'stateful-stop']);
/** Instances with these values of `cluster.evacuate` are moved even if they have local devices. */
const movingPolicies: ReadonlySet<string | undefined> = new Set(['migrate', 'live-migrate', 'refresh-migrate']);

function findPinReason(
  facts: FactsView,
  instance: InstanceFacts,
  how: Departure['how'],
  { localPools, managedNetworks }: Context,
): Obstacle | undefined {
  const { evacuate, parentBridges = [], pools } = instance;
  if (stoppingPolicies.has(evacuate)) return 'policy';
  const isOnLocalBridge = parentBridges.some((bridge) => managedNetworks?.has(bridge) === false);
  if ((usesLocalDevice(facts, instance) || isOnLocalBridge) && !movingPolicies.has(evacuate)) return 'device';
  // The first pool is that of the root disk.
  const fixedPools = how === 'reboots' ? pools.slice(1) : pools;
  return fixedPools.some((pool) => localPools.has(pool)) ? 'pool' : undefined;
}

/** 32-bit architectures that a member also supports: `ArchitecturePersonalities` of LXD and Incus. */
const personalities: Readonly<Record<string, readonly string[]>> = {
  x86_64: ['i686'],
  aarch64: ['armv6l', 'armv7l', 'armv8l'],
  armv8l: ['armv6l', 'armv7l'],
  armv7l: ['armv6l'],
  ppc64: ['ppc'],
  mips64: ['mips'],
};

/** Returns the test that a member must pass to run the instance, or undefined if any member may. */
type PlacementTest = (instance: InstanceFacts, context: Context) => ((member: MemberFacts) => boolean) | undefined;

/** Mirrors `GetCandidateMembers` of LXD and Incus, then LXD's placement groups. A rule passes if data is missing. */
const placementRules: readonly (readonly [PlacementRule, PlacementTest])[] = [
  [
    'architecture',
    ({ architecture: required }) =>
      ({ architecture: native }) =>
        !required || !native || required === native || (lookUp(personalities, native)?.includes(required) ?? false),
  ],
  [
    'scheduler',
    ({ clusterGroup = '' }) =>
      ({ groups, scheduling }) =>
        scheduling === undefined || (scheduling === 'group' && (groups?.includes(clusterGroup) ?? false)),
  ],
  [
    'cluster_group',
    // A placement group takes precedence.
    ({ clusterGroup, placementGroup }) =>
      clusterGroup === undefined || placementGroup !== undefined
        ? undefined
        : ({ groups }) => groups?.includes(clusterGroup) ?? true,
  ],
  [
    'project',
    ({ project }, { projects }) => {
      const allowed = projects.get(project)?.clusterGroups;
      return allowed && (({ groups }) => !groups || groups.some((group) => allowed.includes(group)));
    },
  ],
  ['placement_group', testPlacementGroup],
];

/** Strict groups have one instance per member (spread) or all on one member (compact). Others allow any member. */
function testPlacementGroup(
  { member: lostMember, placementGroup, project }: InstanceFacts,
  { groupMembers, placementGroups }: Context,
): ReturnType<PlacementTest> {
  if (placementGroup === undefined) return undefined;
  const key = groupKey(project, placementGroup);
  const group = placementGroups.get(key);
  if (!group?.isStrict) return undefined;
  const byMember = Map.groupBy(groupMembers.get(key) ?? [], (member) => member);
  byMember.delete(lostMember);
  if (byMember.size === 0) return undefined;
  if (group.policy === 'spread') return ({ name }) => !byMember.has(name);
  const largestCount = Math.max(...[...byMember.values()].map(({ length }) => length));
  return ({ name }) => byMember.get(name)?.length === largestCount;
}
