import { badAbove0, steps, upOrDown } from '../kit/colors.ts';
import { faultyThings } from '../kit/faulty-things.ts';
import { graph, timeline } from '../kit/panels.ts';
import { orNone } from '../kit/query.ts';
import { isAnswering, routerColumn } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { established, SESSION, selected, withDescription } from './selectors.ts';

const perFamily = (metric: string) => `max by (${SESSION}, afi, safi) (${metric}{${selected}})`;

export const sessions = table({
  title: 'Sessions',
  description: 'State, uptime and failures of all BGP sessions. Sessions that are down come first.',
  queries: [
    withDescription(established),
    withDescription(`(time() - max by (${SESSION}) (frr_bgp_peer_established_timestamp_seconds{${selected}}))`),
    withDescription(`max by (${SESSION}) (increase(frr_bgp_peer_dropped_total{${selected}}[1d]))`),
    withDescription(`max by (${SESSION}) (frr_bgp_peer_round_trip_seconds{${selected}})`),
    withDescription(`max by (${SESSION}) (frr_bgp_peer_prefix_limit_hit{${selected}})`),
    withDescription(`sum by (${SESSION}) (${perFamily('frr_bgp_peer_state')} == bool 0)`),
  ],
  columns: [
    { field: 'Value #A', title: 'Session', mappings: upOrDown },
    routerColumn,
    { field: 'peer', title: 'Peer', width: 230 },
    { field: 'description', title: 'Description', width: 200 },
    { field: 'role', title: 'Role', width: 80 },
    { field: 'peer_as', title: 'AS' },
    { field: 'Value #F', title: 'Families down', thresholds: badAbove0 },
    { field: 'Value #B', title: 'Uptime', unit: 's', decimals: 0 },
    {
      field: 'Value #C',
      title: 'Flaps in 24 h',
      decimals: 0,
      thresholds: steps([0, 'good'], [1, 'warning'], [5, 'bad']),
    },
    { field: 'Value #D', title: 'Round trip', unit: 's' },
    { field: 'Value #E', title: 'Limit hit', thresholds: badAbove0 },
  ],
  sortBy: { title: 'Session' },
});

export const allSessions = timeline({
  title: 'Sessions over time',
  description: 'Whether each BGP session is established. A gap means that its router did not answer.',
  queries: { '{{router}} {{peer}}': established },
  mappings: upOrDown,
  needs: 'the source frr',
  bandsPerPage: 30,
});

export const transit = timeline({
  title: 'Transit',
  description: 'State of sessions with providers over time.',
  queries: {
    '{{router}} {{description}}': `max by (router, peer, description) (${established} * on(${SESSION}) group_left(description) max by (${SESSION}, description) (frr_bgp_peer_info{${selected}, role="transit"}))`,
  },
  mappings: upOrDown,
  needs: 'peers with the role transit',
});

export const sessionsLost = graph({
  title: 'Sessions lost',
  description: 'Number of times per hour that an established session went down.',
  queries: orNone(
    `max by (router, peer) (increase(frr_bgp_peer_dropped_total{${selected}}[1h])) > 0`,
    isAnswering('frr'),
    'router',
    'peer',
  ),
  count: true,
});

export const prefixesReceived = graph({
  title: 'Prefixes received',
  description:
    'Prefixes that were received and accepted. A sudden decrease means that a neighbour has withdrawn prefixes.',
  queries: {
    '{{router}} {{peer}} {{afi}}': `max by (router, peer, afi) (frr_bgp_peer_prefixes_received_count_total{${selected}, safi="unicast"})`,
  },
  table: true,
  count: true,
  needs: 'the source frr',
});

export const prefixesAdvertised = graph({
  title: 'Prefixes advertised',
  description: 'Prefixes that were advertised to each peer. A decrease can make addresses unreachable from outside.',
  queries: {
    '{{router}} {{peer}} {{afi}}': `max by (router, peer, afi) (frr_bgp_peer_prefixes_advertised_count_total{${selected}, safi="unicast"})`,
  },
  table: true,
  count: true,
  needs: 'the source frr',
});

export const sessionsShutDown = faultyThings({
  title: 'Sessions shut down',
  description: 'BGP sessions that an operator has disabled with `neighbor PEER shutdown`.',
  faulty: `frr_bgp_peer_admin_down{${selected}} == 1`,
  known: `frr_bgp_peer_admin_down{${selected}}`,
  columns: [
    { field: 'peer', title: 'Peer', width: 230 },
    { field: 'router', title: 'Router' },
    { field: 'vrf', title: 'VRF' },
  ],
});
