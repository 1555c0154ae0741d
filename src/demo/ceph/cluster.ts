import { type DemoOsd, members, osds, voters } from '../rack.ts';
import type { RackState } from '../state.ts';
import { type OsdLoad, osdLoadsOf } from './osd-load.ts';

/** Version string that all Ceph daemons report. */
export const VERSION = 'ceph version 17.2.7 (b12291d110049b2f35e32e0de30d70e9a4c060d2) quincy (stable)';

/** Ceph's defaults for mon_osd_nearfull_ratio and mon_osd_full_ratio. */
const NEARFULL_RATIO = 0.85;
const FULL_RATIO = 0.95;

const deviceClasses = ['hdd', 'ssd'] as const;

type Severity = 'HEALTH_WARN' | 'HEALTH_ERR';

/** https://docs.ceph.com/en/quincy/rados/operations/health-checks/ */
const checks: readonly (readonly [name: string, severity: Severity, isRaised: (cluster: CephCluster) => boolean])[] = [
  ['MON_DOWN', 'HEALTH_WARN', ({ monitorMembers }) => monitorMembers.length < voters.length],
  ['OSD_DOWN', 'HEALTH_WARN', ({ membersWithDownOsds }) => membersWithDownOsds.length > 0],
  ['OSD_HOST_DOWN', 'HEALTH_WARN', (cluster) => cluster.hasDeadHost],
  ['PG_DEGRADED', 'HEALTH_WARN', ({ membersWithDownOsds }) => membersWithDownOsds.length > 0],
  ['PG_AVAILABILITY', 'HEALTH_WARN', (cluster) => deviceClasses.some((name) => cluster.countDeadMembers(name) > 1)],
  ['OSDMAP_FLAGS', 'HEALTH_WARN', ({ flags }) => flags.size > 0],
  ['MDS_ALL_DOWN', 'HEALTH_ERR', ({ mdsMembers }) => mdsMembers.length === 0],
  ['FS_DEGRADED', 'HEALTH_WARN', ({ mdsMembers }) => mdsMembers.length === 0],
  ['FS_WITH_FAILED_MDS', 'HEALTH_WARN', ({ mdsMembers }) => mdsMembers.length === 0],
  ['MDS_INSUFFICIENT_STANDBY', 'HEALTH_WARN', ({ mdsMembers }) => mdsMembers.length < 2],
  ['OBJECT_UNFOUND', 'HEALTH_WARN', ({ state }) => state.faults.unfoundObjects.size > 0],
  ['OSD_SCRUB_ERRORS', 'HEALTH_ERR', ({ state }) => state.faults.inconsistentPgs.size > 0],
  ['PG_DAMAGED', 'HEALTH_ERR', ({ state: { faults } }) => faults.inconsistentPgs.size + faults.unfoundObjects.size > 0],
  ['SLOW_OPS', 'HEALTH_WARN', ({ state }) => state.faults.slowOps.size > 0],
  ['OSD_NEARFULL', 'HEALTH_WARN', (cluster) => cluster.osdsUsing(NEARFULL_RATIO, FULL_RATIO).length > 0],
  ['OSD_FULL', 'HEALTH_ERR', ({ fullOsds }) => fullOsds.length > 0],
  ['POOL_FULL', 'HEALTH_WARN', ({ fullOsds }) => fullOsds.length > 0],
];

/** Time until a standby replaces an unresponsive manager: mon_mgr_beacon_grace plus the startup of the standby. */
const FAILOVER_MS = 32_000;

/** The members in `voters` run a monitor, a manager and an MDS, each named after its member. All members have OSDs. */
export class CephCluster {
  readonly state: RackState;
  /** Health checks that have ever been raised. The initial entries simulate faults from before the demo started. */
  readonly #raisedChecks = new Set(['MON_DOWN', 'OSD_DOWN', 'OSD_HOST_DOWN', 'PG_DEGRADED', 'OSDMAP_FLAGS']);
  /** OSDs that have been down since the active manager took over. */
  #unreportedOsds = new Set<DemoOsd>();
  readonly #lastLoads = new Map<DemoOsd, OsdLoad>();
  #activeManager = voters[0]?.name as string;
  #activeMds = voters[1]?.name as string;

  constructor(state: RackState) {
    this.state = state;
  }

