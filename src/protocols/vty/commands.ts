import { isIP } from 'node:net';
import { SourceError } from '../../engine/errors.ts';
import { SAFE_REPLY_BYTES } from './safety.ts';
import type { Version } from './version.ts';

export const daemons = ['watchfrr', 'zebra', 'bgpd', 'bfdd', 'vrrpd', 'ospfd', 'pimd'] as const;
export type Daemon = (typeof daemons)[number];

export type Afi = 'ipv4' | 'ipv6';
export const afis: readonly Afi[] = ['ipv4', 'ipv6'];

declare const brand: unique symbol;

/**
 * One of the commands below. Commands cannot be created elsewhere, so no free text from users, configuration or
 * requests reaches a router. All variable parts are validated: names that the router returned, and prefixes.
 */
export interface Command {
  readonly daemon: Daemon;
  readonly text: string;
  /** Longer replies are discarded. */
  readonly maxBytes: number;
  /** First version that has the command. */
  readonly since?: Version;
  /** rackwatch works without it. A wrapper of vtysh that was written for an earlier release may refuse it. */
  readonly isOptional?: true;
  readonly [brand]: true;
}

const command = (
  daemon: Daemon,
  text: string,
  options: Partial<Pick<Command, 'maxBytes' | 'since' | 'isOptional'>> = {},
): Command => ({ daemon, text, maxBytes: SAFE_REPLY_BYTES, ...options }) as Command;

/** Reply size: 1 KiB. */
export const showVersion = (daemon: Daemon): Command => command(daemon, 'show version');

/** Reply size: 0.5 KiB. */
export const showWatchfrr: Command = command('watchfrr', 'show watchfrr');

/** Reply size: 0.3 KiB per instance. Returns the number of peers, from which the size of other replies is estimated. */
export const showBgpInstances: Command = command('bgpd', 'show bgp vrfs json');

/** Maximum size of a peer's entry in the summary of one address family, assuming a description of 80 characters. */
export const SUMMARY_BYTES_PER_PEER = 640;

/** Reply size: 0.5 KiB per peer. `vrf all` includes the default instance. */
export const showBgpSummary = (afi: Afi): Command =>
  command('bgpd', `show bgp vrf all ${afi} unicast summary json`, { maxBytes: 4 * 2 ** 20 });

/** Summaries of all address families. The reply is keyed by VRF, then by family. */
export const showBgpSummaries: Command = command('bgpd', 'show bgp vrf all summary json', { maxBytes: 4 * 2 ** 20 });

export const showBgpEvpnSummary: Command = command('bgpd', 'show bgp vrf all l2vpn evpn summary json', {
  maxBytes: 4 * 2 ** 20,
});

/** Reply size: 4 to 6 KiB. Reads one peer, because the reply for all peers would be too long. */
export const showBgpNeighbor = (vrf: string, peer: string): Command =>
  command('bgpd', `show bgp vrf ${checkVrf(vrf)} neighbors ${checkPeer(peer)} json`);

/** The reply contains the start time of bgpd. */
export const showBgpRouter: Command = command('bgpd', 'show bgp router json', { since: [10, 0, 0] });

/** Reply size: 1 KiB per path. Looks up exactly this prefix in the default instance. */
export const showBgpPrefix = (prefix: string): Command =>
  command('bgpd', `show bgp ${afiOf(prefix)} unicast ${prefix} json`);

/** Estimated size of a path in the table. Typical: 0.5 KiB, or twice as much with two next hops (RFC 8950). */
export const TABLE_BYTES_PER_PATH = 640;

/** The complete table of the default instance. Only for small tables. */
export const showBgpTable = (afi: Afi): Command =>
  command('bgpd', `show bgp ${afi} unicast json`, { maxBytes: 4 * 2 ** 20 });

/** Estimated size of an advertised route. FRR 8.4 needs 0.3 KiB, and 10.7 needs 0.2 KiB. */
export const ADVERTISED_BYTES_PER_ROUTE = 400;

/** Only for peers that get few routes. bgpd walks its whole table for this command. */
export const showAdvertisedRoutes = (vrf: string, afi: Afi, peer: string): Command =>
  command('bgpd', `show bgp vrf ${checkVrf(vrf)} ${afi} unicast neighbors ${checkPeer(peer)} advertised-routes json`, {
    maxBytes: 2 ** 20,
    isOptional: true,
  });

