import { defineFacts } from '../../engine/insight.ts';

/** Facts of one server or anycast address. */
export interface DnsFacts {
  readonly server: ServerFacts;
  /** SOA serials by zone name, as written in the configuration. */
  readonly serials: ReadonlyMap<string, ZoneSerial>;
  /** For each signed zone, the signature that expires first. */
  readonly signatures: ReadonlyMap<string, Signature>;
  /**
   * DS records as text, by zone. For an authoritative server, they are computed from its keys, for signed zones only.
   * For a resolver, they come from the parent zone, which has none for an unsigned zone.
   */
  readonly delegations: ReadonlyMap<string, readonly string[]>;
  /** Whether the responses are correct, by zone or name. */
  readonly isCorrectByDomain: ReadonlyMap<string, boolean>;
  /** Number of running instances that match the rules, by group; only for the target `discovery`. */
  readonly instanceCounts: ReadonlyMap<string, number>;
  /** Indexes of rules without a matching instance, by group; only for the target `discovery`. */
  readonly unmatchedRules: ReadonlyMap<string, readonly number[]>;
}

export interface ZoneVersion {
  readonly serial: number;
  /** Time at which the serial was first seen, in milliseconds since the epoch. */
  readonly sinceMs: number;
}

export interface ZoneSerial extends ZoneVersion {
  /** Versions that the server served in the ten minutes before this version, oldest first. */
  readonly earlier?: readonly ZoneVersion[];
  /** Highest serial that the server has served. Only set if the current serial is lower. */
  readonly decreasedFrom?: number;
  /** Name of the primary server in the SOA record. */
  readonly primary?: string | undefined;
}

/** Validity period of a signature in seconds since the epoch. */
export interface Signature {
  readonly from: number;
  readonly until: number;
}

/** How far `first` is ahead of `second`, or 0 if it is not newer. Serials wrap around (RFC 1982). */
export function newerBy(first: number, second: number): number {
  const difference = (first - second) >>> 0;
  return difference < 2 ** 31 ? difference : 0;
}

export type ServerRole = 'authoritative' | 'resolver' | 'anycast';

export interface ServerFacts {
  /** Empty for servers that are not instances. */
  readonly project: string;
  readonly name: string;
  /** Empty if unknown. */
  readonly member: string;
  readonly role: ServerRole;
  /**
   * Configuration path of the server's group, such as `authoritative.1`. Different groups serve different zones, or
   * different versions of a zone.
   */
  readonly group: string;
  /** Set for a configured resolver that is asked only for `_gateway.DOMAIN`, as the dnsmasq of a bridge is. */
  readonly gateway?: { readonly name: string; readonly address: string };
  /** Whether it has answered any query in this cycle. */
  readonly hasAnswered: boolean;
  /** Set if it has not answered because all queries have timed out. */
  readonly hasTimedOut?: true;
  /** Whether it answers over TCP. */
  readonly answersTcp?: boolean;
  /** Only for resolvers: whether it resolves names that are not cached. */
  readonly resolvesUncached?: boolean;
  /** Identifier of the server (NSID). */
  readonly nsid?: string;
}

export const dnsFacts = defineFacts<DnsFacts>('dns');
