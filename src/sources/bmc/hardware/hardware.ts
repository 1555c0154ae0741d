import type { DriveReport } from '../../../protocols/drive.ts';
import type { SelGroup } from '../../../protocols/ipmi/sel-contents.ts';
import type { LogSeverity } from '../../../protocols/redfish/event-log.ts';
import type { ServerCertificate } from '../../../protocols/tls/server-certificate.ts';
import type { Part, SharedKeys } from './part-identifier.ts';
import type { DatedEntry } from './recent-log.ts';

/**
 * Reads the hardware state of a server in a protocol-independent format. A missing property is unknown, because the BMC
 * does not support it. Unreadable items are passed to `reportItemError`; without that
 * callback, the method throws. `reportUnread` names items that may be missing from a list without reporting an error,
 * because some boards have a sensor that never answers.
 */
export interface Bmc {
  readonly protocol: 'ipmi' | 'redfish';
  identity(signal: AbortSignal): Promise<Identity>;
  sensors(signal: AbortSignal, reportItemError?: ReportItemError): Promise<SensorScan>;
  chassis(signal: AbortSignal, reportItemError?: ReportItemError): Promise<Chassis>;
  powerSupplies(
    signal: AbortSignal,
    reportItemError?: ReportItemError,
    reportUnread?: ReportUnread,
  ): Promise<readonly PowerSupply[]>;
  power(signal: AbortSignal, reportItemError?: ReportItemError): Promise<ServerPower>;
  eventLog(signal: AbortSignal, reportItemError?: ReportItemError): Promise<EventLog | undefined>;
  components(
    signal: AbortSignal,
    reportItemError?: ReportItemError,
    reportUnread?: ReportUnread,
  ): Promise<readonly Component[]>;
  /** Clock of the BMC minus local clock in whole seconds; undefined if the BMC's clock was never set. */
  clockOffsetSeconds(signal: AbortSignal): Promise<number | undefined>;
  traffic(): Traffic;
  /** The last certificate that the BMC presented. Only for BMCs that use TLS. */
  certificate?(): BmcCertificate | undefined;
  /** Ends the pause after rejected logins. */
  retryLogin(): void;
  close(): Promise<void>;
}

export interface BmcCertificate extends ServerCertificate {
  /** Whether the certificate is pinned, so that its expiry has no effect. */
  readonly isPinned: boolean;
}

/** Power of the whole server. Minimum and maximum refer to the sampling period of the BMC. */
export interface ServerPower {
  readonly watts?: number;
  readonly minimumWatts?: number;
  readonly maximumWatts?: number;
  /** Power limit if one is set. */
  readonly limitWatts?: number;
  readonly energyJoules?: number;
}

/** Omits values of 0, which boards without a power sensor report. A server with a reachable BMC always uses power. */
export const omitZeroWatts = (power: { readonly [K in keyof ServerPower]: number | undefined }): ServerPower =>
  Object.fromEntries(Object.entries(power).filter(([, value]) => value));

export const omitUndefined = <T extends object>(values: { [K in keyof T]: T[K] | undefined }): Partial<T> =>
  Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as Partial<T>;

export type ReportItemError = (item: string, error: unknown) => void;

export const throwItemError: ReportItemError = (_, error) => {
  throw error;
};

export type Identity = Readonly<Partial<Record<'manufacturer' | 'product' | 'board' | 'firmware', string | undefined>>>;

export const healthStates = ['ok', 'noncritical', 'critical', 'nonrecoverable', 'absent'] as const;
export type HealthState = (typeof healthStates)[number];

export const isFaultyHealth = (health: HealthState | undefined): health is Exclude<HealthState, 'ok' | 'absent'> =>
  health !== undefined && health !== 'ok' && health !== 'absent';

export type ThresholdLabel = `${'lower' | 'upper'}_${'noncritical' | 'critical' | 'nonrecoverable'}`;

/** Units: °C, rpm, ratio of the maximum speed, volts, amperes, watts. */
export type Quantity = 'temperature' | 'fan_rpm' | 'fan_ratio' | 'voltage' | 'current' | 'power' | 'other';

export interface SensorReport {
  readonly name: string;
  /** Number of the sensor in the BMC. Unlike the id of the SDR record, it does not change with firmware updates. */
  readonly number: string;
  readonly shared?: SharedKeys | undefined;
  /** Set if the BMC assigns the sensor to a power supply. Compare it with `PowerSupply.entity`. */
  readonly supplyEntity?: string | undefined;
  /** Set if the sensor measures a power supply, or may do so. */
  readonly supply?: SupplyOfSensor | undefined;
  /** The component whose health is the state of this sensor. */
  readonly component?: Pick<Component, 'kind' | 'id'> | undefined;
  /** Sensor type, named as in the IPMI specification: `temperature`, `fan`, `power_supply`. */
  readonly kind: string;
  readonly quantity?: Quantity;
  /** Whether it measures the inlet air. */
  readonly isInlet?: boolean;
  /** Only used for quantity `other`. */
  readonly unit?: string;
  readonly value?: number;
  readonly health?: HealthState;
  readonly thresholds: Readonly<Partial<Record<ThresholdLabel, number>>>;
  /** All supported states of a discrete sensor, and whether they are asserted. */
  readonly states: readonly { readonly name: string; readonly isAsserted: boolean }[];
}

