import { type Readings, SteadyCounter } from '../../../engine/steady-counter.ts';
import type { Instance } from '../../../protocols/lxd/api.ts';
import type { UsageFacts } from '../instance-facts.ts';
import { countDiskBytes, hasCountedBytes, selectNics } from './counted-devices.ts';
import type { UsageReadings } from './usage-readings.ts';

/** Turns the counters of one instance's CPUs and devices into one counter per quantity. */
class InstanceMeter {
  /** The CPU time between the last two readings. */
  latestCpuSeconds = 0;
  readonly #cpu = new SteadyCounter();
  readonly #received = new SteadyCounter();
  readonly #sent = new SteadyCounter();
  readonly #read = new SteadyCounter();
  readonly #written = new SteadyCounter();
  #isFromQemu = false;
  /** Stays set, because the server omits the file systems that it fails to read. */
  #isOnZfs = false;

  update(readings: UsageReadings, instance: Instance | undefined): UsageFacts {
    const { cpu, isFromQemu, memoryBytes, name, project, read, received, sent, written } = readings;
    // QEMU and the agent count from different starts, and can use the same name for a device.
    if (isFromQemu !== this.#isFromQemu)
      for (const counter of [this.#cpu, this.#received, this.#sent, this.#read, this.#written])
        counter.forgetReadings();
    this.#isFromQemu = isFromQemu;

    const interfaces = [...received.keys()];
    const nics = isFromQemu ? interfaces : selectNics(interfaces, instance);
    const countNicBytes = (increases: Readings) => nics.reduce((sum, nic) => sum + (increases.get(nic) ?? 0), 0);
    this.latestCpuSeconds = isFromQemu ? 0 : this.#cpu.update(cpu);
    this.#received.update(received, countNicBytes);
    this.#sent.update(sent, countNicBytes);
    this.#read.update(read, countDiskBytes);
    this.#written.update(written, countDiskBytes);
    this.#isOnZfs ||= readings.isOnZfs;
    const isIoCounted = !this.#isOnZfs && (hasCountedBytes(read) || hasCountedBytes(written));
    return {
      project,
      name,
      memoryBytes,
      cpuSeconds: cpu.size > 0 && !isFromQemu ? this.#cpu.total : undefined,
      receivedBytes: nics.length > 0 ? this.#received.total : undefined,
      sentBytes: nics.length > 0 ? this.#sent.total : undefined,
      readBytes: isIoCounted && read.size > 0 ? this.#read.total : undefined,
      writtenBytes: isIoCounted && written.size > 0 ? this.#written.total : undefined,
      sinceStart: {
        cpuSeconds: this.#cpu.plain,
        receivedBytes: this.#received.plain,
        sentBytes: this.#sent.plain,
        readBytes: this.#read.plain,
        writtenBytes: this.#written.plain,
      },
    };
  }
}

/** Counts what the instances of one member use. An instance starts at 0 whenever it appears in the member's metrics. */
export class UsageMeter {
  #meters: ReadonlyMap<string, InstanceMeter> = new Map();
  #cpuSeconds = 0;

  /** @param listed the configurations of the member's instances, as far as they are known */
  update(readings: ReadonlyMap<string, UsageReadings>, listed: readonly Instance[]) {
    const instances = new Map(listed.map((instance) => [`${instance.project}/${instance.name}`, instance]));
    const meters = new Map<string, InstanceMeter>();
    const instanceUsage: UsageFacts[] = [];
    for (const [id, instanceReadings] of readings) {
      const meter = this.#meters.get(id) ?? new InstanceMeter();
      meters.set(id, meter);
      instanceUsage.push(meter.update(instanceReadings, instances.get(id)));
      this.#cpuSeconds += meter.latestCpuSeconds;
    }
    this.#meters = meters;
    const isCpuKnown = readings.size === 0 || instanceUsage.some(({ cpuSeconds }) => cpuSeconds !== undefined);
    return { instanceUsage, instancesCpuSeconds: isCpuKnown ? this.#cpuSeconds : undefined };
  }
}
