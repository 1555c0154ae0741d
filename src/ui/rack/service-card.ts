import { dnsId } from '../../checks/services/dns-servers.ts';
import { programId } from '../../checks/services/programs.ts';
import { thingId } from '../../checks/things.ts';
import type { Service } from '../../config/services.ts';
import type { FactsOf, FactsView, TargetFacts } from '../../engine/insight.ts';
import { type Backend, backendsOf } from '../../model/backends.ts';
import { type DnsFacts, dnsFacts } from '../../sources/dns/facts.ts';
import { haproxyFacts } from '../../sources/haproxy/facts.ts';
import { nsdFacts } from '../../sources/nsd/facts.ts';
import { unboundFacts } from '../../sources/unbound/facts.ts';
import { worstLook } from '../looks.ts';
import type { Card, ItemKind, StatelessItem } from './item.ts';
import type { AddState } from './states.ts';

export function serviceCards(facts: FactsView, addState: AddState): readonly Card[] {
  const rows = [
    { title: 'DNS', items: facts.of(dnsFacts).flatMap(dnsItem) },
    {
      title: 'DNS programs',
      items: [
        ...daemonItems(facts, unboundFacts, 'unbound', 'name-server'),
        ...daemonItems(facts, nsdFacts, 'NSD', 'name-server'),
      ],
    },
    { title: 'load balancers', items: daemonItems(facts, haproxyFacts, 'HAProxy', 'balancer') },
    { title: 'backends', items: backendsOf(facts).map(backendItem) },
  ]
    .filter(({ items }) => items.length > 0)
    .map(({ items, title }) => ({ title, items: items.map(addState) }));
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

function dnsItem({ facts: { server }, target }: TargetFacts<DnsFacts>): StatelessItem[] {
  if (!server) return [];
  const { hasAnswered, member, name, nsid, role } = server;
  return [
    {
      id: dnsId(server),
      kind: 'dns',
      status: hasAnswered ? 'answers' : 'does not answer',
      variables: { name },
      label: `${name} ${role}`,
      name: `${role} DNS ${name}`,
      target: thingId('target', 'dns', target),
      details: [
        ['Member', member],
        ['NSID', nsid],
      ],
    },
  ];
}

const daemonItems = <F extends { readonly service: Service; readonly answers: boolean }>(
  facts: FactsView,
  source: FactsOf<F>,
  program: string,
  kind: ItemKind,
): StatelessItem[] =>
  facts.of(source).flatMap(({ facts: { answers, service }, target }) => {
    if (!service) return [];
    const { member, name } = service;
    return [
      {
        id: programId(program, service),
        kind,
        status: answers === false ? 'does not answer' : 'answers',
        label: `${program} ${name}`,
        name: `${program} in ${name}`,
        details: [['Member', member]],
        variables: kind === 'name-server' ? { name } : {},
        target: thingId('target', source.source, target),
      },
    ];
  });

function backendItem({ name, proxy, servers }: Backend): StatelessItem {
  const upCount = servers.filter(({ isUp }) => isUp).length;
  const unusedServers = servers.filter(({ isUp }) => !isUp);
  const joinNames = (list: Backend['servers']) => list.map((server) => server.name).join(', ');
  return {
    id: thingId('backend', name),
    kind: 'backend',
    name: `backend ${name}`,
    target: '',
    variables: { proxy },
    label: `${name} ${upCount}/${servers.length}`,
    status: `${upCount} of ${servers.length} servers in use`,
    details: [
      ['Down', joinNames(unusedServers.filter(({ isAdminDown }) => !isAdminDown))],
      ['In maintenance or drained', joinNames(unusedServers.filter(({ isAdminDown }) => isAdminDown))],
    ],
  };
}
