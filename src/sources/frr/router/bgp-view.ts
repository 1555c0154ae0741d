import type { Afi } from '../../../protocols/vty/commands.ts';
import type { BgpInstance, BgpPeer } from './bgp-summary.ts';
import type { UnparsedItem } from './unread.ts';

/** An address family (RFC 4760), named as in the labels of frr_exporter: `ipv4`/`unicast`, `l2vpn`/`evpn`. */
export interface BgpFamily {
  readonly afi: string;
  readonly safi: string;
  /** Name in FRR's JSON: `ipv4Unicast`, `l2VpnEvpn`. */
  readonly key: string;
}

export const unicast = (afi: Afi): BgpFamily => ({ afi, safi: 'unicast', key: `${afi}Unicast` });

export const familyName = ({ afi, safi }: BgpFamily): string => `${afi}/${safi}`;

/** The BGP summaries of a router in one cycle. */
export interface BgpView {
  /** BGP instances, one per VRF, of each configured address family. */
  readonly families: readonly { readonly family: BgpFamily; readonly instances: readonly BgpInstance[] }[];
  /** Start time of bgpd in seconds since the epoch, by the router's clock. Requires FRR 10 or later. */
  readonly startedAt?: number | undefined;
  /** Error if the start time should be available but could not be read. */
  readonly startTimeError?: unknown;
  /** Items of the summaries that could not be parsed. */
  readonly unread: readonly UnparsedItem[];
}

/** A peer of a BGP instance in one address family. */
export interface PeerEntry {
  /** Identifies the peer within the router. */
  readonly id: string;
  readonly family: BgpFamily;
  readonly instance: BgpInstance;
  readonly peer: BgpPeer;
  /** True only for the first entry of a peer. A peer has one entry for each of its address families. */
  readonly isFirstFamily: boolean;
}

export function* eachPeer({ families }: Pick<BgpView, 'families'>): Generator<PeerEntry> {
  const seenIds = new Set<string>();
  for (const { family, instances } of families) {
    for (const instance of instances) {
      for (const peer of instance.peers) {
        const id = peerId(instance.vrf, peer.name);
        yield { id, family, instance, peer, isFirstFamily: !seenIds.has(id) };
        seenIds.add(id);
      }
    }
  }
}

/** Identifies a peer within a router. */
export const peerId = (vrf: string, peer: string): string => `${vrf} ${peer}`;
