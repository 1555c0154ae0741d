import { job } from '../kit/shared.ts';

/** OVN networks, selected by their name in OVN. */
export const ofNetwork = `${job}, network=~"$network"`;

/** Adds the name of the network in LXD. */
export const withLxdName = (expr: string): string =>
  `${expr} * on(network) group_left(lxd_network, project) max by (network, lxd_network, project) (ovn_network_info{${ofNetwork}})`;
