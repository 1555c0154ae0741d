import type { Service } from '../config/services.ts';
import { listAt } from '../engine/list-at.ts';
import {
  anycastAnswers,
  type DnsServerFacts,
  dnsServers,
  hasSerialDecreased,
  isOutdated,
  type ServedSerial,
  servedSerials,
  signedZones,
} from '../model/dns.ts';
import { dnsFacts, type Signature } from '../sources/dns/facts.ts';
import { nsdFacts } from '../sources/nsd/facts.ts';
import { unboundFacts } from '../sources/unbound/facts.ts';
import {
  catalogInvalid,
  delegationBroken,
  recursionFails,
  serialWentBack,
  signatureExpires,
  tcpFails,
} from './alerts.ts';
import { type Check, type CheckInput, checkTargetsOf, defineCheck } from './check.ts';
import { dependingOn, enumerate, type Fault, plural, rankOf } from './finding.ts';
import { checkControlChannel, findUnmatchedRules, memberAndDependenciesOf, programId } from './programs.ts';
import { thingId } from './things.ts';

type Server = DnsServerFacts['server'];

/** Placeholder for the target named `discovery`, which has no service and no zones. */
const noService: Service = { project: '', name: '', member: '' };

const checkDns = checkTargetsOf(dnsFacts, 'services');
const checkNsd = checkTargetsOf(nsdFacts, 'services');

export const dnsChecks: readonly Check[] = [
  defineCheck(
    {
      name: 'DnsServiceDown',
      part: 'services',
      needs: { source: dnsFacts, collectors: ['answers', 'instances'], subject: 'the state of the DNS servers' },
    },
    findUnresponsiveServers,
  ),
  checkDns({ name: 'DnsOriginDown' }, ({ instanceCounts = new Map<string, number>() }) =>
    [...instanceCounts].flatMap(([group, count]) => findUnmatchedRules(`${roleOf(group)} DNS servers`, count)),
  ),
  defineCheck({ name: 'DnsAnswerWrong', part: 'services' }, ({ facts }) => dnsServers(facts).flatMap(findWrongAnswers)),
  defineCheck({ name: 'DnsSerialLag', part: 'services' }, ({ facts, nowMs }) =>
    servedSerials(facts)
      .filter((serial) => isOutdated(serial, nowMs))
      .map((serial) => ({
        ...zoneFields(serial),
        state: 'degraded',
        plural: 'zones are answered from an old version',
        text: `${serial.server.name} answers ${serial.zone} from an old version`,
      })),
  ),
  defineCheck({ name: 'DnsSerialWentBack', part: 'services', alert: serialWentBack }, ({ facts, nowMs }) =>
    servedSerials(facts)
      .filter((serial) => hasSerialDecreased(serial, nowMs))
      .map((served) => {
        const { decreasedFrom, serial } = served;
        const fields = zoneFields(served);
        const text = `the serial of ${fields.name} is lower than before (${serial} after ${decreasedFrom}), so other servers do not fetch this version`;
        return { ...fields, state: 'degraded', text };
      }),
  ),
  defineCheck({ name: 'DnsOriginMismatch', part: 'services' }, ({ facts }) =>
    anycastAnswers(facts)
      .filter(({ isKnown }) => !isKnown)
      .map(({ server }) => ({
        state: 'degraded',
        thing: dnsId(server),
        name: server.name,
        text: `the unknown server ${server.nsid} answers at the anycast address ${server.name}`,
      })),
  ),
  defineCheck({ name: 'DnsTcpFailing', part: 'services', alert: tcpFails }, ({ facts }) =>
    dnsServers(facts)
      .filter(({ server }) => server.hasAnswered && server.answersTcp === false)
      .map(({ server }) => ({
        ...serverFields(server),
        state: 'degraded',
        text: `${server.name} does not answer by TCP, so clients do not get large answers`,
      })),
  ),
  defineCheck({ name: 'DnsRecursionFailing', part: 'services', alert: recursionFails }, ({ facts }) => {
    const resolvers = dnsServers(facts).filter(({ server }) => server.role === 'resolver' && server.hasAnswered);
    return resolvers
      .filter(({ server }) => server.resolvesUncached === false)
      .map(({ server }) => ({
        ...serverFields(server),
        state: isGroupDown(server, resolvers, ({ resolvesUncached }) => resolvesUncached !== false)
          ? 'broken'
          : 'degraded',
        text: `${server.name} resolves only names that it has in its cache`,
      }));
  }),
  defineCheck({ name: 'DnsSignatureExpiring', part: 'services', alert: signatureExpires }, findExpiringSignatures),
  defineCheck({ name: 'DnsDelegationBroken', part: 'services', alert: delegationBroken }, findBrokenDelegations),
  checkControlChannel('UnboundDown', 'unbound', unboundFacts, dnsIdsOf),
  checkControlChannel('NsdDown', 'NSD', nsdFacts, dnsIdsOf),
  checkNsd({ name: 'NsdCatalogInvalid', alert: catalogInvalid }, ({ invalidCatalogs = [], service = noService }) =>
    invalidCatalogs.map((zone) => ({
      ...nsdZoneFields(service, zone),
      state: 'degraded',
      text: `NSD in ${service.name} rejects the catalog zone ${zone}, so it neither adds nor removes zones`,
    })),
  ),
  checkNsd({ name: 'NsdZoneExpired' }, ({ answers, expired = [], service = noService }) =>
    (answers ? expired : []).map((zone) => ({
      ...nsdZoneFields(service, zone),
      state: 'degraded',
      plural: 'zones have expired',
      text: `${zone} has expired in ${service.name}`,
    })),
  ),
];

