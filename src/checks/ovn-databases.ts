import { listDatabases, unconfiguredMembers } from '../model/ovn-voters.ts';
import { createMemberLookup } from '../model/survival/server-members.ts';
import { type DatabaseServerFacts, MAX_CHANGE_DELAY_MS, type OvnFacts, ovnFacts } from '../sources/ovn/facts.ts';
import { type Check, type CheckInput, checkTargetsOf } from './check.ts';
import { enumerate, type Fault, ofMember } from './finding.ts';
import { databaseMemberDead, northdCutOff } from './ovn-alerts.ts';
import { thingId } from './things.ts';

const checkOvn = checkTargetsOf(ovnFacts, 'network');

/** Checks of the databases of OVN, and of ovn-northd, which connects them. */
export const ovnDatabaseChecks: readonly Check[] = [
  checkOvn(
    { name: 'OvnDatabaseServerDown', needs: ['databases'], subject: 'the state of the databases' },
    (ovn, input) =>
      findServerFaults(ovn, input, {
        isFaulty: ({ up }) => !up,
        describe: () => 'does not answer',
        pluralText: 'database servers do not answer',
      }),
  ),
  checkOvn({ name: 'OvnDatabaseServerCutOff' }, (ovn, input) =>
    findServerFaults(ovn, input, {
      isFaulty: ({ connected, up }) => up && connected === false,
      describe: (server, db) => raftStatusTexts[raftStatusOf(ovn, server, db)] ?? 'has no contact with the majority',
      pluralText: 'database servers have no contact with the majority',
    }),
  ),
  checkOvn({ name: 'OvnDatabaseSplit' }, ({ databases = [] }) =>
    databases.flatMap(({ db, servers }) => {
      // A standalone server is always its own leader. A server on which RAFT has failed keeps reporting its last role.
      const leaders = servers.filter(
        ({ connected, leader, model, up }) => up && leader && connected && model !== 'standalone',
      );
      if (leaders.length < 2) return [];
      const text = `the ${db} database has two leaders: ${enumerate(leaders.map(({ server }) => server))}`;
      return [{ state: 'broken', thing: thingId('database', db), name: `${db} database`, text }];
    }),
  ),
  checkOvn({ name: 'OvnDatabaseMemberDead', alert: databaseMemberDead }, findDeadMembers),
  checkOvn({ name: 'OvnNorthdStuck' }, findStuckNorthd),
  checkOvn({ name: 'OvnNorthdCutOff', alert: northdCutOff }, ({ databases = [], northd }) =>
    northd && (!northd.connected || northd.status === 'paused')
      ? [
          {
            state: 'degraded',
            thing: thingId('northd', 'local'),
            name: 'ovn-northd',
            text: `the ovn-northd on the host of rackwatch ${northdStatusTexts[northd.status] ?? 'is not connected to both databases'}`,
            dependsOn: listServersWithoutQuorum(databases),
          },
        ]
      : [],
  ),
];

/** Ids of all servers of each database that has lost its majority. No client can use such a database. */
export const listServersWithoutQuorum = (databases: OvnFacts['databases']): readonly string[] =>
  databases
    .filter(({ servers }) => !servers.some(({ connected }) => connected))
    .flatMap(({ db, servers }) => servers.map(({ server }) => thingId(db, server)));

/** The end of the finding's text for each status of ovn-northd. */
const northdStatusTexts: Readonly<Record<string, string>> = {
  paused: 'is paused',
  silent: 'does not answer',
  stopped: 'is not running',
};

/** Texts for the RAFT statuses that explain why a server is disconnected. Its control socket reports the status. */
const raftStatusTexts: Readonly<Record<string, string>> = {
  joining: 'has not joined its cluster yet',
  leaving: 'is leaving its cluster',
  left: 'has left its cluster',
  failed: 'has stopped after an error, such as a full disk',
};

const raftStatusOf = ({ raftServers = [] }: Partial<OvnFacts>, server: string, db: string): string =>
  raftServers.find((candidate) => candidate.server === server && candidate.db === db)?.status ?? '';

interface ServerFaultRule {
  isFaulty(server: DatabaseServerFacts): boolean;
  /** Returns the end of the message, such as `does not answer`. */
  describe(server: string, db: string): string;
  readonly pluralText: string;
}

function findServerFaults(
  { databases = [] }: Partial<OvnFacts>,
  { facts, servers: serverMembers = {} }: CheckInput,
  rule: ServerFaultRule,
): readonly Fault[] {
  const memberOf = createMemberLookup(facts, serverMembers);
  return databases.flatMap(({ db, servers }) => {
    // If the database has no majority, the stopped servers count as the cause for the running, disconnected ones.
    const stopped = servers.some(({ connected }) => connected) ? [] : servers.filter(({ up }) => !up);
    return servers.filter(rule.isFaulty).map(({ server, up }) => ({
      state: 'degraded',
      thing: thingId(db, server),
      name: `${server} (${db})`,
      plural: rule.pluralText,
      isOutOfService: true,
      ...ofMember(memberOf(server)),
      text: `the ${db} database server ${server} ${rule.describe(server, db)}`,
      possibleCauses: up ? stopped.map((other) => thingId(db, other.server)) : [],
    }));
  });
}

function findDeadMembers(ovn: Partial<OvnFacts>, { facts, servers = {} }: CheckInput): readonly Fault[] {
  const memberOf = createMemberLookup(facts, servers);
  return listDatabases(ovn).flatMap((database) =>
    unconfiguredMembers(database)
      .filter(({ isInContact }) => !isInContact)
      .map(({ address, id }) => ({
        state: 'degraded',
        thing: thingId(database.db, id),
        name: `${id} at ${address} (${database.db})`,
        text: `the ${database.db} cluster counts the dead server ${id} at ${address} in its majority`,
        plural: 'dead database servers count in the majority',
        ...ofMember(memberOf(address)),
        // A server that has formed a cluster of its own is dead for the others.
        possibleCauses: [thingId('database', database.db)],
      })),
  );
}

function findStuckNorthd(ovn: Partial<OvnFacts>, { nowMs }: CheckInput): readonly Fault[] {
  const { hasChangesOfUnknownAge, northdStalledSinceMs: sinceMs } = ovn;
  if (sinceMs === undefined) return [];
  // The local ovn-northd may be the active one, so a fault there counts as the cause.
  const fault = {
    thing: thingId('northd', 'active'),
    name: 'ovn-northd',
    sinceMs,
    possibleCauses: [thingId('northd', 'local')],
  };
  if (nowMs - sinceMs > MAX_CHANGE_DELAY_MS)
    return [{ ...fault, state: 'broken', text: 'ovn-northd does not process network changes' }];
  // `doctor` and `preflight` read only once, and must not report that all is well.
  const text = 'network changes have been waiting for ovn-northd for an unknown time';
  return hasChangesOfUnknownAge ? [{ ...fault, state: 'unknown', text }] : [];
}
