import type { FaultName } from '../../engine/fault-names.ts';
import type { FactsView } from '../../engine/insight.ts';
import { type ClusterView, viewCluster } from '../../model/cluster-view.ts';
import { isHealed, mayRunTwice } from '../../model/members/healing.ts';
import { blockedDatabaseDisks } from '../../model/members/hosts.ts';
import {
  daemonsByMember,
  isIncusCluster,
  powerByMember,
  showsSignsOfLife,
} from '../../model/members/index-of-members.ts';
import { reportedPhase } from '../../model/members/maintenance.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import { thingId, thingOf } from '../../model/things.ts';
import type { MemberFacts } from '../../sources/lxd/facts.ts';
import type { Find } from '../framework/check.ts';
import type { Fault } from '../framework/finding.ts';
import { adviseOnMember } from '../watching/stopped-daemons.ts';
import { describeTlsError } from '../watching/unreachable.ts';

/** The worst fault of a member, and the check that reports it. */
type MemberFault = Pick<
  Fault,
  'state' | 'text' | 'plural' | 'hint' | 'action' | 'planned' | 'isCertain' | 'isOutOfService' | 'possibleCauses'
> & {
  readonly check: FaultName;
};

function listMemberFaults(facts: FactsView, reportsPowerOff: boolean): readonly (Fault & MemberFault)[] {
  const view = viewCluster(facts);
  return (view.members ?? []).flatMap((member) => {
    const { name } = member;
    const isPowered = powerByMember(facts).get(name);
    const fault = findWorstFault(member, facts, isPowered || reportsPowerOff ? isPowered : undefined);
    if (!fault) return [];
    const outageStartSeconds = view.currentOutages?.get(name);
    const start = outageStartSeconds === undefined ? {} : { sinceMs: outageStartSeconds * 1000 };
    // A known fault of a member is a cause of a lost quorum, and not its effect.
    const sources = fault.state === 'unknown' ? ['lxd', 'incus'] : [];
    const dependsOn = sources.map((source) => thingId('target', source, 'cluster'));
    return [
      { thing: thingOf('server', name), name, member: name, dependsOn, ...withDisk(fault, name, facts), ...start },
    ];
  });
}

const memberFaults = oncePerView((facts: FactsView) => listMemberFaults(facts, true));

/** If BmcPoweredOff is switched off, it must not take the place of MemberOffline. */
const withoutPowerOff = oncePerView((facts: FactsView) => listMemberFaults(facts, false));

/** A daemon that cannot write its database misses heartbeats, or exits. */
function withDisk(fault: MemberFault, member: string, facts: FactsView): MemberFault {
  const disks = ['MemberOffline', 'MemberSilent'].includes(fault.check) ? blockedDatabaseDisks(facts, member) : [];
  const { hint: _guess, ...explained } = fault;
  return disks.length === 0 ? fault : { ...explained, possibleCauses: disks };
}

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
  facts: FactsView,
  isPowered: boolean | undefined,
): MemberFault | undefined {
  const view = viewCluster(facts);
  const { name, status } = member;
  if (isHealed(member, view)) return describeHealed(member, view, isPowered);
  const phase = reportedPhase(member, view);
  const isUnreachable = view.reachable.get(name) === false;
  const gone = { state: 'broken', isOutOfService: true } as const;
  const planned = { state: 'degraded', isOutOfService: true, planned: 'absent' } as const;
  if (isPowered === false)
    return phase
      ? { check: 'BmcPoweredOff', ...planned, text: `${name} ${phaseTexts[phase]} and powered off` }
      : { check: 'BmcPoweredOff', ...gone, text: `${name} is powered off`, plural: 'servers are powered off' };
  if (status === 'offline') return describeOffline(name, facts);
  if (phase) {
    const text = `${name} ${phaseTexts[phase]}`;
    return isUnreachable
      ? { check: 'EvacuatedMemberUnreachable', ...planned, text: `${text} and does not answer` }
      : { check: 'MemberInMaintenance', ...planned, planned: 'running', text, plural: 'servers are in maintenance' };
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

/** The healing continues the outage of the server, so its one message has to warn of it. */
const HEALING_HINT =
  'Cluster healing starts the instances elsewhere, so power off a server that hangs, or they run twice';

/** A busy member misses heartbeats too. The cluster then stops reporting its instances, but they keep running. */
function describeOffline(name: string, facts: FactsView): MemberFault {
  const { healingAfterSeconds, reachable } = viewCluster(facts);
  const common = { check: 'MemberOffline', isOutOfService: true } as const;
  if (reachable.get(name))
    return {
      ...common,
      state: 'degraded',
      text: `${name} is listed as offline, but answers`,
      plural: 'servers are listed as offline, but answer',
      hint: 'Such a server is overloaded, or the disk of its database is full',
    };
  return {
    ...common,
    state: 'broken',
    isCertain: true,
    ...(showsSignsOfLife(facts, name)
      ? describeDeadDaemon(name, facts)
      : { text: `${name} is offline`, plural: 'servers are offline' }),
    ...(healingAfterSeconds ? { hint: HEALING_HINT } : {}),
  };
}

/** A daemon that times out may also have lost its network. */
function describeDeadDaemon(name: string, facts: FactsView): Pick<Fault, 'text' | 'plural' | 'action'> {
  const title = isIncusCluster(facts) ? 'Incus' : 'LXD';
  const problem = daemonsByMember(facts).get(name)?.refuses ? 'down' : 'down or unreachable';
  return {
    text: `the ${title} daemon on ${name} is ${problem}`,
    plural: `${title} daemons are ${problem}`,
    action: `Check the ${title} daemon on ${name}, and its connection to the other servers`,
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

/** Ids of the servers that are in maintenance. With `running`, only of those that still run. */
export const serversInMaintenance = (facts: FactsView, only?: 'running'): readonly string[] =>
  memberFaults(facts).flatMap(({ planned, thing }) => (planned && planned === (only ?? planned) ? thing.id : []));

/** Reports the members whose worst fault belongs to the running check. */
export const findMemberFaults: Find = ({ check, facts, limits, targets }) =>
  (limits.isOff('BmcPoweredOff') ? withoutPowerOff : memberFaults)(facts).flatMap(({ check: name, ...fault }) => {
    if (name !== check) return [];
    const own = targets.find(
      ({ profile, target }) => target === fault.name && profile.unreachableAlert(target) === check,
    );
    const action = ['MemberOffline', 'MemberSilent'].includes(check) && adviseOnMember({ targets }, fault.name);
    const tlsProblem = own && describeTlsError(own);
    return [
      {
        ...fault,
        part: 'members' as const,
        ...(action && { action }),
        ...(own?.timeout && { timeout: own.timeout }),
        ...(tlsProblem && { text: `${fault.name} ${tlsProblem}` }),
      },
    ];
  });
