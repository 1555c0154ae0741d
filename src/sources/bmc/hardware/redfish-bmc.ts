import type { Clock } from '../../../engine/clock.ts';
import { codeOf } from '../../../engine/errors.ts';
import { lookUp } from '../../../engine/look-up.ts';
import { clockOffsetSeconds } from '../../../protocols/clock-offset.ts';
import { objectIn } from '../../../protocols/json.ts';
import { RedfishConnection, type RedfishOptions } from '../../../protocols/redfish/connection.ts';
import { EventLogs } from '../../../protocols/redfish/event-log.ts';
import type { RedfishEntry } from '../../../protocols/redfish/log-entry.ts';
import { PacedConnection } from '../../../protocols/redfish/paced-connection.ts';
import { RedfishReader } from '../../../protocols/redfish/reader.ts';
import { pathOf, type Resource, textOf } from '../../../protocols/redfish/resource.ts';
import { type Area, type RedfishTree, walk } from '../../../protocols/redfish/walk.ts';
import type { ReportUnread } from './hardware.ts';
import {
  type Bmc,
  type BmcCertificate,
  type Chassis,
  type Component,
  type EventLog,
  type Identity,
  type PowerSupply,
  type ReportItemError,
  type SensorScan,
  type ServerPower,
  type Traffic,
  throwItemError,
} from './hardware.ts';
import { PartIdentifier } from './part-identifier.ts';
import { RecentLog } from './recent-log.ts';
import { ComponentWalk } from './redfish-component-walk.ts';
import { judgeRedfishEntry } from './redfish-events.ts';
import { toPowerSupplies, toServerPower } from './redfish-power.ts';
import { toSensorReports } from './redfish-sensors.ts';
import { findSupplyOf } from './supply-sensors.ts';

export interface RedfishBmcOptions extends RedfishOptions {
  /** Timeout of a cycle. */
  readonly cycleMs?: number;
  /** The shortest time between two cycles. */
  readonly minAgeMs?: number | undefined;
  /** Timeout of one request. Default: a quarter of `cycleMs`, but at least 2 s. */
  readonly requestTimeoutMs?: number;
}

/** Other states, such as iLO's `Unknown` and `Reset`, are ignored. */
const isOnByPowerState: Readonly<Record<string, boolean>> = {
  on: true,
  paused: true,
  poweringoff: true,
  off: false,
  poweringon: false,
};
const isIntrudedByState: Readonly<Record<string, boolean>> = {
  normal: false,
  hardwareintrusion: true,
  tamperingdetected: true,
};

const DEFAULT_CYCLE_MS = 25_000;
const MIN_REQUEST_TIMEOUT_MS = 2000;
/** Fraction of the cycle timeout after which no more components are requested. */
const COMPONENT_DEADLINE_RATIO = 0.8;
/** Fraction of the cycle timeout after which no more sensor, power or chassis resources are requested. */
const WALK_DEADLINE_RATIO = 0.6;

/** A BMC with Redfish. Concurrent callers share one walk (a pass over its resource tree). */
export class RedfishBmc implements Bmc {
  readonly protocol = 'redfish';
  readonly #connection: RedfishConnection;
  readonly #reader: RedfishReader;
  readonly #pacedConnection: PacedConnection;
  /** Reads the resources that are needed in every cycle, through `#pacedConnection`. */
  readonly #pacedReader: RedfishReader;
  readonly #componentWalk: ComponentWalk;
  readonly #identifier = new PartIdentifier();
  readonly #logs: EventLogs;
  readonly #unjudged: { readonly entry: RedfishEntry; readonly isNew: boolean }[] = [];
  readonly #recent: RecentLog;
  readonly #clock: Clock;
  readonly #cycleMs: number;
  #hasSeveralChassis = false;
  #identity: Identity = {};
  #currentWalk: Promise<WalkResult> | undefined;

