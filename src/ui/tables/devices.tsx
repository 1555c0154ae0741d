import { affectsState, plural } from '../../checks/finding.ts';
import { portId, sessionId } from '../../checks/ids.ts';
import { thingId } from '../../checks/things.ts';
import type { FactsOf } from '../../engine/insight.ts';
import { type Cable, findCables } from '../../model/cables.ts';
import { type FrrFacts, type FrrPeer, frrFacts } from '../../sources/frr/facts.ts';
import { type SwitchFacts, type SwitchPortFacts, switchFacts } from '../../sources/switch/facts.ts';
import { Link } from '../components/basics.tsx';
import { countColumn, graphColumn, nameColumn, type Status, stateColumn, usageColumn } from '../components/columns.tsx';
import type { Column } from '../components/table.tsx';
import type { Page } from '../context.ts';
import { isAbout, lookOf, worstLook } from '../looks.ts';
import { sessionStatus } from '../rack/router-cards.ts';
import { portStatus } from '../rack/switch-cards.ts';
import { urlOf } from '../urls.ts';

/** A router or a switch. */
export interface DeviceRow<Facts> {
  /** The name of its target. */
  readonly id: string;
  /** Empty while it does not answer. */
  readonly facts: Partial<Facts>;
  readonly status: Status;
  readonly reason: string | undefined;
  readonly isAbout: (finding: Page['findings'][number]) => boolean;
}

function deviceRows<F extends object>(page: Page, source: FactsOf<F>, thingsOf: (name: string) => readonly string[]) {
  return page.facts.reachability(source).map(({ target: id, up }): DeviceRow<F> => {
    const things = [thingId('target', source.source, id), thingId('missing', source.source, id), ...thingsOf(id)];
    const isOwn: DeviceRow<F>['isAbout'] = (finding) => things.some((thing) => isAbout(finding, thing));
    const faults = page.findings.filter((finding) => isOwn(finding) && finding.state !== 'info');
    const active = faults.filter(affectsState).length;
    const look = worstLook([...faults.map(lookOf), up ? 'ok' : 'unknown']);
    const count = active > 0 ? plural(active, 'fault') : plural(faults.length, 'accepted fault');
    const facts = (up && page.facts.of(source).find(({ target }) => target === id)?.facts) || {};
    const reason = up ? undefined : 'does not answer';
    return { id, facts, reason, isAbout: isOwn, status: { look, word: reason ?? (faults.length > 0 ? count : 'up') } };
  });
}

export const routerRows = (page: Page): readonly DeviceRow<FrrFacts>[] =>
  deviceRows(page, frrFacts, (name) =>
    (['daemon', 'session', 'bfd', 'route'] as const).map((kind) => thingId(kind, name)),
  );

export const switchRows = (page: Page): readonly DeviceRow<SwitchFacts>[] =>
  deviceRows(page, switchFacts, (name) =>
    (['switch', 'port', 'supply', 'fan', 'temperature'] as const).map((kind) => thingId(kind, name)),
  );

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
  countColumn('Ports up', ({ facts }) => countUp(facts.ports, ({ isUp }) => isUp), {}),
  usageColumn(page, 'CPU', ['switchCpu'], { isExtra: true }),
];

export interface SessionRow {
  /** `ROUTER/VRF/PEER` */
  readonly id: string;
  readonly router: string;
  readonly peer: FrrPeer;
  readonly reason?: undefined;
}

export const sessionRows = ({ facts, id: router }: DeviceRow<FrrFacts>): readonly SessionRow[] =>
  (facts.peers ?? []).map((peer) => ({ id: `${router}/${peer.vrf}/${peer.name}`, router, peer }));

/** Something that does not work and has no finding is switched off or unused. */
const unlessIdle = (status: Status, works: boolean): Status =>
  status.look === 'ok' && !works ? { ...status, look: 'off' } : status;

export const sessionColumns = (page: Page): readonly Column<SessionRow>[] => [
  { title: 'Peer', value: ({ peer }) => peer.description ?? peer.hostname ?? peer.name },
  stateColumn(({ peer, router }) =>
    unlessIdle({ look: page.lookOf(sessionId(router, peer)), word: sessionStatus(peer) }, peer.established),
  ),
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
  readonly thing: string;
  readonly port: SwitchPortFacts;
  readonly cable: Cable | undefined;
  readonly reason: string | undefined;
}

/** Unused ports come last. */
export function portRows(
  { facts }: Page,
  { facts: { ports = [] }, id: name }: DeviceRow<SwitchFacts>,
): readonly PortRow[] {
  const cables = new Map(findCables(facts).flatMap((cable) => (cable.switch === name ? [[cable.ifName, cable]] : [])));
  const isUnused = ({ cable, port }: PortRow) => Number(!port.isUp && !cable && !port.role);
  return ports
    .map((port) => ({
      id: `${name}/${port.ifName}`,
      thing: portId(name, port.ifName),
      port,
      cable: cables.get(port.ifName),
      reason: port.isUp ? undefined : portStatus(port),
    }))
    .toSorted((a, b) => isUnused(a) - isUnused(b));
}

export const portColumns = (page: Page): readonly Column<PortRow>[] => [
  { title: 'Port', value: ({ port }) => port.ifName },
  stateColumn(({ port, thing }) => unlessIdle({ look: page.lookOf(thing), word: portStatus(port) }, port.isUp)),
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
