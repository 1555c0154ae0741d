import type { Service } from '../../../src/config/services.ts';
import type { DnsFacts, ServerRole } from '../../../src/sources/dns/facts.ts';
import type { HaproxyFacts } from '../../../src/sources/haproxy/facts.ts';
import type { NsdFacts } from '../../../src/sources/nsd/facts.ts';
import type { UnboundFacts } from '../../../src/sources/unbound/facts.ts';
import { type Answer, type Dice, type Faults, pick } from './dice.ts';
import { type Members, NOW_SECONDS } from './members.ts';

interface DnsServer {
  name: string;
  member: string;
  role: ServerRole;
  group: string;
  answers: boolean;
  isRight: boolean;
  /** Serial of each zone. */
  zones: Map<string, number>;
}

interface Balancer {
  name: string;
  member: string;
  answers: boolean;
  servers: { backend: string; name: string; address: string; isUp: boolean }[];
}

interface Program {
  name: string;
  member: string;
  answers: boolean;
  expired: string[];
}

export interface Services {
  dns: DnsServer[];
  balancers: Balancer[];
  nsd: Program[];
  unbound: Program[];
}

const SERIAL = 2_026_010_500;

export function createServices(dice: Dice, { members }: Members): Services {
  const memberAt = (i: number) => members[i % members.length]?.name ?? '';
  const isSplit = dice.is('split horizon');
  const hasOwnZones = dice.is('zone on some servers');
  const zones = (i: number) =>
    new Map([
      ['example.net', SERIAL - (isSplit && i > 1 ? 40 : 0)],
      ...(hasOwnZones && i > 0 ? [] : [['example.org', SERIAL] as const]),
    ]);
  const create = (role: ServerRole, names: readonly string[]): DnsServer[] =>
    names.map((name, i) => ({
      name,
      member: memberAt(i),
      role,
      answers: true,
      isRight: true,
      // External servers are a separate group, as in their configuration.
      group: isSplit && role === 'authoritative' && i > 1 ? 'authoritative.1' : '',
      zones: role === 'authoritative' ? zones(i) : new Map<string, number>(),
    }));
  const programs = (names: readonly string[]): Program[] =>
    names.map((name, i) => ({ name, member: memberAt(i), answers: true, expired: [] }));
  const hasDns = isSplit || hasOwnZones || dice.isTrue();
  return {
    dns: hasDns
      ? [
          ...create('authoritative', ['ns-a', 'ns-b', 'ns-c', 'ns-d'].slice(0, isSplit ? 4 : dice.count(2, 4))),
          ...create('resolver', ['cache-a', 'cache-b'].slice(0, dice.count(0, 2))),
          ...create('anycast', dice.isTrue() ? ['198.51.100.53'] : []),
        ]
      : [],
    balancers: createBalancers(dice, memberAt),
    nsd: hasDns && dice.isTrue() ? programs(['ns-a', 'ns-b']) : [],
    unbound: hasDns && dice.isTrue() ? programs(['cache-a', 'cache-b']) : [],
  };
}

function createBalancers(dice: Dice, memberAt: (i: number) => string): Balancer[] {
  const areIndependent = dice.is('balancers of equal names');
  const count = areIndependent ? 2 : dice.count(0, 2);
  return ['edge-a', 'edge-b'].slice(0, count).map((name, i) => ({
    name,
    member: memberAt(i),
    answers: true,
    servers: ['web-1', 'web-2'].map((server, j) => ({
      backend: 'web',
      name: server,
      isUp: true,
      // Load balancers of a pair have the same servers.
      address: `10.1.${areIndependent ? i : 0}.${10 + j}`,
    })),
  }));
}

const serviceOf = ({ member, name }: { readonly name: string; readonly member: string }): Service => ({
  project: '',
  name,
  member,
});

const answerOfDns = ({ answers, group, isRight, name, role, zones, ...server }: DnsServer): Answer<DnsFacts> => ({
  target: name,
  facts: {
    server: { ...serviceOf({ name, ...server }), role, group, hasAnswered: answers },
    isCorrectByDomain: new Map(answers ? [['example.net', isRight]] : []),
    serials: new Map(
      answers ? [...zones].map(([zone, serial]) => [zone, { serial, sinceMs: (NOW_SECONDS - 86_400) * 1000 }]) : [],
    ),
  },
});

