import { defineInsight, type FactsView } from '../engine/insight.ts';
import { groupBy, listAt } from '../engine/list-at.ts';
import { gauge } from '../engine/metric.ts';
import { type DnsFacts, dnsFacts, newerBy, type ServerFacts, type ZoneSerial } from '../sources/dns/facts.ts';
import { oncePerView } from './once-per-view.ts';

const zoneLabels = ['project', 'name', 'member', 'role', 'zone'] as const;

const serialLag = gauge('dns_zone_serial_lag', {
  help: 'Difference between the serial of the zone and the newest serial of any server.',
  labels: zoneLabels,
});
const anycastKnown = gauge('dns_anycast_server_known', {
  help: '1 if the server that answers at the anycast address is a configured server.',
  labels: ['name'],
});
const dsMatches = gauge('dns_zone_ds_matches', {
  help: '1 if a DS record of the parent matches a key of the zone, 0 if not.',
  labels: zoneLabels,
});

/** Compares all servers, because each server only reports its own version. */
export const dns = defineInsight({
  name: 'dns',
  help: 'Versions of the zones on all DNS servers, and the servers behind the anycast addresses.',
  metrics: [serialLag, anycastKnown, dsMatches],
  derive({ emit, facts }) {
    const labelsOf = ({ member, name, project, role }: ServerFacts, zone: string) => ({
      project,
      name,
      member,
      role,
      zone,
    });
    for (const { behind, server, zone } of servedSerials(facts)) emit(serialLag, labelsOf(server, zone), behind);
    for (const { isTrusted, server, zone } of signedZones(facts))
      emit(dsMatches, labelsOf(server, zone), isTrusted ? 1 : 0);
    for (const { isKnown, server } of anycastAnswers(facts)) emit(anycastKnown, { name: server.name }, isKnown ? 1 : 0);
  },
});

/** Version of a zone on a server, compared with the other servers. */
export interface ServedSerial {
  readonly server: ServerFacts;
  readonly zone: string;
  /** Difference to the latest serial. 0 if this serial is the latest one, or if it has decreased. */
  readonly behind: number;
  /** When another server first had a newer version, in milliseconds since the epoch. */
  readonly newerSinceMs: number;
  /** Serial before a decrease, if other servers still have a higher one. They will not transfer the current version. */
  readonly decreasedFrom?: number;
  readonly serial: number;
  readonly sinceMs: number;
}

export type DnsServerFacts = Partial<DnsFacts> & Pick<DnsFacts, 'server'>;

/** Monitored servers with their facts. */
export const dnsServers = oncePerView((facts): readonly DnsServerFacts[] =>
  facts.of(dnsFacts).flatMap(({ facts: { server, ...rest }, up }) => (up && server ? [{ ...rest, server }] : [])),
);

export const servedSerials = oncePerView((facts): readonly ServedSerial[] => {
  const all = dnsServers(facts)
    .filter(({ server }) => server.role === 'authoritative')
    .flatMap(({ serials = [], server }) =>
      [...serials].map(([zone, serial]): RawSerial => ({ ...serial, server, zone })),
    );
  const byZone = groupBy(all, ({ server, zone }) => `${server.group} ${zone}`);
  return [...byZone.values()].flatMap((serials) =>
    hasOnePrimary(serials) ? serials.map((serial) => compareSerial(serial, serials)) : [],
  );
});

/**
 * Whether the serials are comparable. Each server of Active Directory or FreeIPA is a primary with its own serials, and
 * names itself in the zone.
 */
const hasOnePrimary = (serials: readonly RawSerial[]): boolean =>
  serials.length === 1 || new Set(serials.map(({ primary }) => primary)).size < serials.length;

type RawSerial = ZoneSerial & Pick<ServedSerial, 'server' | 'zone'>;

