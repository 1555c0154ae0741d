import { codeOf } from '../../../engine/errors.ts';
import { clockOffsetSeconds } from '../../../protocols/clock-offset.ts';
import { decodeChassisStatus, getChassisStatus } from '../../../protocols/ipmi/chassis-status.ts';
import { IpmiClient, type IpmiClientOptions } from '../../../protocols/ipmi/client.ts';
import { type DeviceId, decodeDeviceId, getDeviceId, manufacturerName } from '../../../protocols/ipmi/device-id.ts';
import { type FruInventory, readFru } from '../../../protocols/ipmi/fru.ts';
import {
  decodeLinear11,
  decodePowerReading,
  getPowerReading,
  inputPowerRequest,
  supermicroPsuAddresses,
} from '../../../protocols/ipmi/power.ts';
import type { Ask } from '../../../protocols/ipmi/sdr-repository.ts';
import { decodeSelTime, getSelTime, timeOfRecord } from '../../../protocols/ipmi/sel.ts';
import { SelReader } from '../../../protocols/ipmi/sel-reader.ts';
import type { StoredEntry } from '../../../protocols/ipmi/sel-search.ts';
import { CompletionError } from '../../../protocols/ipmi/status.ts';
import { withTimeout } from '../../../protocols/with-timeout.ts';
import {
  type Bmc,
  type Chassis,
  type Component,
  type EventLog,
  type Identity,
  omitZeroWatts,
  type PowerSupply,
  type ReportItemError,
  type ReportUnread,
  type SensorScan,
  type ServerPower,
  type Traffic,
} from './hardware.ts';
import { EventJudge } from './ipmi-events.ts';
import { type IpmiSensorOptions, IpmiSensorReader } from './ipmi-sensor-reader.ts';
import { RecentLog } from './recent-log.ts';

export interface IpmiBmcOptions extends Omit<IpmiClientOptions, keyof IpmiSensorOptions>, IpmiSensorOptions {
  /** Reads the input power of Supermicro's power supplies by PMBus. Most boards require a higher privilege for it. */
  readonly supermicroPmbus?: boolean | undefined;
}

/** Maximum number of sessions in which the FRU inventory is requested, because some boards never return it. */
const MAX_FRU_READS = 3;
/** Maximum time per cycle for reading event log entries from before rackwatch started. */
const OLD_EVENTS_TIMEOUT_MS = 5000;

interface Device {
  readonly sessionNumber: number;
  readonly id: DeviceId;
  readonly fru: FruInventory | undefined;
  /** Number of sessions in which the FRU inventory was requested. */
  readonly fruReads: number;
}

/** A BMC with IPMI. Its inventory is cached, so a cycle needs only one request per sensor plus three others. */
export class IpmiBmc implements Bmc {
  readonly protocol = 'ipmi';
  readonly #client: IpmiClient;
  readonly #options: IpmiBmcOptions;
  readonly #sensors: IpmiSensorReader;
  readonly #unjudged: { readonly stored: StoredEntry; readonly isNew: boolean }[] = [];
  readonly #sel = new SelReader((stored, isNew) => this.#unjudged.push({ stored, isNew }));
  readonly #judge = new EventJudge();
  readonly #recent: RecentLog;
  #hasReadLog = false;
  #device: Device | undefined;
  #pendingDevice: Promise<Device> | undefined;
  /** Number of the last session in which the BMC did not support the power reading. */
  #sessionWithoutPowerReading = 0;

