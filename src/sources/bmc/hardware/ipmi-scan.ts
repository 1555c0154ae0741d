import type { Inventory } from '../../../protocols/ipmi/inventory.ts';
import type { Sensor } from '../../../protocols/ipmi/sdr-sensor.ts';
import type { SensorValue, Thresholds } from '../../../protocols/ipmi/sensor-value.ts';
import {
  assertedStatesOf,
  type Component,
  type ComponentHealth,
  type HealthState,
  omitImplausibleAbsence,
  type PowerSupply,
  type SensorReport,
  type SensorScan,
} from './hardware.ts';
import { type IpmiParts, listParts } from './ipmi-parts.ts';
import { type Mutable, toSensorReport } from './ipmi-sensor.ts';
import { withSupplyState } from './ipmi-supplies.ts';
import type { Part } from './part-identifier.ts';
import { findSupplyOf } from './supply-sensors.ts';

const componentHealths: Readonly<Record<HealthState, ComponentHealth>> = {
  ok: 'ok',
  noncritical: 'warning',
  critical: 'critical',
  nonrecoverable: 'critical',
  absent: 'absent',
};

interface ScannedParts<T> {
  readonly parts: T[];
  /** The current and former names of the parts with a sensor that has not answered. */
  readonly unread: readonly string[];
}

const namesOf = (part: Part): readonly string[] => [
  ...new Set([part, part.formerly ?? part, ...(part.aliases ?? [])].map(({ name }) => name)),
];

/** These states are about the RAID array (IPMI 2.0 table 42-3), so its healthy drives can have them too. */
const arrayStates: readonly string[] = ['in_critical_array', 'in_failed_array'];

function isOnlyInBadArray(report: SensorReport): boolean {
  const states = assertedStatesOf(report).filter((state) => state !== 'drive_presence');
  return states.length > 0 && states.every((state) => arrayStates.includes(state));
}

/**
 * Readings of all sensors from one scan. `SensorReport`s are created on demand, because they are many small objects
 * that the resolved promise of the scan would otherwise keep in memory.
 */
export class IpmiScan {
  readonly #inventory: Pick<Inventory, 'sensors' | 'skipped'>;
  readonly #parts: IpmiParts;
  readonly #values: ReadonlyMap<Sensor, SensorValue>;
  readonly #thresholds: ReadonlyMap<Sensor, Thresholds>;

  /** @param values lacks the sensors that did not answer */
  constructor(
    inventory: Pick<Inventory, 'sensors' | 'skipped'>,
    values: ReadonlyMap<Sensor, SensorValue>,
    thresholds: ReadonlyMap<Sensor, Thresholds>,
  ) {
    this.#inventory = inventory;
    this.#parts = listParts(inventory.sensors);
    this.#values = values;
    this.#thresholds = thresholds;
  }

  sensors(): SensorScan {
    const { parts: supplies, unread: unreadSupplies } = this.supplies();
    const hasAllSupplies = unreadSupplies.length === 0 && this.#inventory.skipped.undecodable === 0;
    const sensors: SensorReport[] = [];
    const unread: string[] = [];
    for (const [index, sensor] of this.#inventory.sensors.entries()) {
      const report = this.#reportOf(sensor);
      if (!report) {
        unread.push(sensor.name);
        continue;
      }
      Object.assign(report, this.#parts.identities[index]);
      report.component = this.#parts.components.get(sensor);
      report.supply = findSupplyOf(report, supplies, hasAllSupplies);
      sensors.push(report);
    }
    const skipped = { ...this.#inventory.skipped, failed: unread.length };
    return unread.length > 0 ? { sensors, skipped, unread } : { sensors, skipped };
  }

  supplies(): ScannedParts<PowerSupply> {
    const supplies: PowerSupply[] = [];
    const unread: string[] = [];
    for (const { sensors, supply } of this.#parts.supplies) {
      const reports = sensors.map((sensor) => this.#reportOf(sensor)).filter((report) => report !== undefined);
      if (reports.length < sensors.length) unread.push(...namesOf(supply));
      const withState = withSupplyState(supply, reports);
      if (withState) supplies.push(withState);
    }
    return { parts: omitImplausibleAbsence(supplies), unread };
  }

  components(): ScannedParts<Component> {
    const components: Component[] = [];
    const unread: string[] = [];
    const scanned = [...this.#parts.components].map(([sensor, component]) => ({
      component,
      report: this.#reportOf(sensor),
    }));
    const hasFailedDrive = scanned.some(({ report }) => report && assertedStatesOf(report).includes('drive_fault'));
    for (const { component, report } of scanned) {
      const health = report && hasFailedDrive && isOnlyInBadArray(report) ? 'ok' : report?.health;
      if (!report) unread.push(...namesOf(component));
      else if (health) components.push({ ...component, health: componentHealths[health] });
    }
    return { parts: components, unread };
  }

  #reportOf(sensor: Sensor): Mutable<SensorReport> | undefined {
    const value = this.#values.get(sensor);
    return value && toSensorReport(sensor, value, this.#thresholds.get(sensor) ?? {});
  }
}
