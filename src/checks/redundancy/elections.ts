import type { ClusterPart } from '../../engine/cluster-part.ts';
import { PROGRESS_WINDOW_MS, type QuorumName, quorumNames } from '../../model/progress.ts';
import { thingOf } from '../../model/things.ts';
import { defineFault, type FaultDefinition } from '../definition.ts';
import { countLimit } from '../limit.ts';
import { fromFindings } from '../recordings.ts';
import { template } from '../template.ts';

/** An OVN server hands over its leadership before it compacts its log, at most every ten minutes. */
const maxElections = countLimit(
  4,
  'Maximum number of reads within ten minutes that find a new leader or term in a quorum.',
);

const quorums: Readonly<Record<QuorumName, { readonly name: string; readonly part: ClusterPart }>> = {
  cluster: { name: 'the cluster database', part: 'members' },
  ceph: { name: "Ceph's quorum", part: 'storage' },
  northbound: { name: "OVN's northbound database", part: 'network' },
  southbound: { name: "OVN's southbound database", part: 'network' },
};

const leaderUnstable = defineFault({
  name: 'LeaderUnstable',
  action: 'Check the load and the network of NAME',
  stableText: 'NAME keeps electing a leader',
  limit: maxElections,
  check: {
    // Each finding has the part of its quorum.
    part: 'members',
    find: ({ limits, progress }) =>
      quorumNames.flatMap((quorum) => {
        const count = progress.get(quorum)?.changesAtMs.length ?? 0;
        if (count <= limits.of(maxElections)) return [];
        const { name, part } = quorums[quorum];
        const text = `${name} has elected a leader at least ${count} times in ${PROGRESS_WINDOW_MS / 60_000} minutes`;
        return [{ state: 'degraded', thing: thingOf('database', quorum), name, part, text }];
      }),
  },
  alert: {
    file: 'insights',
    component: 'redundancy',
    severity: 'warning',
    sources: ['lxd', 'incus', 'ceph', 'ovn'],
    expr: fromFindings,
    for: ['5m', 'a restart of all servers causes several elections'],
    summary: 'There are constant elections in {{ $labels.name }}',
    description: template`
      Changes wait or fail during each election, and clients have to reconnect. The usual causes are a slow disk, a
      busy server, or packet loss between the servers. The log of the last leader shows why it was replaced.
    `,
    dashboard: ['rackwatch-cluster', 'Faults'],
  },
});

export const electionFaults: readonly FaultDefinition[] = [leaderUnstable];
