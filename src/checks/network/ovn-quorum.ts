import { currentList } from '../../model/known-list.ts';
import { findSplit } from '../../model/network/ovn-voters.ts';
import { createMemberLookup } from '../../model/redundancy/survival/server-members.ts';
import { thingOf } from '../../model/things.ts';
import { type DatabaseFacts, ovnFacts } from '../../sources/ovn/facts.ts';
import { type CheckInput, forEachTarget } from '../framework/check.ts';
import { bothFrom, ifTwoSidesRepeat } from '../framework/conflicts.ts';
import { defineFault, type FaultDefinition, type SelectFindings } from '../framework/definition.ts';
import { enumerate, type Fault, type Labels } from '../framework/finding.ts';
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

function judgeSplit(database: DatabaseFacts, { facts, servers = {} }: CheckInput): Fault | undefined {
  const split = findSplit(database);
  if (!split) return undefined;
  const { db } = database;
  const { clusterCount, leaders } = split;
  const value = Math.max(clusterCount, leaders.length);
  const fault = { thing: thingOf('database', db), name: `${db} database`, labels: { db }, value };
  if (leaders.length < 2)
    return { ...fault, state: 'degraded', text: `the servers of the ${db} database belong to different clusters` };
  const memberOf = createMemberLookup(facts, servers);
  const members = leaders.map((server) => memberOf(server) ?? server);
  // Only their addresses distinguish two leaders on one member.
  const names = new Set(members).size === members.length ? members : leaders;
  return { ...fault, state: 'broken', text: `the ${db} database has two leaders: ${enumerate(names)}` };
}

const ovnDatabaseSplit = defineFault({
  name: 'OvnDatabaseSplit',
  action: 'Join the database servers into one cluster',
  metrics: ['ovn_db_info'],
  // An election can fall between two answers of one read.
  delays: [ifTwoSidesRepeat(() => bothFrom(ovnFacts, 'ovn'))],
  check: {
    part: 'network',
    find: forEachTarget(ovnFacts, ({ databases = [] }, input) =>
      databases.flatMap((database) => judgeSplit(database, input) ?? []),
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
