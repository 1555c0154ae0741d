/** RMCP header for class IPMI without acknowledgement (ASF 2.0 §3.2.2; IPMI 2.0 §13.1.3). */
const RMCP_HEADER = Buffer.from([0x06, 0x00, 0xff, 0x07]);
const AUTH_TYPE_NONE = 0x00;
const AUTH_TYPE_RMCP_PLUS = 0x06;
/** Length of the RMCP header plus the IPMI 1.5 session header. */
const IPMI15_HEADER_BYTES = 14;
const RMCP_PLUS_HEADER_BYTES = 12;
const RMCP_PLUS_PAYLOAD_OFFSET = 4 + RMCP_PLUS_HEADER_BYTES;

/** Payload types of RMCP+ (IPMI 2.0 §13.27.3). A handshake response has the type of its request plus one. */
export const payloadTypes = { ipmi: 0x00, openSession: 0x10, rakp1: 0x12, rakp3: 0x14 } as const;

export const encodeRmcp = (...chunks: readonly Uint8Array[]): Buffer => Buffer.concat([RMCP_HEADER, ...chunks]);

/** Whether a datagram is RMCP with an IPMI message. Ignores the reserved byte and the sequence number. */
const isIpmi = (datagram: Buffer): boolean => datagram.length > 4 && datagram[0] === 0x06 && datagram[3] === 0x07;

/** Encodes an IPMI 1.5 message without session: no authentication, session 0 (§13.6). */
export function encodeSessionless(message: Uint8Array): Buffer {
  const header = Buffer.alloc(10);
  header[0] = AUTH_TYPE_NONE;
  header[9] = message.length;
  return encodeRmcp(header, message);
}

/** Returns the message in an IPMI 1.5 datagram without a session; undefined for any other datagram. */
export function decodeSessionless(datagram: Buffer): Buffer | undefined {
  if (!isIpmi(datagram) || datagram[4] !== AUTH_TYPE_NONE || datagram.length < IPMI15_HEADER_BYTES) return undefined;
  const end = IPMI15_HEADER_BYTES + datagram.readUInt8(13);
  return end > datagram.length ? undefined : datagram.subarray(IPMI15_HEADER_BYTES, end);
}

/** Session header (§13.6): authentication type, payload type with flags, session id, sequence, payload length. */
export function encodeSessionHeader(typeAndFlags: number, sessionId: number, sequence: number, length: number): Buffer {
  const header = Buffer.alloc(RMCP_PLUS_HEADER_BYTES);
  header[0] = AUTH_TYPE_RMCP_PLUS;
  header[1] = typeAndFlags;
  header.writeUInt32LE(sessionId, 2);
  header.writeUInt32LE(sequence, 6);
  header.writeUInt16LE(length, 10);
  return header;
}

/** Encodes a message of the handshake: session 0, sequence 0, neither encrypted nor authenticated. */
export const encodeHandshakePacket = (payloadType: number, payload: Uint8Array): Buffer =>
  encodeRmcp(encodeSessionHeader(payloadType, 0, 0, payload.length), payload);

export type RmcpPlusPacket = Readonly<NonNullable<ReturnType<typeof decodeRmcpPlus>>>;

/** Decodes an untrusted datagram. Returns undefined if it is not valid RMCP+. */
export function decodeRmcpPlus(datagram: Buffer) {
  const start = RMCP_PLUS_PAYLOAD_OFFSET;
  if (!isIpmi(datagram) || datagram.length < start || datagram[4] !== AUTH_TYPE_RMCP_PLUS) return undefined;
  const end = start + datagram.readUInt16LE(14);
  if (end > datagram.length) return undefined;
  const typeAndFlags = datagram.readUInt8(5);
  return {
    payloadType: typeAndFlags & 0x3f,
    encrypted: (typeAndFlags & 0x80) !== 0,
    authenticated: (typeAndFlags & 0x40) !== 0,
    sessionId: datagram.readUInt32LE(6),
    sessionSequence: datagram.readUInt32LE(10),
    payload: datagram.subarray(start, end),
    /** Starts at the authentication type. The authentication code covers these bytes. */
    headerAndPayload: datagram.subarray(4, end),
    /** Padding, padding length, the Next Header byte and the authentication code. Empty outside a session. */
    trailer: datagram.subarray(end),
  };
}
