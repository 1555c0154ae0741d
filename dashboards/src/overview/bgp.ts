import { graph } from '../kit/panels.ts';
import { job } from '../kit/shared.ts';
import { SESSION } from '../routing/selectors.ts';

const common = { next: 'routing', count: true, stacked: true, needs: 'the source frr' } as const;

export const sessions = graph({
  title: 'Established sessions',
  description: 'Number of established BGP sessions of each router. A step down is a lost session.',
  queries: {
    '{{router}}': `sum by (router) (max by (${SESSION}) (frr_bgp_peer_session_state{${job}, state="Established"}))`,
  },
  ...common,
});

const prefixes = (direction: 'received' | 'advertised') =>
  graph({
    title: `Prefixes ${direction}`,
    description: `Prefixes that each router has ${direction}, as the sum of its sessions.`,
    queries: {
      '{{router}}': `sum by (router) (max by (${SESSION}, afi) (frr_bgp_peer_prefixes_${direction}_count_total{${job}, safi="unicast"}))`,
    },
    ...common,
  });

export const prefixesReceived = prefixes('received');
export const prefixesAdvertised = prefixes('advertised');
