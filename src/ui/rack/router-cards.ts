import { sessionId } from '../../checks/ids.ts';
import { thingId } from '../../checks/things.ts';
import type { FactsView } from '../../engine/insight.ts';
import { type FrrFacts, type FrrPeer, type FrrVirtualRouter, frrFacts } from '../../sources/frr/facts.ts';
import { worstLook } from '../looks.ts';
import type { Card, StatelessItem } from './item.ts';
import type { AddState } from './states.ts';

export const routerCards = (facts: FactsView, addState: AddState): readonly Card[] =>
  facts.of(frrFacts).map(({ facts: { peers = [], vrrp = [], ...router }, target: name, up }) => {
    const target = thingId('target', 'frr', name);
    const frr = addState(routerItem(router, name, up));
    const vrrpItems = vrrp.map((virtualRouter) => addState(virtualRouterItem(virtualRouter, name, target)));
    const sessions = peers.map((peer) => addState(sessionItem(peer, name, target)));
    return {
      title: name,
      status: up ? `router, ${frr.status}` : frr.status,
      state: worstLook([frr, ...vrrpItems, ...sessions].map(({ state }) => state)),
      rows: [
        { title: '', items: [frr, ...vrrpItems] },
        { title: 'sessions', items: sessions },
      ],
    };
  });

function routerItem({ daemons = [], version }: Partial<FrrFacts>, router: string, isUp: boolean): StatelessItem {
  const downDaemons = daemons.filter(({ up }) => !up).map(({ name }) => name);
  return {
    id: thingId('daemon', router),
    kind: 'router',
    variables: { router },
    label: 'FRR',
    name: `router ${router}`,
    status: !isUp ? 'does not answer' : downDaemons.length > 0 ? `${downDaemons.join(', ')} down` : 'up',
    details: [['FRR', version]],
    target: thingId('target', 'frr', router),
  };
}

export function virtualRouterItem(virtualRouter: FrrVirtualRouter, router: string, target: string): StatelessItem {
  const { addresses, afi, interface: device, master, state, vrid } = virtualRouter;
  return {
    id: thingId('vrrp', String(vrid), addresses[0] ?? device),
    kind: 'virtual-router',
    variables: { router },
    label: `VRRP ${vrid} ${afi}${master ? ' ★' : ''}`,
    name: `virtual router ${vrid} (${afi}) on ${router}`,
    status: state.toLowerCase(),
    details: [['Interface', device]],
    target,
  };
}

export const sessionStatus = ({ adminDown, established }: FrrPeer): string =>
  established ? 'established' : adminDown ? 'shut down' : 'no session';

function sessionItem(peer: FrrPeer, router: string, target: string): StatelessItem {
  const { description, name, remoteAs, role } = peer;
  return {
    id: sessionId(router, peer),
    kind: 'session',
    variables: { router },
    label: description ?? name,
    target,
    name: `session of ${router} with ${description ?? name}`,
    status: sessionStatus(peer),
    isOff: !peer.established,
    details: [
      ['Peer', name],
      ['AS', String(remoteAs)],
      ['Role', role],
    ],
  };
}
