import { loadHttpOptions } from '../../config/http-access.ts';
import type { Clock } from '../../engine/clock.ts';
import { yieldIfNeeded } from '../../engine/event-loop.ts';
import type { Memory } from '../../engine/memory.ts';
import { listOsdSockets, sendAdminCommand } from '../../protocols/ceph/admin-socket/connection.ts';
import {
  type Cluster,
  countCollections,
  countCommits,
  decodeCluster,
  isAwaitingOsdReports,
  isDecodedFamily,
} from '../../protocols/ceph/manager/cluster.ts';
import { decodeDaemons } from '../../protocols/ceph/manager/daemons.ts';
import { HttpTextClient } from '../../protocols/ceph/manager/http-text.ts';
import { type ManagerAnswer, Managers } from '../../protocols/ceph/manager/managers.ts';
import { mergeSamples, parseSamples, type Samples } from '../../protocols/ceph/manager/samples.ts';
import { MonitorProbe, type ProbedMonitor } from '../../protocols/ceph/monitor/probe.ts';
import { Memo } from '../../protocols/memo.ts';
import { withTimeout } from '../../protocols/with-timeout.ts';
import { type CephSettings, loadMonitors } from './config.ts';
import { type CycleData, type Freshness, FreshnessTracker } from './freshness-tracker.ts';
import { type ClusterMetrics, combineMetrics, type ManagerMetrics } from './monitor-data/combine.ts';
import { DeviceReader } from './monitor-data/devices.ts';
import { type MonitorData, MonitorReader, openMonitorClient } from './monitor-data/reader.ts';
import { findRemovedMonitors, joinMonitors } from './monitor-join.ts';
import { awaitNextCollection, type Counters } from './next-collection.ts';
import { readPerfCounters } from './perf-counters.ts';

/** Everything that one cycle has read from the managers, monitors and ceph-exporters. */
export interface Reading {
  readonly managers: readonly ManagerAnswer[];
  readonly monitors: readonly ProbedMonitor[];
  /** Configured monitors that do not answer, and that the cluster does not list. */
  readonly removedMonitors: readonly ProbedMonitor[];
  /** Error of each exporter that was queried, or undefined if it answered. */
  readonly exporters: Awaited<ReturnType<typeof readPerfCounters>>['exporters'];
  readonly freshness: Freshness;
  /** Responses of a monitor in this cycle, even without a quorum; undefined unless `monitor_keyring` is set. */
  readonly receivedMonitorData: MonitorData | undefined;
  /** The same responses, but only if the monitor has a quorum. */
  readonly monitorData: MonitorData | undefined;
  /** Number of values on which the active manager and the monitors disagree, by subject, such as `osd_up`. */
  readonly differences: ReadonlyMap<string, number>;
  /** Undefined if no monitor with a quorum was read and the managers' metrics are missing or too old. */
  readonly metrics: ClusterMetrics | undefined;
  /** Latest decoded metrics, regardless of their age. Used to look up names, which do not change. */
  readonly lastCluster: Cluster | undefined;
}

/** The metrics text that a manager serves at /metrics, with its parsed samples. */
interface ManagerPage {
  readonly manager: string;
  readonly body: Buffer;
  readonly samples: Samples;
}

/** Fraction of the cycle's timeout for HTTP requests, so that a hanging manager does not delay the whole cycle. */
const HTTP_TIMEOUT_FRACTION = 2 / 3;

/** Reads a cluster through all of its managers and monitors. Only keeps the latest metrics. */
export class CephClient {
  /** Fetches the metrics of managers and exporters. */
  readonly http: HttpTextClient;
  readonly devices: DeviceReader;
  readonly #settings: CephSettings;
  readonly #clock: Clock;
  readonly #freshness: FreshnessTracker;
  readonly #managers: Managers;
  readonly #monitors: MonitorProbe;
  /** Undefined unless `monitor_keyring` is set. */
  readonly #monitorReader: MonitorReader | undefined;
  /** True in the first cycle and after outdated or contradictory data. Standby managers are then queried again. */
  #shouldQueryStandbys = true;
  /** The collectors of a cycle have the same signal and share one reading. */
  readonly #readings = new Memo();
  readonly #closed = new AbortController();
  #managerMetrics: ManagerMetrics | undefined;
  #lastCluster: Cluster | undefined;
  /** Last time at which the monitors reported an available manager. */
  #managerAvailableAtMs = Number.NEGATIVE_INFINITY;

