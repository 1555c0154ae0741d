import type { Service } from '../../config/services.ts';
import { bridgeDnsByServer } from '../../model/network/bridge-dns.ts';
import { anycastAnswers, type DnsServerFacts, dnsServers } from '../../model/services/dns.ts';
import { thingId } from '../../model/things.ts';
import { dnsThing } from '../../model/things-of-facts.ts';
import { dnsFacts } from '../../sources/dns/facts.ts';
import { allOf, type CheckContext, forEachTarget } from '../framework/check.ts';
import { type Counter, countsOf, totalOf } from '../framework/counts.ts';
import { defineFault, type FaultDefinition, mutedWithMember, withLabels } from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import { dependingOn, type Fault, rankOf } from '../framework/finding.ts';
import { awaitedIf } from '../framework/missing-input.ts';
import { commandToRestart, describeSilentBridge, untilNetworksAreListed, whileBridgeIsUnread } from './bridge-dns.ts';
import { findUnmatchedRules, memberAndDependenciesOf } from './programs.ts';

const dnsServiceDown = defineFault({
  name: 'DnsServiceDown',
  action: 'Restore the DNS service of NAME',
  command: commandToRestart,
  delays: [ifItRepeats, untilNetworksAreListed],
  inputs: ['bridge-dns'],
  explains: 'DnsOriginDown',
  metrics: ['dns_up'],
  check: {
    part: 'services',
    needs: { source: dnsFacts, collectors: ['answers', 'instances'], subject: 'the state of the DNS servers' },
    find: findUnresponsiveServers,
    lacksInput: whileBridgeIsUnread,
  },
  alert: {
    group: 'dns',
    component: 'services',
    severity: 'critical',
    for: ['1m', 'a route moves to the next server within seconds'],
    thingLabels: ['role', 'name'],
    isAboutReach: true,
    firesFor: (findings) =>
      withLabels(
        findings.filter(({ check }) => check === 'DnsServiceDown'),
        ({ name, role }) => (role === 'anycast' ? { role, name } : { role }),
      ),
    dashboard: ['rackwatch-dns', 'Servers'],
  },
});

/**
 * An outage belongs to DnsServiceDown, and a server that others replace to DnsOriginDown. A hung instance has a finding
 * for both roles, authoritative and resolver. The worse one explains the other.
 */
function findUnresponsiveServers(context: CheckContext): readonly Fault[] {
  const { check, facts } = context;
  const all = dnsServers(facts);
  const down = all.flatMap(({ server }) =>
    server.hasAnswered ? [] : [{ server, fault: describeUnresponsive(server, all, context) }],
  );
  const worstFirst = down
    .map(({ fault }) => fault)
    .toSorted((a, b) => rankOf(a.state) - rankOf(b.state) || (a.thing.id < b.thing.id ? -1 : 1));
  const state = check === 'DnsServiceDown' ? 'broken' : 'degraded';
  return down
    .filter(({ fault }) => fault.state === state)
    .map(({ fault, server }) => {
      const cause = worstFirst.find(({ thing }) => dnsIdsOf(server).includes(thing.id));
      const { ageSeconds } = facts.of(dnsFacts).find((target) => target.facts.server === server) ?? {};
      return {
        ...dependingOn(fault, cause ? [cause.thing.id] : []),
        ...(server.hasTimedOut && { timeout: { ageSeconds } }),
      };
    });
}

type Server = DnsServerFacts['server'];

export const serverFields = (server: Server) => ({
  thing: dnsThing(server),
  name: server.name,
  labels: { role: server.role, project: server.project, name: server.name },
  ...memberAndDependenciesOf(server),
});

/** Whether no server of the same role and group works. */
const isGroupDown = (
  { group, role }: Server,
  all: readonly DnsServerFacts[],
  works: (server: Server) => boolean,
): boolean => !all.some(({ server }) => server.role === role && server.group === group && works(server));

/** The state is `degraded` if another server of the group replaces it, and otherwise `broken`. */
function describeUnresponsive(server: Server, all: readonly DnsServerFacts[], context: CheckContext): Fault {
  const { group, name, role } = server;
  const { member, network } = bridgeDnsByServer(context.facts).get(server) ?? {};
  if (network) return { ...serverFields(server), ...describeSilentBridge(network, member, context) };
  const fields = { ...serverFields(server), isOutOfService: true };
  if (role === 'anycast') {
    const origins = all.filter((other) => other.server.role !== 'anycast' && other.server.group === group);
    const areAllDown = origins.every((origin) => !origin.server.hasAnswered);
    const causes = areAllDown ? origins.map((origin) => dnsThing(origin.server).id) : [];
    const text = `the anycast address ${name} does not answer`;
    return { ...dependingOn(fields, causes), state: 'broken', text, plural: 'anycast addresses do not answer' };
  }
  const text = `the ${role} DNS server ${name} does not answer`;
  const fault = { ...fields, text, plural: `${role} DNS servers do not answer` };
  return isGroupDown(server, all, ({ hasAnswered }) => hasAnswered)
    ? { ...fault, state: 'broken' }
    : { ...fault, state: 'degraded', formerId: { check: 'DnsServiceDown', thing: fields.thing.id } };
}

