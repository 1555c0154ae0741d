import { job } from '../kit/shared.ts';

export const selected = `${job}, router=~"$router"`;

/** Labels that identify a BGP session. */
export const SESSION = 'router, vrf, peer, peer_as';

/** Adds the description and role of a peer. */
export const withDescription = (expr: string): string =>
  `${expr} * on(${SESSION}) group_left(description, role) max by (${SESSION}, description, role) (frr_bgp_peer_info{${selected}})`;

export const established = `max by (${SESSION}) (frr_bgp_peer_session_state{${selected}, state="Established"})`;