  constructor(settings: CephSettings, clock: Clock, memory?: Memory) {
    const monitors = loadMonitors(settings);
    this.http = new HttpTextClient(loadHttpOptions(settings));
    this.#settings = settings;
    this.#clock = clock;
    this.#freshness = new FreshnessTracker(settings.frozen_after, memory);
    this.#managers = new Managers(settings.managers, this.http.fetch);
    this.#monitors = new MonitorProbe(monitors);
    const monitorClient = openMonitorClient(settings, monitors, clock);
    this.#monitorReader = monitorClient && new MonitorReader(monitorClient, settings.timeout, clock.monotonic);
    this.devices = new DeviceReader(openMonitorClient(settings, monitors, clock), settings.monitor_user, clock);
  }

  /**
   * Calls with the same signal share one reading. They resolve one after the other, so that other work can run between
   * the collectors of a large cluster. Unreachable daemons are part of the result, so the promise only rejects after
   * an unexpected error.
   */
  async read(signal: AbortSignal): Promise<Reading> {
    const reading = this.#readings.perCycle(signal, 'reading', () => this.#read(signal));
    await reading;
    await yieldIfNeeded();
    return reading;
  }

  /**
   * Sends a command to the admin socket of each local OSD and returns the responses by OSD number. Omits OSDs that do
   * not answer.
   */
  async queryOsds(command: string, signal: AbortSignal): Promise<ReadonlyMap<string, unknown>> {
    const { admin_sockets: directory } = this.#settings;
    const sockets = directory === undefined ? [] : await listOsdSockets(directory);
    const answers = await Promise.all(
      [...sockets].map(async ([osd, path]) => {
        const answer = await sendAdminCommand(path, command, signal).catch(() => undefined);
        return answer === undefined ? [] : [[osd, answer] as const];
      }),
    );
    return new Map(answers.flat());
  }

  /** Waits until the managers' cache has expired. @throws SourceError `timeout` after `frozen_after` */
  awaitNextCollection(): Promise<void> {
    return awaitNextCollection({
      readCounters: () => this.#readCounters(),
      now: () => performance.now(),
      limitMs: this.#settings.frozen_after,
      signal: this.#closed.signal,
    });
  }

