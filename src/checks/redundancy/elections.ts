import type { ClusterPart } from '../../engine/cluster-part.ts';
import { currentList } from '../../model/known-list.ts';
import { thingOf } from '../../model/things.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { type OvnFacts, ovnFacts } from '../../sources/ovn/facts.ts';
import { type Counter, countsOf, totalOf } from '../framework/counts.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { flappingCheck } from '../framework/flapping.ts';
import { amountLimit, countLimit } from '../framework/limit.ts';
import { untilCounted } from '../framework/missing-input.ts';

/** An OVN server hands over its leadership before it compacts its log, at most every ten minutes. */
const maxElections = countLimit(
  4,
  'Maximum number of reads within ten minutes that find a new leader or term in a quorum.',
);

type QuorumName = 'cluster' | 'ceph' | 'northbound' | 'southbound';

const quorums: Readonly<Record<QuorumName, { readonly name: string; readonly part: ClusterPart }>> = {
  cluster: { name: 'the cluster database', part: 'members' },
  ceph: { name: "Ceph's quorum", part: 'storage' },
  northbound: { name: "OVN's northbound database", part: 'network' },
  southbound: { name: "OVN's southbound database", part: 'network' },
};

const elections: Counter = {
  counts: 'changes',
  windowMinutes: 10,
  read({ facts }, visit) {
    const ovn = facts.of(ovnFacts).find((target) => target.facts.databases)?.facts ?? {};
    visit(
      ['cluster'],
      currentList(facts, lxdFacts, 'members').find(({ roles }) => roles.includes('database-leader'))?.name,
    );
    visit(['ceph'], facts.of(cephFacts)[0]?.facts.electionEpoch);
    for (const name of ['northbound', 'southbound'] as const) visit([name], describeLeadership(ovn, name));
  },
};

/** The term, or without a control socket the leader. Undefined without a quorum, when the term grows on its own. */
function describeLeadership(
  { databases, raftServers }: Partial<OvnFacts>,
  name: QuorumName,
): string | number | undefined {
  const servers =
    databases
      ?.find(({ db }) => db === name)
      ?.servers.filter(({ connected, model }) => connected && model === 'clustered') ?? [];
  const local = raftServers?.find(({ db }) => db === name);
  if (servers.length === 0) return undefined;
  return local ? (local.status === 'member' ? local.term : undefined) : servers.find(({ leader }) => leader)?.server;
}

const flappingExits = amountLimit(3, 'Number of times that a monitor of Ceph leaves the quorum within half an hour.');

const cephMonitorFlapping = defineFault({
  name: 'CephMonitorFlapping',
  action: 'Check the disk, the clock and the log of the Ceph monitor(s) NAME',
  stableText: 'the monitor NAME keeps leaving the quorum',
  explains: 'CephMonitorDown',
  subject: 'flapping monitors',
  limit: flappingExits,
  metrics: ['rackwatch_ceph_mon_in_quorum'],
  check: flappingCheck({
    part: 'storage',
    metric: 'rackwatch_ceph_mon_in_quorum',
    labels: ['mon', 'member'],
    counts: 'resets',
    windowMinutes: 30,
    losses: ['CephMonitorDown'],
    isTooOften: (count, limits) => count >= limits.of(flappingExits),
    describe: ({ member, mon }) => ({
      thing: thingOf('mon', mon),
      name: mon,
      ...(member && { member }),
      text: `the monitor ${mon} has left the quorum`,
      plural: 'monitors keep leaving the quorum',
    }),
  }),
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['1m', 'the count already delays the alert'],
    dashboard: ['rackwatch-storage', 'Faults'],
  },
});

const leaderUnstable = defineFault({
  name: 'LeaderUnstable',
  reportsPastEvents: true,
  action: 'Check the load and the network of NAME',
  stableText: 'NAME keeps electing a leader',
  limit: maxElections,
  check: {
    // Each finding has the part of its quorum.
    part: 'members',
    counter: elections,
    lacksInput: untilCounted(elections),
    find: ({ counts, findings, limits }) =>
      countsOf(counts, elections)
        .filter((count) => totalOf(count) > limits.of(maxElections))
        .map((count) => {
          const { name, part } = quorums[count.keys[0] as QuorumName];
          const text = `${name} has elected a leader at least ${totalOf(count)} times in ${elections.windowMinutes} minutes`;
          const voters = findings.filter((one) => one.check === 'CephMonitorFlapping' && count.keys[0] === 'ceph');
          const possibleCauses = voters.map(({ thing }) => thing);
          return { state: 'degraded', thing: thingOf('database', ...count.keys), name, part, text, possibleCauses };
        }),
  },
  alert: {
    group: 'insights',
    component: 'redundancy',
    severity: 'warning',
    sources: ['lxd', 'incus', 'ceph', 'ovn'],
    for: ['5m', 'a restart of all servers causes several elections'],
    dashboard: ['rackwatch-cluster', 'Faults'],
  },
});

export const electionFaults: readonly FaultDefinition[] = [cephMonitorFlapping, leaderUnstable];
