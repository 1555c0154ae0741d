import type { Afi } from '../../../protocols/vty/commands.ts';
import type { BgpInstance, BgpPeer } from './bgp-summary.ts';
import type { Unread } from './unread.ts';

/** An address family (RFC 4760) with the labels of frr_exporter: `ipv4` and `unicast`, `l2vpn` and `evpn`. */
export interface BgpFamily {
  readonly afi: string;
  readonly safi: string;
  /** Name in FRR's JSON: `ipv4Unicast`, `l2VpnEvpn`. */
  readonly key: string;
}

export const unicast = (afi: Afi): BgpFamily => ({ afi, safi: 'unicast', key: `${afi}Unicast` });

export const familyName = ({ afi, safi }: BgpFamily): string => `${afi}/${safi}`;

export interface BgpView {
  /** BGP instances, one per VRF, of each configured address family. */
  readonly families: readonly { readonly family: BgpFamily; readonly instances: readonly BgpInstance[] }[];
  /** Start of bgpd in seconds since the epoch on the router's clock; FRR 10 and later. */
  readonly startedAt?: number | undefined;
  /** Error if the start time should be available but could not be read. */
  readonly startFailure?: unknown;
  /** Invalid parts of the summaries. */
  readonly unread: readonly Unread[];
}

/** A peer of a BGP instance in one address family. */
export interface PeerEntry {
  /** Identifies the peer within the router. */
  readonly id: string;
  readonly family: BgpFamily;
  readonly instance: BgpInstance;
  readonly peer: BgpPeer;
  /** Whether this is the first entry of the session, which can be in several families. */
  readonly isFirst: boolean;
}

export function* eachPeer({ families }: Pick<BgpView, 'families'>): Generator<PeerEntry> {
  const visited = new Set<string>();
  for (const { family, instances } of families) {
    for (const instance of instances) {
      for (const peer of instance.peers) {
        const id = peerId(instance.vrf, peer.name);
        yield { id, family, instance, peer, isFirst: !visited.has(id) };
        visited.add(id);
      }
    }
  }
}

/** Identifies a peer within a router. */
export const peerId = (vrf: string, peer: string): string => `${vrf} ${peer}`;
