import { raceAbort } from '../../../engine/abort.ts';
import type { Clock } from '../../../engine/clock.ts';
import { codeOf, SourceError } from '../../../engine/errors.ts';
import type { IpmiClient } from '../../../protocols/ipmi/client.ts';
import type { DeviceId } from '../../../protocols/ipmi/device-id.ts';
import { sensorTypeName } from '../../../protocols/ipmi/event-states.ts';
import { type Inventory, InventoryCache, InventoryPool } from '../../../protocols/ipmi/inventory.ts';
import type { Ask } from '../../../protocols/ipmi/sdr-repository.ts';
import type { Sensor } from '../../../protocols/ipmi/sdr-sensor.ts';
import type { SelEntry } from '../../../protocols/ipmi/sel.ts';
import { readSensor, readThresholds, type SensorValue, type Thresholds } from '../../../protocols/ipmi/sensor-value.ts';
import { runWithSignals } from '../../../protocols/with-timeout.ts';
import { nameOfSensor } from './ipmi-parts.ts';
import { IpmiScan } from './ipmi-scan.ts';

export interface IpmiSensorOptions {
  readonly clock: Clock;
  /** Number of concurrent requests. */
  readonly window: number;
  /** Shared with other BMCs, to store the records of identical boards once. */
  readonly pool?: InventoryPool | undefined;
  readonly assumeBmcOwner?: boolean | undefined;
  readonly ignoreScanningDisabled?: boolean | undefined;
}

/**
 * Interval at which the sensor records are checked for changes. They are also checked in each new session, for example
 * after a restart of the BMC.
 */
const MAX_INVENTORY_AGE_MS = 600_000;
/** Maximum age of thresholds. They are also read again after the records have changed. */
const MAX_THRESHOLDS_AGE_MS = 3_600_000;
/** Timeout of a scan, longer than any working board needs. */
const SCAN_TIMEOUT_MS = 600_000;
/** The result of a scan that takes longer than this is cached for later callers. */
const SLOW_SCAN_MS = 5000;

/** Reads all sensors of a BMC. Caches their records and thresholds. */
export class IpmiSensorReader {
  readonly #client: IpmiClient;
  readonly #identify: (signal: AbortSignal) => Promise<DeviceId>;
  readonly #options: IpmiSensorOptions;
  readonly #pool: InventoryPool;
  readonly #cache: InventoryCache;
  readonly #closed = new AbortController();
  #currentScan: Promise<IpmiScan> | undefined;
  #cachedScan: { readonly scan: IpmiScan; readonly expiresAt: number } | undefined;
  #inventory: Inventory | undefined;
  #lastInventoryCheck = { session: 0, time: 0 };
  #thresholds = new Map<Sensor, Thresholds>();
  #thresholdsClearedAt = 0;

  /** @param identify returns the device id, which it requests only once per session */
  constructor(client: IpmiClient, identify: (signal: AbortSignal) => Promise<DeviceId>, options: IpmiSensorOptions) {
    this.#client = client;
    this.#identify = identify;
    this.#options = options;
    this.#pool = options.pool ?? new InventoryPool();
    this.#cache = new InventoryCache(options.assumeBmcOwner, this.#pool);
  }

  /**
   * Concurrent callers share one scan. The scan continues after a caller times out, so that slow boards are read
   * completely. The result of a slow scan is reused for as long as the scan took.
   */
  read(signal: AbortSignal): Promise<IpmiScan> {
    const { clock } = this.#options;
    const startedAt = clock.monotonic();
    if (this.#cachedScan && startedAt < this.#cachedScan.expiresAt) return Promise.resolve(this.#cachedScan.scan);
    this.#currentScan ??= this.#scanWithTimeout()
      .then((scan) => {
        const endedAt = clock.monotonic();
        const tookMs = endedAt - startedAt;
        this.#cachedScan = tookMs > SLOW_SCAN_MS ? { scan, expiresAt: endedAt + tookMs } : undefined;
        return scan;
      })
      .finally(() => {
        this.#currentScan = undefined;
      });
    return raceAbort(
      this.#currentScan,
      signal,
      () => new SourceError('timeout', 'the sensors are still being read', { cause: signal.reason }),
    );
  }

  /** Clears the timer after the scan. With thousands of BMCs, ten-minute timers would otherwise pile up. */
  async #scanWithTimeout(): Promise<IpmiScan> {
    const timeout = new AbortController();
    const error = new SourceError('timeout', 'timed out while reading the sensors');
    const timer = setTimeout(() => timeout.abort(error), SCAN_TIMEOUT_MS).unref();
    try {
      return await runWithSignals([this.#closed.signal, timeout.signal], (signal) => this.#scan(signal));
    } finally {
      clearTimeout(timer);
    }
  }

  get hasInventory(): boolean {
    return this.#inventory !== undefined;
  }

  /** The name of the sensor of a log entry, if exactly one matches. */
  nameOf({ kind, sensorNumber }: SelEntry): string | undefined {
    const sensors = this.#inventory?.sensors ?? [];
    const [match, ...others] = sensors.filter(
      ({ number, sensorType }) => number === sensorNumber && sensorTypeName(sensorType) === kind,
    );
    return match && others.length === 0 ? nameOfSensor(match, sensors) : undefined;
  }

  close(): void {
    this.#closed.abort();
  }

  async #scan(signal: AbortSignal): Promise<IpmiScan> {
    const inventory = await this.#readInventory(signal);
    const { sensors } = inventory;
    const values = new Map<Sensor, SensorValue>();
    let failures = 0;
    let nextIndex = 0;
    const runWorker = async () => {
      while (nextIndex < sensors.length) {
        const sensor = sensors[nextIndex++] as Sensor;
        try {
          values.set(sensor, await this.#readSensor(sensor, signal));
        } catch (error) {
          // A timeout of one sensor only affects that sensor. If the BMC does not answer, the scan fails.
          if (!this.#client.isOpen || signal.aborted || codeOf(error) === 'forbidden') throw error;
          failures++;
        }
      }
    };
    await Promise.all(Array.from({ length: this.#options.window }, runWorker));
    if (failures > 0 && failures === sensors.length) throw new SourceError('unavailable', 'no sensor could be read');
    return new IpmiScan(inventory, values, this.#thresholds);
  }

  async #readSensor(sensor: Sensor, signal: AbortSignal): Promise<SensorValue> {
    const ask = this.#ask(signal);
    if (!this.#thresholds.has(sensor))
      this.#thresholds.set(sensor, this.#pool.thresholds(sensor, await readThresholds(ask, sensor)));
    return readSensor(ask, sensor, this.#options);
  }

  async #readInventory(signal: AbortSignal): Promise<Inventory> {
    const device = await this.#identify(signal);
    const now = this.#options.clock.monotonic();
    const { session, time } = this.#lastInventoryCheck;
    const isRecent = session === this.#client.sessionCount && now - time < MAX_INVENTORY_AGE_MS;
    if (this.#inventory && isRecent) return this.#inventory;
    const inventory = await this.#cache.refresh(this.#ask(signal), device);
    if (inventory !== this.#inventory || now - this.#thresholdsClearedAt >= MAX_THRESHOLDS_AGE_MS) {
      this.#thresholds = new Map();
      this.#thresholdsClearedAt = now;
    }
    this.#inventory = inventory;
    this.#lastInventoryCheck = { session: this.#client.sessionCount, time: now };
    return inventory;
  }

  #ask(signal: AbortSignal): Ask {
    return (request) => this.#client.request(request, signal);
  }
}