export interface ServiceAnswers {
  readonly dns: Answer<DnsFacts>[];
  readonly haproxy: Answer<HaproxyFacts>[];
  readonly nsd: Answer<NsdFacts>[];
  readonly unbound: Answer<UnboundFacts>[];
}

export function answerOfServices(services: Services, { members }: Members): ServiceAnswers {
  const isOn = (member: string) => members.some(({ hasPower, name }) => name === member && hasPower);
  const live = <T extends { readonly answers: boolean; readonly member: string }>(all: readonly T[]): T[] =>
    all.map((item) => (isOn(item.member) ? item : { ...item, answers: false }));
  return {
    dns: live(services.dns).map(answerOfDns),
    haproxy: live(services.balancers).map(({ answers, servers, ...balancer }) => ({
      target: balancer.name,
      facts: { service: serviceOf(balancer), answers, ...(answers ? { servers } : {}) },
    })),
    nsd: live(services.nsd).map(({ answers, expired, ...program }) => ({
      target: program.name,
      facts: { service: serviceOf(program), answers, ...(answers ? { expired } : {}) },
    })),
    unbound: live(services.unbound).map(({ answers, ...program }) => ({
      target: program.name,
      facts: { service: serviceOf(program), answers },
    })),
  };
}

const stop =
  (check: string, id: string, listOf: (services: Services) => { name: string; answers: boolean }[]) =>
  (services: Services, dice: Dice): string | undefined => {
    const program = pick(dice, listOf(services));
    if (program) program.answers = false;
    return program && `${check} ${id}..${program.name}`;
  };

export const serviceFaults: Faults<Services> = {
  'an authoritative DNS server does not answer': stop('DnsOriginDown', 'dns.authoritative', ({ dns }) =>
    dns.filter(({ role }) => role === 'authoritative'),
  ),
  'an anycast address does not answer': stop('DnsServiceDown', 'dns.anycast', ({ dns }) =>
    dns.filter(({ role }) => role === 'anycast'),
  ),
  'a DNS server answers incorrectly': ({ dns }, dice) => {
    const server = pick(
      dice,
      dns.filter(({ role }) => role === 'authoritative'),
    );
    if (server) server.isRight = false;
    return server && `DnsAnswerWrong dns.authoritative..${server.name}`;
  },
  'a DNS server has an old version of a zone': ({ dns }, dice) => {
    const server = pick(
      dice,
      dns.filter(({ zones }) => zones.has('example.net')),
    );
    server?.zones.set('example.net', SERIAL - 100);
    return server && `DnsSerialLag dns.authoritative..${server.name}.example.net`;
  },
  'unbound does not answer': stop('UnboundDown', 'program.unbound', ({ unbound }) => unbound),
  'NSD does not answer': stop('NsdDown', 'program.NSD', ({ nsd }) => nsd),
  'HAProxy does not answer': stop('HaproxyDown', 'program.HAProxy', ({ balancers }) => balancers),
  'a zone has expired in NSD': ({ nsd }, dice) => {
    const program = pick(dice, nsd);
    program?.expired.push('example.net');
    return program && `NsdZoneExpired program.NSD..${program.name}.example.net`;
  },
  'a server of a backend is down': (services) => stopServers(services, '10.1.0.10', 'HaproxyServerDown', '.web-1'),
  'all servers of a backend are down': (services) => stopServers(services, '10.1.0.', 'HaproxyNoServers'),
  'all servers of one of two backends of equal names are down': (services) =>
    stopServers(services, '10.1.1.', 'HaproxyNoServers'),
};

/**
 * Stops servers whose addresses start with a prefix. Backends of unknown servers are distinguished by their load
 * balancer.
 */
function stopServers({ balancers }: Services, start: string, check: string, server = ''): string | undefined {
  const owner = balancers.find(({ servers }) => servers.some(({ address }) => address.startsWith(start)));
  const servers = balancers.flatMap((balancer) => balancer.servers).filter(({ address }) => address.startsWith(start));
  for (const backendServer of servers) backendServer.isUp = false;
  const areIndependent = new Set(balancers.map(({ servers: [first] }) => first?.address)).size > 1;
  return owner && `${check} backend.web${areIndependent ? ` of ${owner.name}` : ''}${server}`;
}
