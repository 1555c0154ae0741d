import type { FactsView } from '../engine/insight.ts';
import { type ClusterView, viewCluster } from '../model/cluster-view.ts';
import { isHealed, mayRunTwice } from '../model/healing.ts';
import { powerByMember } from '../model/index-of-members.ts';
import { knownList } from '../model/known-list.ts';
import { reportedPhase } from '../model/maintenance.ts';
import { oncePerView } from '../model/once-per-view.ts';
import { type Component, toleratedFailures } from '../model/redundancy/row.ts';
import { cephFacts } from '../sources/ceph/facts.ts';
import { lxdFacts, type MemberFacts } from '../sources/lxd/facts.ts';
import { type Check, type CheckInput, checkTargetsOf, defineCheck } from './check.ts';
import { dependingOn, enumerate, type Fault, ofMember } from './finding.ts';
import { thingId } from './things.ts';

/** The worst fault of a member, and the check that reports it. */
type MemberFault = Pick<Fault, 'state' | 'text' | 'isOutOfService' | 'possibleCauses'> & { readonly check: string };

/** Reports the members whose worst fault belongs to this check. */
const checkMembers = (options: Pick<Check, 'name' | 'needs'>): Check =>
  defineCheck({ ...options, part: 'members' }, ({ facts }) =>
    memberFaults(facts).flatMap(({ check, ...fault }) => (check === options.name ? [fault] : [])),
  );

const checkLxd = checkTargetsOf(lxdFacts, 'members');

export const memberChecks: readonly Check[] = [
  checkMembers({
    name: 'MemberOffline',
    needs: { source: lxdFacts, collectors: ['members'], subject: 'the state of the members' },
  }),
  checkMembers({ name: 'BmcPoweredOff' }),
  checkMembers({ name: 'HealedMemberStillPowered' }),
  checkMembers({ name: 'MemberHealedAway' }),
  checkMembers({ name: 'EvacuatedMemberUnreachable' }),
  checkMembers({ name: 'MemberInMaintenance' }),
  checkMembers({ name: 'MemberBlocked' }),
  defineCheck({ name: 'SeveralMembersInMaintenance', part: 'members' }, findSeveralInMaintenance),
  checkMembers({ name: 'MemberSilent' }),
  checkLxd(
    {
      name: 'StoragePoolUnavailable',
      needs: ['shared-storage', 'local-storage'],
      subject: 'the state of the storage pools',
    },
    ({ failedPools = [] }, { facts }) =>
      failedPools.map((pool) => {
        const fields = poolFields(pool);
        const isOnCeph = knownList(facts, lxdFacts, 'pools')?.some(
          ({ driver, name }) => name === pool.name && driver.startsWith('ceph'),
        );
        return {
          ...dependingOn(
            fields,
            (isOnCeph ? facts.of(cephFacts) : []).map(({ target }) => thingId('ceph', target)),
          ),
          state: 'broken',
          text: `the storage pool ${fields.name} cannot be used`,
          isOutOfService: true,
        };
      }),
  ),
];

/** The fields of a fault that identify a storage pool. Shared pools have no member. */
export const poolFields = ({ member, name }: { readonly name: string; readonly member?: string }) => ({
  thing: thingId('pool', ...(member === undefined ? [] : [member]), name),
  name: member === undefined ? name : `${name} of ${member}`,
  ...ofMember(member),
});

/**
 * Reports two or more members in maintenance if they are at least half of the cluster, or if a cluster-wide component
 * is missing more than one unit and has no redundancy left.
 */
function findSeveralInMaintenance({ facts, rows }: CheckInput): readonly Fault[] {
  const view = viewCluster(facts);
  const { members = [] } = view;
  const names = members
    .filter((member) => !isHealed(member, view) && reportedPhase(member, view))
    .map(({ name }) => name);
  const isRedundancyLost = rows.some(
    (row) =>
      !perServerComponents.includes(row.component) && row.expected - row.current > 1 && toleratedFailures(row) < 1,
  );
  if (names.length < 2 || (names.length < members.length / 2 && !isRedundancyLost)) return [];
  const text = `${names.length} members are in maintenance at once: ${enumerate(names)}`;
  const possibleCauses = names.map((name) => thingId('server', name));
  return [
    {
      state: 'degraded',
      thing: thingId('redundancy', 'members'),
      name: 'members in maintenance',
      text,
      possibleCauses,
    },
  ];
}

