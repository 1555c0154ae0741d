/** A request to the BMC (IPMI 2.0 §5). Requests have an even network function (`netFn`), responses an odd one. */
export interface IpmiRequest {
  readonly netFn: number;
  readonly command: number;
  readonly data?: Uint8Array | readonly number[];
  /** Logical unit (LUN) of the responder. Default: 0. Some sensors have another LUN. */
  readonly lun?: number;
  /** Lowers the maximum number of attempts, for requests whose failure the caller can tolerate. */
  readonly attempts?: number;
}

export const netFns = { chassis: 0x00, sensor: 0x04, app: 0x06, storage: 0x0a, dcmi: 0x2c } as const;

const BMC_ADDRESS = 0x20;
/** Address of a remote console, the specification's term for a client (§5.5, software id 40h). */
const CONSOLE_ADDRESS = 0x81;

/**
 * Encodes a LAN message (§13.8): rsAddr, netFn/rsLUN, checksum, rqAddr, rqSeq/rqLUN, command, data, checksum.
 * @param sequence 0 to 63
 */
export function encodeRequest(request: IpmiRequest, sequence: number): Buffer {
  const data = request.data ?? [];
  const bytes = Buffer.alloc(7 + data.length);
  bytes[0] = BMC_ADDRESS;
  bytes[1] = (request.netFn << 2) | (request.lun ?? 0);
  bytes[2] = checksum(bytes, 0, 2);
  bytes[3] = CONSOLE_ADDRESS;
  bytes[4] = sequence << 2;
  bytes[5] = request.command;
  bytes.set(data, 6);
  bytes[bytes.length - 1] = checksum(bytes, 3, bytes.length - 1);
  return bytes;
}

/**
 * Returns undefined if the message is too short. Ignores the checksums, because some boards (Supermicro X9SCM-iiF,
 * X9DRi-F) send wrong ones, and packets in a session are authenticated anyway.
 */
export function decodeResponse(bytes: Buffer) {
  if (bytes.length < 8) return undefined;
  return {
    /** Network function of the request plus one. */
    netFn: bytes.readUInt8(1) >> 2,
    sequence: bytes.readUInt8(4) >> 2,
    command: bytes.readUInt8(5),
    completionCode: bytes.readUInt8(6),
    data: bytes.subarray(7, -1),
  };
}

const CLOSE_SESSION = 0x3c;

/** Close Session (§22.19). */
export function closeSessionRequest(bmcSessionId: number): IpmiRequest {
  const data = Buffer.alloc(4);
  data.writeUInt32LE(bmcSessionId);
  return { netFn: netFns.app, command: CLOSE_SESSION, data };
}

/** Two's complement of the sum, so that the bytes and their checksum add up to 0 modulo 256. */
export function checksum(bytes: Uint8Array, start: number, end: number): number {
  let sum = 0;
  for (const byte of bytes.subarray(start, end)) sum += byte;
  return -sum & 0xff;
}
