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
} from '../insights/dns.ts';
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
import { checkProgram, findUnmatchedRules, placeOf, programId } from './programs.ts';
import { thingId } from './things.ts';

type Server = DnsServerFacts['server'];

/** The target `discovery` has no service and no zones. */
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
    findSilentServers,
  ),
  checkDns({ name: 'DnsOriginDown' }, ({ found = new Map<string, number>() }) =>
    [...found].flatMap(([group, count]) => findUnmatchedRules(`${roleOf(group)} DNS servers`, count)),
  ),
  defineCheck({ name: 'DnsAnswerWrong', part: 'services' }, ({ facts }) => dnsServers(facts).flatMap(findWrongAnswers)),
  defineCheck({ name: 'DnsSerialLag', part: 'services' }, ({ facts, nowMs }) =>
    servedSerials(facts)
      .filter((serial) => isOutdated(serial, nowMs))
      .map((serial) => ({
        ...aboutZone(serial),
        state: 'degraded',
        many: 'zones are answered from an old version',
        text: `${serial.server.name} answers ${serial.zone} from an old version`,
      })),
  ),
  defineCheck({ name: 'DnsSerialWentBack', part: 'services', alert: serialWentBack }, ({ facts, nowMs }) =>
    servedSerials(facts)
      .filter((serial) => hasSerialDecreased(serial, nowMs))
      .map((served) => {
        const { decreasedFrom, serial } = served;
        const about = aboutZone(served);
        const text = `the serial of ${about.name} is lower than before (${serial} after ${decreasedFrom}), so other servers do not fetch this version`;
        return { ...about, state: 'degraded', text };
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
      .filter(({ server }) => server.answers && server.answersTcp === false)
      .map(({ server }) => ({
        ...aboutServer(server),
        state: 'degraded',
        text: `${server.name} does not answer by TCP, so clients do not get large answers`,
      })),
  ),
  defineCheck({ name: 'DnsRecursionFailing', part: 'services', alert: recursionFails }, ({ facts }) => {
    const resolvers = dnsServers(facts).filter(({ server }) => server.role === 'resolver' && server.answers);
    return resolvers
      .filter(({ server }) => server.resolvesUncached === false)
      .map(({ server }) => ({
        ...aboutServer(server),
        state: isGroupDown(server, resolvers, ({ resolvesUncached }) => resolvesUncached !== false)
          ? 'broken'
          : 'degraded',
        text: `${server.name} resolves only names that it has in its cache`,
      }));
  }),
  defineCheck({ name: 'DnsSignatureExpiring', part: 'services', alert: signatureExpires }, findExpiringSignatures),
  defineCheck({ name: 'DnsDelegationBroken', part: 'services', alert: delegationBroken }, findBrokenDelegations),
  checkProgram('UnboundDown', 'unbound', unboundFacts, dnsIdsOf),
  checkProgram('NsdDown', 'NSD', nsdFacts, dnsIdsOf),
  checkNsd({ name: 'NsdCatalogInvalid', alert: catalogInvalid }, ({ invalidCatalogs = [], service = noService }) =>
    invalidCatalogs.map((zone) => ({
      ...aboutNsdZone(service, zone),
      state: 'degraded',
      text: `NSD in ${service.name} rejects the catalog zone ${zone}, so it neither adds nor removes zones`,
    })),
  ),
  checkNsd({ name: 'NsdZoneExpired' }, ({ answers, expired = [], service = noService }) =>
    (answers ? expired : []).map((zone) => ({
      ...aboutNsdZone(service, zone),
      state: 'degraded',
      many: 'zones have expired',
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

const aboutServer = (server: Server) => ({ thing: dnsId(server), name: server.name, ...placeOf(server) });

const aboutZone = ({ server, zone }: ServedSerial) => ({
  thing: `${dnsId(server)}.${zone}`,
  name: `${zone} on ${server.name}`,
  ...placeOf(server),
});

const nsdZoneId = (service: Service, zone: string): string => `${programId('NSD', service)}.${zone}`;

const aboutNsdZone = (service: Service, zone: string) => ({
  thing: nsdZoneId(service, zone),
  name: `${zone} on ${service.name}`,
  ...placeOf(service),
});

/** A hung instance has a finding for both roles, authoritative and resolver. The worse one explains the other. */
function findSilentServers({ facts }: CheckInput): readonly Fault[] {
  const all = dnsServers(facts);
  const silent = all.flatMap(({ server }) => (server.answers ? [] : [{ server, fault: describeSilence(server, all) }]));
  const worstFirst = silent
    .map(({ fault }) => fault)
    .toSorted((a, b) => rankOf(a.state) - rankOf(b.state) || (a.thing < b.thing ? -1 : 1));
  return silent.map(({ fault, server }) => {
    const cause = worstFirst.find(({ thing }) => dnsIdsOf(server).includes(thing));
    return dependingOn(fault, cause ? [cause.thing] : []);
  });
}

/** A group is only broken if none of its servers answers. An anycast address that does not answer is always broken. */
function describeSilence(server: Server, all: readonly DnsServerFacts[]): Fault {
  const { group, name, role } = server;
  const about = { ...aboutServer(server), isAbsent: true };
  if (role === 'anycast') {
    const origins = all.filter((other) => other.server.role !== 'anycast' && other.server.group === group);
    const areSilent = origins.every((origin) => !origin.server.answers);
    const causes = areSilent ? origins.map((origin) => dnsId(origin.server)) : [];
    const text = `the anycast address ${name} does not answer`;
    const many = 'anycast addresses do not answer';
    return { ...dependingOn(about, causes), state: 'broken', text, many };
  }
  const state = isGroupDown(server, all, ({ answers }) => answers) ? 'broken' : 'degraded';
  const text = `the ${role} DNS server ${name} does not answer`;
  return { ...about, state, text, many: `${role} DNS servers do not answer` };
}

/** `broken` if no server of the group answers a zone correctly, for example because it has expired on all of them. */
function findWrongAnswers(
  { correct = new Map<string, boolean>(), server }: DnsServerFacts,
  _index: number,
  all: readonly DnsServerFacts[],
): readonly Fault[] {
  const wrong = [...correct].filter(([, isCorrect]) => !isCorrect).map(([domain]) => domain);
  if (!server.answers || wrong.length === 0 || server.role === 'anycast') return [];
  const isServed = (zone: string) =>
    all.some((other) => other.server.group === server.group && other.correct?.get(zone) === true);
  const state = server.role === 'authoritative' && !wrong.every(isServed) ? 'broken' : 'degraded';
  const target = server.project === '' ? server.name : `${server.project}/${server.name}`;
  const lost = [
    // NSD has lost the zone, or it has expired there.
    ...wrong.flatMap((zone) => [thingId('missing', 'nsd', target, 'zone', zone), nsdZoneId(server, zone)]),
    // A resolver that only answers from its cache soon fails for all names.
    ...(server.resolvesUncached === false ? [dnsId(server)] : []),
  ];
  return [{ ...aboutServer(server), state, lost, text: `${server.name} answers ${enumerate(wrong)} incorrectly` }];
}

const DAY_SECONDS = 86_400;
/** Signers renew signatures days before they expire, and short-lived signatures after half of their validity. */
const isExpiring = ({ from, until }: Signature, now: number): boolean =>
  until - now < Math.min(2 * DAY_SECONDS, (until - from) / 4);

/** Resolvers tolerate small differences of the clocks. */
const MAX_CLOCK_SKEW_SECONDS = 300;
const isNotYetValid = ({ from }: Signature, now: number): boolean => from - now > MAX_CLOCK_SKEW_SECONDS;
const isValid = (signature: Signature, now: number): boolean =>
  signature.until >= now && !isNotYetValid(signature, now);

/** One finding for each zone: the servers have the same signatures, unless one has an old version. */
function findExpiringSignatures({ facts, nowMs }: CheckInput): readonly Fault[] {
  const now = nowMs / 1000;
  const byZone = new Map<string, (Signature & { readonly group: string })[]>();
  for (const { server, signatures = new Map<string, Signature>() } of dnsServers(facts))
    if (server.role === 'authoritative')
      for (const [zone, signature] of signatures) listAt(byZone, zone).push({ ...signature, group: server.group });
  return [...byZone].flatMap(([zone, signatures]) => {
    const [earliest] = signatures
      .filter((signature) => isExpiring(signature, now) || isNotYetValid(signature, now))
      .toSorted((a, b) => a.until - b.until);
    if (!earliest) return [];
    // Resolvers try the other servers of the group.
    const validGroups = new Set(signatures.filter((signature) => isValid(signature, now)).map(({ group }) => group));
    const isBroken = signatures.some(({ group }) => !validGroups.has(group));
    const hours = Math.floor((earliest.until - now) / 3600);
    const expiry = earliest.until < now ? 'have expired' : `expire in ${plural(hours, 'hour')}`;
    return [
      {
        state: isBroken ? 'broken' : 'degraded',
        thing: thingId('zone', zone),
        name: zone,
        text: `the signatures of ${zone} ${isNotYetValid(earliest, now) ? 'are not valid yet' : expiry}`,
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
