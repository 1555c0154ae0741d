import type { Service } from '../../config/services.ts';
import type { FactsView, TargetFacts } from '../../engine/insight.ts';
import { changeFacts, changeTargets } from '../../model/changed-facts.ts';
import { instanceName, knownInstances } from '../../model/index-of-instances.ts';
import { membersByName } from '../../model/index-of-members.ts';
import { databaseQuorum, listDatabases } from '../../model/ovn-voters.ts';
import { isVoter, possibleVoters } from '../../model/redundancy/lxd.ts';
import { majorityOf } from '../../model/redundancy/row.ts';
import { type Absence, absences } from '../../model/survival/absences.ts';
import { createMemberLookup, type ServerMembers } from '../../model/survival/server-members.ts';
import { storageLosses } from '../../model/survival/storage.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import { type CephFacts, cephFacts } from '../../sources/ceph/facts.ts';
import { dnsFacts } from '../../sources/dns/facts.ts';
import { type FrrFacts, type FrrPeer, frrFacts } from '../../sources/frr/facts.ts';
import { haproxyFacts } from '../../sources/haproxy/facts.ts';
import { type InstanceFacts, type LxdFacts, lxdFacts, type MemberFacts } from '../../sources/lxd/facts.ts';
import { nsdFacts } from '../../sources/nsd/facts.ts';
import { type OvnFacts, ovnFacts } from '../../sources/ovn/facts.ts';
import { unboundFacts } from '../../sources/unbound/facts.ts';

interface MemberLoss {
  readonly member: string;
  /** The new member of each running instance of the lost member. Instances that are not listed stop. */
  readonly moves: ReadonlyMap<InstanceFacts, string>;
  readonly servers: ServerMembers;
}

/** The facts as they would be without a member, after its instances have moved. */
export function withoutMember(facts: FactsView, loss: MemberLoss): FactsView {
  const { member, moves, servers } = loss;
  const dependents = absences(facts, servers).filter(({ absent }) => absent === member);
  const lostRouters = new Set(dependents.map(({ target }) => target).filter(Boolean));
  let changed = changeTargets(facts, lxdFacts, (target) =>
    target.target === member ? markDown(target) : changeFacts(target, (lxd) => withoutHost(lxd, loss)),
  );
  changed = changeTargets(changed, bmcFacts, (target) =>
    changeFacts(target, (bmc) => (bmc.member === member ? { powerOn: false } : {})),
  );
  changed = changeTargets(changed, cephFacts, (target) =>
    changeFacts(target, (ceph) => withoutCephDaemons(ceph, facts, member)),
  );
  changed = changeTargets(changed, ovnFacts, (target) =>
    changeFacts(target, (ovn) => withoutChassis(ovn, facts, loss)),
  );
  changed = changeTargets(changed, frrFacts, (target) =>
    lostRouters.has(target.target)
      ? markDown(target)
      : changeFacts(target, (router) => withoutPeers(router, target.target, dependents)),
  );
  const stopped = (knownInstances(facts) ?? []).filter(
    (instance) => instance.member === member && !moves.has(instance),
  );
  // Only these sources name their targets after members and routers.
  const lostTargets: Readonly<Record<string, ReadonlySet<string>>> = {
    lxd: new Set([member]),
    incus: new Set([member]),
    frr: lostRouters,
  };
  return {
    of: withoutInstances(changed, stopped).of,
    reachability: (source) =>
      facts
        .reachability(source)
        .map((target) => (lostTargets[source.source]?.has(target.target) ? { ...target, up: false } : target)),
  };
}

const markDown = <F extends object>(target: TargetFacts<F>): TargetFacts<F> => ({ ...target, up: false });

/** Marks the services in the stopped instances as unreachable, and the HAProxy servers in them as down. */
function withoutInstances(facts: FactsView, stopped: readonly InstanceFacts[]): FactsView {
  const names = new Set(stopped.map(instanceName));
  const addresses = new Set(stopped.flatMap(({ nics }) => nics.flatMap((nic) => nic.addresses)));
  const isStopped = (service: Pick<Service, 'name' | 'project'> | undefined) =>
    service !== undefined && names.has(instanceName(service));
  let changed = changeTargets(facts, dnsFacts, (target) =>
    changeFacts(target, ({ server }) =>
      server && isStopped(server) ? { server: { ...server, hasAnswered: false } } : {},
    ),
  );
  for (const source of [unboundFacts, nsdFacts, haproxyFacts])
    changed = changeTargets(changed, source, (target) =>
      changeFacts(target, ({ service }) => (isStopped(service) ? { answers: false } : {})),
    );
  return changeTargets(changed, haproxyFacts, (target) =>
    changeFacts(target, ({ servers = [] }) => ({
      servers: servers.map((server) => (addresses.has(server.address) ? { ...server, isUp: false } : server)),
    })),
  );
}

/** Marks the member as offline, moves its instances, and stops the instances that cannot move. */
const withoutHost = (
  { instances, members }: Partial<LxdFacts>,
  { member: lostMember, moves }: Pick<MemberLoss, 'member' | 'moves'>,
): Partial<LxdFacts> => ({
  ...(members && { members: handOverVoterRole(members, lostMember) }),
  ...(instances && {
    instances: instances.map((instance) => {
      if (instance.member !== lostMember) return instance;
      const destination = moves.get(instance);
      return destination === undefined ? { ...instance, state: 'stopped' } : { ...instance, member: destination };
    }),
  }),
});

