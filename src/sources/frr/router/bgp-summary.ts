import { SourceError } from '../../../engine/errors.ts';
import {
  asNumberIn,
  countIn,
  excerpt,
  isSet,
  type JsonObject,
  numberIn,
  objectIn,
  readObject,
  textIn,
  totalIn,
} from '../../../protocols/vty/json.ts';
import { parsePart, type Unread } from './unread.ts';

/** RFC 4271 section 8.2.2. */
export const sessionStates = ['Idle', 'Connect', 'Active', 'OpenSent', 'OpenConfirm', 'Established'] as const;

/** A BGP instance in one address family. */
export type BgpInstance = ReturnType<typeof parseInstance>;

/** One peer in one address family. Values of the session are the same in every family. */
export type BgpPeer = ReturnType<typeof parsePeer>;

/**
 * Parses `show bgp vrf all … summary json` of one address family: instances by VRF. Instances without the family are
 * empty objects.
 * @throws SourceError protocol unless it is an object
 */
export function parseBgpSummary(json: unknown) {
  const unread: Unread[] = [];
  const instances = Object.entries(readObject(json, 'the summary')).flatMap(([vrf, value]) =>
    parsePart(unread, `VRF ${vrf}`, () => {
      const fields = readObject(value, 'the instance');
      return Object.keys(fields).length > 0 ? [parseInstance(vrf, fields, unread)] : [];
    }).flat(),
  );
  return { instances, unread };
}

function parseInstance(vrf: string, instance: JsonObject, unread: Unread[]) {
  const localAs = asNumberIn(instance, 'as');
  if (localAs === undefined) throw invalid(`its AS is not a number: ${excerpt(instance['as'])}`);
  const entries = Object.entries(readObject(instance['peers'], 'peers'));
  const peers = entries.flatMap(([name, peer]) =>
    parsePart(unread, `VRF ${vrf}, peer ${name}`, () => parsePeer(name, readObject(peer, 'the peer'))),
  );
  // Peers with the same link-local address on different interfaces have the same key, and parsing keeps only one.
  const missing = (countIn(instance, 'totalPeers') ?? 0) - entries.length;
  if (missing > 0) unread.push({ item: `VRF ${vrf}`, error: invalid(`${missing} peers have duplicate names`) });
  return {
    vrf,
    localAs,
    /** Increases with every changed route. */
    tableVersion: totalIn(instance, 'tableVersion'),
    ribCount: countIn(instance, 'ribCount'),
    ribMemory: totalIn(instance, 'ribMemory'),
    peerCount: countIn(instance, 'peerCount'),
    peerMemory: totalIn(instance, 'peerMemory'),
    peerGroupCount: countIn(instance, 'peerGroupCount'),
    peerGroupMemory: totalIn(instance, 'peerGroupMemory'),
    peers,
  };
}

const invalid = (message: string): SourceError => new SourceError('protocol', message);

function parsePeer(name: string, peer: JsonObject) {
  // `Idle (Admin)`, `Idle (PfxCt)`: the first word is the state.
  const [shownState = '', reason] = (textIn(peer, 'state') ?? '').split(' ');
  if (shownState === '') throw invalid(`it has no valid state: ${excerpt(peer['state'])}`);
  const peerState = textIn(peer, 'peerState');
  // During a graceful restart the neighbour is disconnected, and only its routes are kept (RFC 4724).
  const state = shownState === 'Established' && peerState === 'NSF passive' ? 'Active' : shownState;
  const remoteAs = asNumberIn(peer, 'remoteAs');
  if (remoteAs === undefined) throw invalid(`its AS is not a number: ${excerpt(peer['remoteAs'])}`);
  // For a peer that is down, `peerUptimeMsec` is the downtime.
  const uptimeMs = state === 'Established' ? totalIn(peer, 'peerUptimeMsec') : undefined;
  return {
    /** Its address, or the interface of an unnumbered session. */
    name,
    remoteAs,
    /** One of `sessionStates`. */
    state,
    adminDown: reason === '(Admin)' || peerState === 'Admin',
    /** Shut down by this router, because the peer sent more prefixes than allowed. */
    limitHit: reason === '(PfxCt)' || peerState === 'PfxCt',
    /**
     * eBGP without a routing policy in one direction or both, for which FRR exchanges no routes (RFC 8212). Undefined
     * for a passive peer, whose missing policy only appears in its details.
     */
    lacksPolicy: peerState === 'Passive' ? undefined : peerState === 'Policy',
    uptimeSeconds: uptimeMs && uptimeMs / 1000,
    messagesReceived: totalIn(peer, 'msgRcvd'),
    messagesSent: totalIn(peer, 'msgSent'),
    queueIn: countIn(peer, 'inq'),
    queueOut: countIn(peer, 'outq'),
    prefixesReceived: countIn(peer, 'pfxRcd'),
    prefixesSent: countIn(peer, 'pfxSnt'),
    established: totalIn(peer, 'connectionsEstablished'),
    dropped: totalIn(peer, 'connectionsDropped'),
    description: textIn(peer, 'desc'),
    hostname: textIn(peer, 'hostname'),
    unnumbered: textIn(peer, 'idType') === 'interface',
    dynamic: isSet(peer, 'dynamicPeer'),
  };
}

/** Number of peers of all instances, from `show bgp vrfs json`. */
export function countPeers(json: unknown): number {
  const instances = Object.values(objectIn(json, 'vrfs'));
  return instances.reduce<number>((sum, value) => sum + (numberIn(value, 'numConfiguredPeers') ?? 0), 0);
}
