import { randomBytes, timingSafeEqual } from 'node:crypto';
import { codeOf, SourceError } from '../../engine/errors.ts';
import { type CipherSuite, isSupported } from './cipher-suite.ts';
import {
  decodeHandshakeHeader,
  decodeOpenSessionResponse,
  decodeRakp2,
  decodeRakp4,
  encodeOpenSessionRequest,
  encodeRakp1,
  encodeRakp3,
  encodeRakpAbort,
  packetKeys,
  type RakpContext,
  rakp2Code,
  rakp3Code,
  rakp4Code,
  sessionIntegrityKey,
  userKey,
} from './handshake-messages.ts';
import { closeSessionRequest, encodeRequest } from './message.ts';
import { encryptPacket, type PacketKeys } from './packet-cipher.ts';
import { decodeRmcpPlus, encodeHandshakePacket, payloadTypes } from './rmcp.ts';
import { isSuiteRefusal, statusToError } from './status.ts';
import type { ExchangeResult, Matcher, RetryPolicy, Wire } from './wire.ts';

/** Privilege levels (IPMI 2.0 §6.8). USER is sufficient for monitoring if the board follows the specification. */
export const privilegeLevels = { user: 2, operator: 3, administrator: 4 } as const;
export type Privilege = keyof typeof privilegeLevels;

/** Bit 4 of the role byte: look up the user by name only (§13.20). */
const NAME_ONLY_LOOKUP = 0x10;

export interface Credentials {
  readonly user: string;
  /** Called once per session. The value is not stored. */
  readonly password: () => string;
  /** Returns the BMC key (Kg in the specification). Only needed if the BMC has one. */
  readonly bmcKey?: (() => string) | undefined;
  readonly privilege: Privilege;
  /** Set to false for BMCs that look up the user by both name and privilege level. Default: true. */
  readonly nameOnlyLookup?: boolean | undefined;
}

export interface EstablishedSession {
  readonly keys: PacketKeys;
  readonly bmcSessionId: number;
  readonly consoleSessionId: number;
  /** Response time of Open Session. */
  readonly roundTripMs: number;
}

interface HandshakeOptions {
  readonly wire: Wire;
  readonly retry: RetryPolicy;
  readonly signal: AbortSignal;
  /** Whether to accept a cipher suite that the BMC chooses instead of the requested one. */
  readonly acceptsOtherSuite: boolean;
}

/** A request of the handshake: Open Session, RAKP 1 or RAKP 3. */
interface HandshakeRequest<T> {
  readonly name: string;
  readonly payloadType: number;
  readonly payload: Buffer;
  readonly consoleSessionId: number;
  /** Returns undefined if the response is truncated. */
  readonly decode: (payload: Buffer) => T | undefined;
}

/** `response` is undefined if the BMC returned an error status. */
interface HandshakeResult<T> {
  readonly status: number;
  readonly response?: T;
}

/** Applies separately to Open Session and to the login (RAKP 1 to 4) that follows it. */
const MAX_ATTEMPTS = 3;
/** Handshake timeouts are the normal timeout times this factor. The login uses the round-trip time if it is longer. */
const TIMEOUT_FACTOR = 3;

/**
 * Opens a session. Returns undefined if the BMC does not support the cipher suite. RAKP 1 is sent only once, because
 * the BMC would answer a retransmission with a new random number, and the HMACs would not match. If RAKP 1 or 3 times
 * out, the handshake restarts with Open Session. If Open Session times out, the handshake fails.
 * @throws SourceError `auth`, `timeout`, `unsupported`, `forbidden`, `unavailable`
 */
