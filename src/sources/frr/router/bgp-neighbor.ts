import { type JsonObject, numberIn, objectIn, objectOf, textIn } from '../../../protocols/json.ts';
import { counterIn, countIn, isSet, readObject } from '../../../protocols/vty/json.ts';

/** Field prefixes in `messageStats` by message type: RFC 4271 section 4.1, RFC 2918, and FRR's dynamic capability. */
const messageFields: Readonly<Record<string, string>> = {
  open: 'opens',
  notification: 'notifications',
  update: 'updates',
  keepalive: 'keepalives',
  route_refresh: 'routeRefresh',
  capability: 'capability',
};

const rejectionFields: Readonly<Record<string, string>> = {
  policy: 'inboundFiltered',
  as_loop: 'aspathLoop',
  originator_loop: 'originatorLoop',
  cluster_loop: 'clusterLoop',
  invalid_next_hop: 'invalidNextHop',
};

/** Details of a peer that only `show bgp neighbors` reports. */
export type BgpNeighbor = NonNullable<ReturnType<typeof parseBgpNeighbor>>;

/**
 * Parses `show bgp … neighbors PEER json`, an object with the name of the peer as its key. Undefined if the peer does
 * not exist.
 * @throws SourceError protocol
 */
export function parseBgpNeighbor(json: unknown, peer: string) {
  const value = readObject(json, 'the reply')[peer];
  if (value === undefined) return undefined;
  const neighbor = readObject(value, 'the neighbor');
  const holdTimeMs = numberIn(neighbor, 'bgpTimerHoldTimeMsecs');
  const roundTripMs = numberIn(neighbor, 'estimatedRttInMsecs');
  return {
    peerGroup: textIn(neighbor, 'peerGroup'),
    description: textIn(neighbor, 'nbrDesc'),
    remoteRouterId: knownTextIn(neighbor, 'remoteRouterId', '0.0.0.0'),
    /** Address of the peer; link-local for an unnumbered session. */
    address: knownTextIn(neighbor, 'bgpNeighborAddr', 'none') ?? knownTextIn(neighbor, 'hostForeign', 'Unknown'),
    localAddress: knownTextIn(neighbor, 'hostLocal', 'Unknown'),
    holdTimeSeconds: holdTimeMs && holdTimeMs / 1000,
    roundTripSeconds: roundTripMs && roundTripMs / 1000,
    messages: parseMessages(objectIn(neighbor, 'messageStats')),
    families: parseFamilies(neighbor),
    lastNotification: parseNotification(neighbor),
    rejected: parseRejections(objectIn(neighbor, 'prefixStats')),
  };
}

/** @param placeholder text that FRR prints for an unknown value */
function knownTextIn(neighbor: JsonObject, key: string, placeholder: string): string | undefined {
  const text = textIn(neighbor, key);
  return text === placeholder ? undefined : text;
}

/** Messages by kind. */
const parseMessages = (stats: JsonObject) =>
  new Map(
    Object.entries(messageFields).map(([kind, field]) => [
      kind,
      { received: counterIn(stats, `${field}Recv`), sent: counterIn(stats, `${field}Sent`) },
    ]),
  );

/** Families that are activated for the peer, by FRR's names: `ipv4Unicast`, `l2VpnEvpn`. */
function parseFamilies(neighbor: JsonObject) {
  const capabilities = objectIn(objectIn(neighbor, 'neighborCapabilities'), 'multiprotocolExtensions');
  const isEstablished = textIn(neighbor, 'bgpState') === 'Established';
  const families = Object.entries(objectIn(neighbor, 'addressFamilyInfo'));
  return new Map(
    families.map(([key, family]) => [key, parseFamily(objectOf(family), capabilities[key], isEstablished)]),
  );
}

function parseFamily(family: JsonObject, capability: unknown, isEstablished: boolean) {
  const warningPercent = numberIn(family, 'prefixAllowedWarningThresh');
  // If the peer announces no families, FRR uses the configured ones. They then have an update group (`subGroupId`).
  const isExchanged = isSet(capability, 'advertisedAndReceived') || numberIn(family, 'subGroupId') !== undefined;
  return {
    /** Whether the family is exchanged in the session; undefined while the session is not established. */
    negotiated: isEstablished ? isExchanged : undefined,
    /** Same meaning as `BgpPeer.lacksPolicy`. */
    lacksPolicy: 'inboundEbgpRequiresPolicy' in family || 'outboundEbgpRequiresPolicy' in family,
    accepted: countIn(family, 'acceptedPrefixCounter'),
    limit: countIn(family, 'prefixAllowedMax'),
    limitWarningRatio: warningPercent && warningPercent / 100,
  };
}

/**
 * Last notification (RFC 4271 section 4.5), without its text, which the peer controls. `lastErrorCodeSubcode` has four
 * hexadecimal digits. FRR keeps it and `lastResetDueTo` after the session ends. The code is only reliable if
 * `lastResetDueTo` names a notification. After a lost link or a `clear bgp`, it is unrelated to the last reset.
 */
function parseNotification(neighbor: JsonObject) {
  const [, code, subcode] = /^([0-9a-f]{2})([0-9a-f]{2})$/i.exec(textIn(neighbor, 'lastErrorCodeSubcode') ?? '') ?? [];
  const reason = textIn(neighbor, 'lastResetDueTo') ?? '';
  const direction = /^BGP Notification (received|send)$/.exec(reason)?.[1];
  if (!code || !direction) return undefined;
  return {
    code: Number(`0x${code}`),
    subcode: Number(`0x${subcode}`),
    direction: direction === 'send' ? 'sent' : direction,
  };
}

/** Number of rejected prefixes by reason; FRR 10 and later. */
function parseRejections(stats: JsonObject): ReadonlyMap<string, number> {
  return new Map(
    Object.entries(rejectionFields).flatMap(([reason, field]) => {
      const count = counterIn(stats, field);
      return count === undefined ? [] : [[reason, count] as const];
    }),
  );
}