  /** The manager that serves metrics; undefined during a failover. */
  get activeManager(): string | undefined {
    if (this.state.isReachable(this.#activeManager)) return this.#activeManager;
    const failedAt = this.state.outagesOf(this.#activeManager).at(-1)?.from ?? 0;
    const [successor] = this.#reachableVoters;
    if (!successor || this.state.clock.now() - failedAt < FAILOVER_MS / this.state.speed) return undefined;
    this.#activeManager = successor;
    this.#unreportedOsds = new Set(osds.filter((osd) => !this.isOsdUp(osd)));
    return successor;
  }

  /** The member that runs the active MDS; undefined if no MDS is up. */
  get activeMds(): string | undefined {
    const { mdsMembers } = this;
    if (!mdsMembers.includes(this.#activeMds)) this.#activeMds = mdsMembers.at(-1) ?? this.#activeMds;
    return mdsMembers.length === 0 ? undefined : this.#activeMds;
  }

  /** Members whose MDS is up. */
  get mdsMembers(): readonly string[] {
    return this.#reachableVoters.filter((name) => !this.state.faults.downMds.has(name));
  }

  get hasQuorum(): boolean {
    return this.monitorMembers.length > voters.length / 2;
  }

  /** Members whose monitor is up. */
  get monitorMembers(): readonly string[] {
    return this.#reachableVoters.filter((name) => !this.state.faults.downMonitors.has(name));
  }

  isOsdUp(osd: DemoOsd): boolean {
    return this.state.isReachable(osd.member) && !this.state.faults.downOsds.has(osd.id);
  }

  /** The last report of each OSD. The manager keeps that of a dead OSD, and its successor has none. */
  collectReports(): ReadonlyMap<DemoOsd, OsdLoad> {
    const loads = osdLoadsOf(osds, this.state);
    for (const [index, osd] of osds.entries()) {
      const isUp = this.isOsdUp(osd);
      if (isUp) this.#unreportedOsds.delete(osd);
      if (isUp || !this.#lastLoads.has(osd)) this.#lastLoads.set(osd, loads[index] as OsdLoad);
    }
    return new Map([...this.#lastLoads].filter(([osd]) => this.hasReport(osd)));
  }

  hasReport(osd: DemoOsd): boolean {
    return this.isOsdUp(osd) || !this.#unreportedOsds.has(osd);
  }

  /** Running OSDs that a fault has filled to a ratio in this range. Ceph ignores the usage of a dead OSD. */
  osdsUsing(fromRatio: number, toRatio: number): readonly DemoOsd[] {
    return osds.filter((osd) => {
      const ratio = this.state.faults.osdUsedRatios.get(osd.id) ?? 0;
      return ratio >= fromRatio && ratio < toRatio && this.isOsdUp(osd);
    });
  }

  get fullOsds(): readonly DemoOsd[] {
    return this.osdsUsing(FULL_RATIO, Number.POSITIVE_INFINITY);
  }

  /** Number of members whose OSDs of the class are all down. */
  countDeadMembers(deviceClass: DemoOsd['deviceClass']): number {
    const running = osds.filter((osd) => osd.deviceClass === deviceClass && this.isOsdUp(osd));
    return members.length - new Set(running.map(({ member }) => member)).size;
  }

  get membersWithDownOsds(): readonly string[] {
    return [...new Set(osds.filter((osd) => !this.isOsdUp(osd)).map(({ member }) => member))];
  }

  /** Whether there is a member whose OSDs are all down. */
  get hasDeadHost(): boolean {
    return this.membersWithDownOsds.some((name) => osds.every((osd) => osd.member !== name || !this.isOsdUp(osd)));
  }

  /** Flags of the OSD map. Includes noout while a member is evacuated, as if an administrator had set it. */
  get flags(): ReadonlySet<string> {
    const isRebootPlanned = members.some(({ name }) => this.state.isEvacuated(name));
    const { osdFlags, pauseFlags } = this.state.faults;
    return new Set([...osdFlags, ...pauseFlags.keys(), ...(isRebootPlanned ? ['noout'] : [])]);
  }

  /** The health checks that a manager lists: active ones, and those that were raised in the past. */
  listChecks() {
    return checks.flatMap(([name, severity, isRaised]) => {
      const isActive = isRaised(this);
      if (isActive) this.#raisedChecks.add(name);
      return this.#raisedChecks.has(name) ? [{ name, severity, isActive }] : [];
    });
  }

  get #reachableVoters(): readonly string[] {
    return voters.map(({ name }) => name).filter((name) => this.state.isReachable(name));
  }
}