export async function establishSession(
  options: HandshakeOptions,
  credentials: Credentials,
  requestedSuite: CipherSuite,
): Promise<EstablishedSession | undefined> {
  const kuid = userKey(encodeSecret(credentials.password(), 'password'));
  const kg = credentials.bmcKey ? userKey(encodeBmcKey(credentials.bmcKey())) : kuid;
  const userName = Buffer.from(credentials.user, 'latin1');
  if (userName.length > 16) throw new SourceError('auth', 'the user name is longer than 16 bytes');
  const privilege = privilegeLevels[credentials.privilege];
  const role = privilege | (credentials.nameOnlyLookup === false ? 0 : NAME_ONLY_LOOKUP);
  for (let attempt = 1; ; attempt++) {
    const pendingSession = await openSession(options, privilege, requestedSuite);
    if (!pendingSession) return undefined;
    const { bmcSessionId, consoleSessionId, roundTripMs, suite } = pendingSession;
    const timeoutMs = TIMEOUT_FACTOR * Math.max(options.retry.firstMs, roundTripMs);
    const loginOptions = { ...options, retry: { attempts: 1, firstMs: timeoutMs, growth: 1 } };
    const request = { suite, consoleSessionId, bmcSessionId, consoleRandom: randomBytes(16), role, userName };
    try {
      const context = await authenticateBmc(loginOptions, request, kuid);
      const keys = await authenticateUser(loginOptions, context, kuid, kg);
      return { keys, bmcSessionId, consoleSessionId, roundTripMs };
    } catch (error) {
      if (codeOf(error) !== 'timeout' || options.signal.aborted || attempt === MAX_ATTEMPTS) throw error;
      options.wire.statistics.retries++;
    }
  }
}

async function openSession(options: HandshakeOptions, privilege: number, requestedSuite: CipherSuite) {
  // The id must not be 0. Setting the top bit also avoids collisions with the small ids that BMCs choose.
  const consoleSessionId = (randomBytes(4).readUInt32LE() | 0x8000_0000) >>> 0;
  const request = {
    name: 'Open Session',
    payloadType: payloadTypes.openSession,
    payload: encodeOpenSessionRequest(1, privilege, consoleSessionId, requestedSuite),
    consoleSessionId,
    decode: decodeOpenSessionResponse,
  };
  // Retries slowly, because each retransmission occupies an entry in the BMC's session table.
  const slowRetry = { attempts: MAX_ATTEMPTS, firstMs: TIMEOUT_FACTOR * options.retry.firstMs, growth: 1 };
  const { result, tookMs } = await exchange({ ...options, retry: slowRetry }, request);
  const { response, status } = result;
  if (isSuiteRefusal(status)) return undefined;
  if (!response) throw statusToError(request.name, status);
  const { bmcSessionId, suite = requestedSuite } = response;
  if (!isSameSuite(suite, requestedSuite) && !(options.acceptsOtherSuite && isSupported(suite))) return undefined;
  return { suite, bmcSessionId, consoleSessionId, roundTripMs: tookMs };
}

const isSameSuite = (a: CipherSuite, b: CipherSuite): boolean =>
  a.authentication === b.authentication && a.integrity === b.integrity && a.confidentiality === b.confidentiality;

async function authenticateBmc(
  options: HandshakeOptions,
  request: Omit<RakpContext, 'bmcRandom' | 'bmcGuid'>,
  kuid: Buffer,
): Promise<RakpContext> {
  const { result } = await exchange(options, {
    name: 'RAKP 1',
    payloadType: payloadTypes.rakp1,
    payload: encodeRakp1(2, request),
    consoleSessionId: request.consoleSessionId,
    decode: decodeRakp2,
  });
  if (!result.response) throw statusToError('RAKP 1', result.status);
  const { bmcGuid, bmcRandom, keyExchangeCode } = result.response;
  const context = { ...request, bmcRandom, bmcGuid };
  if (isSameHmac(keyExchangeCode, rakp2Code(context, kuid))) return context;
  // The abort frees the BMC's session slot at once. Never send it before RAKP 1: pyghmi's BMC simulator would exit.
  options.wire.send(encodeHandshakePacket(payloadTypes.rakp3, encodeRakpAbort(4, request.bmcSessionId)));
  throw hmacMismatchError(context, kuid, keyExchangeCode);
}