/** Ids of the DNS servers in an instance. */
export function dnsIdsOf({ name, project }: Service): string[] {
  return ['authoritative', 'resolver'].map((role) => thingId('dns', role, project, name));
}

/** The role of a group for messages: `authoritative`, `resolver`, or `resolver.1` if several groups are configured. */
const roleOf = (group: string): string => group.replace('resolvers', 'resolver');

const dnsOriginDown = defineFault({
  name: 'DnsOriginDown',
  action: 'Start the DNS server(s) NAME',
  delays: [ifItRepeats],
  metrics: ['dns_up'],
  check: {
    part: 'services',
    find: allOf(
      findUnresponsiveServers,
      forEachTarget(dnsFacts, ({ instanceCounts = new Map<string, number>() }) =>
        [...instanceCounts].flatMap(([group, count]) => findUnmatchedRules(`${roleOf(group)} DNS servers`, count)),
      ),
    ),
  },
  alert: {
    group: 'dns',
    component: 'services',
    severity: 'warning',
    for: ['2m', 'longer than a restart, or the start of a container that was moved'],
    labels: mutedWithMember,
    thingLabels: ['role', 'project', 'name'],
    otherLabels: ['member'],
    isAboutReach: true,
    firesFor: (findings) =>
      withLabels(
        findings.filter(({ check }) => check === 'DnsOriginDown' || check === 'DnsServiceDown'),
        (labels) => (labels['name'] && labels['role'] !== 'anycast' ? labels : undefined),
      ),
    dashboard: ['rackwatch-dns', 'Servers'],
  },
});

const unknownAnswers: Counter = {
  counts: 'resets',
  windowMinutes: 10,
  read({ facts }, visit) {
    for (const { isKnown, server } of anycastAnswers(facts)) visit([server.name], Number(isKnown));
  },
};

/** Queries reach different servers, so one that keeps coming back is not gone after the answer of another. */
const whileItReturns = awaitedIf(({ name }, { counts }) =>
  countsOf(counts, unknownAnswers).some((count) => count.keys[0] === name && totalOf(count) > 1),
);

const dnsOriginMismatch = defineFault({
  name: 'DnsOriginMismatch',
  action: 'Identify the unknown DNS server',
  stableText: 'an unknown DNS server answers at an anycast address',
  check: {
    part: 'services',
    counter: unknownAnswers,
    lacksInput: whileItReturns,
    find: ({ facts }) =>
      anycastAnswers(facts)
        .filter(({ isKnown }) => !isKnown)
        .map(({ server }) => ({
          state: 'degraded',
          thing: dnsThing(server),
          name: server.name,
          labels: { name: server.name },
          text: `the unknown server ${server.nsid} answers at the anycast address ${server.name}`,
        })),
  },
  alert: {
    group: 'dns',
    component: 'services',
    severity: 'warning',
    for: ['15m', 'a new server is unknown for a minute after its route appears, and the finding can last ten more'],
    thingLabels: ['name'],
    dashboard: ['rackwatch-dns', 'Servers behind the anycast address'],
  },
});

const dnsTcpFailing = defineFault({
  name: 'DnsTcpFailing',
  action: 'Allow DNS over TCP to NAME',
  check: {
    part: 'services',
    find: ({ facts }) =>
      dnsServers(facts)
        .filter(({ server }) => server.hasAnswered && server.answersTcp === false)
        .map(({ server }) => ({
          ...serverFields(server),
          state: 'degraded',
          text: `${server.name} does not answer by TCP, so clients do not get large answers`,
        })),
  },
  alert: {
    group: 'dns',
    component: 'services',
    severity: 'warning',
    for: ['10m', 'a restart, and a few lost packets'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-dns', 'Faults'],
  },
});

const dnsRecursionFailing = defineFault({
  name: 'DnsRecursionFailing',
  action: 'Check the internet access of NAME',
  check: {
    part: 'services',
    find: ({ facts }) => {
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
    },
  },
  alert: {
    group: 'dns',
    component: 'services',
    severity: 'warning',
    for: ['5m', 'a route change or a restart of the uplink'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-dns', 'Faults'],
  },
});

export const dnsServerFaults: readonly FaultDefinition[] = [
  dnsServiceDown,
  dnsOriginDown,
  dnsOriginMismatch,
  dnsTcpFailing,
  dnsRecursionFailing,
];
