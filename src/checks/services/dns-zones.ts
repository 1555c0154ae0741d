import {
  type DnsServerFacts,
  dnsServers,
  hasSerialDecreased,
  isOutdated,
  MAX_TRANSFER_MS,
  type ServedSerial,
  servedSerials,
} from '../../model/services/dns.ts';
import { partOf, thingId } from '../../model/things.ts';
import { dnsThing } from '../../model/things-of-facts.ts';
import { dnsFacts } from '../../sources/dns/facts.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import { enumerate, type Fault } from '../framework/finding.ts';
import { untilWatched } from '../framework/missing-input.ts';
import { serverFields } from './dns-servers.ts';
import { nsdZoneThing } from './nsd.ts';
import { memberAndDependenciesOf } from './programs.ts';

const dnsAnswerWrong = defineFault({
  name: 'DnsAnswerWrong',
  action: 'Check the zones of NAME',
  metrics: ['dns_answer_correct'],
  check: {
    part: 'services',
    find: ({ facts }) => dnsServers(facts).flatMap(findWrongAnswers),
  },
  alert: {
    group: 'dns',
    component: 'services',
    severity: 'warning',
    for: ['5m', 'ignores a resolver whose default route has just changed, and a zone that is loading'],
    thingLabels: ['role', 'project', 'name'],
    otherLabels: ['member', 'zone', 'domain'],
    dashboard: ['rackwatch-dns', 'Zones and names'],
  },
});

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
    ...wrongDomains.flatMap((zone) => [thingId('missing', 'nsd', target, 'zone', zone), nsdZoneThing(server, zone).id]),
    // A resolver that only answers from its cache soon fails for all names.
    ...(server.resolvesUncached === false ? [dnsThing(server).id] : []),
  ];
  const text = `${server.name} answers ${enumerate(wrongDomains)} incorrectly`;
  const fields = serverFields(server);
  const labels = wrongDomains.map((name) => ({
    ...fields.labels,
    zone: '',
    domain: '',
    [server.role === 'authoritative' ? 'zone' : 'domain']: name,
  }));
  return [{ ...fields, labels, state, items: wrongDomains, possibleCauses, text }];
}

const zoneFields = ({ server, zone }: ServedSerial) => ({
  thing: partOf(dnsThing(server), zone),
  name: `${zone} on ${server.name}`,
  labels: { project: server.project, name: server.name, zone, role: server.role },
  ...memberAndDependenciesOf(server),
});

const dnsSerialLag = defineFault({
  name: 'DnsSerialLag',
  action: 'Transfer the zone(s) NAME',
  metrics: ['dns_zone_serial'],
  check: {
    part: 'services',
    lacksInput: untilWatched(dnsFacts, MAX_TRANSFER_MS, ({ thing }, { facts }) =>
      servedSerials(facts).some((serial) => serial.serialLag > 0 && zoneFields(serial).thing.id === thing),
    ),
    find: ({ facts, nowMs }) =>
      servedSerials(facts)
        .filter((serial) => isOutdated(serial, nowMs))
        .map((serial) => ({
          ...zoneFields(serial),
          state: 'degraded',
          plural: 'zones are answered from an old version',
          text: `${serial.server.name} answers ${serial.zone} from an old version`,
        })),
  },
  alert: {
    group: 'dns',
    component: 'services',
    severity: 'warning',
    checkDelayMs: MAX_TRANSFER_MS,
    for: ['15m', 'a server that missed the notification checks for changes after the refresh time of the zone'],
    thingLabels: ['project', 'name', 'zone'],
    otherLabels: ['member', 'role'],
    dashboard: ['rackwatch-dns', 'Zones and names'],
  },
});

const dnsSerialWentBack = defineFault({
  name: 'DnsSerialWentBack',
  action: 'Raise the serial of NAME',
  stableText: 'the serial of NAME is lower than before',
  check: {
    part: 'services',
    find: ({ facts, nowMs }) =>
      servedSerials(facts)
        .filter((serial) => hasSerialDecreased(serial, nowMs))
        .map((served) => {
          const { decreasedFrom, serial } = served;
          const fields = zoneFields(served);
          const text = `the serial of ${fields.name} is lower than before (${serial} after ${decreasedFrom}), so other servers do not fetch this version`;
          return { ...fields, state: 'degraded', text };
        }),
  },
  alert: {
    group: 'dns',
    component: 'services',
    severity: 'warning',
    checkDelayMs: MAX_TRANSFER_MS,
    for: ['15m', 'a server that starts with an old file fetches the newest version'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-dns', 'Faults'],
  },
});

export const dnsZoneFaults: readonly FaultDefinition[] = [dnsAnswerWrong, dnsSerialLag, dnsSerialWentBack];
