import type { AnySource } from '../engine/source.ts';
import type { Network } from '../protocols/probe/network.ts';
import { bmc } from './bmc/index.ts';
import { ceph } from './ceph/index.ts';
import { dns } from './dns/index.ts';
import { frr } from './frr/index.ts';
import { haproxy } from './haproxy/index.ts';
import { incus, lxd } from './lxd/index.ts';
import { nginx } from './nginx/index.ts';
import { node } from './node/index.ts';
import { nsd } from './nsd/index.ts';
import { ovn } from './ovn/index.ts';
import { probes, probesOn } from './probes/index.ts';
import { networkSwitch } from './switch/index.ts';
import { unbound } from './unbound/index.ts';

export const sources: readonly AnySource[] = [
  lxd,
  incus,
  node,
  ceph,
  ovn,
  frr,
  bmc,
  dns,
  networkSwitch,
  unbound,
  nsd,
  haproxy,
  nginx,
  probes,
];

/** The same sources, with probes that use another network than that of this host. */
export const sourcesOn = (network: Network): readonly AnySource[] =>
  sources.map((source) => (source.name === probes.name ? probesOn(network) : source));
