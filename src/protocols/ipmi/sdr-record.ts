import { SourceError } from '../../engine/errors.ts';
import { decodeRecordName } from './id-string.ts';
import { decodeCompactSensors, decodeEventOnlySensors, decodeFullSensor } from './sdr-sensor.ts';

export const SDR_HEADER_BYTES = 5;

const minBytesByRecordType: Readonly<Record<number, number>> = { 1: 48, 2: 32, 3: 17, 8: 16, 17: 16, 18: 16 };

export type SdrRecord = ReturnType<typeof decodeSdrRecord>;

/**
 * Decodes a sensor data record (SDR) with its header (IPMI 2.0 §43). The specification counts bytes from 1, not 0.
 * @throws SourceError `protocol` if it is shorter than its type requires
 */
export function decodeSdrRecord(record: Buffer) {
  if (record.length < SDR_HEADER_BYTES)
    throw new SourceError('protocol', 'sensor data record without a complete header');
  const recordId = record.readUInt16LE(0);
  const recordType = record.readUInt8(3);
  if (record.length < (minBytesByRecordType[recordType] ?? 0))
    throw new SourceError('protocol', `sensor data record of type ${recordType} has only ${record.length} bytes`);
  switch (recordType) {
    case 1:
      return { kind: 'sensors', recordId, sensors: [decodeFullSensor(record)], isReadable: true } as const;
    case 2:
      return { kind: 'sensors', recordId, sensors: decodeCompactSensors(record), isReadable: true } as const;
    case 3:
      return { kind: 'sensors', recordId, sensors: decodeEventOnlySensors(record), isReadable: false } as const;
    case 8:
      return { kind: 'entity-association', recordId, ...decodeEntityAssociation(record) } as const;
    case 17: {
      // A logical FRU device is read through the BMC's FRU commands. A physical one is an EEPROM.
      const isLogical = (record.readUInt8(7) & 0x80) !== 0;
      const fruDeviceId = record.readUInt8(6);
      return { kind: 'fru-locator', recordId, ...decodeLocator(record), fruDeviceId, isLogical } as const;
    }
    case 18:
      return { kind: 'mc-locator', recordId, ...decodeLocator(record), channel: record.readUInt8(6) & 0x0f } as const;
    default:
      return { kind: 'other', recordId, recordType } as const;
  }
}

interface Entity {
  readonly id: number;
  readonly instance: number;
}

function decodeEntityAssociation(record: Buffer) {
  const isRange = (record.readUInt8(7) & 0x80) !== 0;
  const entities = [8, 10, 12, 14].map((offset) => ({
    id: record.readUInt8(offset),
    instance: record.readUInt8(offset + 1),
  })) as [Entity, Entity, Entity, Entity];
  const [first, second, third, fourth] = entities;
  const contained = isRange ? [...expandRange(first, second), ...expandRange(third, fourth)] : entities;
  return {
    containerId: record.readUInt8(5),
    containerInstance: record.readUInt8(6),
    contained: contained.filter(({ id }) => id !== 0),
  };
}

/** Returns all instances from the first to the last (§43.4). */
const expandRange = (first: Entity, last: Entity): Entity[] =>
  Array.from({ length: Math.max(0, last.instance - first.instance + 1) }, (_, index) => ({
    id: first.id,
    instance: first.instance + index,
  }));

const decodeLocator = (record: Buffer) => ({
  name: decodeRecordName(record, 15),
  address: record.readUInt8(5),
  entityId: record.readUInt8(12),
  entityInstance: record.readUInt8(13),
});
