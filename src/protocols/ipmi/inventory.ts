import { createHash } from 'node:crypto';
import { codeOf } from '../../engine/errors.ts';
import type { DeviceId } from './device-id.ts';
import { eventStates } from './event-states.ts';
import { decodeSdrRecord, type SdrRecord } from './sdr-record.ts';
import { type Ask, readSdrVersion, SdrReader, type SdrStore } from './sdr-repository.ts';
import { type Sensor, thresholdNames } from './sdr-sensor.ts';
import { hasAnalogValue, isThresholdSensor, type Thresholds } from './sensor-value.ts';
import { CompletionError } from './status.ts';

/** Reason why a sensor is not read. */
type SkipReason = 'event_only' | 'system_software' | 'other_controller' | 'oem' | 'undecodable';

export interface Inventory {
  readonly records: readonly SdrRecord[];
  /** Readable sensors. Records with the same LUN, number, entity and name count as one sensor. */
  readonly sensors: readonly Sensor[];
  readonly skipped: Readonly<Record<SkipReason, number>>;
}

const BMC_ADDRESS = 0x20;
/** Maximum number of cached sets of thresholds per sensor. Most boards of one model have the same thresholds. */
const MAX_THRESHOLD_SETS = 8;

/**
 * Decodes sensor data records and selects the sensors to read. Invalid records are counted as `undecodable`.
 * @param assumeBmcOwner also reads sensors whose record names another controller as owner (needed for Fujitsu RX300)
 * @param unreadable number of records that could not be read, also counted as `undecodable`
 */
export function decodeInventory(rawRecords: readonly Buffer[], assumeBmcOwner: boolean, unreadable = 0): Inventory {
  const records: SdrRecord[] = [];
  const skipped = { event_only: 0, system_software: 0, other_controller: 0, oem: 0, undecodable: unreadable };
  const sensors = new Map<string, Sensor>();
  for (const rawRecord of rawRecords) {
    const record = tryToDecode(rawRecord);
    if (record) records.push(record);
    else skipped.undecodable++;
    if (record?.kind !== 'sensors') continue;
    for (const sensor of record.sensors) {
      const reason = record.isReadable ? skipReason(sensor, assumeBmcOwner) : 'event_only';
      if (reason) skipped[reason]++;
      else sensors.set(keyOf(sensor), sensor);
    }
  }
  return { records, sensors: [...sensors.values()], skipped };
}

const keyOf = ({ entityId, entityInstance, lun, name, number }: Sensor): string =>
  `${lun}.${number} ${entityId}.${entityInstance} ${name}`;

function tryToDecode(record: Buffer): SdrRecord | undefined {
  try {
    return decodeSdrRecord(record);
  } catch {
    return undefined;
  }
}

function skipReason(sensor: Sensor, assumeBmcOwner: boolean): SkipReason | undefined {
  const { eventReadingType, ownerId, sensorType } = sensor;
  if ((ownerId & 0x01) !== 0) return 'system_software';
  if (ownerId !== BMC_ADDRESS && !assumeBmcOwner) return 'other_controller';
  const isDocumented =
    isThresholdSensor(sensor) || hasAnalogValue(sensor) || eventStates(eventReadingType, sensorType).length > 0;
  return isDocumented ? undefined : 'oem';
}

/** Shares sensor records and thresholds between boards of the same model. Unused entries are garbage-collected. */
export class InventoryPool {
  readonly #inventories = new Map<string, WeakRef<Inventory>>();
  readonly #thresholds = new WeakMap<Sensor, readonly Thresholds[]>();

  /** Decodes records with `decodeInventory`. Returns the same object for the same records. */
  inventory(records: readonly Buffer[], assumeBmcOwner: boolean, unreadable = 0): Inventory {
    const hash = createHash('sha256').update(`${assumeBmcOwner} ${unreadable}`);
    for (const record of records) hash.update(`/${record.length}/`).update(record);
    const key = hash.digest('base64');
    const cached = this.#inventories.get(key)?.deref();
    if (cached) return cached;
    for (const [oldKey, reference] of this.#inventories) if (!reference.deref()) this.#inventories.delete(oldKey);
    const inventory = decodeInventory(records, assumeBmcOwner, unreadable);
    this.#inventories.set(key, new WeakRef(inventory));
    return inventory;
  }

  /** Returns the cached object with the same values. If there is none, caches and returns `thresholds`. */
  thresholds(sensor: Sensor, thresholds: Thresholds): Thresholds {
    const cachedSets = this.#thresholds.get(sensor) ?? [];
    const equalSet = cachedSets.find((cached) => thresholdNames.every((name) => cached[name] === thresholds[name]));
    if (equalSet) return equalSet;
    this.#thresholds.set(sensor, [...cachedSets.slice(1 - MAX_THRESHOLD_SETS), thresholds]);
    return thresholds;
  }
}

/** Caches the sensor records until their version or the identity of the BMC changes. */
export class InventoryCache {
  readonly #assumeBmcOwner: boolean;
  readonly #pool: InventoryPool;
  #reader: SdrReader | undefined;
  #deviceKey = '';
  #version: string | undefined;
  #inventory: Inventory | undefined;
  /** False if some records were unreadable. The next refresh then reads all records again. */
  #isComplete = false;

  /**
   * @param assumeBmcOwner see `decodeInventory`
   * @param pool shared by several caches, to store the records of identical boards once
   */
  constructor(assumeBmcOwner = false, pool = new InventoryPool()) {
    this.#assumeBmcOwner = assumeBmcOwner;
    this.#pool = pool;
  }

  /** Returns the cached inventory if it is complete and its version is current. Otherwise reads all records. */
  async refresh(ask: Ask, device: DeviceId): Promise<Inventory> {
    const store: SdrStore = device.hasSdrRepository || !device.hasSensorDevice ? 'repository' : 'device';
    const version = await tryToReadVersion(ask, store);
    const deviceKey = [store, device.manufacturerId, device.productId, device.firmware].join('/');
    const isUnchanged = this.#deviceKey === deviceKey && (version === undefined || this.#version === version);
    if (this.#inventory && isUnchanged && this.#isComplete) return this.#inventory;
    if (this.#reader?.store !== store) this.#reader = new SdrReader(store);
    const { records, unreadable } = await this.#reader.readAll(ask);
    this.#inventory = this.#pool.inventory(records, this.#assumeBmcOwner, unreadable);
    this.#isComplete = unreadable === 0;
    this.#deviceKey = deviceKey;
    this.#version = version;
    return this.#inventory;
  }
}

/** Returns undefined if the BMC does not report a version. Such a BMC can still have records. */
async function tryToReadVersion(ask: Ask, store: SdrStore): Promise<string | undefined> {
  try {
    return await readSdrVersion(ask, store);
  } catch (error) {
    if (codeOf(error) === 'timeout' || (error instanceof CompletionError && error.code !== 'forbidden'))
      return undefined;
    throw error;
  }
}
