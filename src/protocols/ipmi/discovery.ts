import { type CipherSuite, decodeCipherSuites } from './cipher-suite.ts';
import { decodeResponse, encodeRequest, type IpmiRequest, netFns } from './message.ts';
import { decodeSessionless, encodeSessionless } from './rmcp.ts';
import type { Matcher, RetryPolicy, Wire } from './wire.ts';

const CURRENT_CHANNEL = 0x0e;
const GET_AUTH_CAPABILITIES = 0x38;
const GET_CIPHER_SUITES = 0x54;
const GET_SYSTEM_GUID = 0x37;
const GUID_BYTES = 16;
/** The BMC returns its list of cipher suites in at most 64 chunks of 16 bytes (IPMI 2.0 §22.15). */
const MAX_CHUNKS = 64;
const CHUNK_BYTES = 16;

/**
 * Returns the cipher suites that both sides support, strongest first. Get Channel Cipher Suites (§22.15) needs no
 * session. The result is empty if the BMC does not respond or, like the simulator ipmi_sim, returns an invalid list.
 */
export async function readCipherSuites(wire: Wire, retry: RetryPolicy, signal: AbortSignal): Promise<CipherSuite[]> {
  const chunks: Buffer[] = [];
  for (let index = 0; index < MAX_CHUNKS; index++) {
    const request = { netFn: netFns.app, command: GET_CIPHER_SUITES, data: [CURRENT_CHANNEL, 0x00, 0x80 | index] };
    const data = await exchange(wire, request, index, retry, signal);
    if (!data) break;
    chunks.push(data.subarray(1, 1 + CHUNK_BYTES));
    if (data.length < 1 + CHUNK_BYTES) break;
  }
  return decodeCipherSuites(Buffer.concat(chunks));
}

/** Whether the BMC supports IPMI 2.0 (§22.13). Returns undefined if the BMC sends no valid response. */
export async function supportsIpmi2(wire: Wire, retry: RetryPolicy, signal: AbortSignal): Promise<boolean | undefined> {
  const request = { netFn: netFns.app, command: GET_AUTH_CAPABILITIES, data: [0x80 | CURRENT_CHANNEL, 0x02] };
  const data = await exchange(wire, request, 0, retry, signal);
  if (!data || data.length < 4) return undefined;
  return (data.readUInt8(1) & 0x80) !== 0 && (data.readUInt8(3) & 0x02) !== 0;
}

/**
 * Reads the server's UUID with Get System GUID (§22.14), which needs no session. Returns it in each known byte order,
 * because many boards do not use the order of §20.8. The list is empty if the BMC does not report a UUID.
 * Returns undefined if the BMC does not respond or does not support IPMI 2.0.
 */
export async function readSystemUuids(
  wire: Wire,
  retry: RetryPolicy,
  signal: AbortSignal,
): Promise<readonly string[] | undefined> {
  if (!(await supportsIpmi2(wire, retry, signal))) return undefined;
  const request = { netFn: netFns.app, command: GET_SYSTEM_GUID, data: [] };
  const guid = await exchange(wire, request, 1, retry, signal);
  if (guid?.length !== GUID_BYTES) return [];
  const mixedEndian = [3, 2, 1, 0, 5, 4, 7, 6, 8, 9, 10, 11, 12, 13, 14, 15].map((index) => guid.readUInt8(index));
  return [Buffer.from(guid).reverse(), Buffer.from(mixedEndian), guid].map(formatUuid);
}

const formatUuid = (bytes: Buffer): string =>
  bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');

/** Returns the data of the response, or undefined if the BMC does not respond or reports an error. */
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
