import { SourceError } from '../../engine/errors.ts';
import { eventStates, isBoardSpecific, type Severity, sensorTypeName } from './event-states.ts';
import { type IpmiRequest, netFns } from './message.ts';

export interface SelEntry {
  readonly recordId: number;
  /** Name of the sensor type, or `oem` if the record type or sensor type is not a standard one. */
  readonly kind: string;
  /** Whether the event reports the end of a state. */
  readonly isDeassertion: boolean;
  /** Missing for events whose meaning is undocumented or depends on the board. */
  readonly severity?: Severity | undefined;
  readonly sensorNumber?: number;
  readonly eventReadingType?: number;
  readonly offset?: number;
}

export const SEL_END = 0xffff;

export const getSelInfo: IpmiRequest = { netFn: netFns.storage, command: 0x40 };

export type SelInfo = Readonly<ReturnType<typeof decodeSelInfo>>;

/** Decodes the response to Get SEL Info (IPMI 2.0 §31.2), which describes the system event log (SEL). */
export function decodeSelInfo(data: Buffer) {
  if (data.length < 14) throw new SourceError('protocol', 'Get SEL Info: the response is too short');
  return {
    entries: data.readUInt16LE(1),
    freeBytes: data.readUInt16LE(3),
    /** Timestamps in seconds. Only used to detect changes, because the BMC's clock can be wrong. */
    lastAddition: data.readUInt32LE(5),
    lastErasure: data.readUInt32LE(9),
    hasOverflowed: (data.readUInt8(13) & 0x80) !== 0,
  };
}

export const getSelTime: IpmiRequest = { netFn: netFns.storage, command: 0x48 };

/** Times up to this value are relative to the start of the BMC, and FFFFFFFFh means unspecified (IPMI 2.0 §37). */
const LAST_RELATIVE_TIME = 0x20000000;
const UNSPECIFIED_TIME = 0xffffffff;

/** Decodes Get SEL Time (§31.10). Returns seconds since the epoch, or undefined if the clock was never set. */
export function decodeSelTime(data: Buffer): number | undefined {
  if (data.length < 4) throw new SourceError('protocol', 'Get SEL Time: the response is too short');
  return absoluteTime(data.readUInt32LE(0));
}

const absoluteTime = (seconds: number): number | undefined =>
  seconds <= LAST_RELATIVE_TIME || seconds === UNSPECIFIED_TIME ? undefined : seconds;

/** The time of a record by the clock of the BMC. Records of the types from E0h have none (§32.3). */
export const timeOfRecord = (record: Buffer): number | undefined =>
  record.readUInt8(2) < 0xe0 ? absoluteTime(record.readUInt32LE(3)) : undefined;

/** Requests a whole entry, so no reservation is needed (§31.5). Id 0 is the first entry, and FFFFh the last. */
export const getSelEntry = (recordId: number): IpmiRequest => ({
  netFn: netFns.storage,
  command: 0x43,
  data: [0, 0, recordId & 0xff, recordId >> 8, 0, 0xff],
});

/** Decodes the response to Get SEL Entry: the id of the next entry, and the record (§32). */
export function decodeSelEntry(data: Buffer): { next: number; entry: SelEntry } {
  if (data.length < 18) throw new SourceError('protocol', 'Get SEL Entry: the response is too short');
  return { next: data.readUInt16LE(0), entry: decodeRecord(data.subarray(2, 18)) };
}

function decodeRecord(record: Buffer): SelEntry {
  const recordId = record.readUInt16LE(0);
  if (record[2] !== 0x02) return { recordId, kind: 'oem', isDeassertion: false };
  const sensorType = record.readUInt8(10);
  const directionAndType = record.readUInt8(12);
  const event = {
    isDeassertion: (directionAndType & 0x80) !== 0,
    eventReadingType: directionAndType & 0x7f,
    offset: record.readUInt8(13) & 0x0f,
  };
  const severity = event.isDeassertion ? 'ok' : severityOf(event, sensorType);
  return { recordId, kind: sensorTypeName(sensorType), sensorNumber: record.readUInt8(11), ...event, severity };
}

const THRESHOLD_EVENT_TYPE = 1;
/** Each severity has two event offsets (§42.1). Offsets 0 to 5 are for lower thresholds, and 6 to 11 for upper ones. */
const thresholdSeverities: readonly Severity[] = ['noncritical', 'critical', 'nonrecoverable'];

/** The name of a standard event, such as `ac_lost` or `upper_critical`. */
export function eventOfRecord(record: Buffer): string | undefined {
  const { eventReadingType, offset = 0 } = decodeRecord(record);
  if (eventReadingType === THRESHOLD_EVENT_TYPE)
    return `${offset < 6 ? 'lower' : 'upper'}_${thresholdSeverities[Math.floor(offset / 2) % 3]}`;
  return eventStates(eventReadingType ?? 0, record.readUInt8(10))[offset]?.name || undefined;
}

/** Severity of an assertion event. */
function severityOf(event: { eventReadingType: number; offset: number }, sensorType: number): Severity | undefined {
  const { eventReadingType, offset } = event;
  if (eventReadingType === THRESHOLD_EVENT_TYPE) return thresholdSeverities[Math.floor(offset / 2) % 3];
  if (isBoardSpecific(eventReadingType)) return undefined;
  const state = eventStates(eventReadingType, sensorType)[offset];
  return state && (state.severity ?? 'ok');
}
