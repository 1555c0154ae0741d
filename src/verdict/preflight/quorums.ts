import { enumerate } from '../../checks/finding.ts';
import { membersByName } from '../../model/index-of-members.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import { databaseQuorum, knownDatabases, type ListedDatabase, unconfiguredMembers } from '../../model/ovn-voters.ts';
import { isVoter, possibleVoters } from '../../model/redundancy/lxd.ts';
import { majorityOf } from '../../model/redundancy/row.ts';
import { thingId } from '../../model/things.ts';
import { type Cluster, isOff, type Reboot } from './reboot.ts';
import { note, type Outcome, unknown } from './result.ts';
import type { Service, ServiceKind } from './service.ts';

const clusterDatabase: ServiceKind = {
  kind: 'quorum',
  services: 'databases',
  units: 'voters',
  check: 'ClusterSilent',
  isNeededToStart: true,
};

const databaseMembers = oncePerView((facts) => {
  const members = [...membersByName(facts).values()];
  const successors = possibleVoters(members).filter((one) => one.status === 'online' && one.answers && !isVoter(one));
  return { successors, voters: members.filter(isVoter) };
});

/** Before LXD stops, it hands its voter role over to an online member that is not a voter yet, if there is one. */
export function listClusterDatabase({ facts, member }: Reboot): readonly Service[] {
  const { successors, voters } = databaseMembers(facts);
  const successor = successors.find(({ name }) => name !== member);
  const units = voters
    .map((voter) => (voter.name === member && voter.answers ? (successor ?? voter) : voter))
    .map(({ answers, name }) => ({
      name,
      host: { name, member: name },
      works: answers || (isOff(facts, name) ? false : undefined),
    }));
  if (units.length === 0) return [];
  const minimum = majorityOf(units.length);
  return [
    { of: clusterDatabase, title: 'the cluster database', thing: thingId('database', 'cluster'), units, minimum },
  ];
}

const ovnDatabase: ServiceKind = {
  kind: 'quorum',
  services: 'OVN databases',
  units: 'servers',
  check: 'OvnDatabaseNoQuorum',
  hasOnePerHost: true,
  isNeededToStart: true,
};

export const listOvnDatabases = ({ facts, locate }: Cluster): readonly Service[] =>
  knownDatabases(facts).flatMap((database): Service[] => {
    const quorum = databaseQuorum(database);
    if (!quorum) return [];
    const { db, servers } = database;
    const voters = servers.filter(({ model }) => model !== 'relay').map(({ server }) => server);
    const units = [...new Set([...voters, ...quorum.working])].map((name) => ({
      name,
      thing: thingId(db, name),
      host: locate({ name }),
      works: quorum.working.includes(name),
    }));
    const dead = unconfiguredMembers(database).filter(({ isInContact }) => !isInContact);
    const deadNames = enumerate(dead.map(({ address, id }) => `${id} at ${address}`));
    return [
      {
        of: ovnDatabase,
        title: `the ${db} database`,
        thing: thingId('database', db),
        units,
        total: quorum.expected,
        minimum: quorum.majority,
        ...(dead.length > 0 && { remedy: `start the dead server ${deadNames}, or remove it with cluster/kick` }),
      },
    ];
  });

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
  if (members || !servers.some(({ model }) => model === 'clustered')) return [];
  const key = `sources.ovn.unixctl.${db}`;
  if (quorum.expected >= USUAL_SERVERS)
    return [note(`the ${db} majority is that of the ${quorum.expected} configured servers; ${key} would verify it`)];
  const remedy = `list all its servers in sources.ovn.${db}, or set ${key}`;
  return [unknown({ ...common, text: `the members of the ${db} cluster are unknown`, remedy })];
}
