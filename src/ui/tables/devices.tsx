import type { FactsOf } from '../../engine/insight.ts';
import { type Cable, findCables } from '../../model/network/cables.ts';
import type { Thing, ThingKind } from '../../model/things.ts';
import { thingOf } from '../../model/things.ts';
import { portThing, sessionThing } from '../../model/things-of-facts.ts';
import { type FrrFacts, type FrrPeer, frrFacts } from '../../sources/frr/facts.ts';
import { type SwitchFacts, type SwitchPortFacts, switchFacts } from '../../sources/switch/facts.ts';
import { Link } from '../components/basics.tsx';
import { countColumn, graphColumn, nameColumn, type Status, stateColumn, usageColumn } from '../components/columns.tsx';
import type { Column } from '../components/table.tsx';
import type { Page } from '../context.ts';
import { countFaults } from '../looks.ts';
import { sessionStatus } from '../rack/router-cards.ts';
import { countPorts, portStatus } from '../rack/switch-cards.ts';
import { urlOf } from '../urls.ts';

/** A router or a switch. */
export interface DeviceRow<Facts> {
  /** The name of its target. */
  readonly id: string;
  /** Empty while it does not answer. */
  readonly facts: Partial<Facts>;
  /** Of its last answer. Their things stay listed, as unknown. */
  readonly lastFacts: Partial<Facts>;
  readonly status: Status;
  readonly reason: string | undefined;
  readonly thing: Thing;
}

function deviceRows<F extends object>(page: Page, source: FactsOf<F>, kind: ThingKind) {
  return page.facts.reachability(source).map(({ target: id, up }): DeviceRow<F> => {
    const thing = thingOf(kind, id);
    const lastFacts = page.facts.of(source).find(({ target }) => target === id)?.facts ?? {};
    const reason = up ? undefined : 'does not answer';
    const word = reason ?? countFaults(page.states.findingsOf(thing)) ?? 'up';
    return { id, facts: up ? lastFacts : {}, lastFacts, reason, thing, status: { look: page.states.of(thing), word } };
  });
}

export const routerRows = (page: Page): readonly DeviceRow<FrrFacts>[] => deviceRows(page, frrFacts, 'router');

export const switchRows = (page: Page): readonly DeviceRow<SwitchFacts>[] => deviceRows(page, switchFacts, 'switch');

const countUp = <T,>(all: readonly T[] | undefined, isUp: (one: T) => boolean) =>
  all && all.length > 0 ? ([all.filter(isUp).length, all.length] as const) : undefined;

const isEstablished = ({ established }: FrrPeer) => established;

export const routerColumns = (page: Page): readonly Column<DeviceRow<FrrFacts>>[] => [
  nameColumn(({ facts, id }) => ({
    name: id,
    note: facts.version && `FRR ${facts.version}`,
    url: urlOf('routers', id),
  })),
  stateColumn(({ status }) => status),
  countColumn('Sessions', ({ facts }) => countUp(facts.peers, isEstablished), {}),
  countColumn('Providers', ({ facts }) =>
    countUp(
      facts.peers?.filter(({ role }) => role === 'transit'),
      isEstablished,
    ),
  ),
  usageColumn(page, 'Routes', ['routerRoutes'], { isExtra: true }),
  {
    title: 'VRRP',
    kind: 'text',
    isExtra: true,
    value: ({ facts }) => [...new Set(facts.vrrp?.map(({ state }) => state.toLowerCase()))].join(', ') || undefined,
  },
];

export const switchColumns = (page: Page): readonly Column<DeviceRow<SwitchFacts>>[] => [
  nameColumn(({ id }) => ({ name: id, url: urlOf('switches', id) })),
  stateColumn(({ status }) => status),
  countColumn('Ports up', ({ facts }) => facts.ports && countPorts(facts), {}),
  usageColumn(page, 'CPU', ['switchCpu'], { isExtra: true }),
];

export interface SessionRow {
  /** `ROUTER/VRF/PEER` */
  readonly id: string;
  readonly router: string;
  readonly peer: FrrPeer;
  readonly reason?: undefined;
}

export const sessionRows = ({ id: router, lastFacts }: DeviceRow<FrrFacts>): readonly SessionRow[] =>
  (lastFacts.peers ?? []).map((peer) => ({ id: `${router}/${peer.vrf}/${peer.name}`, router, peer }));

export const routerColumn = nameColumn<SessionRow>(
  ({ router }) => ({ name: router, url: urlOf('routers', router) }),
  'Router',
);

/** @param word what the device last said about the thing */
export const statusOfPart = ({ states }: Page, thing: Thing, word: string): Status => ({
  look: states.of(thing),
  word: states.isUnread(thing) ? 'unknown' : word,
});

export const sessionColumns = (page: Page): readonly Column<SessionRow>[] => [
  { title: 'Peer', value: ({ peer }) => peer.description ?? peer.hostname ?? peer.name },
  stateColumn(({ peer, router }) => statusOfPart(page, sessionThing(router, peer), sessionStatus(peer))),
  { title: 'Address', kind: 'text', isExtra: true, value: ({ peer }) => peer.name },
  { title: 'VRF', kind: 'text', isExtra: true, value: ({ peer }) => (peer.vrf === 'default' ? undefined : peer.vrf) },
  { title: 'AS', kind: 'text', isExtra: true, value: ({ peer }) => peer.remoteAs },
  { title: 'Role', kind: 'text', isExtra: true, value: ({ peer }) => peer.role },
  usageColumn(page, 'Received', ['peerReceived'], { help: 'Prefixes' }),
  usageColumn(page, 'Advertised', ['peerAdvertised'], { isExtra: true, help: 'Prefixes' }),
];

export interface PortRow {
  /** `SWITCH/PORT` */
  readonly id: string;
  readonly thing: Thing;
  readonly port: SwitchPortFacts;
  readonly cable: Cable | undefined;
  readonly reason: string | undefined;
}

/** Unused ports come last. */
export function portRows(
  { facts }: Page,
  { id: name, lastFacts: { ports = [] } }: DeviceRow<SwitchFacts>,
): readonly PortRow[] {
  const cables = new Map(findCables(facts).flatMap((cable) => (cable.switch === name ? [[cable.ifName, cable]] : [])));
  const isUnused = ({ cable, port }: PortRow) => Number(!port.isUp && !cable && !port.role);
  return ports
    .map((port) => ({
      id: `${name}/${port.ifName}`,
      thing: portThing(name, port.ifName),
      port,
      cable: cables.get(port.ifName),
      reason: port.isUp ? undefined : portStatus(port),
    }))
    .toSorted((a, b) => isUnused(a) - isUnused(b));
}

export const portColumns = (page: Page): readonly Column<PortRow>[] => [
  { title: 'Port', value: ({ port }) => port.ifName },
  stateColumn(({ port, thing }) => statusOfPart(page, thing, portStatus(port))),
  { title: 'Description', kind: 'text', isExtra: true, value: ({ port }) => port.ifAlias || undefined },
  {
    title: 'Connected to',
    isExtra: true,
    value: ({ cable }) => cable?.member,
    cell: ({ cable }) => cable && <Link to={urlOf('servers', cable.member)}>{`${cable.member} ${cable.device}`}</Link>,
  },
  { title: 'Role', kind: 'text', isExtra: true, value: ({ port }) => port.role },
  graphColumn(page, 'In', 'portReceive'),
  graphColumn(page, 'Out', 'portSend', { isExtra: true }),
];
