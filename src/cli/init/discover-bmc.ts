import { isIPv4 } from 'node:net';
import { systemClock } from '../../engine/clock.ts';
import { readSystemUuids } from '../../protocols/ipmi/discovery.ts';
import { RMCP_PORT, udpTransport } from '../../protocols/ipmi/transport.ts';
import { newStatistics, type RetryPolicy, Wire } from '../../protocols/ipmi/wire.ts';

export interface FoundBmc {
  readonly address: string;
  /** Member whose board has the UUID that the BMC reports; undefined if there is no match. */
  readonly member: string | undefined;
}

const MAX_ADDRESSES = 1024;
const MAX_CONCURRENT = 64;
const retryPolicy: RetryPolicy = { attempts: 2, firstMs: 700, growth: 1 };

const toNumber = (address: string): number =>
  address.split('.').reduce((number, octet) => number * 256 + Number(octet), 0);
const toAddress = (number: number): string => [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join('.');

/** Expands a list such as `192.0.2.11,192.0.2.20-23,192.0.2.64/27`. */
export function expandAddressRange(range: string): readonly string[] {
  const addresses = range.split(',').flatMap((item) => {
    const [, first = '', lastOctet, prefixLength] = /^([\d.]+)(?:-(\d+)|\/(\d+))?$/.exec(item.trim()) ?? [];
    const start = toNumber(first);
    const size = 2 ** (32 - Number(prefixLength ?? 32));
    const end = lastOctet === undefined ? start + size - 1 : start - (start % 256) + Number(lastOctet);
    if (!isIPv4(first) || Number(prefixLength ?? 0) > 32 || Number(lastOctet ?? 0) > 255 || end < start)
      throw new Error(`invalid address range: ${item}: use 192.0.2.11-13 or 192.0.2.0/27`);
    if (end - start >= MAX_ADDRESSES) throw new Error(`${item} has more than ${MAX_ADDRESSES} addresses`);
    const rangeStart = prefixLength === undefined ? start : start - (start % size);
    return Array.from({ length: end - start + 1 }, (_, index) => toAddress(rangeStart + index));
  });
  return [...new Set(addresses)];
}

/** Finds BMCs and matches them to members by the board UUID. Needs no BMC credentials. */
export async function discoverBmcs(
  addresses: readonly string[],
  membersByUuid: ReadonlyMap<string, string>,
  signal: AbortSignal,
  port = RMCP_PORT,
): Promise<readonly FoundBmc[]> {
  const pending = [...addresses];
  const bmcs = new Map<string, FoundBmc>();
  const probePending = async (): Promise<void> => {
    for (let address = pending.shift(); address !== undefined; address = pending.shift()) {
      const uuids = await readUuids(address, port, signal);
      const member = uuids?.flatMap((uuid) => membersByUuid.get(uuid) ?? [])[0];
      if (uuids) bmcs.set(address, { address, member });
    }
  };
  await Promise.all(Array.from({ length: MAX_CONCURRENT }, probePending));
  return addresses.flatMap((address) => bmcs.get(address) ?? []);
}

/** Returns undefined if no BMC answers. */
async function readUuids(address: string, port: number, signal: AbortSignal): Promise<readonly string[] | undefined> {
  const wire = await Wire.open(udpTransport(address, port), newStatistics(), systemClock).catch(() => undefined);
  try {
    return wire && (await readSystemUuids(wire, retryPolicy, signal));
  } finally {
    wire?.close();
  }
}