  constructor(options: RedfishBmcOptions) {
    this.#clock = options.clock;
    this.#componentWalk = new ComponentWalk(options.minAgeMs);
    this.#cycleMs = options.cycleMs ?? DEFAULT_CYCLE_MS;
    this.#connection = new RedfishConnection(options);
    const requestTimeoutMs =
      options.requestTimeoutMs ?? Math.max(MIN_REQUEST_TIMEOUT_MS, Math.round(this.#cycleMs / 4));
    this.#reader = new RedfishReader(this.#connection, requestTimeoutMs);
    this.#pacedConnection = new PacedConnection(this.#connection, () => options.clock.monotonic());
    this.#pacedReader = new RedfishReader(this.#pacedConnection, requestTimeoutMs);
    this.#recent = new RecentLog(options.clock);
    this.#logs = new EventLogs(
      this.#reader,
      () => options.clock.monotonic(),
      (entry, isNew) => this.#unjudged.push({ entry, isNew }),
    );
  }

  async identity(signal: AbortSignal): Promise<Identity> {
    const { managers, systems } = (await this.#walk(signal)).tree;
    const [system = {}] = systems;
    const { firmware, manufacturer, product } = this.#identity;
    // Keeps the previous value if a resource is currently unreadable.
    this.#identity = {
      manufacturer: textOf(system, 'Manufacturer') ?? manufacturer,
      product: textOf(system, 'Model', 'SKU') ?? product,
      firmware: managers.flatMap((manager) => textOf(manager, 'FirmwareVersion') ?? [])[0] ?? firmware,
    };
    return this.#identity;
  }

  async sensors(signal: AbortSignal, reportItemError: ReportItemError = throwItemError): Promise<SensorScan> {
    // Voltages are part of the power resource.
    const tree = await this.#readTree(signal, ['chassis', 'sensors', 'power'], reportItemError);
    const { hasSeveralChassis, sensors: listed } = toSensorReports(tree.chassis, this.#hasSeveralChassis);
    this.#hasSeveralChassis = hasSeveralChassis;
    const supplies = this.#identifier.identifyParts(toPowerSupplies(tree));
    const identities = this.#identifier.identifySensors(
      listed.map(({ kind, name, number }) => ({ name, number, isFan: kind === 'fan', isDiscrete: false })),
    );
    const sensors = listed.map((sensor, index) => ({
      ...sensor,
      ...identities[index],
      supply: findSupplyOf(sensor, supplies, hasAllPowerData(tree)),
    }));
    return { sensors, skipped: {} };
  }

  async chassis(signal: AbortSignal, reportItemError: ReportItemError = throwItemError): Promise<Chassis> {
    const { chassis, systems } = await this.#readTree(signal, ['chassis', 'systems'], reportItemError);
    const isPowerOn = isPoweredOn(systems);
    const intrusions = chassis.flatMap(
      (tree) =>
        lookUp(isIntrudedByState, lowerCaseOf(objectIn(tree.chassis, 'PhysicalSecurity'), 'IntrusionSensor')) ?? [],
    );
    return {
      ...(isPowerOn === undefined ? {} : { isPowerOn }),
      ...(intrusions.length === 0 ? {} : { isIntruded: intrusions.includes(true) }),
      faults: {},
    };
  }

  async powerSupplies(signal: AbortSignal, reportItemError: ReportItemError = throwItemError): Promise<PowerSupply[]> {
    const tree = await this.#readTree(signal, ['chassis', 'power'], reportItemError);
    return this.#identifier.identifyParts(toPowerSupplies(tree));
  }

  async power(signal: AbortSignal, reportItemError: ReportItemError = throwItemError): Promise<ServerPower> {
    const tree = await this.#readTree(signal, ['chassis', 'power'], reportItemError);
    // Without all chassis, the total is unknown.
    return hasAllPowerData(tree) ? toServerPower(tree) : {};
  }

  async eventLog(
    signal: AbortSignal,
    reportItemError: ReportItemError = throwItemError,
  ): Promise<EventLog | undefined> {
    const { managers, systems } = await this.#readTree(signal, ['managers'], reportItemError);
    const log = await this.#logs.read([...managers, ...systems], signal, reportItemError);
    // The clock of a BMC can be wrong, so it only gives the age of the entries from before the first read.
    const nowMs = Date.parse(textOf(managers[0] ?? {}, 'DateTime') ?? '');
    for (const { entry, isNew } of this.#unjudged.splice(0))
      this.#recent.add(judgeRedfishEntry(entry), isNew ? 0 : nowMs - entry.createdMs);
    return log && { ...log, recent: this.#recent.list(), ...(this.#recent.isUncertain && { isUncertain: true }) };
  }

  async components(
    signal: AbortSignal,
    reportItemError: ReportItemError = throwItemError,
    reportUnread?: ReportUnread,
  ): Promise<Component[]> {
    const { startedAt, tree } = await this.#walk(signal);
    reportUnreadable(tree, ['systems'], reportItemError);
    const now = () => this.#clock.monotonic();
    // Leaves time for components even after a slow walk, so that they are read completely over several cycles.
    const deadline = Math.min(now() + this.#cycleMs / 3, startedAt + COMPONENT_DEADLINE_RATIO * this.#cycleMs);
    const onSkip = () => reportUnread?.('others');
    // An unread chassis hides its drives. The other collectors report its error.
    if (tree.unreadable.some(({ area, error }) => area === 'chassis' && codeOf(error) !== 'forbidden')) onSkip();
    for (const { path } of tree.unreadable) reportUnread?.([path]);
    const time = { now, deadline, onSkip };
    this.#componentWalk.notePower(isPoweredOn(tree.systems), now());
    return this.#identifier.identifyParts(
      await this.#componentWalk.read(tree, this.#reader, signal, reportItemError, time),
    );
  }

  /** Reads the Manager resource again, because the offset depends on the request time, which a walk does not record. */
  async clockOffsetSeconds(signal: AbortSignal): Promise<number | undefined> {
    const { managers } = (await this.#walk(signal)).tree;
    const [path] = managers.flatMap((manager) => pathOf(manager) ?? []);
    if (path === undefined) return undefined;
    const requestedAt = this.#clock.now();
    const manager = await this.#connection.get(path, signal);
    const reportedAt = Date.parse((manager && textOf(manager, 'DateTime')) ?? '');
    return clockOffsetSeconds(reportedAt, requestedAt, this.#clock.now());
  }

  traffic(): Traffic {
    const { requests, sessions } = this.#connection;
    return { requests, retries: 0, sessions, dropped: {} };
  }

  certificate(): BmcCertificate | undefined {
    const { certificate, isPinned } = this.#connection;
    return certificate && { ...certificate, isPinned };
  }

  retryLogin(): void {
    this.#connection.retryLogin();
  }

  close(): Promise<void> {
    return this.#connection.close();
  }

  /** Returns the tree, and reports the unreadable resources of these areas. */
  async #readTree(signal: AbortSignal, areas: readonly Area[], reportItemError: ReportItemError): Promise<RedfishTree> {
    const { tree } = await this.#walk(signal);
    reportUnreadable(tree, areas, reportItemError);
    return tree;
  }

  #walk(signal: AbortSignal): Promise<WalkResult> {
    const startedAt = this.#clock.monotonic();
    this.#currentWalk ??= this.#startWalk(startedAt, signal).finally(() => {
      this.#currentWalk = undefined;
    });
    return this.#currentWalk;
  }

  async #startWalk(startedAt: number, signal: AbortSignal): Promise<WalkResult> {
    this.#pacedConnection.startWalk(startedAt + WALK_DEADLINE_RATIO * this.#cycleMs);
    const tree = await walk(this.#pacedReader, signal);
    this.#pacedConnection.endWalk();
    this.#reader.updateExpansion(this.#pacedReader.usesExpand);
    return { startedAt, tree };
  }
}

interface WalkResult {
  readonly startedAt: number;
  readonly tree: RedfishTree;
}

const lowerCaseOf = (resource: Resource, key: string): string => textOf(resource, key)?.toLowerCase() ?? '';

const isPoweredOn = (systems: readonly Resource[]): boolean | undefined =>
  systems
    .map((system) => lookUp(isOnByPowerState, lowerCaseOf(system, 'PowerState')))
    .find((state) => state !== undefined);

const hasAllPowerData = ({ unreadable }: RedfishTree): boolean =>
  !unreadable.some(({ area }) => area === 'chassis' || area === 'power');

function reportUnreadable({ unreadable }: RedfishTree, areas: readonly Area[], reportItemError: ReportItemError): void {
  for (const { area, error, path } of unreadable) if (areas.includes(area)) reportItemError(path, error);
}