/** A version is outdated since the first newer version appeared, not the latest: a zone can change every minute. */
function compareSerial({ earlier: _, decreasedFrom, ...served }: RawSerial, all: readonly RawSerial[]): ServedSerial {
  const behind = Math.max(0, ...all.map(({ serial }) => newerBy(serial, served.serial)));
  if (decreasedFrom !== undefined && behind > 0)
    return { ...served, decreasedFrom, behind: 0, newerSinceMs: Number.POSITIVE_INFINITY };
  const newerVersions = all
    .flatMap(({ earlier = [], serial, sinceMs }) => [...earlier, { serial, sinceMs }])
    .filter(({ serial }) => newerBy(serial, served.serial) > 0);
  return { ...served, behind, newerSinceMs: Math.min(...newerVersions.map(({ sinceMs }) => sinceMs)) };
}

interface SignedZone {
  readonly server: ServerFacts;
  readonly zone: string;
  /** Whether a DS record of the parent matches a key of the server. */
  readonly isTrusted: boolean;
}

/** Signed zones with DS records in the parent, as resolvers see them. */
export const signedZones = oncePerView((facts): readonly SignedZone[] => {
  const delegations = dnsServers(facts).flatMap(({ delegations = [], server }) =>
    [...delegations].map(([zone, records]) => ({ server, zone, records })),
  );
  const parentRecords = new Map<string, string[]>();
  for (const { records, server, zone } of delegations)
    if (server.role === 'resolver') listAt(parentRecords, zone).push(...records);
  return delegations
    .filter(({ records, server }) => server.role !== 'resolver' && records.length > 0)
    .flatMap(({ records, server, zone }) => {
      const parent = parentRecords.get(zone) ?? [];
      return parent.length > 0 ? [{ server, zone, isTrusted: records.some((record) => parent.includes(record)) }] : [];
    });
});

/** Whether a configured server answers at each anycast address. Requires the NSID of all servers of the group. */
export function anycastAnswers(
  facts: FactsView,
): readonly { readonly server: ServerFacts; readonly isKnown: boolean }[] {
  const servers = dnsServers(facts).map(({ server }) => server);
  return servers.flatMap((server) => {
    if (server.role !== 'anycast' || server.nsid === undefined) return [];
    const names = servers
      .filter(({ group, role }) => role !== 'anycast' && group === server.group)
      .map(({ nsid }) => nsid);
    return names.length === 0 || names.includes(undefined) ? [] : [{ server, isKnown: names.includes(server.nsid) }];
  });
}

/** Maximum time for the transfer of a new zone to all servers. */
const MAX_TRANSFER_MS = 5 * 60_000;

/** Whether the server still has an old version, although it has had enough time to transfer a newer one. */
export const isOutdated = ({ behind, newerSinceMs }: ServedSerial, nowMs: number): boolean =>
  behind > 0 && nowMs - newerSinceMs > MAX_TRANSFER_MS;

/** Whether a serial has decreased permanently, not only until the next transfer. */
export const hasSerialDecreased = ({ decreasedFrom, sinceMs }: ServedSerial, nowMs: number): boolean =>
  decreasedFrom !== undefined && nowMs - sinceMs > MAX_TRANSFER_MS;

/**
 * Whether an instance returns correct DNS responses: it answers, has no outdated zone, and answers everything that
 * another server answers. Undefined for instances that are not monitored.
 */
export function servesDns(
  facts: FactsView,
  { name, project }: Pick<ServerFacts, 'name' | 'project'>,
  nowMs: number,
): boolean | undefined {
  const isOfInstance = ({ server }: Pick<DnsServerFacts, 'server'>) =>
    server.name === name && server.project === project;
  const servers = dnsServers(facts).filter(isOfInstance);
  if (servers.length === 0) return undefined;
  if (servedSerials(facts).some((served) => isOfInstance(served) && isOutdated(served, nowMs))) return false;
  const groups = new Set(servers.map(({ server }) => server.group));
  const isCorrectElsewhere = (domain: string) =>
    dnsServers(facts).some(({ correct, server }) => groups.has(server.group) && correct?.get(domain) === true);
  return servers.every(
    ({ correct = [], server }) =>
      server.answers && [...correct].every(([domain, isCorrect]) => isCorrect || !isCorrectElsewhere(domain)),
  );
}
