import type { CheckInput } from '../../checks/check.ts';
import { instanceId } from '../../checks/ids.ts';
import { thingId } from '../../checks/things.ts';
import { groupBy } from '../../engine/list-at.ts';
import { isRunning } from '../../model/cluster-view.ts';
import { homeMemberOf, instanceName, knownInstances } from '../../model/index-of-instances.ts';
import { membersByName } from '../../model/index-of-members.ts';
import { causesFirst, findingsOf, type Verdict } from '../verdict.ts';
import { listHaproxyServices, listOvnBalancers } from './balancers.ts';
import { judgeCephState, listCephServices, listOsds } from './ceph.ts';
import { judgeCoverage, judgeFreshness } from './coverage.ts';
import { listDnsServices } from './dns.ts';
import { judgeInstances } from './instances.ts';
import { judgeMembers, listOperations } from './members.ts';
import { judgePaths, listGateways, listLinkRoles } from './network.ts';
import { judgePools } from './pools.ts';
import { judgeOvnMembers, listClusterDatabase, listOvnDatabases } from './quorums.ts';
import { isHostDown, planReboot, type Reboot, toCluster } from './reboot.ts';
import { holds, type Note, type Outcome, type Preflight, type Reason } from './result.ts';
import { listAnycastAddresses, listRouters, listRoutingServices } from './routing.ts';
import { judgeServices, type Unit } from './service.ts';

export type { Preflight } from './result.ts';

interface PreflightOptions {
  /** Its findings become notes. They never change the answer. */
  readonly verdict?: Verdict;
  /** Why a source has not returned new data after the question, by source name. */
  readonly freshnessFailures?: ReadonlyMap<string, string> | undefined;
}

/** Returns a function that tests the conditions for the reboot of a member. All members share the lists of services. */
export function preparePreflight(input: CheckInput, options: PreflightOptions = {}): (member: string) => Preflight {
  const inventory = listInventory(input);
  return (member) => {
    const reboot = planReboot(inventory.cluster, member);
    const outcomes = [...judgeReboot(reboot, inventory), ...judgeFreshness(options.freshnessFailures ?? new Map())];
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
        ...(options.verdict ? listFaults(options.verdict, reasons) : []),
      ],
      ...describeEvacuation(reboot),
      units: listUnits(reboot, [...inventory.osds, ...inventory.services.flatMap(({ units }) => units)]),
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

function judgeReboot(reboot: Reboot, inventory: ReturnType<typeof listInventory>): readonly Outcome[] {
  const { cephServices, osds, routers, services } = inventory;
  const general = [...judgeMembers(reboot), ...judgeCoverage(reboot, routers), ...listOperations(reboot)];
  const judgeStorage = () => [...judgeCephState(reboot, osds), ...judgePools(reboot, osds)];
  if (membersByName(reboot.facts).size !== 1)
    return [
      ...general,
      ...judgeServices(reboot, [...listClusterDatabase(reboot), ...services]),
      ...judgeOvnMembers(reboot),
      ...judgeStorage(),
      ...judgePaths(reboot),
      ...judgeInstances(reboot),
    ];
  // The reboot of a single server always interrupts its services. It must not stop a Ceph cluster that others share.
  const isCephShared = new Set(osds.map(({ host }) => host.member ?? host.name)).size > 1;
  return [
    holds('instances', `${reboot.member} is the only member, so all its instances and services stop until it is back`),
    ...general,
    ...(isCephShared ? [...judgeServices(reboot, cephServices), ...judgeStorage()] : []),
  ];
}

const rankOf = ({ isUnknown, when }: Reason): number => (isUnknown ? 2 : 0) + (when === 'then' ? 1 : 0);

/** The faults that no other fault explains, including accepted ones. */
const listFaults = (verdict: Verdict, reasons: readonly Reason[]): readonly Note[] =>
  findingsOf(verdict)
    .filter(({ cause, isPending, isUnconfirmed, state }) => !cause && !isPending && (state !== 'info' || isUnconfirmed))
    .filter(({ thing }) => !reasons.some((reason) => reason.thing === thing))
    .toSorted(causesFirst)
    .map(({ check, text, thing }) => ({ text, check, thing }));

const describeEvacuation = ({ destinations }: Reboot): Pick<Preflight, 'moves' | 'stops'> => ({
  moves: destinations.flatMap(({ instance, members = [] }) =>
    members.length === 0 ? [] : [{ instance: instanceName(instance), to: members }],
  ),
  stops: destinations.filter(({ members }) => members?.length === 0).map(({ instance }) => instanceName(instance)),
});

/** A daemon with several functions works if any of them does. */
function listUnits({ facts, member }: Reboot, all: readonly Unit[]): Preflight['units'] {
  const { answers = false, status } = membersByName(facts).get(member) ?? {};
  const own = all.filter(({ host }) => (host.instance ? homeMemberOf(host.instance) : host.member) === member);
  return [
    { thing: thingId('server', member), works: answers && status === 'online' },
    ...[...groupBy(own, ({ thing }) => thing)].flatMap(([thing, units]) =>
      thing === undefined ? [] : [{ thing, works: units.some(({ host, works }) => works && !isHostDown(facts, host)) }],
    ),
    ...(knownInstances(facts) ?? [])
      .filter((instance) => homeMemberOf(instance) === member)
      .map((instance) => ({ thing: instanceId(instance), works: instance.member === member && isRunning(instance) })),
  ];
}