/** The role of a group for messages: `authoritative`, `resolver`, or `resolver.1` if several groups are configured. */
const roleOf = (group: string): string => group.replace('resolvers', 'resolver');

/** Whether no server of the same role and group works. */
const isGroupDown = (
  { group, role }: Server,
  all: readonly DnsServerFacts[],
  works: (server: Server) => boolean,
): boolean => !all.some(({ server }) => server.role === role && server.group === group && works(server));

export const dnsId = ({ name, project, role }: Server): string => thingId('dns', role, project, name);

/** Ids of the DNS servers in an instance. */
function dnsIdsOf({ name, project }: Service): string[] {
  return ['authoritative', 'resolver'].map((role) => thingId('dns', role, project, name));
}

const serverFields = (server: Server) => ({
  thing: dnsId(server),
  name: server.name,
  ...memberAndDependenciesOf(server),
});

const zoneFields = ({ server, zone }: ServedSerial) => ({
  thing: `${dnsId(server)}.${zone}`,
  name: `${zone} on ${server.name}`,
  ...memberAndDependenciesOf(server),
});

const nsdZoneId = (service: Service, zone: string): string => `${programId('NSD', service)}.${zone}`;

const nsdZoneFields = (service: Service, zone: string) => ({
  thing: nsdZoneId(service, zone),
  name: `${zone} on ${service.name}`,
  ...memberAndDependenciesOf(service),
});

/** A hung instance has a finding for both roles, authoritative and resolver. The worse one explains the other. */
function findUnresponsiveServers({ facts }: CheckInput): readonly Fault[] {
  const all = dnsServers(facts);
  const down = all.flatMap(({ server }) =>
    server.hasAnswered ? [] : [{ server, fault: describeUnresponsive(server, all) }],
  );
  const worstFirst = down
    .map(({ fault }) => fault)
    .toSorted((a, b) => rankOf(a.state) - rankOf(b.state) || (a.thing < b.thing ? -1 : 1));
  return down.map(({ fault, server }) => {
    const cause = worstFirst.find(({ thing }) => dnsIdsOf(server).includes(thing));
    return dependingOn(fault, cause ? [cause.thing] : []);
  });
}

/** The state is `broken` for an anycast address, or if no server of the group answers. Otherwise it is `degraded`. */
function describeUnresponsive(server: Server, all: readonly DnsServerFacts[]): Fault {
  const { group, name, role } = server;
  const fields = { ...serverFields(server), isOutOfService: true };
  if (role === 'anycast') {
    const origins = all.filter((other) => other.server.role !== 'anycast' && other.server.group === group);
    const areAllDown = origins.every((origin) => !origin.server.hasAnswered);
    const causes = areAllDown ? origins.map((origin) => dnsId(origin.server)) : [];
    const text = `the anycast address ${name} does not answer`;
    return { ...dependingOn(fields, causes), state: 'broken', text, plural: 'anycast addresses do not answer' };
  }
  const state = isGroupDown(server, all, ({ hasAnswered }) => hasAnswered) ? 'broken' : 'degraded';
  const text = `the ${role} DNS server ${name} does not answer`;
  return { ...fields, state, text, plural: `${role} DNS servers do not answer` };
}

