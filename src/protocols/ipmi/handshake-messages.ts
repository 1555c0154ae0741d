import { authenticationHmac, type CipherSuite, rakp4Length } from './cipher-suite.ts';

/**
 * Input of all HMACs of RAKP, the key exchange of IPMI 2.0. The values come from Open Session, RAKP 1 and RAKP 2. The
 * specification calls the client "console". It marks the client's values with m (Rm, SIDm) and the BMC's with c.
 */
export interface RakpContext {
  readonly suite: CipherSuite;
  readonly consoleSessionId: number;
  readonly bmcSessionId: number;
  /** Rm, 16 bytes. */
  readonly consoleRandom: Buffer;
  /** Rc, 16 bytes. */
  readonly bmcRandom: Buffer;
  /** GUIDc, 16 bytes. */
  readonly bmcGuid: Buffer;
  /** Role byte of RAKP 1: the privilege level, and bit 4 for name-only lookup. */
  readonly role: number;
  readonly userName: Buffer;
}

/** Status "invalid integrity check value" (IPMI 2.0 §13.24), which aborts the login. */
const INVALID_INTEGRITY = 0x0f;

/**
 * Decodes the header that all handshake responses share. Returns undefined if it is truncated. An error response may
 * end after the status byte. `statusToError` converts that status to an error.
 */
export function decodeHandshakeHeader(payload: Buffer) {
  if (payload.length < 2) return undefined;
  const [tag, status] = payload as unknown as [number, number];
  if (status !== 0) return { tag, status, consoleSessionId: 0 };
  return payload.length < 8 ? undefined : { tag, status, consoleSessionId: payload.readUInt32LE(4) };
}

/** RMCP+ Open Session Request (§13.17): 32 bytes, with one algorithm of each kind. */
export function encodeOpenSessionRequest(
  tag: number,
  privilege: number,
  consoleSessionId: number,
  suite: CipherSuite,
): Buffer {
  const bytes = Buffer.alloc(32);
  bytes[0] = tag;
  bytes[1] = privilege;
  bytes.writeUInt32LE(consoleSessionId, 4);
  const algorithms = [suite.authentication, suite.integrity, suite.confidentiality];
  for (const [type, algorithm] of algorithms.entries()) bytes.set([type, 0, 0, 8, algorithm], 8 + type * 8);
  return bytes;
}

/** RMCP+ Open Session Response (§13.18). The algorithms can differ from the request. */
export function decodeOpenSessionResponse(payload: Buffer) {
  if (payload.length < 36) return undefined;
  return { bmcSessionId: payload.readUInt32LE(8), suite: decodeAlgorithms(payload.subarray(12)) };
}

/**
 * Decodes the three algorithm payloads, or returns undefined if one is missing. Each has 8 bytes: type, two reserved
 * bytes, length (8), algorithm, three reserved bytes.
 */
function decodeAlgorithms(bytes: Buffer): CipherSuite | undefined {
  const [authentication, integrity, confidentiality] = [0, 1, 2].map((type) => {
    const start = [0, 8, 16].find((offset) => bytes[offset] === type && bytes[offset + 3] === 8);
    return start === undefined ? undefined : bytes.readUInt8(start + 4) & 0x3f;
  });
  if (authentication === undefined || integrity === undefined || confidentiality === undefined) return undefined;
  return { authentication, integrity, confidentiality };
}

/** RAKP 1 (§13.20). The user name is not padded. */
export function encodeRakp1(tag: number, context: Omit<RakpContext, 'bmcRandom' | 'bmcGuid'>): Buffer {
  const bytes = Buffer.alloc(28);
  bytes[0] = tag;
  bytes.writeUInt32LE(context.bmcSessionId, 4);
  context.consoleRandom.copy(bytes, 8);
  bytes[24] = context.role;
  bytes[27] = context.userName.length;
  return Buffer.concat([bytes, context.userName]);
}

/** RAKP 2 (§13.21). */
export function decodeRakp2(payload: Buffer) {
  if (payload.length < 40) return undefined;
  return {
    bmcRandom: payload.subarray(8, 24),
    bmcGuid: payload.subarray(24, 40),
    keyExchangeCode: payload.subarray(40),
  };
}

/** RAKP 3 (§13.22). */
export function encodeRakp3(tag: number, bmcSessionId: number, keyExchangeCode: Buffer): Buffer {
  const bytes = Buffer.alloc(8);
  bytes[0] = tag;
  bytes.writeUInt32LE(bmcSessionId, 4);
  return Buffer.concat([bytes, keyExchangeCode]);
}

/** Encodes RAKP 3 with an error status, which makes the BMC delete the session. */
export function encodeRakpAbort(tag: number, bmcSessionId: number): Buffer {
  const bytes = encodeRakp3(tag, bmcSessionId, Buffer.alloc(0));
  bytes[1] = INVALID_INTEGRITY;
  return bytes;
}

/** Returns the integrity check value of RAKP 4 (§13.23). */
export const decodeRakp4 = (payload: Buffer): Buffer => payload.subarray(8);

/** Kuid: the password, padded with zeros to 20 bytes (§13.31). */
export function userKey(password: Uint8Array): Buffer {
  const key = Buffer.alloc(20);
  key.set(password);
  return key;
}

/** Proves that the BMC has the password: HMAC(Kuid, SIDm SIDc Rm Rc GUIDc Role ULen UName). */
export const rakp2Code = (context: RakpContext, kuid: Buffer): Buffer =>
  authenticationHmac(
    context.suite,
    kuid,
    encodeSessionId(context.consoleSessionId),
    encodeSessionId(context.bmcSessionId),
    context.consoleRandom,
    context.bmcRandom,
    context.bmcGuid,
    encodeUser(context),
  );

/** Proves that the client has the password: HMAC(Kuid, Rc SIDm Role ULen UName). */
export const rakp3Code = (context: RakpContext, kuid: Buffer): Buffer => {
  const { bmcRandom, consoleSessionId, suite } = context;
  return authenticationHmac(suite, kuid, bmcRandom, encodeSessionId(consoleSessionId), encodeUser(context));
};

/** SIK, the integrity key of the session: HMAC(Kg, Rm Rc Role ULen UName). Kg is the BMC key if set, or else Kuid. */
export const sessionIntegrityKey = (context: RakpContext, kg: Buffer): Buffer =>
  authenticationHmac(context.suite, kg, context.consoleRandom, context.bmcRandom, encodeUser(context));

/** Expected code in RAKP 4: HMAC(SIK, Rm SIDc GUIDc), truncated to the algorithm's length. */
export const rakp4Code = ({ suite, consoleRandom, bmcSessionId, bmcGuid }: RakpContext, sik: Buffer): Buffer =>
  authenticationHmac(suite, sik, consoleRandom, encodeSessionId(bmcSessionId), bmcGuid).subarray(0, rakp4Length(suite));

/**
 * Derives the packet keys from the SIK (§13.32): K1 and K2 are the HMACs of 20 bytes of 01h and of 02h. K1
 * authenticates packets, and the first 16 bytes of K2 encrypt them.
 */
export function packetKeys(suite: CipherSuite, sik: Buffer): { k1: Buffer; aes: Buffer } {
  const k1 = authenticationHmac(suite, sik, Buffer.alloc(20, 0x01));
  const k2 = authenticationHmac(suite, sik, Buffer.alloc(20, 0x02));
  return { k1, aes: k2.subarray(0, 16) };
}

function encodeSessionId(id: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32LE(id);
  return bytes;
}

const encodeUser = ({ role, userName }: RakpContext): Buffer =>
  Buffer.concat([Buffer.from([role, userName.length]), userName]);