/** The reply is one line of text. zebra asks the kernel each time. */
export const showForwarding = (afi: Afi): Command =>
  command('zebra', `show ${ipKeyword(afi)} forwarding`, { isOptional: true });

/** Reply size: 0.5 KiB. zebra walks its whole table for this command, which takes about 0.4 ms per thousand routes. */
export const showRouteSummary = (afi: Afi, vrf = 'default'): Command =>
  command('zebra', `show ${ipKeyword(afi)} route ${vrf === 'default' ? '' : `vrf ${checkVrf(vrf)} `}summary json`);

/** All VRFs. Versions before 10.1 print one JSON document per VRF and omit the VRF name. */
export const showAllRouteSummaries = (afi: Afi): Command =>
  command('zebra', `show ${ipKeyword(afi)} route vrf all summary json`, { since: [10, 1, 0] });

/** Reply size: 1 KiB per protocol that has the route. Looks up exactly this prefix in zebra's default VRF. */
export const showRoute = (prefix: string): Command =>
  command('zebra', `show ${ipKeyword(afiOf(prefix))} route ${prefix} json`, { isOptional: true });

/** The reply is plain text, with one line per VRF. */
export const showVrfs: Command = command('zebra', 'show vrf');

/** Reply size: 1 KiB. */
export const showInterface = (name: string): Command => command('zebra', `show interface ${checkInterface(name)} json`);

/** Reply size: 0.6 KiB per session. Requires `enable`. */
export const showBfdPeers: Command = command('bfdd', 'show bfd peers json', { maxBytes: 2 ** 20 });

/** Reply size: 0.3 KiB per session. Requires `enable`. */
export const showBfdCounters: Command = command('bfdd', 'show bfd peers counters json', { maxBytes: 2 ** 20 });

/** Reply size: 1 KiB per virtual router, with at most 255 per interface. */
export const showVrrp: Command = command('vrrpd', 'show vrrp json', { maxBytes: 2 ** 20 });

/** Reply size: 1 KiB per interface. */
export const showOspfInterfaces: Command = command('ospfd', 'show ip ospf vrf all interface json', {
  maxBytes: 2 ** 20,
});

/** Reply size: 0.2 KiB per neighbour. */
export const showPimNeighbors: Command = command('pimd', 'show ip pim vrf all neighbor json');

/** Reply size: 0.1 KiB per configured cache. Requires the RPKI module of bgpd. */
export const showRpkiCaches: Command = command('bgpd', 'show rpki cache-server json');

/** State of the RPKI caches. FRR only lists them while at least one is connected. */
export const showRpkiConnections: Command = command('bgpd', 'show rpki cache-connection json');

/** Daemons that require `enable` for show commands. Connections to the others stay unprivileged and read-only. */
export const needsEnable: ReadonlySet<Daemon> = new Set(['bfdd']);

/** FRR would parse a name that equals or abbreviates one of these keywords as the keyword. */
const keywords = ['graceful-restart', 'json', 'all', 'brief', 'vrf', 'detail', 'description', 'summary'];

// Interface names have at most 15 bytes (Linux IFNAMSIZ), and VRF names in FRR at most 36.
const safeName = /^[A-Za-z0-9][A-Za-z0-9._@:-]{0,35}$/;

function checkName(name: string, kind: string): string {
  if (!safeName.test(name) || keywords.some((keyword) => keyword.startsWith(name)))
    throw new SourceError('unsupported', `the ${kind} ${JSON.stringify(name)} cannot be used safely in a command`);
  return name;
}

const checkVrf = (name: string): string => checkName(name, 'VRF');
const checkInterface = (name: string): string => checkName(name, 'interface');
/** A peer is named by its IP address, or by its interface if it is unnumbered. */
const checkPeer = (name: string): string => (isIP(name) ? name : checkName(name, 'peer'));

const ipKeyword = (afi: Afi): string => (afi === 'ipv4' ? 'ip' : 'ipv6');

/** @throws SourceError unless the text is a prefix in CIDR notation */
export function afiOf(prefix: string): Afi {
  const [, address = '', length] = /^([^%/]+)\/(\d{1,3})$/.exec(prefix) ?? [];
  const family = isIP(address);
  if (family === 0 || Number(length) > (family === 4 ? 32 : 128))
    throw new SourceError('unsupported', `not a prefix: ${JSON.stringify(prefix)}`);
  return family === 4 ? 'ipv4' : 'ipv6';
}