const perServerComponents: readonly Component[] = ['psu', 'fan', 'bond_leg', 'mesh_link'];

const memberFaults = oncePerView((facts: FactsView): readonly (Fault & MemberFault)[] => {
  const view = viewCluster(facts);
  return (view.members ?? []).flatMap((member) => {
    const { name } = member;
    const fault = findWorstFault(member, view, powerByMember(facts).get(name));
    if (!fault) return [];
    const outageStartSeconds = view.currentOutages?.get(name);
    const start = outageStartSeconds === undefined ? {} : { sinceMs: outageStartSeconds * 1000 };
    const dependsOn = ['lxd', 'incus'].map((source) => thingId('target', source, 'cluster'));
    return [{ thing: thingId('server', name), name, member: name, dependsOn, ...fault, ...start }];
  });
});

const phaseTexts = {
  evacuating: 'is being evacuated',
  evacuated: 'is evacuated',
  restoring: 'is being restored',
} as const;

const versionTexts = {
  older: 'has an older version than other members, and must be upgraded',
  newer: 'has a newer version, and waits until the other members are upgraded',
} as const;

/** Undefined for a healthy member. */
function findWorstFault(
  member: MemberFacts,
  view: ClusterView,
  isPowered: boolean | undefined,
): MemberFault | undefined {
  const { name, status } = member;
  if (isHealed(member, view)) return describeHealed(member, view, isPowered);
  const phase = reportedPhase(member, view);
  if (isPowered === false) {
    const state = phase ? 'degraded' : 'broken';
    return { check: 'BmcPoweredOff', state, text: `${name} is powered off`, isOutOfService: true };
  }
  if (status === 'offline')
    return { check: 'MemberOffline', state: 'broken', text: `${name} is offline`, isOutOfService: true };
  const isUnreachable = view.reachable.get(name) === false;
  if (phase) {
    const text = `${name} ${phaseTexts[phase]}`;
    return isUnreachable
      ? {
          check: 'EvacuatedMemberUnreachable',
          state: 'degraded',
          text: `${text} and does not answer`,
          isOutOfService: true,
        }
      : { check: 'MemberInMaintenance', state: 'degraded', text, isOutOfService: true };
  }
  // An upgraded member waits for the older ones, and may not answer until then.
  const possibleCauses = (view.members ?? []).flatMap((other) =>
    other.version === 'older' ? thingId('server', other.name) : [],
  );
  if (status === 'blocked') {
    const text = `${name} ${versionTexts[member.version ?? 'older']}`;
    return { check: 'MemberBlocked', state: 'degraded', text, ...(member.version === 'newer' && { possibleCauses }) };
  }
  if (!isUnreachable) return undefined;
  const text = `${name} does not answer rackwatch`;
  return {
    check: 'MemberSilent',
    state: 'unknown',
    text,
    isOutOfService: true,
    ...(possibleCauses.length > 0 && { possibleCauses }),
  };
}

function describeHealed(member: MemberFacts, view: ClusterView, isPowered: boolean | undefined): MemberFault {
  const { name } = member;
  if (!mayRunTwice(member, view)) {
    // The member has rebooted since the healing, and LXD starts no instances on evacuated members.
    const text = `${name} is back after a failure and must be restored: its instances run on other members`;
    return { check: 'MemberHealedAway', state: 'degraded', text, isOutOfService: true };
  }
  if (isPowered) {
    const text = `${name} was evacuated by cluster healing but is still powered on: its instances may run twice`;
    return { check: 'HealedMemberStillPowered', state: 'broken', text, isOutOfService: true };
  }
  const text = `${name} failed, and its instances were started on other members`;
  return { check: 'MemberHealedAway', state: 'broken', text, isOutOfService: true };
}