  async #readCounters(): Promise<Counters> {
    const signal = withTimeout(this.#closed.signal, this.#settings.timeout);
    const pages = await parsePages(await this.#managers.read(signal, this.#clock.monotonic(), false));
    return new Map(pages.map(({ manager, samples }) => [manager, countCollections(samples)]));
  }

  async close(): Promise<void> {
    this.#closed.abort();
    await Promise.all([this.http.close(), this.#monitorReader?.close(), this.devices.close()]);
  }

  async #read(signal: AbortSignal): Promise<Reading> {
    const httpSignal = withTimeout(signal, Math.floor(this.#settings.timeout * HTTP_TIMEOUT_FRACTION));
    const [managers, probedMonitors, receivedMonitorData] = await Promise.all([
      this.#managers.read(httpSignal, this.#clock.monotonic(), this.#shouldQueryStandbys),
      this.#monitors.run(signal),
      this.#monitorReader?.read(signal),
    ]);
    const pages = await parsePages(managers);
    const perfCounters = await readPerfCounters(pages, {
      exporters: this.#settings.exporters,
      fetch: (url) => this.http.fetch(url, httpSignal),
      queryOsds: (command) => this.queryOsds(command, httpSignal),
    });
    const monitorAddresses = listMonitorAddresses(receivedMonitorData, this.#managerMetrics, pages);
    const removedMonitors = findRemovedMonitors(probedMonitors, monitorAddresses);
    const monitors = probedMonitors.filter((monitor) => !removedMonitors.includes(monitor));
    const freshness = this.#freshness.evaluate({
      nowMs: this.#clock.monotonic(),
      ...toCycleData(managers, monitors, pages, receivedMonitorData),
      exporters: perfCounters.commits,
      monitorCount: monitorAddresses.length,
    });
    this.#shouldQueryStandbys = freshness.reasons.size + freshness.conflicts.size > 0;
    const selectedPage = pages.find(({ manager }) => manager === freshness.selected);
    if (selectedPage) {
      const samples = mergeSamples([selectedPage.samples, ...perfCounters.samples]);
      const bodies = [selectedPage.body, ...perfCounters.bodies];
      this.#managerMetrics = { bodies, samples, cluster: decodeCluster(samples) };
    }
    const monitorData = freshness.areMonitorsTrusted ? receivedMonitorData : undefined;
    const combined = await this.#combineMetrics(freshness, monitorData);
    this.#lastCluster = combined.metrics?.cluster ?? this.#lastCluster;
    return {
      monitors,
      removedMonitors,
      freshness,
      receivedMonitorData,
      monitorData,
      lastCluster: this.#lastCluster,
      ...combined,
      exporters: perfCounters.exporters,
      managers: managers.map((answer) => markKnownStandby(answer, freshness)),
    };
  }

  async #combineMetrics({ freshAtMs, reasons }: Freshness, monitorData: MonitorData | undefined) {
    const nowMs = this.#clock.monotonic();
    const isCurrent = (atMs = Number.NEGATIVE_INFINITY) => nowMs - atMs < this.#settings.stale_after;
    const managerMetrics = isCurrent(freshAtMs) ? this.#managerMetrics : undefined;
    if (monitorData?.answers.managers?.isAvailable) this.#managerAvailableAtMs = nowMs;
    const hasCurrentUsage = isCurrent(this.#managerAvailableAtMs);
    return combineMetrics(managerMetrics, monitorData, { isFresh: reasons.size === 0, hasCurrentUsage });
  }
}

async function parsePages(managers: readonly ManagerAnswer[]): Promise<readonly ManagerPage[]> {
  const pages = await Promise.all(
    managers
      .filter((answer) => answer.state === 'active')
      .map(async ({ body, manager }) => ({ manager, body, samples: await parseSamples(body, isDecodedFamily) })),
  );
  return pages.filter(({ samples }) => !isAwaitingOsdReports(samples));
}

function toCycleData(
  managers: readonly ManagerAnswer[],
  monitors: readonly ProbedMonitor[],
  pages: readonly ManagerPage[],
  monitorData: MonitorData | undefined,
): Pick<CycleData, 'banners' | 'monitor' | 'pages' | 'ports'> {
  const { managers: managerState, quorum } = monitorData?.answers ?? {};
  return {
    pages: pages.map(({ manager, samples }) => {
      const { mgrs, mons } = decodeDaemons(samples);
      return {
        manager,
        activeManager: mgrs.find(({ active }) => active)?.id,
        standbys: mgrs.filter(({ active }) => active === false).length,
        quorum: joinMonitors(monitors, mons).flatMap(({ daemon, probed }) =>
          daemon?.inQuorum && probed ? [probed.monitor.label] : [],
        ),
        collections: countCollections(samples),
        commits: countCommits(samples),
      };
    }),
    ports: managers.flatMap(({ manager, state }) =>
      state === 'active' ? [] : [{ manager, respondsAsStandby: state === 'standby' }],
    ),
    banners: monitors.map(({ monitor, reachable }) => ({
      monitor: monitor.label,
      reachable: reachable.includes(true),
    })),
    monitor: quorum && {
      quorum: quorum.members,
      monitorCount: quorum.mons.length,
      activeManager: managerState?.active,
    },
  };
}

/** Addresses of all monitors. Prefers a monitor's list, then that of the last selected manager, then the longest. */
function listMonitorAddresses(
  monitorData: MonitorData | undefined,
  lastMetrics: ManagerMetrics | undefined,
  pages: readonly ManagerPage[],
): readonly (string | undefined)[] {
  const monLists = pages.map(({ samples }) => decodeDaemons(samples).mons).toSorted((a, b) => b.length - a.length);
  const mons = monitorData?.answers.quorum?.mons ?? lastMetrics?.cluster.daemons.mons ?? monLists[0] ?? [];
  return mons.map(({ address }) => address);
}

/** A standby does not always listen on its port. It still counts as a standby if the active manager reports it. */
const markKnownStandby = (answer: ManagerAnswer, { silentStandbys }: Freshness): ManagerAnswer =>
  answer.state === 'unavailable' && silentStandbys.includes(answer.manager)
    ? { manager: answer.manager, state: 'standby', code: answer.code }
    : answer;
