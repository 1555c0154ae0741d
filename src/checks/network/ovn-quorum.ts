import { currentList } from '../../model/known-list.ts';
import { countClusters } from '../../model/network/ovn-voters.ts';
import { thingOf } from '../../model/things.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { forEachTarget } from '../framework/check.ts';
import { bothFrom, ifTwoSidesRepeat } from '../framework/conflicts.ts';
import { defineFault, type FaultDefinition, type SelectFindings } from '../framework/definition.ts';
import { enumerate, type Labels } from '../framework/finding.ts';
import { belowMinimum } from '../redundancy/missing-units.ts';
import { listServersWithoutQuorum, silentServers } from './ovn-databases.ts';

const databaseNames: Labels = { ovn_nb: 'northbound', ovn_sb: 'southbound' };

/** The check of redundancy reports a lost quorum. */
const databasesWithoutQuorum = belowMinimum(({ part = '' }) =>
  databaseNames[part] ? { db: databaseNames[part] } : undefined,
);

/** Without the insight `redundancy`, only the servers have findings. One that has contact with a majority proves the quorum. */
const lostQuorums: SelectFindings = (findings, input) => {
  if (input.rows.length > 0) return databasesWithoutQuorum(findings, input);
  const servers = listServersWithoutQuorum(currentList(input.facts, ovnFacts, 'databases'));
  return findings.filter(({ thing }) => servers.includes(thing));
};

const ovnDatabaseNoQuorum = defineFault({
  name: 'OvnDatabaseNoQuorum',
  judgedAs: 'RedundancyBelowMinimum',
  metrics: ['ovn_db_servers'],
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'critical',
    for: ['1m', 'an election takes one to two election timers, which are seconds'],
    thingLabels: ['db'],
    isAboutReach: true,
    firesFor: (findings, input) => [...lostQuorums(findings, input), ...silentServers(findings, input)],
    dashboard: ['rackwatch-network', 'Database servers'],
  },
});

const ovnDatabaseNoLeader = defineFault({
  name: 'OvnDatabaseNoLeader',
  judgedAs: 'RedundancyBelowMinimum',
  metrics: ['ovn_db_leader'],
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'critical',
    for: ['1m', 'an election takes one to two election timers, which are seconds'],
    thingLabels: ['db'],
    isAboutReach: true,
    firesFor: lostQuorums,
    dashboard: ['rackwatch-network', 'Leader'],
  },
});

const ovnDatabaseSplit = defineFault({
  name: 'OvnDatabaseSplit',
  action: 'Join the database servers into one cluster',
  metrics: ['ovn_db_info'],
  // An election can fall between two answers of one read.
  delays: [ifTwoSidesRepeat(() => bothFrom(ovnFacts, 'ovn'))],
  check: {
    part: 'network',
    find: forEachTarget(ovnFacts, ({ databases = [] }) =>
      databases.flatMap(({ db, servers }) => {
        // A standalone server is always its own leader. A server on which RAFT has failed keeps reporting its last role.
        const leaders = servers.filter(
          ({ connected, leader, model, up }) => up && leader && connected && model !== 'standalone',
        );
        const clusters = countClusters(servers);
        if (leaders.length < 2 && clusters < 2) return [];
        const text =
          leaders.length < 2
            ? `the servers of the ${db} database belong to different clusters`
            : `the ${db} database has two leaders: ${enumerate(leaders.map(({ server }) => server))}`;
        const state = leaders.length < 2 ? 'degraded' : 'broken';
        return [
          {
            state,
            thing: thingOf('database', db),
            name: `${db} database`,
            labels: { db },
            value: Math.max(clusters, leaders.length),
            text,
          },
        ];
      }),
    ),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'critical',
    for: ['5m', 'a server that is being recreated temporarily has its own cluster'],
    thingLabels: ['db'],
    dashboard: ['rackwatch-network', 'Database servers'],
  },
});

export const ovnQuorumFaults: readonly FaultDefinition[] = [ovnDatabaseNoQuorum, ovnDatabaseNoLeader, ovnDatabaseSplit];
