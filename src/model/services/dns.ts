import type { FactsView } from '../../engine/insight.ts';
import { type DnsFacts, dnsFacts, newerBy, type ServerFacts, type ZoneSerial } from '../../sources/dns/facts.ts';
import { isExcused } from '../network/bridge-dns.ts';
import { oncePerView } from '../once-per-view.ts';

/** Version of a zone on a server, compared with the other servers. */
export interface ServedSerial {
  readonly server: ServerFacts;
  readonly zone: string;
  /** Difference to the latest serial. 0 if this serial is the latest one, or if `decreasedFrom` is set. */
  readonly serialLag: number;
  /** When another server first had a newer version, in milliseconds since the epoch. */
  readonly newerSinceMs: number;
  /** The serial before it decreased. Only set while other servers have a higher serial and so will not update. */
  readonly decreasedFrom?: number;
  readonly serial: number;
  readonly sinceMs: number;
}

export type DnsServerFacts = Partial<DnsFacts> & Pick<DnsFacts, 'server'>;

/** Monitored servers with their facts. Omits the DNS of a bridge while it fails and need not work. */
export const dnsServers = oncePerView((facts): readonly DnsServerFacts[] =>
  facts
    .of(dnsFacts)
    .flatMap(({ facts: { server, ...rest }, up }) =>
      up && server && !isExcused(facts, server) ? [{ ...rest, server }] : [],
    ),
);

export const servedSerials = oncePerView((facts): readonly ServedSerial[] => {
  const allSerials = dnsServers(facts)
    .filter(({ server }) => server.role === 'authoritative')
    .flatMap(({ serials = [], server }) =>
      [...serials].map(([zone, serial]): RawSerial => ({ ...serial, server, zone })),
    );
  const byZone = Map.groupBy(allSerials, ({ server, zone }) => `${server.group} ${zone}`);
  return [...byZone.values()].flatMap((serials) =>
    areComparable(serials) ? serials.map((serial) => compareSerial(serial, serials)) : [],
  );
});

/**
 * Whether the serials are comparable. They are not with Active Directory or FreeIPA, where each server keeps its own
 * serials and names itself as the primary in the SOA record.
 */
const areComparable = (serials: readonly RawSerial[]): boolean =>
  serials.length === 1 || new Set(serials.map(({ primary }) => primary)).size < serials.length;

type RawSerial = ZoneSerial & Pick<ServedSerial, 'server' | 'zone'>;

/** `newerSinceMs` refers to the first newer version, not the latest one, because a zone can change every minute. */
function compareSerial({ earlier: _, decreasedFrom, ...served }: RawSerial, all: readonly RawSerial[]): ServedSerial {
  const behind = Math.max(0, ...all.map(({ serial }) => newerBy(serial, served.serial)));
  if (decreasedFrom !== undefined && behind > 0)
    return { ...served, decreasedFrom, serialLag: 0, newerSinceMs: Number.POSITIVE_INFINITY };
  const newerVersions = all
    .flatMap(({ earlier = [], serial, sinceMs }) => [...earlier, { serial, sinceMs }])
    .filter(({ serial }) => newerBy(serial, served.serial) > 0);
  return { ...served, serialLag: behind, newerSinceMs: Math.min(...newerVersions.map(({ sinceMs }) => sinceMs)) };
}

interface SignedZone {
  readonly server: ServerFacts;
  readonly zone: string;
  /** Whether a DS record of the parent matches a key of the server. */
  readonly isTrusted: boolean;
}

/** Signed zones for which a monitored resolver returns DS records from the parent zone. */
export const signedZones = oncePerView((facts): readonly SignedZone[] => {
  const delegations = dnsServers(facts).flatMap(({ delegations = [], server }) =>
    [...delegations].map(([zone, records]) => ({ server, zone, records })),
  );
  const parentRecords = new Map<string, string[]>();
  for (const { records, server, zone } of delegations)
    if (server.role === 'resolver') parentRecords.getOrInsert(zone, []).push(...records);
  return delegations
    .filter(({ records, server }) => server.role !== 'resolver' && records.length > 0)
    .flatMap(({ records, server, zone }) => {
      const dsRecords = parentRecords.get(zone) ?? [];
      const isTrusted = records.some((record) => dsRecords.includes(record));
      return dsRecords.length > 0 ? [{ server, zone, isTrusted }] : [];
    });
});

/** Whether a configured server answers at each anycast address. Requires the NSID of all servers of the group. */
export function anycastAnswers(
  facts: FactsView,
): readonly { readonly server: ServerFacts; readonly isKnown: boolean }[] {
  const servers = dnsServers(facts).map(({ server }) => server);
  return servers.flatMap((server) => {
    if (server.role !== 'anycast' || server.nsid === undefined) return [];
    const nsids = servers
      .filter(({ group, role }) => role !== 'anycast' && group === server.group)
      .map(({ nsid }) => nsid);
    return nsids.length === 0 || nsids.includes(undefined) ? [] : [{ server, isKnown: nsids.includes(server.nsid) }];
  });
}

/** Time allowed for the transfer of a new zone version to all servers. */
export const MAX_TRANSFER_MS = 5 * 60_000;

/** Whether the server still has an old version, although it has had enough time to transfer a newer one. */
export const isOutdated = ({ serialLag, newerSinceMs }: ServedSerial, nowMs: number): boolean =>
  serialLag > 0 && nowMs - newerSinceMs > MAX_TRANSFER_MS;

/** Whether the serial has decreased, and no zone transfer has corrected it within `MAX_TRANSFER_MS`. */
export const hasSerialDecreased = ({ decreasedFrom, sinceMs }: ServedSerial, nowMs: number): boolean =>
  decreasedFrom !== undefined && nowMs - sinceMs > MAX_TRANSFER_MS;

/**
 * Whether an instance serves DNS correctly: it responds, has no outdated zone, and correctly answers every query that
 * another server of its group answers correctly. Undefined for instances that are not monitored.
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
    dnsServers(facts).some(
      ({ isCorrectByDomain, server }) => groups.has(server.group) && isCorrectByDomain?.get(domain) === true,
    );
  return servers.every(
    ({ isCorrectByDomain = [], server }) =>
      server.hasAnswered &&
      [...isCorrectByDomain].every(([domain, isCorrect]) => isCorrect || !isCorrectElsewhere(domain)),
  );
}
