import { databaseQuorum, findSplit, knownDatabases, type ListedDatabase } from '../model/network/ovn-voters.ts';
import { thingId } from '../model/things.ts';
import type { Cluster } from './reboot.ts';
import { note, type Outcome, unknown } from './result.ts';

/** Only a control socket lists the members of a RAFT cluster. A usual cluster has at least this many. */
const USUAL_SERVERS = 3;

/** Reports the databases whose majority cannot be counted. */
export const judgeOvnMembers = ({ facts }: Cluster): readonly Outcome[] => knownDatabases(facts).flatMap(judgeMembers);

function judgeMembers(database: ListedDatabase): readonly Outcome[] {
  const { db, members, servers } = database;
  const common = { check: 'OvnDatabaseNoQuorum', thing: thingId('database', db) } as const;
  const quorum = databaseQuorum(database);
  if (!quorum) {
    const remedy = `make sure that rackwatch reaches the servers, and not only relays, in sources.ovn.${db}`;
    return servers.length > 0 ? [unknown({ ...common, text: `no ${db} database server answers`, remedy })] : [];
  }
  const split = findSplit(database);
  if (split) {
    const problem = split.clusterCount > 1 ? 'belong to different clusters' : 'have two leaders';
    const text = `the servers of the ${db} database ${problem}, so its majority is not certain`;
    return [unknown({ ...common, check: 'OvnDatabaseSplit', text, remedy: 'let all of them join one cluster' })];
  }
  if (members || !servers.some(({ model }) => model === 'clustered')) return [];
  const key = `sources.ovn.unixctl.${db}`;
  if (quorum.expected >= USUAL_SERVERS)
    return [note(`the ${db} majority is that of the ${quorum.expected} configured servers; ${key} would verify it`)];
  const remedy = `list all its servers in sources.ovn.${db}, or set ${key}`;
  return [unknown({ ...common, text: `the members of the ${db} cluster are unknown`, remedy })];
}
