import { texts, upOrDown } from '../kit/colors.ts';
import { graph, timeline } from '../kit/panels.ts';
import { job } from '../kit/shared.ts';
import { selected } from './selectors.ts';

const vrrpState = (state: string) => `max by (router, vrid, proto) (frr_vrrp_state{${selected}, state="${state}"})`;

export const vrrp = timeline({
  title: 'VRRP',
  needs: 'VRRP',
  description: 'VRRP state of each router. Each virtual router must have exactly one master.',
  queries: { '{{router}} {{vrid}} {{proto}}': `2 * ${vrrpState('Master')} + ${vrrpState('Backup')}` },
  mappings: texts(
    { value: 2, text: '★ master', color: 'neutral' },
    { value: 1, text: 'backup', color: 'good' },
    { value: 0, text: '✗ initialize', color: 'bad' },
  ),
});

export const bfd = timeline({
  title: 'BFD',
  needs: 'BFD',
  description: 'State of BFD sessions, which detect the failure of a neighbour within a second.',
  queries: { '{{router}} {{peer}}': `max by (router, peer) (frr_bfd_peer_state{${selected}})` },
  mappings: upOrDown,
});

export const vrrpMasters = graph({
  title: 'VRRP masters',
  needs: 'VRRP',
  description:
    'Number of masters of each virtual address. An address without a master is unreachable, and several masters cause packet loss.',
  queries: { '{{vrid}} {{address}}': `max by (vrid, address) (frr_vrrp_masters{${job}})` },
  count: true,
});

export const daemonsAndRpkiCaches = timeline({
  title: 'Daemons and RPKI caches',
  needs: 'watchfrr or an RPKI cache',
  description: 'Whether the daemons of FRR work, and whether bgpd is connected to an RPKI cache.',
  queries: {
    '{{router}} {{daemon}}': `min by (router, daemon) (frr_daemon_up{${selected}})`,
    '{{router}} RPKI': `max by (router) (frr_rpki_cache_state{${selected}})`,
  },
  mappings: upOrDown,
});

export const flapsAndRestarts = graph({
  title: 'Flaps and restarts',
  description: 'Changes of VRRP states, failures of BFD sessions and restarts of bgpd per hour, by router.',
  queries: {
    '{{router}} VRRP': `sum by (router) (max by (router, vrid, proto, interface, subinterface) (increase(frr_vrrp_state_transitions_total{${selected}}[1h])))`,
    '{{router}} BFD lost': `sum by (router) (max by (router, local, peer, vrf, interface) (increase(frr_bfd_peer_session_down_total{${selected}}[1h])))`,
    '{{router}} bgpd restarted': `max by (router) (changes(frr_bgp_start_time_seconds{${selected}}[1h]) or resets(frr_bgp_peer_message_received_total{${selected}}[1h]))`,
  },
  count: true,
});
