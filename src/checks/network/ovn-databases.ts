import { lookUp } from '../../engine/look-up.ts';
import { listDatabases, unconfiguredMembers } from '../../model/network/ovn-voters.ts';
import { createMemberLookup } from '../../model/redundancy/survival/server-members.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { type DatabaseServerFacts, type OvnFacts, ovnFacts } from '../../sources/ovn/facts.ts';
import { type CheckInput, forEachTarget, type TargetInput } from '../framework/check.ts';
import {
  defineFault,
  type FaultDefinition,
  mutedInMaintenance,
  mutedWithMember,
  type SelectFindings,
} from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import { type Fault, ofMember } from '../framework/finding.ts';

/** If no server answers, the only finding is OvnSilent. It then stands for each of them. */
export const silentServers: SelectFindings = (findings, { facts }) => {
  const labels = facts
    .of(ovnFacts)
    .flatMap(({ facts: { databases = [] } }) => databases)
    .flatMap(({ db, servers }) => servers.map(({ server }) => ({ db, server })));
  return findings.filter(({ check }) => check === 'OvnSilent').map((finding) => ({ ...finding, labels }));
};

const ovnDatabaseServerDown = defineFault({
  name: 'OvnDatabaseServerDown',
  action: 'Start the database server(s) NAME',
  delays: [ifItRepeats],
  metrics: ['ovn_db_up'],
  check: {
    part: 'network',
    needs: { source: ovnFacts, collectors: ['databases'], subject: 'the state of the databases' },
    find: forEachTarget(ovnFacts, (ovn, input) =>
      findServerFaults(ovn, input, {
        isFaulty: ({ up }) => !up,
        describe: () => 'does not answer',
        pluralText: 'database servers do not answer',
      }),
    ),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['5m', 'a server reads its log for some seconds after a restart'],
    labels: mutedInMaintenance,
    thingLabels: ['db', 'server'],
    otherLabels: ['absent'],
    isAboutReach: true,
    dashboard: ['rackwatch-network', 'Database servers'],
  },
});

interface ServerFaultRule {
  isFaulty(server: DatabaseServerFacts): boolean;
  /** Returns the end of the message, such as `does not answer`. */
  describe(server: string, db: string): string;
  readonly pluralText: string;
}

function findServerFaults(
  { databases = [] }: Partial<OvnFacts>,
  { ageSeconds, facts, servers: serverMembers = {} }: TargetInput,
  rule: ServerFaultRule,
): readonly Fault[] {
  const memberOf = createMemberLookup(facts, serverMembers);
  return databases.flatMap(({ db, servers }) => {
    // If the database has no majority, the stopped servers count as the cause for the running, disconnected ones.
    const stopped = servers.some(({ connected }) => connected) ? [] : servers.filter(({ up }) => !up);
    return servers.filter(rule.isFaulty).map(({ hasTimedOut, server, up }) => ({
      ...(hasTimedOut && { timeout: { ageSeconds } }),
      state: 'degraded',
      thing: thingOf(db, server),
      name: `${server} (${db})`,
      title: `${db} on ${memberOf(server) ?? server}`,
      labels: { db, server },
      plural: rule.pluralText,
      isOutOfService: true,
      ...ofMember(memberOf(server)),
      text: `the ${db} database server ${server} ${rule.describe(server, db)}`,
      possibleCauses: up ? stopped.map((other) => thingId(db, other.server)) : [],
    }));
  });
}

/** Texts for the RAFT statuses that explain why a server is disconnected. Its control socket reports the status. */
const raftStatusTexts: Readonly<Record<string, string>> = {
  joining: 'has not joined its cluster yet',
  leaving: 'is leaving its cluster',
  left: 'has left its cluster',
  failed: 'has stopped after an error, such as a full disk',
};

const raftStatusOf = ({ raftServers = [] }: Partial<OvnFacts>, server: string, db: string): string =>
  raftServers.find((candidate) => candidate.server === server && candidate.db === db)?.status ?? '';

const ovnDatabaseServerCutOff = defineFault({
  name: 'OvnDatabaseServerCutOff',
  action: 'Check the network of the database server(s) NAME',
  metrics: ['ovn_db_connected'],
  check: {
    part: 'network',
    find: forEachTarget(ovnFacts, (ovn, input) =>
      findServerFaults(ovn, input, {
        isFaulty: ({ connected, up }) => up && connected === false,
        describe: (server, db) =>
          lookUp(raftStatusTexts, raftStatusOf(ovn, server, db)) ?? 'has no contact with the majority',
        pluralText: 'database servers have no contact with the majority',
      }),
    ),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['5m', 'a server that joins again first needs to catch up'],
    labels: mutedInMaintenance,
    thingLabels: ['db', 'server'],
    otherLabels: ['absent'],
    dashboard: ['rackwatch-network', 'Database servers'],
  },
});

const ovnDatabaseMemberDead = defineFault({
  name: 'OvnDatabaseMemberDead',
  action: 'Start or remove the dead database server',
  inputs: ['raft-members'],
  check: {
    part: 'network',
    find: forEachTarget(ovnFacts, findDeadMembers),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['5m', 'a server that restarts'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-network', 'Faults'],
  },
});

function findDeadMembers(ovn: Partial<OvnFacts>, { facts, servers = {} }: CheckInput): readonly Fault[] {
  const memberOf = createMemberLookup(facts, servers);
  return listDatabases(ovn).flatMap((database) =>
    unconfiguredMembers(database)
      .filter(({ isInContact }) => !isInContact)
      .map(({ address, id }) => ({
        state: 'degraded',
        thing: thingOf(database.db, id),
        name: `${id} at ${address} (${database.db})`,
        text: `the ${database.db} cluster counts the dead server ${id} at ${address} in its majority`,
        plural: 'dead database servers count in the majority',
        ...ofMember(memberOf(address)),
        // A server that has formed a cluster of its own is dead for the others.
        possibleCauses: [thingId('database', database.db)],
      })),
  );
}

/** Ids of all servers of each database that has lost its majority. No client can use such a database. */
export const listServersWithoutQuorum = (databases: OvnFacts['databases']): readonly string[] =>
  databases
    .filter(({ servers }) => !servers.some(({ connected }) => connected))
    .flatMap(({ db, servers }) => servers.map(({ server }) => thingId(db, server)));

export const ovnDatabaseFaults: readonly FaultDefinition[] = [
  ovnDatabaseServerDown,
  ovnDatabaseServerCutOff,
  ovnDatabaseMemberDead,
];
