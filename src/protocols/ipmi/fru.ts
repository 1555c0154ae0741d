import { SourceError } from '../../engine/errors.ts';
import { decodeIdString } from './id-string.ts';
import { checksum, type IpmiRequest, netFns } from './message.ts';
import { type Ask, MAX_READ_ATTEMPTS } from './sdr-repository.ts';
import { CompletionError } from './status.ts';

/** Data of a field-replaceable unit (FRU). Empty fields and missing or damaged areas are omitted. */
export interface FruInventory {
  readonly board?: FruFields<'manufacturer' | 'product' | 'serial' | 'part'>;
  readonly product?: FruFields<'manufacturer' | 'product' | 'part' | 'version' | 'serial'>;
}

type FruFields<F extends string> = Readonly<Partial<Record<F, string>>>;

const HEADER_BYTES = 8;
const AREA_UNIT_BYTES = 8;
const NO_MORE_FIELDS = 0xc1;
const boardFields = ['manufacturer', 'product', 'serial', 'part'] as const;
const productFields = ['manufacturer', 'product', 'part', 'version', 'serial'] as const;
/** An area starts with its version, length and language. In the board area, the manufacturing date follows. */
const BOARD_FIELDS_OFFSET = 6;
const PRODUCT_FIELDS_OFFSET = 3;

/** Decodes a FRU inventory (Platform Management FRU Information Storage Definition 1.0, §8, §11, §12). */
export function decodeFru(bytes: Buffer): FruInventory {
  if (bytes.length < HEADER_BYTES || (bytes.readUInt8(0) & 0x0f) !== 1 || checksum(bytes, 0, HEADER_BYTES) !== 0)
    throw new SourceError('protocol', 'the FRU inventory has no valid header');
  const board = readArea(bytes, bytes.readUInt8(3), BOARD_FIELDS_OFFSET, boardFields);
  const product = readArea(bytes, bytes.readUInt8(4), PRODUCT_FIELDS_OFFSET, productFields);
  return { ...(board ? { board } : {}), ...(product ? { product } : {}) };
}

function readArea<F extends string>(
  bytes: Buffer,
  areaOffset: number,
  fieldsOffset: number,
  names: readonly F[],
): FruFields<F> | undefined {
  const start = areaOffset * AREA_UNIT_BYTES;
  const length = (bytes[start + 1] ?? 0) * AREA_UNIT_BYTES;
  const area = bytes.subarray(start, start + length);
  if (start === 0 || area.length < length || length === 0 || checksum(area, 0, length) !== 0) return undefined;
  const fields: Partial<Record<F, string>> = {};
  let offset = fieldsOffset;
  for (const name of names) {
    const typeLength = area[offset] ?? NO_MORE_FIELDS;
    if (typeLength === NO_MORE_FIELDS) break;
    const end = offset + 1 + (typeLength & 0x3f);
    const text = decodeIdString(typeLength >> 6, area.subarray(offset + 1, end));
    if (text !== '') fields[name] = text;
    offset = end;
  }
  return fields;
}

const BYTES_PER_READ = 32;
const MAX_FRU_BYTES = 2048;

/** Reads the inventory of a FRU device. Returns undefined if the BMC reports an error other than `forbidden`. */
export async function readFru(ask: Ask, fruDeviceId = 0): Promise<FruInventory | undefined> {
  try {
    const info = await ask(storageRequest(0x10, [fruDeviceId]));
    if (info.length < 3) throw new SourceError('protocol', 'Get FRU Inventory Area Info: the response is too short');
    const unitBytes = (info.readUInt8(2) & 0x01) !== 0 ? 2 : 1;
    return decodeFru(await readBytes(ask, fruDeviceId, Math.min(info.readUInt16LE(0), MAX_FRU_BYTES), unitBytes));
  } catch (error) {
    if (error instanceof CompletionError && error.code !== 'forbidden') return undefined;
    throw error;
  }
}

/** Sends Read FRU Data (IPMI 2.0 §34.2). Offsets and lengths are in bytes or words, depending on the device. */
async function readBytes(ask: Ask, fruDeviceId: number, size: number, unitBytes: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for (let offset = 0; offset < size;) {
    const start = offset / unitBytes;
    const count = Math.ceil(Math.min(BYTES_PER_READ, size - offset) / unitBytes);
    const data = await ask(storageRequest(0x11, [fruDeviceId, start & 0xff, start >> 8, count]));
    const chunk = data.subarray(1, 1 + (data[0] ?? 0) * unitBytes);
    if (chunk.length === 0) break;
    chunks.push(chunk);
    offset += chunk.length;
  }
  return Buffer.concat(chunks);
}

const storageRequest = (command: number, data: number[]): IpmiRequest => ({
  netFn: netFns.storage,
  command,
  data,
  attempts: MAX_READ_ATTEMPTS,
});