  constructor(options: IpmiBmcOptions) {
    this.#options = options;
    this.#recent = new RecentLog(options.clock);
    this.#client = new IpmiClient(options);
    const identify = async (signal: AbortSignal) => (await this.#readDevice(signal)).id;
    this.#sensors = new IpmiSensorReader(this.#client, identify, options);
  }

  async identity(signal: AbortSignal): Promise<Identity> {
    const { fru, id } = await this.#readDevice(signal);
    return {
      manufacturer: fru?.product?.manufacturer ?? fru?.board?.manufacturer ?? manufacturerName(id),
      product: fru?.product?.product,
      board: fru?.board?.product,
      firmware: id.firmware,
    };
  }

  async sensors(signal: AbortSignal): Promise<SensorScan> {
    return (await this.#sensors.read(signal)).sensors();
  }

  async chassis(signal: AbortSignal): Promise<Chassis> {
    const status = decodeChassisStatus(await this.#client.request(getChassisStatus, signal));
    return {
      isPowerOn: status.isPowerOn,
      isIntruded: status.isIntruded,
      faults: {
        power_overload: status.isPowerOverloaded,
        power_interlock: status.isInterlocked,
        power: status.hasPowerFault,
        power_control: status.hasPowerControlFault,
        drive: status.hasDriveFault,
        cooling: status.hasFanFault,
      },
    };
  }

  async powerSupplies(signal: AbortSignal, _?: ReportItemError, reportUnread?: ReportUnread): Promise<PowerSupply[]> {
    const { parts: supplies, unread } = (await this.#sensors.read(signal)).supplies();
    reportUnread?.(unread);
    // PMBus addresses are matched to supplies by position, which is only correct if the list is complete.
    return this.#options.supermicroPmbus && unread.length === 0 ? this.#addInputPower(supplies, signal) : supplies;
  }

  async power(signal: AbortSignal): Promise<ServerPower> {
    const { sessionCount } = this.#client;
    if (this.#sessionWithoutPowerReading === sessionCount && sessionCount > 0) return {};
    try {
      const reading = decodePowerReading(await this.#client.request(getPowerReading, signal));
      const { current: watts, minimum: minimumWatts, maximum: maximumWatts } = reading ?? {};
      return omitZeroWatts({ watts, minimumWatts, maximumWatts });
    } catch (error) {
      if (!isUnsupported(error)) throw error;
      this.#sessionWithoutPowerReading = this.#client.sessionCount;
      return {};
    }
  }

  async eventLog(signal: AbortSignal): Promise<EventLog | undefined> {
    try {
      const { counts, held, info, overwrites } = await this.#sel.read(this.#ask(signal), () =>
        this.#ask(withTimeout(signal, OLD_EVENTS_TIMEOUT_MS)),
      );
      await this.#judgeEntries(signal);
      const { entries, freeBytes } = info;
      return {
        entries,
        freeBytes,
        recent: this.#recent.list(),
        ...((this.#recent.isUncertain || this.#unjudged.length > 0) && { isUncertain: true }),
        ...(overwrites && { overwrites }),
        ...(counts ? { counts } : {}),
        ...(held ? { held } : {}),
      };
    } catch (error) {
      if (isUnsupported(error)) return undefined;
      throw error;
    }
  }

  /** The clock of a BMC can be wrong, so it only gives the age of the entries from before the first read. */
  async #judgeEntries(signal: AbortSignal): Promise<void> {
    // The names of the sensors arrive during the first cycle.
    if (!this.#hasReadLog) {
      this.#hasReadLog = true;
      if (!this.#sensors.hasInventory) return;
    }
    const entries = this.#unjudged.splice(0);
    const needsClock = entries.some(({ isNew, stored }) => !isNew && timeOfRecord(stored.record) !== undefined);
    const offset = needsClock ? await this.clockOffsetSeconds(signal).catch(() => undefined) : undefined;
    const nowSeconds = this.#options.clock.now() / 1000 + (offset ?? Number.NaN);
    for (const { isNew, stored } of entries) {
      const ageMs = isNew ? 0 : 1000 * (nowSeconds - (timeOfRecord(stored.record) ?? Number.NaN));
      this.#recent.add(this.#judge.judge(stored, this.#sensors.nameOf(stored.entry)), ageMs);
    }
  }

  async components(signal: AbortSignal, _?: ReportItemError, reportUnread?: ReportUnread): Promise<Component[]> {
    const { parts, unread } = (await this.#sensors.read(signal)).components();
    reportUnread?.(unread);
    return parts;
  }

  async clockOffsetSeconds(signal: AbortSignal): Promise<number | undefined> {
    const { clock } = this.#options;
    const requestedAt = clock.now();
    const seconds = decodeSelTime(await this.#client.request(getSelTime, signal));
    return seconds === undefined ? undefined : clockOffsetSeconds(seconds * 1000, requestedAt, clock.now());
  }

  traffic(): Traffic {
    const { dropped, retries, sent, sessions } = this.#client.statistics;
    return { requests: sent, retries, sessions, dropped };
  }

  retryLogin(): void {
    this.#client.retryLogin();
  }

  close(): Promise<void> {
    this.#sensors.close();
    return this.#client.close();
  }

  #ask(signal: AbortSignal): Ask {
    return (request) => this.#client.request(request, signal);
  }

  async #readDevice(signal: AbortSignal): Promise<Device> {
    // Without an open session, the BMC may be down, so the cached identity is not used.
    if (this.#client.isOpen && this.#device?.sessionNumber === this.#client.sessionCount) return this.#device;
    this.#pendingDevice ??= this.#identify(signal).finally(() => {
      this.#pendingDevice = undefined;
    });
    return this.#pendingDevice;
  }

  async #identify(signal: AbortSignal): Promise<Device> {
    const ask = this.#ask(signal);
    const id = decodeDeviceId(await ask(getDeviceId));
    const { fru: cachedFru, fruReads = 0 } = this.#device?.id.firmware === id.firmware ? this.#device : {};
    const fru = cachedFru ?? (fruReads < MAX_FRU_READS ? await tryToReadFru(ask) : undefined);
    this.#device = { sessionNumber: this.#client.sessionCount, id, fru, fruReads: fruReads + 1 };
    return this.#device;
  }

  async #addInputPower(supplies: readonly PowerSupply[], signal: AbortSignal): Promise<PowerSupply[]> {
    const updatedSupplies = [...supplies];
    for (const [index, address] of supermicroPsuAddresses.entries()) {
      const supply = supplies[index];
      if (!supply?.isPresent) continue;
      const inputWatts = await this.#readInputPower(address, signal);
      if (inputWatts !== undefined) updatedSupplies[index] = { ...supply, inputWatts };
    }
    return updatedSupplies;
  }

  async #readInputPower(address: number, signal: AbortSignal): Promise<number | undefined> {
    try {
      return decodeLinear11(await this.#client.request(inputPowerRequest(address), signal));
    } catch (error) {
      // A supply that is absent or has no PMBus does not acknowledge its address (completion codes 81h to 84h).
      if (error instanceof CompletionError && error.code !== 'forbidden') return undefined;
      throw error;
    }
  }
}

/** A missing privilege does not count as unsupported. It is reported as an error, because the operator can grant it. */
const isUnsupported = (error: unknown): boolean =>
  error instanceof CompletionError && ['unsupported', 'not_found'].includes(error.code);

/** Ignores an unreadable FRU inventory, because it is only needed for labels. */
async function tryToReadFru(ask: Ask): Promise<FruInventory | undefined> {
  try {
    return await readFru(ask);
  } catch (error) {
    if (['protocol', 'forbidden', 'timeout'].includes(codeOf(error))) return undefined;
    throw error;
  }
}
