import { codeOf, SourceError } from '../../engine/errors.ts';
import { type IpmiRequest, netFns } from './message.ts';
import { SDR_HEADER_BYTES } from './sdr-record.ts';
import { CompletionError, completionCodes } from './status.ts';

/** Sends a request to the BMC and returns the data of the response. */
export type Ask = (request: IpmiRequest) => Promise<Buffer>;

/** Where the sensor data records (SDRs) are stored. BMCs without an SDR repository keep them in the sensor device. */
export type SdrStore = 'repository' | 'device';

const commands = {
  repository: { netFn: netFns.storage, info: 0x20, reserve: 0x22, get: 0x23 },
  device: { netFn: netFns.sensor, info: 0x20, reserve: 0x22, get: 0x21 },
} as const;

const END_OF_LIST_ID = 0xffff;
const WHOLE_RECORD = 0xff;
/** Sizes of partial reads, tried in this order, because some BMCs cannot send a whole record. */
const readSizes = [WHOLE_RECORD, 64, 32, 16, 8];
const sizeErrors: ReadonlySet<number> = new Set([
  completionCodes.cannotReturnBytes,
  completionCodes.requestLength,
  completionCodes.requestTooLong,
  completionCodes.outOfRange,
  completionCodes.unspecified,
]);
/** Real repositories have a few hundred records. */
const MAX_RECORDS = 4096;
const MAX_RESERVATIONS = 10;
/** Number of following ids to try when searching for the record after an unreadable one. */
const MAX_ID_GAP = 16;
/** Number of timeouts that one read of the repository tolerates. The next timeout fails the read. */
const MAX_TIMEOUTS = 2;
/** Maximum attempts per request. Limits the time lost on a record that the BMC never returns. */
export const MAX_READ_ATTEMPTS = 3;

interface SdrRecords {
  readonly records: readonly Buffer[];
  /** Number of records that the BMC lists but cannot return. */
  readonly unreadable: number;
}

/**
 * Returns a string that changes whenever the repository changes. It encodes the number of records and the times of the
 * last addition and erasure (IPMI 2.0 §33.9).
 */
export async function readSdrVersion(ask: Ask, store: SdrStore): Promise<string> {
  const { info, netFn } = commands[store];
  const data = await ask({ netFn, command: info, attempts: MAX_READ_ATTEMPTS });
  // Omits free space and flags, which also change with reservations.
  const stableFields = store === 'repository' ? [data.subarray(0, 3), data.subarray(5, 13)] : [data];
  return Buffer.concat(stableFields).toString('hex');
}

/** Reads all records of a BMC. Remembers the read size that the BMC supports. */
export class SdrReader {
  readonly store: SdrStore;
  #reservationId = 0;
  #reservationCount = 0;
  #sizeIndex = 0;
  #timeoutCount = 0;

  constructor(store: SdrStore) {
    this.store = store;
  }

  /**
   * Returns the undecoded records in the BMC's order, and counts unreadable ones. After an unreadable record, it
   * asks for only its header to learn the next id. If that fails too, it tries the following ids.
   */
  async readAll(ask: Ask): Promise<SdrRecords> {
    const records: Buffer[] = [];
    const seen = new Set<number>();
    let unreadable = 0;
    let firstError: unknown;
    this.#timeoutCount = 0;
    this.#reservationCount = 0;
    await this.#reserve(ask);
    for (let id: number | undefined = 0; id !== undefined && id !== END_OF_LIST_ID && !seen.has(id);) {
      seen.add(id);
      if (seen.size > MAX_RECORDS) throw new SourceError('too_large', `more than ${MAX_RECORDS} sensor data records`);
      try {
        const { next, record } = await this.#readRecord(ask, id);
        records.push(record);
        id = next;
      } catch (error) {
        this.#rethrowIfFatal(error);
        firstError ??= error;
        unreadable++;
        id = await this.#findNextId(ask, id);
      }
    }
    if (records.length === 0 && unreadable > 0) throw firstError;
    return { records, unreadable };
  }