/** The state is `broken` if no server of the group answers a zone correctly, as when it has expired on all of them. */
function findWrongAnswers(
  { isCorrectByDomain = new Map<string, boolean>(), server }: DnsServerFacts,
  _index: number,
  all: readonly DnsServerFacts[],
): readonly Fault[] {
  const wrongDomains = [...isCorrectByDomain].filter(([, isCorrect]) => !isCorrect).map(([domain]) => domain);
  if (!server.hasAnswered || wrongDomains.length === 0 || server.role === 'anycast') return [];
  const isServed = (zone: string) =>
    all.some((other) => other.server.group === server.group && other.isCorrectByDomain?.get(zone) === true);
  const state = server.role === 'authoritative' && !wrongDomains.every(isServed) ? 'broken' : 'degraded';
  const target = server.project === '' ? server.name : `${server.project}/${server.name}`;
  const possibleCauses = [
    // The zone is missing from NSD, or has expired there.
    ...wrongDomains.flatMap((zone) => [thingId('missing', 'nsd', target, 'zone', zone), nsdZoneId(server, zone)]),
    // A resolver that only answers from its cache soon fails for all names.
    ...(server.resolvesUncached === false ? [dnsId(server)] : []),
  ];
  const text = `${server.name} answers ${enumerate(wrongDomains)} incorrectly`;
  return [{ ...serverFields(server), state, possibleCauses, text }];
}

const DAY_SECONDS = 86_400;
/** Signers renew a signature days before it expires, or halfway through its validity period if that is short. */
const isExpiring = ({ from, until }: Signature, nowSeconds: number): boolean =>
  until - nowSeconds < Math.min(2 * DAY_SECONDS, (until - from) / 4);

/** Resolvers tolerate a small clock skew. */
const MAX_CLOCK_SKEW_SECONDS = 300;
const isNotYetValid = ({ from }: Signature, nowSeconds: number): boolean => from - nowSeconds > MAX_CLOCK_SKEW_SECONDS;
const isValid = (signature: Signature, nowSeconds: number): boolean =>
  signature.until >= nowSeconds && !isNotYetValid(signature, nowSeconds);

/** One finding for each zone: the servers have the same signatures, unless one has an old version. */
function findExpiringSignatures({ facts, nowMs }: CheckInput): readonly Fault[] {
  const nowSeconds = nowMs / 1000;
  const byZone = new Map<string, (Signature & { readonly group: string })[]>();
  for (const { server, signatures = new Map<string, Signature>() } of dnsServers(facts))
    if (server.role === 'authoritative')
      for (const [zone, signature] of signatures) listAt(byZone, zone).push({ ...signature, group: server.group });
  return [...byZone].flatMap(([zone, signatures]) => {
    const [earliest] = signatures
      .filter((signature) => isExpiring(signature, nowSeconds) || isNotYetValid(signature, nowSeconds))
      .toSorted((a, b) => a.until - b.until);
    if (!earliest) return [];
    // One server with valid signatures is enough for a group, because resolvers try each of its servers.
    const validSignatures = signatures.filter((signature) => isValid(signature, nowSeconds));
    const validGroups = new Set(validSignatures.map(({ group }) => group));
    const isBroken = signatures.some(({ group }) => !validGroups.has(group));
    const hours = Math.floor((earliest.until - nowSeconds) / 3600);
    const expiry = earliest.until < nowSeconds ? 'have expired' : `expire in ${plural(hours, 'hour')}`;
    return [
      {
        state: isBroken ? 'broken' : 'degraded',
        thing: thingId('zone', zone),
        name: zone,
        text: `the signatures of ${zone} ${isNotYetValid(earliest, nowSeconds) ? 'are not valid yet' : expiry}`,
      },
    ];
  });
}

/** One finding for each zone, since the parent has one set of DS records for all servers. */
function findBrokenDelegations({ facts }: CheckInput): readonly Fault[] {
  const zones = signedZones(facts);
  const untrusted = new Map<string, string[]>();
  for (const { isTrusted, server, zone } of zones) if (!isTrusted) listAt(untrusted, zone).push(server.name);
  return [...untrusted].map(([name, servers]) => {
    const isTrustedElsewhere = zones.some(({ isTrusted, zone }) => zone === name && isTrusted);
    return {
      state: isTrustedElsewhere ? 'degraded' : 'broken',
      thing: thingId('zone', name),
      name,
      text: `no DS record of ${name} at its parent matches a key on ${enumerate(servers)}, so validating resolvers reject the zone`,
    };
  });
}
