import { SourceError } from '../../../engine/errors.ts';
import { type JsonObject, numberIn, objectIn, textIn } from '../../../protocols/json.ts';
import { asnIn, counterIn, countIn, excerpt, isSet, readObject } from '../../../protocols/vty/json.ts';
import { tryParseItem, type UnparsedItem } from './unread.ts';

/** RFC 4271 section 8.2.2. */
export const sessionStates = ['Idle', 'Connect', 'Active', 'OpenSent', 'OpenConfirm', 'Established'] as const;

/** A BGP instance in one address family. */
export type BgpInstance = ReturnType<typeof parseInstance>;

/** One peer in one address family. Session values, such as the state, are the same in every family. */
export type BgpPeer = ReturnType<typeof parsePeer>;

/**
 * Parses `show bgp vrf all … summary json` of one address family. The reply maps each VRF to its BGP instance, or to
 * an empty object if the instance does not have the family.
 * @throws SourceError protocol if the reply is not an object
 */
export function parseBgpSummary(json: unknown) {
  const unread: UnparsedItem[] = [];
  const instances = Object.entries(readObject(json, 'the summary')).flatMap(([vrf, value]) =>
    tryParseItem(unread, `VRF ${vrf}`, () => {
      const fields = readObject(value, 'the instance');
      return Object.keys(fields).length > 0 ? [parseInstance(vrf, fields, unread)] : [];
    }).flat(),
  );
  return { instances, unread };
}

function parseInstance(vrf: string, instance: JsonObject, unread: UnparsedItem[]) {
  const localAs = asnIn(instance, 'as');
  if (localAs === undefined) throw protocolError(`its AS is not a number: ${excerpt(instance['as'])}`);
  const entries = Object.entries(readObject(instance['peers'], 'peers'));
  const peers = entries.flatMap(([name, peer]) =>
    tryParseItem(unread, `VRF ${vrf}, peer ${name}`, () => parsePeer(name, readObject(peer, 'the peer'))),
  );
  // Peers with the same link-local address on different interfaces have the same key, so only one is parsed.
  const duplicateCount = (countIn(instance, 'totalPeers') ?? 0) - entries.length;
  if (duplicateCount > 0)
    unread.push({ item: `VRF ${vrf}`, error: protocolError(`${duplicateCount} peers have duplicate names`) });
  return {
    vrf,
    localAs,
    /** Increases with every changed route. */
    tableVersion: counterIn(instance, 'tableVersion'),
    ribCount: countIn(instance, 'ribCount'),
    ribMemory: counterIn(instance, 'ribMemory'),
    peerCount: countIn(instance, 'peerCount'),
    peerMemory: counterIn(instance, 'peerMemory'),
    peerGroupCount: countIn(instance, 'peerGroupCount'),
    peerGroupMemory: counterIn(instance, 'peerGroupMemory'),
    peers,
  };
}

const protocolError = (message: string): SourceError => new SourceError('protocol', message);

function parsePeer(name: string, peer: JsonObject) {
  // A reason can follow the state, as in `Idle (Admin)` and `Idle (PfxCt)`.
  const [reportedState = '', reason] = (textIn(peer, 'state') ?? '').split(' ');
  if (reportedState === '') throw protocolError(`it has no valid state: ${excerpt(peer['state'])}`);
  const peerState = textIn(peer, 'peerState');
  // FRR can report `Established` during a graceful restart (RFC 4724), although the peer is disconnected.
  const state = reportedState === 'Established' && peerState === 'NSF passive' ? 'Active' : reportedState;
  const remoteAs = asnIn(peer, 'remoteAs');
  if (remoteAs === undefined) throw protocolError(`its AS is not a number: ${excerpt(peer['remoteAs'])}`);
  // For a peer that is down, `peerUptimeMsec` is the downtime.
  const uptimeMs = state === 'Established' ? counterIn(peer, 'peerUptimeMsec') : undefined;
  return {
    /** Address of the peer, or the interface of an unnumbered session. */
    name,
    remoteAs,
    /** Differs from the AS of the instance with `neighbor … local-as`. */
    localAs: asnIn(peer, 'localAs'),
    /** One of `sessionStates`. */
    state,
    adminDown: reason === '(Admin)' || peerState === 'Admin',
    /** Whether this router shut the session down because the peer sent more prefixes than allowed. */
    limitHit: reason === '(PfxCt)' || peerState === 'PfxCt',
    /**
     * Whether an eBGP session lacks an import or export policy, so that FRR exchanges no routes in that direction
     * (RFC 8212). Undefined for a passive peer, because only `show bgp neighbors` reports its missing policy.
     */
    lacksPolicy: peerState === 'Passive' ? undefined : peerState === 'Policy',
    uptimeSeconds: uptimeMs && uptimeMs / 1000,
    messagesReceived: counterIn(peer, 'msgRcvd'),
    messagesSent: counterIn(peer, 'msgSent'),
    queueIn: countIn(peer, 'inq'),
    queueOut: countIn(peer, 'outq'),
    prefixesReceived: countIn(peer, 'pfxRcd'),
    prefixesSent: countIn(peer, 'pfxSnt'),
    /** How often the session was established since bgpd started. `dropped` counts how often it was lost. */
    established: counterIn(peer, 'connectionsEstablished'),
    dropped: counterIn(peer, 'connectionsDropped'),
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
