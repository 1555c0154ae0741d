import { thingOf } from '../../model/things.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { forEachTarget } from '../check.ts';
import { defineFault, type FaultDefinition } from '../definition.ts';
import { enumerate, type Labels } from '../finding.ts';
import { releasedConstant } from '../limit.ts';
import { held, readTwice, recorded } from '../recordings.ts';
import { belowMinimum } from '../redundancy/missing-units.ts';
import { cluster, delay, promql, template } from '../template.ts';
import { silentServers } from './ovn-databases.ts';

const dbNoQuorum = recorded(
  'rackwatch_scrapes:ovn_db_no_quorum',
  promql`${held('ovn_db_servers_connected')} == 0 and ${held('ovn_db_servers')} > 0`,
  [
    'A single server that is connected to a majority proves that there is a quorum, even if rackwatch reaches no',
    'other server.',
  ],
);

const databaseNames: Labels = { ovn_nb: 'northbound', ovn_sb: 'southbound' };

/** The check of redundancy reports a lost quorum. */
const databasesWithoutQuorum = belowMinimum(({ part = '' }) =>
  databaseNames[part] ? { db: databaseNames[part] } : undefined,
);

const ovnDatabaseNoQuorum = defineFault({
  name: 'OvnDatabaseNoQuorum',
  judgedAs: 'RedundancyBelowMinimum',
  mutes: [{ faults: ['OvnDatabaseNoLeader'], equal: ['db'] }],
  alert: {
    file: 'ovn',
    component: 'ovn',
    severity: 'critical',
    expr: readTwice(dbNoQuorum),
    for: ['1m', 'an election takes one to two election timers, which are seconds'],
    keepFiringFor: ['12m', 'mutes warnings until servers and daemons have reconnected'],
    thingLabels: ['db'],
    reports: (findings, input) => [...databasesWithoutQuorum(findings, input), ...silentServers(findings, input)],
    summary: "OVN's {{ $labels.db }} database has no quorum",
    description: template`
      No server of OVN's {{ $labels.db }} database is connected to a majority. Existing traffic continues, but no change
      has an effect, including new instances and failovers. Run ovs-appctl cluster/status on each member.
    `,
    dashboard: ['rackwatch-network', 'Database servers'],
  },
});

const dbNoLeader = recorded(
  'rackwatch_scrapes:ovn_db_no_leader',
  promql`
    max without (server) (${held('ovn_db_leader')}) == 0
    and ${held('ovn_db_servers_connected')} == 0
    and ${held('ovn_db_servers')} > 0
  `,
  [
    'Aggregated over servers, because one leader is sufficient. A server that is connected to a majority has a',
    'leader, even if the leader is not among the servers that rackwatch reads.',
  ],
);

const ovnDatabaseNoLeader = defineFault({
  name: 'OvnDatabaseNoLeader',
  alert: {
    file: 'ovn',
    component: 'ovn',
    severity: 'critical',
    expr: readTwice(dbNoLeader),
    for: ['1m', 'an election takes one to two election timers, which are seconds'],
    keepFiringFor: ['6m', 'includes the minute for a second reading after an outage of rackwatch'],
    thingLabels: ['db'],
    reports: databasesWithoutQuorum,
    summary: "OVN's {{ $labels.db }} database has no leader",
    description: template`
      OVN's {{ $labels.db }} database has had no leader for ${delay}, so nothing can be written. ovs-appctl
      cluster/status on each member shows which servers are missing.
    `,
    dashboard: ['rackwatch-network', 'Leader'],
  },
});

const oneCluster = releasedConstant(1);

const ovnDatabaseSplit = defineFault({
  name: 'OvnDatabaseSplit',
  action: 'Join the database servers into one cluster',
  limit: oneCluster,
  check: {
    part: 'network',
    find: forEachTarget(ovnFacts, ({ databases = [] }) =>
      databases.flatMap(({ db, servers }) => {
        // A standalone server is always its own leader. A server on which RAFT has failed keeps reporting its last role.
        const leaders = servers.filter(
          ({ connected, leader, model, up }) => up && leader && connected && model !== 'standalone',
        );
        if (leaders.length < 2) return [];
        const text = `the ${db} database has two leaders: ${enumerate(leaders.map(({ server }) => server))}`;
        return [{ state: 'broken', thing: thingOf('database', db), name: `${db} database`, labels: { db }, text }];
      }),
    ),
  },
  alert: {
    file: 'ovn',
    component: 'ovn',
    severity: 'critical',
    comment: ['Aggregated over servers, to count the different cluster ids of a database.'],
    expr: promql`count by (${cluster}, db) (count by (${cluster}, db, cid) (${held('ovn_db_info')}{cid!=""})) > ${oneCluster}`,
    for: ['5m', 'a server that is being recreated temporarily has its own cluster'],
    thingLabels: ['db'],
    summary: "The servers of OVN's {{ $labels.db }} database belong to {{ $value }} clusters",
    description: template`
      The servers of the {{ $labels.db }} database have {{ $value }} different cluster ids, because one was created as a
      new cluster instead of joining. Chassis get different configurations. Compare ovs-appctl cluster/status on all
      members before you change anything.
    `,
    dashboard: ['rackwatch-network', 'Database servers'],
  },
});

export const ovnQuorumFaults: readonly FaultDefinition[] = [ovnDatabaseNoQuorum, ovnDatabaseNoLeader, ovnDatabaseSplit];
