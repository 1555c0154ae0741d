import type { FactsView } from '../../engine/insight.ts';
import { listAt } from '../../engine/list-at.ts';
import {
  type InstanceFacts,
  lxdFacts,
  type MemberFacts,
  type PlacementGroupFacts,
  type ProjectFacts,
} from '../../sources/lxd/facts.ts';
import { knownInstances } from '../index-of-instances.ts';
import { membersByName, onlineMembers } from '../index-of-members.ts';
import { knownList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';

/**
 * Reason why no other member can run an instance. Either its evacuation policy, a local device or a local pool pins it
 * to its member, or a placement rule excludes the last candidate.
 */
export type Obstacle = 'policy' | 'device' | 'pool' | PlacementRule;
type PlacementRule = 'architecture' | 'scheduler' | 'cluster_group' | 'project' | 'placement_group';

/** Where an instance can move if its member is lost. */
export interface Destination {
  readonly instance: InstanceFacts;
  /** Members that may run it, regardless of free memory. Undefined if a placement scriptlet chooses among them. */
  readonly members: readonly string[] | undefined;
  /** Set if the instance is pinned to its member, or if a placement rule excludes all candidates. */
  readonly obstacle?: Obstacle;
}

/**
 * Finds the members to which the running instances of `lostMember` can move, by the placement rules of LXD and Incus.
 * @param members candidates; by default all online members that answer
 */
export function findDestinations(
  facts: FactsView,
  lostMember: string,
  members: readonly MemberFacts[] = onlineMembers(facts),
): readonly Destination[] {
  const context = createContext(facts, lostMember);
  const candidates = members.filter(({ name }) => name !== lostMember);
  return (knownInstances(facts) ?? [])
    .filter((instance) => instance.member === lostMember && usesMemory(instance))
    .map((instance) => findDestination(instance, candidates, context));
}

const usesMemory = ({ state }: InstanceFacts): boolean => ['running', 'ready', 'frozen'].includes(state);

/** Whether the instance stops with its member, because of its evacuation policy, a local device or a local pool. */
export const isPinnedToMember = ({ obstacle }: Destination): boolean =>
  obstacle !== undefined && ['policy', 'device', 'pool'].includes(obstacle);

/** Running instances that no other member could run even if all members were online. */
export const instancesWithoutDestination = oncePerView((facts): readonly Destination[] => {
  const members = [...membersByName(facts).values()];
  if (members.length < 2) return [];
  return members.flatMap(({ name }) => findDestinations(facts, name, members)).filter(({ obstacle }) => obstacle);
});

interface Context {
  readonly localPools: ReadonlySet<string>;
  /** Networks of the `default` project, the only project that can have managed bridges. Undefined if unknown. */
  readonly managedNetworks: ReadonlySet<string> | undefined;
  readonly projects: ReadonlyMap<string, ProjectFacts>;
  readonly placementGroups: ReadonlyMap<string, PlacementGroupFacts>;
  /** By placement group: the member of each instance of the group, except for instances on the lost member. */
  readonly groupMembers: ReadonlyMap<string, readonly string[]>;
  readonly hasScriptlet: boolean;
}

const groupKey = (project: string, name: string): string => JSON.stringify([project, name]);

function createContext(facts: FactsView, lostMember: string): Context {
  const pools = knownList(facts, lxdFacts, 'pools') ?? [];
  const projects = knownList(facts, lxdFacts, 'projects') ?? [];
  const networks = knownList(facts, lxdFacts, 'networks');
  const placementGroups = knownList(facts, lxdFacts, 'placementGroups') ?? [];
  const groupMembers = new Map<string, string[]>();
  for (const { member, placementGroup, project } of knownInstances(facts) ?? [])
    if (placementGroup !== undefined && member !== lostMember)
      listAt(groupMembers, groupKey(project, placementGroup)).push(member);
  return {
    localPools: new Set(pools.filter(({ shared }) => !shared).map(({ name }) => name)),
    managedNetworks:
      networks && new Set(networks.filter(({ project }) => project === 'default').map(({ name }) => name)),
    projects: new Map(projects.map((project) => [project.name, project])),
    placementGroups: new Map(placementGroups.map((group) => [groupKey(group.project, group.name), group])),
    groupMembers,
    hasScriptlet: facts.of(lxdFacts).some((target) => target.facts.placementScriptlet),
  };
}

function findDestination(instance: InstanceFacts, members: readonly MemberFacts[], context: Context): Destination {
  const pinReason = findPinReason(instance, context);
  if (pinReason) return { instance, members: [], obstacle: pinReason };
  let candidates = members;
  for (const [obstacle, allows] of placementRules) {
    const allowed = candidates.filter((member) => allows(instance, member, context));
    if (allowed.length === 0 && candidates.length > 0) return { instance, members: [], obstacle };
    candidates = allowed;
  }
  const isChosenByScriptlet = context.hasScriptlet && candidates.length > 0;
  return { instance, members: isChosenByScriptlet ? undefined : candidates.map(({ name }) => name) };
}

const stoppingPolicies: ReadonlySet<string | undefined> = new Set(['stop', 'force-stop', 'stateful-stop']);
/** Instances with these values of `cluster.evacuate` are moved even if they have local devices. */
const movingPolicies: ReadonlySet<string | undefined> = new Set(['migrate', 'live-migrate', 'refresh-migrate']);

function findPinReason(
  { evacuate, hasLocalDevice, parentBridges = [], pools }: InstanceFacts,
  { localPools, managedNetworks }: Context,
): Obstacle | undefined {
  if (stoppingPolicies.has(evacuate)) return 'policy';
  const isOnLocalBridge = parentBridges.some((bridge) => managedNetworks?.has(bridge) === false);
  if ((hasLocalDevice || isOnLocalBridge) && !movingPolicies.has(evacuate)) return 'device';
  return pools.some((pool) => localPools.has(pool)) ? 'pool' : undefined;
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

type PlacementTest = (instance: InstanceFacts, member: MemberFacts, context: Context) => boolean;

/** Mirrors `GetCandidateMembers` of LXD and Incus, then LXD's placement groups. A rule passes if data is missing. */
const placementRules: readonly (readonly [PlacementRule, PlacementTest])[] = [
  [
    'architecture',
    ({ architecture: required }, { architecture: native }) =>
      !required || !native || required === native || (personalities[native]?.includes(required) ?? false),
  ],
  [
    'scheduler',
    ({ clusterGroup = '' }, { groups = [], scheduling }) =>
      scheduling === undefined || (scheduling === 'group' && groups.includes(clusterGroup)),
  ],
  [
    'cluster_group',
    // A placement group takes precedence.
    ({ clusterGroup, placementGroup }, { groups }) =>
      clusterGroup === undefined || placementGroup !== undefined || (groups?.includes(clusterGroup) ?? true),
  ],
  [
    'project',
    ({ project }, { groups }, { projects }) => {
      const allowed = projects.get(project)?.clusterGroups;
      return !allowed || !groups || groups.some((group) => allowed.includes(group));
    },
  ],
  ['placement_group', allowsPlacementGroup],
];

/** Strict groups have one instance per member (spread) or all on one member (compact). Others allow any member. */
function allowsPlacementGroup(
  { placementGroup, project }: InstanceFacts,
  { name }: MemberFacts,
  { groupMembers, placementGroups }: Context,
): boolean {
  const key = groupKey(project, placementGroup ?? '');
  const group = placementGroups.get(key);
  const members = groupMembers.get(key) ?? [];
  if (!group?.isStrict || members.length === 0) return true;
  if (group.policy === 'spread') return !members.includes(name);
  const countOn = (member: string) => members.filter((other) => other === member).length;
  return countOn(name) === Math.max(...members.map(countOn));
}