/**
 * Some boards (Supermicro X8DTH, Dell C5220, Sun) compute HMACs with the privilege level of Open Session instead of the
 * role byte of RAKP 1. The two are equal if name-only lookup is disabled.
 */
function hmacMismatchError(context: RakpContext, kuid: Buffer, receivedCode: Buffer): SourceError {
  const contextWithoutLookupBit = { ...context, role: context.role & ~NAME_ONLY_LOOKUP };
  if (isSameHmac(receivedCode, rakp2Code(contextWithoutLookupBit, kuid)))
    return new SourceError(
      'unsupported',
      'the BMC computes the code in RAKP 2 without the name-only lookup bit: set name_only_lookup: false for this BMC',
    );
  return new SourceError(
    'auth',
    'the password is wrong, this is not the BMC, or Supermicro\'s "SMC RAKP" is on (the code in RAKP 2 does not match)',
  );
}

async function authenticateUser(
  options: HandshakeOptions,
  context: RakpContext,
  kuid: Buffer,
  kg: Buffer,
): Promise<PacketKeys> {
  const { bmcSessionId, consoleSessionId, suite } = context;
  const sik = sessionIntegrityKey(context, kg);
  const keys = { suite, ...packetKeys(suite, sik) };
  try {
    const { result } = await exchange(options, {
      name: 'RAKP 3',
      payloadType: payloadTypes.rakp3,
      payload: encodeRakp3(3, bmcSessionId, rakp3Code(context, kuid)),
      consoleSessionId,
      decode: decodeRakp4,
    });
    if (!result.response) throw statusToError('RAKP 3', result.status);
    if (isSameHmac(result.response, rakp4Code(context, sik))) return keys;
    throw new SourceError(
      'auth',
      'the BMC key (Kg) is wrong, or this is not the BMC (the code in RAKP 4 does not match)',
    );
  } catch (error) {
    // The BMC may have opened the session even though its response was lost or invalid.
    options.wire.send(encryptPacket(keys, bmcSessionId, 1, encodeRequest(closeSessionRequest(bmcSessionId), 0)));
    throw error;
  }
}

/** Sends a request and waits for the response, which has the next payload type, the same tag and our session id. */
function exchange<T>(
  { wire, retry, signal }: HandshakeOptions,
  { name, payloadType, payload, consoleSessionId, decode }: HandshakeRequest<T>,
): Promise<ExchangeResult<HandshakeResult<T>>> {
  const matcher: Matcher<HandshakeResult<T>> = (datagram) => {
    const packet = decodeRmcpPlus(datagram);
    if (!packet) return 'malformed';
    if (packet.payloadType !== payloadType + 1) return 'late';
    const header = decodeHandshakeHeader(packet.payload);
    if (!header) return 'malformed';
    if (header.tag !== payload[0]) return 'late';
    if (header.status !== 0) return { result: { status: header.status } };
    if (header.consoleSessionId !== consoleSessionId) return 'foreign';
    const response = decode(packet.payload);
    return response ? { result: { status: 0, response } } : 'malformed';
  };
  return wire.exchange(name, encodeHandshakePacket(payloadType, payload), matcher, retry, signal);
}

const isSameHmac = (a: Buffer, b: Buffer): boolean => a.length === b.length && timingSafeEqual(a, b);

/** Accepts a key of up to 20 characters or, like most tools, 40 hexadecimal digits with an optional 0x. */
function encodeBmcKey(secret: string): Buffer {
  const [, digits] = /^(?:0x)?([0-9a-f]{40})$/i.exec(secret) ?? /^0x((?:[0-9a-f]{2}){1,20})$/i.exec(secret) ?? [];
  return digits === undefined ? encodeSecret(secret, 'BMC key') : Buffer.from(digits, 'hex');
}

function encodeSecret(secret: string, name: string): Buffer {
  const bytes = Buffer.from(secret, 'utf8');
  if (bytes.length > 20) throw new SourceError('auth', `the ${name} is longer than the 20 bytes that IPMI 2.0 allows`);
  return bytes;
}
