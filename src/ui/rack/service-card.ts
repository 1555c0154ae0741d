import type { FactsView, TargetFacts } from '../../engine/insight.ts';
import { currentList } from '../../model/known-list.ts';
import { probeThing, reasonOf } from '../../model/probes/probes.ts';
import { type Backend, backendsOf } from '../../model/services/backends.ts';
import { listPrograms, programNames } from '../../model/services/programs.ts';
import { thingOf } from '../../model/things.ts';
import { dnsThing } from '../../model/things-of-facts.ts';
import { type DnsFacts, dnsFacts } from '../../sources/dns/facts.ts';
import type { ProbeResult } from '../../sources/probes/facts.ts';
import { probesFacts } from '../../sources/probes/facts.ts';
import { worstLook } from '../../verdict/incidents/states/looks.ts';
import type { States } from '../../verdict/incidents/states/states.ts';
import type { Card, ItemKind, StatelessItem } from './item.ts';
import { withState } from './item.ts';

export function serviceCards(facts: FactsView, states: States): readonly Card[] {
  const rows = [
    { title: 'DNS', items: facts.of(dnsFacts).flatMap(dnsItem) },
    { title: 'DNS programs', items: programItems(facts, ['unbound', 'nsd'], 'name-server') },
    { title: 'load balancers', items: programItems(facts, ['haproxy'], 'balancer') },
    { title: 'backends', items: backendsOf(facts).map(backendItem) },
    { title: 'probes', items: currentList(facts, probesFacts, 'results').map(probeItem) },
  ]
    .filter(({ items }) => items.length > 0)
    .map(({ items, title }) => ({ title, items: items.map((item) => withState(states, item)) }));
  if (rows.length === 0) return [];
  return [
    {
      title: 'services',
      status: '',
      state: worstLook(rows.flatMap(({ items }) => items.map(({ state }) => state))),
      rows,
    },
  ];
}

function dnsItem({ facts: { server } }: TargetFacts<DnsFacts>): StatelessItem[] {
  if (!server) return [];
  const { hasAnswered, member, name, nsid, role } = server;
  return [
    {
      thing: dnsThing(server),
      kind: 'dns',
      status: hasAnswered ? 'answers' : 'does not answer',
      variables: { name },
      label: `${name} ${role}`,
      name: `${role} DNS ${name}`,
      details: [
        ['Member', member],
        ['NSID', nsid],
      ],
    },
  ];
}

const programItems = (facts: FactsView, sources: readonly string[], kind: ItemKind): StatelessItem[] =>
  listPrograms(facts)
    .filter(({ source }) => sources.includes(source))
    .map(({ answers, service: { member, name }, source, thing }) => ({
      thing,
      kind,
      status: answers ? 'answers' : 'does not answer',
      label: `${programNames[source]} ${name}`,
      name: `${programNames[source]} in ${name}`,
      details: [['Member', member]],
      variables: kind === 'name-server' ? { name } : {},
    }));

function backendItem({ name, proxy, servers }: Backend): StatelessItem {
  const upCount = servers.filter(({ isUp }) => isUp).length;
  const unusedServers = servers.filter(({ isUp }) => !isUp);
  const joinNames = (list: Backend['servers']) => list.map((server) => server.name).join(', ');
  return {
    thing: thingOf('backend', name),
    kind: 'backend',
    name: `backend ${name}`,
    variables: { proxy },
    label: `${name} ${upCount}/${servers.length}`,
    status: `${upCount} of ${servers.length} servers in use`,
    details: [
      ['Down', joinNames(unusedServers.filter(({ isAdminDown }) => !isAdminDown))],
      ['In maintenance or drained', joinNames(unusedServers.filter(({ isAdminDown }) => isAdminDown))],
    ],
  };
}

const probeItem = (result: ProbeResult): StatelessItem => ({
  thing: probeThing(result.name),
  kind: 'probe',
  label: result.name,
  name: `probe of ${result.name}`,
  status: result.failure ? reasonOf(result) : 'answers',
  details: [['Address', result.address]],
  variables: {},
});