/** Before LXD stops, it hands its voter role over to an online member that is not a voter yet, if there is one. */
function handOverVoterRole(members: readonly MemberFacts[], lostMember: string): readonly MemberFacts[] {
  const successor = possibleVoters(members).find(
    (member) => member.name !== lostMember && member.status === 'online' && !isVoter(member),
  );
  const isHandedOver =
    successor !== undefined && members.some((member) => member.name === lostMember && isVoter(member));
  return members.map((member) => {
    if (member.name === lostMember) return { ...member, status: 'offline', ...(isHandedOver ? { roles: [] } : {}) };
    return isHandedOver && member === successor ? { ...member, roles: [...member.roles, 'database'] } : member;
  });
}

function withoutCephDaemons(ceph: Partial<CephFacts>, facts: FactsView, member: string): Partial<CephFacts> {
  const { mdss, mgrs, mons, osds, pools, staleReasons = [] } = ceph;
  const lostPools = new Set(
    storageLosses(facts, 1)
      .filter((loss) => loss.resource === 'storage_availability' && loss.member === member && !loss.survives)
      .map(({ name }) => name),
  );
  const remaining = mons?.mons.filter((mon) => mon.member !== member && (mon.inQuorum ?? mon.reachable)) ?? [];
  const hasQuorum =
    !mons || mons.mons.length === 0 || remaining.length >= (mons.majority ?? majorityOf(mons.mons.length));
  return {
    ...(osds && { osds: osds.map((osd) => (osd.member === member ? { ...osd, up: false } : osd)) }),
    ...(pools && { pools: pools.map((pool) => (lostPools.has(pool.name) ? { ...pool, inactivePgs: 1 } : pool)) }),
    ...(mgrs && { mgrs: mgrs.filter((mgr) => mgr.member !== member) }),
    ...(mdss && { mdss: failOverMdsRanks(mdss, member) }),
    ...(mons && {
      mons: {
        ...mons,
        mons: mons.mons.map((mon) => (mon.member === member ? { ...mon, reachable: false, inQuorum: false } : mon)),
      },
    }),
    staleReasons: hasQuorum ? staleReasons : [...staleReasons, 'no_quorum'],
  };
}

/** Removes the MDS daemons of the lost member, and assigns their ranks to standby daemons. */
function failOverMdsRanks(mdss: CephFacts['mdss'], member: string): CephFacts['mdss'] {
  const lostMdss = mdss.filter((mds) => mds.member === member && mds.rank !== undefined);
  return mdss
    .filter((mds) => mds.member !== member)
    .map((mds) => {
      if (mds.rank !== undefined) return mds;
      const index = lostMdss.findIndex((lost) => mds.filesystem === undefined || mds.filesystem === lost.filesystem);
      const [replaced] = index < 0 ? [] : lostMdss.splice(index, 1);
      return replaced ? { ...mds, filesystem: replaced.filesystem, rank: replaced.rank } : mds;
    });
}

/** Stops the servers at the lost addresses. If no majority remains, the other servers are disconnected. */
function withoutDatabaseServers(ovn: Partial<OvnFacts>, isLost: (address: string) => boolean): Partial<OvnFacts> {
  const databases = listDatabases(ovn).map((database) => {
    const { majority = 0, working = [] } = databaseQuorum(database) ?? {};
    const isClustered = database.servers.some(({ model }) => model === 'clustered');
    const hasQuorum = !isClustered || working.filter((address) => !isLost(address)).length >= majority;
    const servers = database.servers.map((server) => {
      if (isLost(server.server)) return { server: server.server, up: false };
      return server.connected && !hasQuorum ? { ...server, connected: false } : server;
    });
    return { db: database.db, servers };
  });
  const raftServers = ovn.raftServers?.map(({ members, ...server }) => ({
    ...server,
    ...(members && { members: members.map((one) => (isLost(one.address) ? { ...one, isInContact: false } : one)) }),
  }));
  return { ...(ovn.databases && { databases }), ...(raftServers && { raftServers }) };
}

function withoutChassis(ovn: Partial<OvnFacts>, facts: FactsView, loss: MemberLoss): Partial<OvnFacts> {
  const { member, moves, servers } = loss;
  const memberOf = createMemberLookup(facts, servers);
  const isAvailable = (name: string | undefined) =>
    name !== undefined && name !== member && membersByName(facts).get(name)?.answers !== false;
  const movedUuids = new Set([...moves.keys()].map(({ uuid }) => uuid));
  return {
    ...withoutDatabaseServers(ovn, (address) => memberOf(address) === member),
    ...(ovn.gateways && {
      gateways: ovn.gateways.map((gateway) => {
        if (gateway.active?.member !== member) return gateway;
        const { active: _, ...rest } = gateway;
        const next = gateway.candidates.find((candidate) => isAvailable(candidate.member));
        return next?.member === undefined ? rest : { ...rest, active: { chassis: next.chassis, member: next.member } };
      }),
    }),
    // Omits the ports of the member: they move with their instances, or are down because the instance stops.
    ...(ovn.ports && {
      ports: ovn.ports.filter((port) => port.location !== member && !movedUuids.has(port.instanceUuid)),
    }),
    ...(ovn.tunnels && { tunnels: ovn.tunnels.filter((tunnel) => tunnel.member !== member && tunnel.peer !== member) }),
    ...(ovn.chassis && { chassis: ovn.chassis.filter((chassis) => chassis.member !== member) }),
  };
}

function withoutPeers({ peers }: Partial<FrrFacts>, router: string, dependents: readonly Absence[]): Partial<FrrFacts> {
  if (!peers) return {};
  const isLost = ({ name, vrf }: FrrPeer) =>
    dependents.some((session) => session.router === router && session.vrf === vrf && session.peer === name);
  return { peers: peers.map((peer) => (isLost(peer) ? { ...peer, established: false } : peer)) };
}
