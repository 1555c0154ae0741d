import { isIP, isIPv6 } from 'node:net';
import pLimit from 'p-limit';
import { stripBrackets } from '../../engine/brackets.ts';
import { systemClock } from '../../engine/clock.ts';
import { addressBits, formatAddress, type Prefix, parsePrefix } from '../../model/routing/prefix.ts';
import { normalizeHost } from '../../protocols/address.ts';
import { readSystemUuids } from '../../protocols/ipmi/discovery.ts';
import { RMCP_PORT, udpTransport } from '../../protocols/ipmi/transport.ts';
import { newStatistics, type RetryPolicy, Wire } from '../../protocols/ipmi/wire.ts';
import { print } from '../print.ts';

export interface FoundBmc {
  /** IP address without brackets, or host name. */
  readonly address: string;
  /** Member whose board has the UUID that the BMC reports; undefined if there is no match. */
  readonly member: string | undefined;
}

const MAX_ADDRESSES = 1024;
const MAX_CONCURRENT = 64;
const retryPolicy: RetryPolicy = { attempts: 2, firstMs: 700, growth: 1 };

/** The last label starts with a letter, so that a mistyped IPv4 address is not looked up as a name. */
const HOST_NAME = /^(\w[\w-]{0,62}\.)*[a-z][\w-]{0,62}\.?$/i;

interface AddressRange {
  readonly family: Prefix['family'];
  readonly first: bigint;
  readonly last: bigint;
}

/** Expands a list such as `192.0.2.20-23,192.0.2.64/27,2001:db8::a-f,bmc1.example.net`. */
export function expandAddressRange(list: string): readonly string[] {
  const addresses = list.split(',').flatMap((item) => expandItem(item.trim()));
  return [...new Set(addresses)];
}

function expandItem(item: string): readonly string[] {
  if (HOST_NAME.test(item) || isIPv6(stripBrackets(item))) return [normalizeHost(item)];
  // The brackets can be around the first address or around the whole range.
  const range = parseRange(item.replace(/^\[(.+)\](?=$|[-/])/, '$1'));
  if (!range)
    throw new Error(`invalid address range: ${item}: use 192.0.2.11-13, 192.0.2.0/27, 2001:db8::11-13 or a host name`);
  const { family, first, last } = range;
  if (last - first >= MAX_ADDRESSES) {
    const example = family === 'ipv4' ? '192.0.2.11-13' : '2001:db8::11-13';
    throw new Error(
      `${item} has more than ${MAX_ADDRESSES} addresses: list the BMCs, or use a range such as ${example}`,
    );
  }
  return Array.from({ length: Number(last - first) + 1 }, (_, index) => formatAddress(family, first + BigInt(index)));
}

/** Parses `ADDRESS`, `ADDRESS/LENGTH` or `ADDRESS-END`. END replaces the last group, so it is hexadecimal in IPv6. */
function parseRange(text: string): AddressRange | undefined {
  const [, address, end] = /^([^/-]+)-([\da-f]+)$/i.exec(text) ?? [];
  const prefix = parsePrefix(address ?? text);
  if (!prefix) return undefined;
  const { family, length, network: first } = prefix;
  if (address === undefined || end === undefined)
    return { family, first, last: first + 2n ** BigInt(addressBits[family] - length) - 1n };
  const last = parsePrefix(address.replace(/[\da-f]*$/i, end))?.network;
  return last === undefined || last < first ? undefined : { family, first, last };
}

/** Finds BMCs and matches them to members by the board UUID. Needs no BMC credentials. */
export async function discoverBmcs(
  addresses: readonly string[],
  membersByUuid: ReadonlyMap<string, string>,
  signal: AbortSignal,
  port = RMCP_PORT,
): Promise<readonly FoundBmc[]> {
  const bmcs = await pLimit(MAX_CONCURRENT).map(addresses, async (address) => {
    const uuids = await readUuids(address, port, signal);
    return uuids && { address, member: uuids.flatMap((uuid) => membersByUuid.get(uuid) ?? [])[0] };
  });
  return bmcs.filter((bmc) => bmc !== undefined);
}

/** Returns undefined if no BMC answers. */
async function readUuids(address: string, port: number, signal: AbortSignal): Promise<readonly string[] | undefined> {
  const wire = await Wire.open(udpTransport(address, port), newStatistics(), systemClock).catch(() => undefined);
  if (!wire && isIP(address) === 0) print(`  The BMC name ${address} can't be resolved to a reachable address.`);
  try {
    return wire && (await readSystemUuids(wire, retryPolicy, signal));
  } finally {
    wire?.close();
  }
}
