import type { CheckInput } from '../../checks/check.ts';
import { groupBy } from '../../engine/list-at.ts';
import { isRunning } from '../../model/cluster-view.ts';
import { homeMemberOf, instanceName, knownInstances } from '../../model/index-of-instances.ts';
import { membersByName } from '../../model/index-of-members.ts';
import { thingId } from '../../model/things.ts';
import { instanceThing } from '../../model/things-of-facts.ts';
import { causesFirst, findingsOf, type Verdict } from '../verdict.ts';
import { listHaproxyServices, listOvnBalancers } from './balancers.ts';
import { judgeCephState, listCephServices, listOsds } from './ceph.ts';
import { judgeFreshness, prepareCoverage } from './coverage.ts';
import { listDnsServices } from './dns.ts';
import { identify } from './identity.ts';
import { prepareInstances } from './instances.ts';
import { prepareServices } from './judge-services.ts';
import { judgeMembers, listOperations } from './members.ts';
import { judgePaths, listGateways, listLinkRoles } from './network.ts';
import { preparePools } from './pools.ts';
import { judgeOvnMembers, listClusterDatabase, listOvnDatabases } from './quorums.ts';
import { isHostDown, type Judge, planReboot, type Reboot, toCluster } from './reboot.ts';
import { holds, type Note, type Preflight, type Reason } from './result.ts';
import { listAnycastAddresses, listRouters, listRoutingServices } from './routing.ts';

export type { Preflight } from './result.ts';

interface PreflightOptions {
  /** Its findings become notes. They never change the answer. */
  readonly verdict?: Verdict;
  /** Why a source has not returned new data after the question, by source name. */
  readonly freshnessFailures?: ReadonlyMap<string, string> | undefined;
}

/**
 * Returns a function that tests the conditions for the reboot of a member. What all members share is computed here, so
 * that the answers for all of them cost little more than one.
 */
export function preparePreflight(input: CheckInput, options: PreflightOptions = {}): (member: string) => Preflight {
  const inventory = listInventory(input);
  const judgeReboot = prepareConditions(inventory);
  const listUnits = prepareUnits(inventory);
  const faults = options.verdict ? listFaults(options.verdict) : [];
  const identity = identify(input.facts);
  return (member) => {
    const reboot = planReboot(inventory.cluster, member);
    const outcomes = [...judgeReboot(reboot), ...judgeFreshness(options.freshnessFailures ?? new Map())];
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
      identity,
    };
  };
}

function listInventory(input: CheckInput) {
  const cluster = toCluster(input);
  const routers = listRouters(cluster);
  const cephServices = listCephServices(cluster);
  const services = [
    ...cephServices,
    ...listOvnDatabases(cluster),
    ...listGateways(cluster),
    ...listLinkRoles(cluster),
    ...listRoutingServices(cluster, routers),
    ...listAnycastAddresses(cluster),
    ...listDnsServices(cluster),
    ...listHaproxyServices(cluster),
    ...listOvnBalancers(cluster),
  ];
  return { cluster, routers, cephServices, services, osds: listOsds(cluster) };
}

type Inventory = ReturnType<typeof listInventory>;

function prepareConditions({ cephServices, cluster, osds, routers, services }: Inventory): Judge {
  const general = [judgeMembers, prepareCoverage(cluster, routers), listOperations];
  const storage = [(reboot: Reboot) => judgeCephState(reboot, osds), preparePools(cluster, osds)];
  const all =
    (...judges: readonly Judge[]): Judge =>
    (reboot) =>
      judges.flatMap((judge) => judge(reboot));
  if (membersByName(cluster.facts).size !== 1) {
    const ovnMembers = judgeOvnMembers(cluster);
    return all(
      ...general,
      (reboot) => prepareServices(cluster, listClusterDatabase(reboot))(reboot),
      prepareServices(cluster, services),
      () => ovnMembers,
      ...storage,
      judgePaths,
      prepareInstances(cluster),
    );
  }
  // The reboot of a single server always interrupts its services. It must not stop a Ceph cluster that others share.
  const isCephShared = new Set(osds.map(({ host }) => host.member ?? host.name)).size > 1;
  return all(
    ({ member }) => [
      holds('instances', `${member} is the only member, so all its instances and services stop until it is back`),
    ],
    ...general,
    ...(isCephShared ? [prepareServices(cluster, cephServices), ...storage] : []),
  );
}

const rankOf = ({ isUnknown, when }: Reason): number => (isUnknown ? 2 : 0) + (when === 'then' ? 1 : 0);

/** The faults that no other fault explains, including accepted ones. */
const listFaults = (verdict: Verdict): readonly Note[] =>
  findingsOf(verdict)
    .filter(({ cause, isPending, isUnconfirmed, state }) => !cause && !isPending && (state !== 'info' || isUnconfirmed))
    .toSorted(causesFirst)
    .map(({ check, text, thing }) => ({ text, check, thing }));

const describeEvacuation = ({ destinations }: Reboot): Pick<Preflight, 'moves' | 'stops'> => ({
  moves: destinations.flatMap(({ instance, members = [] }) =>
    members.length === 0 ? [] : [{ instance: instanceName(instance), to: members }],
  ),
  stops: destinations.filter(({ members }) => members?.length === 0).map(({ instance }) => instanceName(instance)),
});

/** Returns a function that lists the units of a member. A daemon with several functions works if any of them does. */
function prepareUnits({ cluster: { facts }, osds, services }: Inventory): (member: string) => Preflight['units'] {
  const daemons = groupBy(
    [...osds, ...services.flatMap(({ units }) => units)].filter(({ thing }) => thing !== undefined),
    ({ host }) => (host.instance ? homeMemberOf(host.instance) : host.member),
  );
  const instances = groupBy(knownInstances(facts) ?? [], homeMemberOf);
  return (member) => {
    const { answers = false, status } = membersByName(facts).get(member) ?? {};
    return [
      { thing: thingId('server', member), works: answers && status === 'online' },
      ...[...groupBy(daemons.get(member) ?? [], ({ thing = '' }) => thing)].map(([thing, units]) => ({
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