export const assertedStatesOf = ({ states }: SensorReport): string[] =>
  states.filter(({ isAsserted }) => isAsserted).map(({ name }) => name);

export interface SupplyOfSensor {
  /** The ids of all supplies that it may be. */
  readonly ids: readonly string[];
  /** Whether the BMC names exactly one supply. */
  readonly isCertain: boolean;
  /** Whether that supply delivers no power. If it is not certain: whether any of them is down, and the reading fits. */
  readonly isDown: boolean;
}

/** With `others`, the list was not read to its end. */
export type ReportUnread = (names: readonly string[] | 'others') => void;

export interface SensorScan {
  readonly sensors: readonly SensorReport[];
  /** Number of sensors that are not in `sensors`, by reason. */
  readonly skipped: Readonly<Record<string, number>>;
  /** Names of the sensors that have not answered. */
  readonly unread?: readonly string[];
}

export interface Chassis {
  readonly isPowerOn?: boolean;
  readonly isIntruded?: boolean;
  readonly faults: Readonly<Partial<Record<ChassisFault, boolean>>>;
}

type ChassisFault = 'power_overload' | 'power_interlock' | 'power' | 'power_control' | 'drive' | 'cooling';

export interface PowerSupply extends Part {
  /** How the BMC's sensors refer to it: an IPMI entity such as `10.1`, or a Redfish path. */
  readonly entity?: string | undefined;
  readonly isPresent?: boolean;
  /** Whether it delivers no power although no fault is reported, for example because it was disabled. */
  readonly isOff?: boolean;
  readonly hasFailed?: boolean;
  readonly isFailurePredicted?: boolean;
  readonly isInputLost?: boolean;
  readonly isInputOutOfRange?: boolean;
  readonly hasConfigurationError?: boolean;
  readonly inputWatts?: number;
  readonly outputWatts?: number;
  readonly capacityWatts?: number;
  readonly inputVolts?: number;
  /** The number of supplies that the BMC says its chassis needs. */
  readonly neededCount?: number;
}

/** A predicted failure doesn't count, and neither does an unknown state. */
export const isSupplyDown = (supply: PowerSupply): boolean =>
  supply.isPresent === false ||
  Boolean(
    supply.isOff || supply.hasFailed || supply.isInputLost || supply.isInputOutOfRange || supply.hasConfigurationError,
  );

/**
 * Omits the presence if the BMC reports all supplies as absent, as some BMCs do while the server is off. Such a
 * report cannot be true, because a reachable BMC gets power from one of the supplies.
 */
export const omitImplausibleAbsence = (supplies: PowerSupply[]): PowerSupply[] =>
  supplies.some(({ isPresent }) => isPresent !== false) ? supplies : supplies.map(({ isPresent, ...supply }) => supply);

export interface EventLog {
  readonly entries: number;
  readonly freeBytes?: number;
  /** Whether new entries replace the oldest ones when the log is full. Missing until that has been observed. */
  readonly overwrites?: boolean;
  /** Oldest first. */
  readonly recent: readonly DatedEntry[];
  /** Set if `recent` may lack a fault from before the first read. */
  readonly isUncertain?: true;
  /** Events counted by kind, reset when the log is cleared. Missing until the end of the log has been reached once. */
  readonly counts?: ReadonlyMap<string, number>;
  /** Number of entries currently in an IPMI log, by kind and severity. Missing until all entries have been read. */
  readonly held?: readonly SelGroup[];
  /** Number of entries in each Redfish log, by severity. */
  readonly severities?: readonly LogSeverity[];
}

export type ComponentKind =
  | 'drive'
  | 'memory'
  | 'processor'
  | 'system'
  | 'chassis'
  | 'controller'
  | 'volume'
  | 'battery'
  | 'manager'
  | 'pcie_device'
  | 'network_adapter'
  | 'nic'
  | 'redundancy'
  | 'firmware';

export const componentHealthStates = ['ok', 'warning', 'critical', 'absent'] as const;
export type ComponentHealth = (typeof componentHealthStates)[number];

export interface Component extends Part {
  readonly kind: ComponentKind;
  /** Missing if the BMC does not report it. */
  readonly health?: ComponentHealth;
  /** Only for network ports. */
  readonly isLinkUp?: boolean;
  /** Only for firmware. */
  readonly version?: string;
  /** Only for drives: remaining share of the rated endurance. */
  readonly lifeLeftRatio?: number;
  /** Only for drives: model, serial number and slot. */
  readonly details?: Readonly<Partial<Record<'slot' | 'model' | 'serial' | 'media', string>>>;
  /** Only for drives: what the metrics of this source omit. */
  readonly drive?: Pick<DriveReport, 'sizeBytes' | 'wwn' | 'smart'>;
  /** For an unhealthy controller or volume: the ids, or the starts of the ids, of the parts that can explain it. */
  readonly partIds?: readonly string[];
}

/** Counters of the communication with one BMC. */
export interface Traffic {
  readonly requests: number;
  readonly retries: number;
  readonly sessions: number;
  /** Dropped datagrams by reason. */
  readonly dropped: Readonly<Record<string, number>>;
}

/** Matches the names that vendors use for inlet temperature sensors. */
export const isInletName = (name: string): boolean => /inlet|intake|ambient/i.test(name);
