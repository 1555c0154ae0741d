import type { NorthdFacts } from '../../../sources/ovn/facts.ts';
import { ovnFacts } from '../../../sources/ovn/facts.ts';
import type { ListedDatabase } from '../../network/ovn-voters.ts';
import { databaseQuorum, findSplit, knownDatabases, unconfiguredMembers } from '../../network/ovn-voters.ts';
import { thingOf } from '../../things.ts';
import type { Locate } from '../survival/hosts.ts';
import type { RebootCondition, Service, ServiceKind, Survey } from './service.ts';
import { unitsIn } from './service.ts';

const condition: RebootCondition = {
  kind: 'quorum',
  services: 'OVN databases',
  units: 'servers',
  check: 'OvnDatabaseNoQuorum',
  isNeededToStart: true,
};
const databases = {
  northbound: { component: 'ovn_nb', resource: 'ovn_nb_quorum', condition, hasOnePerHost: true },
  southbound: { component: 'ovn_sb', resource: 'ovn_sb_quorum', condition, hasOnePerHost: true },
} as const satisfies Record<string, ServiceKind>;

export const listOvnDaemons = ({ facts, locate }: Survey): readonly Service[] => [
  ...knownDatabases(facts).flatMap((database) => toDatabase(database, locate) ?? []),
  ...facts.of(ovnFacts).flatMap(({ facts: { northd } }) => (northd ? toNorthd(northd) : [])),
];

function toDatabase(database: ListedDatabase, locate: Locate): Service | undefined {
  const quorum = databaseQuorum(database);
  if (!quorum) return undefined;
  const { db, servers } = database;
  const { expected, majority, working } = quorum;
  const voters = servers.filter(({ model }) => model !== 'relay').map(({ server }) => server);
  const dead = unconfiguredMembers(database).filter(({ isInContact }) => !isInContact);
  const deadNames = dead.map(({ address, id }) => `${id} at ${address}`).join(' and ');
  const needs = dead.map(({ id }) => thingOf(db, id));
  if (findSplit(database)) needs.push(thingOf('database', db));
  return {
    of: databases[db],
    subject: { title: `the ${db} database`, thing: thingOf('database', db) },
    units: [...new Set([...voters, ...working])].map((name) => ({
      name,
      thing: thingOf(db, name),
      host: locate({ name }),
      works: working.includes(name),
      isReachable: servers.some(({ server, up }) => server === name && up),
    })),
    expected,
    minimum: majority,
    isServing: working.length > 0,
    needs,
    ...(dead.length > 0 && { remedy: `start the dead server ${deadNames}, or remove it with cluster/kick` }),
  };
}

/**
 * rackwatch only sees the ovn-northd whose control socket is configured. If it is in standby, another one is active. If
 * it is active, the number of standbys is unknown. If it is active but disconnected from a database, it blocks the
 * standbys by holding the lock.
 */
const toNorthd = ({ connected, status }: NorthdFacts): Service => ({
  of: { component: 'ovn_northd' },
  units: unitsIn('ovn-northd', [connected === true, status === 'standby']),
  isUncounted: status !== 'standby' && !(status === 'active' && !connected),
  needs: [thingOf('northd')],
});
