import { badAbove0, warningAbove0 } from '../kit/colors.ts';
import { stat } from '../kit/panels.ts';
import { orZero } from '../kit/query.ts';
import { isAnswering, job } from '../kit/shared.ts';
import { established, SESSION, selected } from './selectors.ts';

export const routersUnreachable = stat({
  title: 'Routers unreachable',
  description: 'Routers that do not answer, or whose FRR does not. The state of their sessions is unknown.',
  queries: {
    routers: `sum(max by (router) (frr_status_up{${selected}} or label_replace(rackwatch_target_up{${job}, source="frr", target=~"$router"} == 0, "router", "$1", "target", "(.+)")) == bool 0)`,
  },
  thresholds: badAbove0,
});

export const bgpSessionsDown = stat({
  title: 'BGP sessions down',
  details: 'Sessions',
  description: 'BGP sessions that are not established, excluding disabled sessions.',
  queries: {
    sessions: orZero(
      `sum((${established} == bool 0) * on(${SESSION}) (max by (${SESSION}) (frr_bgp_peer_admin_down{${selected}}) == bool 0))`,
      isAnswering('frr'),
    ),
  },
  thresholds: badAbove0,
});

export const bfdSessionsDown = stat({
  title: 'BFD sessions down',
  details: 'BFD',
  description: 'BFD sessions that are not up, excluding disabled sessions.',
  queries: {
    sessions: orZero(
      `sum((max by (router, local, peer, vrf, interface) (frr_bfd_peer_state{${selected}}) == bool 0) * (max by (router, local, peer, vrf, interface) (frr_bfd_peer_admin_down{${selected}}) == bool 0))`,
      isAnswering('frr'),
    ),
  },
  thresholds: badAbove0,
});

export const flaps = stat({
  title: 'Flaps in 24 h',
  details: 'Sessions',
  description: 'Number of established BGP sessions that went down in the last 24 hours.',
  queries: {
    times: orZero(
      `sum(max by (${SESSION}) (increase(frr_bgp_peer_dropped_total{${selected}}[1d])))`,
      isAnswering('frr'),
    ),
  },
  decimals: 0,
  thresholds: warningAbove0,
});

export const vrrpWithoutBackup = stat({
  title: 'VRRP without backup',
  details: 'VRRP',
  description: 'Virtual routers without a backup or a master.',
  queries: {
    'virtual routers': orZero(
      `count(min by (name) (rackwatch_redundancy_faults_tolerated{${job}, component="vrrp_backup"}) <= 0)`,
      isAnswering('frr'),
    ),
  },
  thresholds: badAbove0,
});
