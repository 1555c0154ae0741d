import { type CipherSuite, decodeCipherSuites } from './cipher-suite.ts';
import { decodeResponse, encodeRequest, type IpmiRequest, netFns } from './message.ts';
import { decodeSessionless, encodeSessionless } from './rmcp.ts';
import type { Matcher, RetryPolicy, Wire } from './wire.ts';

const PRESENT_CHANNEL = 0x0e;
const GET_AUTH_CAPABILITIES = 0x38;
const GET_CIPHER_SUITES = 0x54;
const GET_SYSTEM_GUID = 0x37;
const GUID_BYTES = 16;
const RECORD_BYTES = 16;
/** The list of cipher suites has at most 64 parts of 16 bytes (IPMI 2.0 §22.15). */
const MAX_PARTS = 64;

/**
 * Returns the cipher suites that both sides support, strongest first, from Get Channel Cipher Suites (§22.15), which
 * needs no session. Empty if the BMC does not answer, or returns an invalid list as ipmi_sim does.
 */
export async function offeredSuites(wire: Wire, retry: RetryPolicy, signal: AbortSignal): Promise<CipherSuite[]> {
  const parts: Buffer[] = [];
  for (let index = 0; index < MAX_PARTS; index++) {
    const request = { netFn: netFns.app, command: GET_CIPHER_SUITES, data: [PRESENT_CHANNEL, 0x00, 0x80 | index] };
    const data = await exchange(wire, request, index, retry, signal);
    if (!data) break;
    parts.push(data.subarray(1, 1 + RECORD_BYTES));
    if (data.length < 1 + RECORD_BYTES) break;
  }
  return decodeCipherSuites(Buffer.concat(parts));
}

/** Whether the BMC supports IPMI 2.0 (§22.13); undefined without a response. */
export async function supportsIpmi2(wire: Wire, retry: RetryPolicy, signal: AbortSignal): Promise<boolean | undefined> {
  const request = { netFn: netFns.app, command: GET_AUTH_CAPABILITIES, data: [0x80 | PRESENT_CHANNEL, 0x02] };
  const data = await exchange(wire, request, 0, retry, signal);
  if (!data || data.length < 4) return undefined;
  return (data.readUInt8(1) & 0x80) !== 0 && (data.readUInt8(3) & 0x02) !== 0;
}

/**
 * Returns the UUID of the BMC's board from Get System GUID (§22.14), which needs no session. Many boards do not use the
 * byte order of §20.8, so it returns one UUID for each known order. Undefined without IPMI 2.0.
 */
export async function systemUuids(
  wire: Wire,
  retry: RetryPolicy,
  signal: AbortSignal,
): Promise<readonly string[] | undefined> {
  if (!(await supportsIpmi2(wire, retry, signal))) return undefined;
  const request = { netFn: netFns.app, command: GET_SYSTEM_GUID, data: [] };
  const guid = await exchange(wire, request, 1, retry, signal);
  if (guid?.length !== GUID_BYTES) return [];
  const swapped = [3, 2, 1, 0, 5, 4, 7, 6, 8, 9, 10, 11, 12, 13, 14, 15].map((index) => guid.readUInt8(index));
  return [Buffer.from(guid).reverse(), Buffer.from(swapped), guid].map(formatUuid);
}

const formatUuid = (bytes: Buffer): string =>
  bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');

/** Returns the data of the response; undefined if the BMC does not answer or returns an error. */
async function exchange(
  wire: Wire,
  request: IpmiRequest,
  sequence: number,
  retry: RetryPolicy,
  signal: AbortSignal,
): Promise<Buffer | undefined> {
  const matcher: Matcher<Buffer | undefined> = (datagram) => {
    const message = decodeSessionless(datagram);
    const response = message && decodeResponse(message);
    if (!response) return 'malformed';
    if (response.command !== request.command || response.sequence !== sequence) return 'late';
    return { result: response.completionCode === 0 ? response.data : undefined };
  };
  const datagram = encodeSessionless(encodeRequest(request, sequence));
  try {
    return (await wire.exchange('request without a session', datagram, matcher, retry, signal)).result;
  } catch (error) {
    if (signal.aborted) throw error;
    return undefined;
  }
}