  #rethrowIfFatal(error: unknown): void {
    const isRecordError =
      error instanceof CompletionError
        ? !['forbidden', 'unavailable'].includes(error.code)
        : codeOf(error) === 'protocol';
    const isToleratedTimeout = codeOf(error) === 'timeout' && ++this.#timeoutCount <= MAX_TIMEOUTS;
    if (!isRecordError && !isToleratedTimeout) throw error;
  }

  /** Returns the id of the record that follows the unreadable record `id`. */
  async #findNextId(ask: Ask, id: number): Promise<number | undefined> {
    for (let candidate = id; candidate <= id + MAX_ID_GAP; candidate++) {
      try {
        const header = await this.#get(ask, candidate, 0, SDR_HEADER_BYTES);
        return candidate === id ? header.readUInt16LE(0) : candidate;
      } catch (error) {
        if (error instanceof CompletionError && error.completionCode === completionCodes.reservationLost)
          await this.#reserve(ask);
        this.#rethrowIfFatal(error);
      }
    }
    return undefined;
  }

  async #readRecord(ask: Ask, id: number): Promise<{ next: number; record: Buffer }> {
    for (;;) {
      try {
        return await this.#tryToRead(ask, id);
      } catch (error) {
        if (!(error instanceof CompletionError)) throw error;
        if (error.completionCode === completionCodes.reservationLost) await this.#reserve(ask);
        else if (sizeErrors.has(error.completionCode) && this.#sizeIndex < readSizes.length - 1) this.#sizeIndex++;
        else throw error;
      }
    }
  }

  async #tryToRead(ask: Ask, id: number): Promise<{ next: number; record: Buffer }> {
    const size = readSizes[this.#sizeIndex] as number;
    if (size === WHOLE_RECORD) {
      const data = await this.#get(ask, id, 0, WHOLE_RECORD);
      return { next: data.readUInt16LE(0), record: data.subarray(2) };
    }
    const header = await this.#get(ask, id, 0, SDR_HEADER_BYTES);
    const recordBytes = SDR_HEADER_BYTES + header.readUInt8(2 + SDR_HEADER_BYTES - 1);
    const chunks = [header.subarray(2)];
    for (let offset = SDR_HEADER_BYTES; offset < recordBytes; offset += size) {
      const data = await this.#get(ask, id, offset, Math.min(size, recordBytes - offset));
      chunks.push(data.subarray(2));
    }
    return { next: header.readUInt16LE(0), record: Buffer.concat(chunks) };
  }

  async #get(ask: Ask, id: number, offset: number, count: number): Promise<Buffer> {
    const { get: command, netFn } = commands[this.store];
    const reservation = this.#reservationId;
    const parameters = [reservation & 0xff, reservation >> 8, id & 0xff, id >> 8, offset, count];
    const data = await ask({ netFn, command, data: parameters, attempts: MAX_READ_ATTEMPTS });
    const minBytes = 2 + (count === WHOLE_RECORD ? SDR_HEADER_BYTES : count);
    if (data.length < minBytes) throw new SourceError('protocol', 'a sensor data record is truncated');
    return data;
  }

  /** Other programs that read the repository cancel the reservation (§33.10), possibly several times. */
  async #reserve(ask: Ask): Promise<void> {
    if (++this.#reservationCount > MAX_RESERVATIONS)
      throw new SourceError('unavailable', 'other programs keep cancelling the reservation of the SDR repository');
    const { netFn, reserve } = commands[this.store];
    try {
      const data = await ask({ netFn, command: reserve });
      this.#reservationId = data.length >= 2 ? data.readUInt16LE(0) : 0;
    } catch (error) {
      // Reservations are optional for sensor devices (§35.4).
      if (!(error instanceof CompletionError) || error.code !== 'unsupported') throw error;
      this.#reservationId = 0;
    }
  }
}
