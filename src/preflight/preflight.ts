import type { CheckInput } from '../checks/framework/check.ts';
import { causesFirst, type DatedFinding } from '../checks/framework/finding.ts';
import { isRunning } from '../model/cluster-view.ts';
import { homeMemberOf, instanceName, knownInstances } from '../model/instances/index-of-instances.ts';
import { hasFailed } from '../model/instances/instances.ts';
import { membersByName } from '../model/members/index-of-members.ts';
import { listPrefixes } from '../model/redundancy/services/routing.ts';
import { thingId } from '../model/things.ts';
import { instanceThing } from '../model/things-of-facts.ts';
import { cephFacts } from '../sources/ceph/facts.ts';
import { judgeCephState } from './ceph.ts';
import { judgeFreshness, prepareCoverage } from './coverage.ts';
import { identify } from './identity.ts';
import { prepareInstances, refuseEphemeral, warnOfEphemeral } from './instances.ts';
import { prepareServices } from './judge-services.ts';
import { judgeMembers, listOperations } from './members.ts';
import { judgePaths } from './network.ts';
import { judgeSettings, listUnread } from './outdated.ts';
import { judgePools } from './pools.ts';
import { judgeOvnMembers } from './quorums.ts';
import type { Cluster } from './reboot.ts';
import { isHostDown, type Judge, planReboot, type Reboot } from './reboot.ts';
import { holds, type Note, type Preflight, type Reason } from './result.ts';
import { prepareDisks } from './system-disks.ts';

export type { Preflight } from './result.ts';

interface PreflightOptions {
  /** Its findings become notes. Only those of system disks can change the answer. */
  readonly findings?: readonly DatedFinding[];
  /** Why a source has not returned new data after the question, by source name. */
  readonly freshnessFailures?: ReadonlyMap<string, string> | undefined;
}

/**
 * Returns a function that tests the conditions for the reboot of a member. What all members share is computed here, so
 * that the answers for all of them cost little more than one.
 */
export function preparePreflight(input: CheckInput, options: PreflightOptions = {}): (member: string) => Preflight {
  const judgeReboot = prepareConditions(input);
  const ofSettings = judgeSettings(input);
  const unread = listUnread(input);
  const listUnits = prepareUnits(input);
  const { findings = [] } = options;
  const faults = listFaults(findings);
  const identity = identify(input.facts);
  const unrequestedStops = (knownInstances(input.facts) ?? [])
    .filter((instance) => hasFailed(instance) || instance.stopReason === 'maintenance')
    .map((instance) => instanceThing(instance).id);
  const judgeDisks = prepareDisks(input, findings);
  return (member) => {
    const reboot = planReboot(input, member);
    const outcomes = [
      ...ofSettings,
      ...judgeReboot(reboot).filter((outcome) => !('reason' in outcome && unread.has(outcome.reason.thing))),
      ...judgeDisks(reboot),
      ...judgeFreshness(options.freshnessFailures ?? new Map()),
    ];
    const reasons = outcomes
      .flatMap((outcome) => ('reason' in outcome ? [outcome.reason] : []))
      .toSorted((a, b) => rankOf(a) - rankOf(b));
    return {
      member,
      answer: reasons.length === 0 ? 'yes' : reasons.every(({ isUnknown }) => isUnknown) ? 'unknown' : 'no',
      reasons,
      conditions: outcomes.flatMap((outcome) => ('condition' in outcome ? [outcome.condition] : [])),
      notes: [
        ...outcomes.flatMap((outcome) => ('note' in outcome ? [outcome.note] : [])),
        ...faults.filter(({ thing }) => !reasons.some((reason) => reason.thing === thing)),
      ],
      ...describeEvacuation(reboot),
      units: listUnits(member),
      unrequestedStops,
      identity,
    };
  };
}

function prepareConditions(cluster: Cluster): Judge {
  const { missingRoutes, services } = cluster;
  const general = [judgeMembers, prepareCoverage(cluster), listOperations];
  const storage = [judgeCephState, judgePools];
  const all =
    (...judges: readonly Judge[]): Judge =>
    (reboot) =>
      judges.flatMap((judge) => judge(reboot));
  if (membersByName(cluster.facts).size !== 1) {
    const ovnMembers = judgeOvnMembers(cluster);
    return all(
      ...general,
      prepareServices(cluster, [...services.all, ...listPrefixes(missingRoutes, services.routers)]),
      () => ovnMembers,
      ...storage,
      judgePaths,
      refuseEphemeral,
      prepareInstances(cluster),
    );
  }
  // The reboot of a single server always interrupts its services. It must not stop a Ceph cluster that others share.
  const isCephShared = new Set(services.osds.map(({ host }) => host.member ?? host.name)).size > 1;
  return all(
    ({ member }) => [
      holds('instances', `${member} is the only server, so all its instances and services stop until it is back`),
    ],
    warnOfEphemeral,
    ...general,
    ...(isCephShared ? [prepareServices(cluster, services.cephDaemons), ...storage] : []),
  );
}

const rankOf = ({ isUnknown, when }: Reason): number => (isUnknown ? 2 : 0) + (when === 'then' ? 1 : 0);

/** The faults that no other fault explains, including accepted ones. */
const listFaults = (findings: readonly DatedFinding[]): readonly Note[] =>
  findings
    .filter(
      ({ cause, awaitsFirstRead, isUnconfirmed, state }) =>
        !cause && !awaitsFirstRead && (state !== 'info' || isUnconfirmed),
    )
    .toSorted(causesFirst)
    .map(({ check, text, thing }) => ({ text, check, thing }));

const describeEvacuation = ({ destinations }: Reboot): Pick<Preflight, 'moves' | 'stops'> => ({
  moves: destinations.flatMap(({ instance, members = [] }) =>
    members.length === 0 ? [] : [{ instance: instanceName(instance), to: members }],
  ),
  stops: destinations.filter(({ members }) => members?.length === 0).map(({ instance }) => instanceName(instance)),
});

/** Returns a function that lists the units of a member. A daemon with several functions works if any of them does. */
function prepareUnits({ facts, services }: Cluster): (member: string) => Preflight['units'] {
  const osds = facts.of(cephFacts).some(({ up }) => up) ? services.osds : [];
  const daemons = Map.groupBy(
    [...osds, ...services.all.flatMap(({ subject, units }) => (subject ? units : []))].filter(
      ({ thing }) => thing !== undefined,
    ),
    ({ host }) => (host.instance ? homeMemberOf(host.instance) : host.member),
  );
  const instances = Map.groupBy(knownInstances(facts) ?? [], homeMemberOf);
  return (member) => {
    const { answers = false, status } = membersByName(facts).get(member) ?? {};
    return [
      { thing: thingId('server', member), works: answers && status === 'online' },
      ...[...Map.groupBy(daemons.get(member) ?? [], ({ thing }) => thing?.id ?? '')].map(([thing, units]) => ({
        thing,
        works: units.some(({ host, works }) => works && !isHostDown(facts, host)),
      })),
      ...(instances.get(member) ?? []).map((instance) => ({
        thing: instanceThing(instance).id,
        works: instance.member === member && isRunning(instance),
      })),
    ];
  };
}
