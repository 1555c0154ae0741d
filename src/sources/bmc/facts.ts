import { defineFacts } from '../../engine/insight.ts';
import type { CertificateFacts } from '../../protocols/tls/certificate-facts.ts';
import type { Component, HealthState, PowerSupply, SensorReport } from './hardware/hardware.ts';
import type { DatedEntry } from './hardware/recent-log.ts';

export { isSupplyDown } from './hardware/hardware.ts';
export type { Part } from './hardware/part-identifier.ts';
export type { DatedEntry, LogFault } from './hardware/recent-log.ts';
export { isPartOf, isUnhealthy } from './hardware/redfish-duplicates.ts';
export { namesSupply } from './hardware/supply-sensors.ts';

/** Facts of one BMC. Missing fields are unknown. */
export interface BmcFacts {
  readonly certificates: readonly CertificateFacts[];
  /** Name of the server in the cluster. */
  readonly member: string;
  /** Configured address. */
  readonly address: string;
  readonly reachable: boolean;
  readonly powerOn: boolean;
  /** Active faults of the whole chassis, such as `cooling` or `power_overload`. */
  readonly chassisFaults: readonly string[];
  /** Whether the chassis is or was open. */
  readonly isIntruded: boolean;
  /** Maximum power consumption that the BMC has recorded, or the current consumption if it records none. */
  readonly peakWatts: number;
  readonly powerSupplies: readonly PowerSupply[];
  /** Names of power supplies, sensors and components whose IPMI sensor has not answered. They may still exist. */
  readonly unreadSupplies: readonly string[];
  readonly unreadSensors: readonly string[];
  readonly unreadComponents: readonly string[];
  /** One entry for each sensor with a speed. A fan can have several. */
  readonly fans: readonly FanFacts[];
  /** Names of the discrete sensors of fans that report a failure. */
  readonly failedFans: readonly string[];
  /** Asserted states of redundancy sensors, named as in the IPMI specification, e.g. `fully_redundant`. */
  readonly redundancies: readonly { readonly sensor: string; readonly kind: string; readonly state: string }[];
  /** Asserted states of discrete sensors, named as in the IPMI specification, e.g. `uncorrectable_ecc`. */
  readonly sensorStates: readonly SensorStateFacts[];
  /** Whether the BMC has a discrete intrusion sensor, asserted or not. That sensor reports the same as `isIntruded`. */
  readonly hasIntrusionSensor: boolean;
  /** The entries of its event logs from the last day, oldest first. */
  readonly log: readonly DatedEntry[];
  /** `log` may lack faults of the last hour, because the BMC has not dated the entries of the first read. */
  readonly isLogUncertain: boolean;
  /** Whether the faults in `log` include those that a sensor shows too. Redfish does not distinguish them. */
  readonly logsSensorFaults: boolean;
  /** Rounded inlet temperature, or the system temperature if the board has no inlet sensor. */
  readonly airCelsius: number;
  /** Worst state of the temperatures, fans, voltages and other readings. */
  readonly worstSensorState: HealthState;
  /** Fans and other sensors with a reading that are beyond a limit, unless a dead supply fully explains that. */
  readonly faultySensors: readonly FaultySensor[];
  /** Fans and other sensors with a reading whose supply is down. */
  readonly unpoweredSensors: readonly Pick<SensorReport, 'name' | 'number'>[];
  /** Drives, memory, processors and other components with a health state. */
  readonly components: readonly Component[];
}

export interface FaultySensor
  extends Pick<SensorReport, 'name' | 'number' | 'quantity' | 'unit' | 'value' | 'thresholds' | 'shared' | 'supply'> {
  readonly health: Exclude<HealthState, 'ok' | 'absent'>;
}

interface SensorStateFacts extends Pick<SensorReport, 'shared' | 'supply' | 'component'> {
  readonly sensor: string;
  /** Number of the sensor in the BMC. */
  readonly number: string;
  readonly states: readonly string[];
  /** Type of the sensor: `fan`, `power_supply`, … */
  readonly kind?: string;
  /** Whether one of the states has a severity. Some names only have one on some types of sensor. */
  readonly isUnhealthy?: boolean;
  /** Whether the sensor supports the state `presence_detected` or `drive_presence`. */
  readonly reportsPresence: boolean;
}

interface FanFacts extends Pick<SensorReport, 'name' | 'number' | 'shared' | 'supply'> {
  /** Whether the BMC reports a speed for the fan. If `health` is missing, a speed of 0 counts as no speed. */
  readonly hasSpeed: boolean;
  /** Missing if the BMC does not report it. */
  readonly health?: HealthState;
}

export const bmcFacts = defineFacts<BmcFacts>('bmc');
