import { decodeInventory, type Inventory } from '../../../../src/protocols/ipmi/inventory.ts';
import type { Sensor } from '../../../../src/protocols/ipmi/sdr-sensor.ts';
import type { SensorValue } from '../../../../src/protocols/ipmi/sensor-value.ts';
import { components } from '../../../../src/sources/bmc/collectors/components.ts';
import { powerSupplies } from '../../../../src/sources/bmc/collectors/power-supplies.ts';
import { sensors } from '../../../../src/sources/bmc/collectors/sensors.ts';
import type { BmcFacts } from '../../../../src/sources/bmc/facts.ts';
import type { Bmc, ReportUnread } from '../../../../src/sources/bmc/hardware/hardware.ts';
import { IpmiScan } from '../../../../src/sources/bmc/hardware/ipmi-scan.ts';
import { generousTimeout } from '../../eventually.ts';

/** Sensor types (IPMI 2.0 table 42-3). */
export const types = {
  temperature: 1,
  voltage: 2,
  current: 3,
  fan: 4,
  processor: 7,
  supply: 8,
  other: 11,
  memory: 12,
  drive: 13,
};

export interface SensorRecord {
  readonly name: string;
  readonly type: number;
  /** Id and instance, such as `10.1`. */
  readonly entity: string;
  /** 1 for a sensor with a reading. By default, the states are sensor-specific. */
  readonly readingType?: number;
  readonly readableMask?: number;
  /** The number of sensors that share the record, and the suffix of the first name. */
  readonly shares?: readonly [count: number, firstSuffix: number];
}

const THRESHOLD = 1;
/** °C, V, A, RPM and W (table 43-15). */
const unitsByType: Readonly<Record<number, number>> = { 1: 1, 2: 4, 3: 5, 4: 18, 11: 6 };

/** Encodes full and compact records (§43.1, §43.2). The sensors get the numbers from 1. */
export function encodeRecords(records: readonly SensorRecord[]): Buffer[] {
  let number = 1;
  return records.map(({ entity, name, readableMask = 0x0f, readingType = 0x6f, shares = [1, 0], type }, index) => {
    const nameOffset = readingType === THRESHOLD ? 47 : 31;
    const bytes = Buffer.alloc(nameOffset + 1 + name.length);
    bytes.set([index + 1, 0, 0x51, readingType === THRESHOLD ? 1 : 2, bytes.length - 5, 0x20, 0, number]);
    bytes.set([...entity.split('.').map(Number), 0, 0, type, readingType], 8);
    bytes.writeUInt16LE(readableMask, 18);
    bytes.set(readingType === THRESHOLD ? [0, unitsByType[type] ?? 0, 0, 0, 1] : [0xc0, 0, 0, ...shares], 20);
    bytes.set([0xc0 | name.length, ...Buffer.from(name, 'latin1')], nameOffset);
    number += shares[0];
    return bytes;
  });
}

/** "Present" for the sensor types that have that state, and the first state for the generic ones. */
const presenceByType: Readonly<Record<number, number>> = { 7: 0x80, 8: 0x01, 12: 0x40, 13: 0x01, 37: 0x01 };

function healthyValueOf({ analog, eventReadingType, sensorType }: Sensor): SensorValue {
  if (eventReadingType === THRESHOLD)
    return analog ? { isAvailable: true, value: 50, states: 0 } : { isAvailable: true, states: 0 };
  const states = eventReadingType === 0x6f ? (presenceByType[sensorType] ?? 0) : eventReadingType === 8 ? 2 : 1;
  return { isAvailable: true, states };
}

export const asserting = (states: number): SensorValue => ({ isAvailable: true, states });
export const zero: SensorValue = { isAvailable: true, value: 0, states: 0b000011 };
export const tooHigh: SensorValue = { isAvailable: true, value: 99, states: 0b011000 };
export const noReading: SensorValue = { isAvailable: false };

/** By sensor number. `unreadable` is a sensor that doesn't answer. */
export type Readings = Readonly<Record<number, SensorValue | 'unreadable'>>;

/** A board with these records, without the network. All its limits are 10 and 90. */
export class SensorBoard {
  readonly #inventory: Inventory;

  constructor(records: readonly Buffer[]) {
    this.#inventory = decodeInventory(records, false);
  }

  get sensors(): readonly Sensor[] {
    return this.#inventory.sensors;
  }

  numberOf(name: string, entity?: string): number {
    const sensor = this.sensors.find(
      (other) => other.name === name && (!entity || entity === `${other.entityId}.${other.entityInstance}`),
    );
    if (!sensor) throw new Error(`there is no sensor ${name}`);
    return sensor.number;
  }

  /** @param readings all other sensors are healthy */
  read(readings: Readings = {}): Promise<Partial<BmcFacts>> {
    const values = new Map<Sensor, SensorValue>();
    for (const sensor of this.sensors) {
      const value = readings[sensor.number] ?? healthyValueOf(sensor);
      if (value !== 'unreadable') values.set(sensor, value);
    }
    const scan = new IpmiScan(
      this.#inventory,
      values,
      new Map(this.sensors.map((sensor) => [sensor, { lc: 10, uc: 90 }])),
    );
    const list = <T>(scanned: { parts: T; unread: readonly string[] }, reportUnread?: ReportUnread) => {
      reportUnread?.(scanned.unread);
      return scanned.parts;
    };
    return collectParts({
      sensors: async () => scan.sensors(),
      powerSupplies: async (_signal, _reportError, reportUnread) => list(scan.supplies(), reportUnread),
      components: async (_signal, _reportError, reportUnread) => list(scan.components(), reportUnread),
    });
  }
}

/** The facts about the sensors, supplies and components of a running server called alpha. */
export async function collectParts(
  bmc: Pick<Bmc, 'sensors' | 'powerSupplies' | 'components'>,
): Promise<Partial<BmcFacts>> {
  const ignore = () => undefined;
  const input = {
    client: { member: 'alpha', bmc },
    signal: generousTimeout(),
    emit: ignore,
    reportItemError: ignore,
    reportUnread: ignore,
  };
  const facts = await Promise.all(
    [sensors, powerSupplies, components].map((collector) => collector.collect(input as never)),
  );
  return Object.assign({ member: 'alpha', powerOn: true }, ...facts);
}

export const asCluster = (facts: Partial<BmcFacts>) => ({ bmc: [{ target: 'alpha', facts }] });
