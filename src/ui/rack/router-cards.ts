import type { FactsView } from '../../engine/insight.ts';
import { thingOf } from '../../model/things.ts';
import { sessionThing } from '../../model/things-of-facts.ts';
import { type FrrFacts, type FrrPeer, type FrrVirtualRouter, frrFacts } from '../../sources/frr/facts.ts';
import type { States } from '../../verdict/incidents/states/states.ts';
import type { Card, StatelessItem } from './item.ts';
import { withState } from './item.ts';

export const routerCards = (facts: FactsView, states: States): readonly Card[] =>
  facts.of(frrFacts).map(({ facts: { peers = [], vrrp = [], ...router }, target: name, up }) => {
    const frr = withState(states, routerItem(router, name, up));
    const vrrpItems = vrrp.map((virtualRouter) => withState(states, virtualRouterItem(virtualRouter, name)));
    const sessions = peers.map((peer) => withState(states, sessionItem(peer, name)));
    return {
      title: name,
      status: up ? `router, ${frr.status}` : frr.status,
      state: states.of(thingOf('router', name)),
      rows: [
        { title: '', items: [frr, ...vrrpItems] },
        { title: 'sessions', items: sessions },
      ],
    };
  });

function routerItem({ daemons = [], version }: Partial<FrrFacts>, router: string, isUp: boolean): StatelessItem {
  const downDaemons = daemons.filter(({ up }) => !up).map(({ name }) => name);
  return {
    thing: thingOf('daemon', router),
    kind: 'router',
    variables: { router },
    label: 'FRR',
    name: `router ${router}`,
    status: !isUp ? 'does not answer' : downDaemons.length > 0 ? `${downDaemons.join(', ')} down` : 'up',
    details: [['FRR', version]],
  };
}

export function virtualRouterItem(virtualRouter: FrrVirtualRouter, router: string): StatelessItem {
  const { addresses, afi, interface: device, master, state, vrid } = virtualRouter;
  return {
    thing: thingOf('vrrp', String(vrid), addresses[0] ?? device),
    kind: 'virtual-router',
    variables: { router },
    label: `VRRP ${vrid} ${afi}${master ? ' ★' : ''}`,
    name: `virtual router ${vrid} (${afi}) on ${router}`,
    status: state.toLowerCase(),
    details: [['Interface', device]],
  };
}

export const sessionStatus = ({ adminDown, established }: FrrPeer): string =>
  established ? 'established' : adminDown ? 'shut down' : 'no session';

function sessionItem(peer: FrrPeer, router: string): StatelessItem {
  const { description, name, remoteAs, role } = peer;
  return {
    thing: sessionThing(router, peer),
    kind: 'session',
    variables: { router },
    label: description ?? name,
    name: `session of ${router} with ${description ?? name}`,
    status: sessionStatus(peer),
    details: [
      ['Peer', name],
      ['AS', String(remoteAs)],
      ['Role', role],
    ],
  };
}
