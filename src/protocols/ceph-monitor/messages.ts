import { blob, Reader, u8, u16, u32, u64 } from './wire.ts';

/** Messages between client and monitor. A MESSAGE frame has the segments header, front, middle and data. */

export const messageTypes = { monGetMap: 5, monMap: 4, monCommand: 50, monCommandAck: 51 } as const;

export interface Message {
  readonly type: number;
  /** Transaction id, the same in a command and its response. */
  readonly tid: bigint;
  readonly front: Buffer;
  readonly data: Buffer;
}

const PRIORITY = 127;
const HEADER_BYTES = 41;
const EMPTY = Buffer.alloc(0);
/** Starts every command and response. The values are those of a client that has no map. */
const PAXOS_HEADER = Buffer.concat([u64(0n), u16(0xffff), u64(0n)]);

/** @param sequence number of the message within the connection, starting at 1 */
export function encodeMessage(sequence: bigint, { type, tid, front, data }: Message): Buffer[] {
  const header = Buffer.concat([
    ...[u64(sequence), u64(tid), u16(type), u16(PRIORITY), u16(0)],
    ...[u32(0), u16(0), u64(0n), u8(0), u16(0), u16(0)],
  ]);
  return [header, front, EMPTY, data];
}

/** @throws SourceError `protocol` for an invalid message */
export function decodeMessage([header = EMPTY, front = EMPTY, , data = EMPTY]: readonly Buffer[]): Message {
  const reader = new Reader(header, 'message');
  if (header.length !== HEADER_BYTES) throw reader.protocolError(`unexpected header length ${header.length}`);
  reader.u64(); // sequence
  const tid = reader.u64();
  return { type: reader.u16(), tid, front, data };
}

/** @param fsid id of the cluster, 16 bytes. The monitor rejects commands for other clusters. */
export const encodeMonCommand = (fsid: Buffer, command: string): Buffer =>
  Buffer.concat([PAXOS_HEADER, fsid, u32(1), blob(command)]);

/** Result of a command: 0 or a negative error number, a status message, and the output. */
export interface CommandResult {
  readonly code: number;
  readonly status: string;
  readonly output: Buffer;
}

export function decodeMonCommandAck({ front, data }: Message): CommandResult {
  const reader = new Reader(front, 'command ack');
  reader.take(PAXOS_HEADER.length);
  return { code: reader.i32(), status: reader.text(), output: data };
}

const MONMAP_VERSION = 9;
const FSID_BYTES = 16;

/** Since Luminous, a monitor map begins with the id of the cluster. */
export function decodeMonMapFsid(front: Buffer): Buffer {
  const reader = new Reader(new Reader(front, 'monitor map').blob(), 'monitor map');
  return Buffer.from(reader.structure(MONMAP_VERSION).take(FSID_BYTES));
}

/** @param seconds time stamp that the peer echoes in its acknowledgement */
export const encodeKeepalive = (seconds: number): Buffer => Buffer.concat([u32(seconds), u32(0)]);
