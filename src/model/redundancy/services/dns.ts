import { nsdFacts } from '../../../sources/nsd/facts.ts';
import { unboundFacts } from '../../../sources/unbound/facts.ts';
import { bridgeDnsByServer } from '../../network/bridge-dns.ts';
import { type DnsServerFacts, dnsServers, isOutdated, servedSerials } from '../../services/dns.ts';
import type { Thing } from '../../things.ts';
import { thingOf } from '../../things.ts';
import type { Service, ServiceKind, Survey } from './service.ts';

const dns: ServiceKind = {
  condition: { kind: 'service', services: 'DNS services', units: 'servers', check: 'DnsServiceDown' },
};

/** Each group of servers, and each zone or name that it must answer correctly. */
export function listDnsServices(survey: Survey): readonly Service[] {
  // The DNS of a bridge only serves the instances on its own member, so no reboot or failure needs a spare one.
  const ofBridges = bridgeDnsByServer(survey.facts);
  const servers = dnsServers(survey.facts).filter(({ server }) => server.role !== 'anycast' && !ofBridges.has(server));
  return [
    ...[...Map.groupBy(servers, ({ server }) => server.group)].flatMap(([group, all]) =>
      listOfGroup(survey, group, all),
    ),
    ...listPrograms(survey, servers),
  ];
}

function listOfGroup({ facts, locate, nowMs }: Survey, group: string, all: readonly DnsServerFacts[]): Service[] {
  const toService = (title: string, thing: Thing, isCorrect: (facts: DnsServerFacts) => boolean): Service => ({
    of: dns,
    subject: { title, thing },
    units: all.map((serverFacts) => {
      const { hasAnswered, name, project, role } = serverFacts.server;
      const host = locate(serverFacts.server);
      return { name, host, thing: thingOf('dns', role, project, name), works: hasAnswered && isCorrect(serverFacts) };
    }),
  });
  const outdated = servedSerials(facts).filter((served) => isOutdated(served, nowMs));
  const domains = new Set(all.flatMap(({ isCorrectByDomain }) => [...(isCorrectByDomain?.keys() ?? [])]));
  return [
    toService(`the DNS group ${group}`, thingOf('dns', group), ({ server }) => server.resolvesUncached !== false),
    ...[...domains].map((domain) =>
      toService(
        `${domain} in the DNS group ${group}`,
        thingOf('zone', group, domain),
        ({ isCorrectByDomain, server }) =>
          isCorrectByDomain?.get(domain) === true &&
          !outdated.some((served) => served.server === server && served.zone === domain),
      ),
    ),
  ];
}

/** unbound and NSD by project, unless the `dns` source already tests servers with the same role. */
function listPrograms({ facts, locate }: Survey, tested: readonly DnsServerFacts[]): readonly Service[] {
  const programs = [
    { title: 'unbound', role: 'resolver', targets: facts.of(unboundFacts) },
    { title: 'NSD', role: 'authoritative', targets: facts.of(nsdFacts) },
  ].filter(({ role }) => !tested.some(({ server }) => server.role === role));
  return programs.flatMap(({ targets, title }) => {
    const servers = targets.flatMap(({ facts: { answers, service }, up }) =>
      service ? [{ service, works: up ? answers : undefined }] : [],
    );
    return [...Map.groupBy(servers, ({ service }) => service.project)].map(([project, ofProject]) => ({
      of: dns,
      subject: {
        title: project === '' ? title : `${title} in the project ${project}`,
        thing: thingOf('program', title, project),
      },
      units: ofProject.map(({ service, works }) => ({
        name: service.name,
        thing: thingOf('program', title, project, service.name),
        host: locate(service),
        works,
      })),
    }));
  });
}
