import { codeOf } from '../../engine/errors.ts';
import { Memo } from '../memo.ts';
import { type CacheAges, maxAge } from './ages.ts';
import type { Instance, Resources, ServerName, StoragePool } from './api.ts';
import { OsDrives } from './drives.ts';
import { HostDevices } from './host-devices.ts';
import { InstanceActivity } from './instance-activity.ts';
import type { ManagedNetworks } from './managed-networks.ts';
import type { MemberRoute } from './member-route.ts';
import type { LxdApi, Query, ServerDescription } from './server.ts';

/** Properties of the cluster that a member needs. */
export interface MemberContext {
  readonly server: ServerName;
  /** The member whose cluster-wide metrics are exposed. All members return the same values for them. */
  readonly clusterMetricsMember: string | undefined;
  readonly isClustered: boolean;
  readonly ages: Pick<CacheAges, 'list' | 'resources'>;
  /** Name of the release if it never refreshes `/1.0/resources`. */
  readonly frozenRelease: string | undefined;
  hasExtension(extension: string): boolean;
  readonly instances: {
    /** The last list, which is empty before the first one. */
    readonly listed: readonly Instance[];
    /** A listed instance with its last known state. @param key `PROJECT/NAME` */
    find(key: string): Instance | undefined;
    compareAgents(agents: ReadonlyMap<string, boolean>): void;
  };
  readonly networks: Pick<ManagedNetworks, 'all'>;
  /** Whether the last list of warnings has such a one that is not resolved. */
  hasWarning(type: string, member: string, project?: string): boolean;
  /** Whether all members share the data of a pool, according to the server's list of drivers. */
  isShared(pool: Pick<StoragePool, 'driver'>): boolean;
  /** False for identities that can only read metrics. */
  readonly canListInstances: boolean;
  /** Whether the settings of the server restrict the identity to some projects. */
  isRestrictedToProjects(signal: AbortSignal): Promise<boolean>;
  /** The instances of the member that have run long enough to appear in its `/1.0/metrics`. */
  expectedInMetrics(member: string, signal: AbortSignal): Promise<readonly Instance[]>;
  /** The last list of the instances of all members, without their states. */
  listedInstances(signal: AbortSignal): Promise<readonly Instance[]>;
  /** Whether an instance on the member has an interface with this `host_name`. */
  isHostNameOfInstance(member: string, device: string, signal: AbortSignal): Promise<boolean>;
}

export interface MemberOptions {
  readonly name: string;
  readonly url: string;
  readonly cluster: MemberContext;
  readonly api: LxdApi;
  /** API for `/1.0/metrics` if it has another address or identity. */
  readonly metricsApi?: LxdApi | undefined;
  /** Value of LXD's `?target=`: the name of the member, if its requests go through a unix socket. */
  readonly target?: string | undefined;
  /** The routes of `api` and `metricsApi`, in this order. They are closed with this member. */
  readonly routes?: readonly MemberRoute[];
}

/** Numbers of lines of `/1.0/metrics` that were dropped, and of samples from which an unknown label was removed. */
export interface SampleFaults {
  readonly refused: number;
  readonly trimmed: number;
  /** What exceeded a limit, such as `interfaces of default/web`. */
  readonly leftOut: readonly string[];
}

/** Whether the connection to the server failed, rather than the request. */
export const isConnectionError = (error: unknown): boolean =>
  ['connect', 'closed', 'timeout', 'tls'].includes(codeOf(error));

/**
 * A member of the cluster. Requests go to the member's own address, so that other members cannot delay them. If that
 * address has never answered, another endpoint forwards them. Without credentials, they go to the unix socket of the
 * local daemon.
 */
export class LxdMember {
  readonly name: string;
  readonly url: string;
  readonly cluster: MemberContext;
  readonly routes: readonly MemberRoute[];
  /** Last known memory size of the host. Used to convert percentage limits to bytes. */
  memoryTotalBytes: number | undefined;
  sampleFaults: SampleFaults = { refused: 0, trimmed: 0, leftOut: [] };
  readonly #options: MemberOptions;
  /** Cached responses of this member. */
  readonly memo = new Memo();
  readonly devices = new HostDevices(this);
  readonly activity = new InstanceActivity();
  readonly osDrives = new OsDrives();

  constructor(options: MemberOptions) {
    this.name = options.name;
    this.url = options.url;
    this.cluster = options.cluster;
    this.routes = options.routes ?? [];
    this.#options = options;
  }

  /** Whether the member is read through another endpoint, because its own address has never answered. */
  get isForwarded(): boolean {
    return this.routes[0]?.state === 'forwarded';
  }

  hosts({ location }: Instance): boolean {
    return location === this.name || !this.cluster.isClustered;
  }

  get<T>(path: string, signal: AbortSignal, query: Query = {}): Promise<T> {
    return this.#options.api.get<T>(path, signal, { ...query, target: query['target'] ?? this.#options.target });
  }

  async getServerInfo(signal: AbortSignal, query: Query = {}): Promise<ServerDescription> {
    const { api, target } = this.#options;
    const description = await api.getServerInfo(signal, { ...query, target });
    // A forwarded response shows the clock of the forwarding daemon, not that of this member.
    return target === undefined ? description : { ...description, clockOffsetSeconds: undefined };
  }

  /** LXD's Prometheus metrics of the running instances of this member. */
  metrics(signal: AbortSignal, project?: string): Promise<Buffer> {
    const { api, metricsApi = api, target } = this.#options;
    return metricsApi.getText('/1.0/metrics', signal, { project, target });
  }

  /**
   * Throws if the member does not answer in this cycle. Collectors that only use cached responses must call it, with
   * the signal of the cycle.
   */
  checkReachable(cycle: AbortSignal): Promise<void> {
    return this.memo.perCycle(cycle, 'reachable', async () => {
      // `/` is the cheapest request. `/1.0` is the fallback, as daemons do not forward `/` and proxies may reject it.
      const hasAnswered = this.#options.target === undefined && !this.isForwarded && (await this.#ping(cycle));
      // The ping itself can have found the route through another daemon.
      if (hasAnswered && !this.isForwarded) return;
      await this.getCachedServerInfo(cycle, maxAge.scrape);
    });
  }

  /** Returns false if the server answers with an error. */
  async #ping(signal: AbortSignal): Promise<boolean> {
    try {
      await this.get('/', signal);
      return true;
    } catch (error) {
      if (isConnectionError(error)) throw error;
      return false;
    }
  }

  getCachedServerInfo(signal: AbortSignal, maxAgeMs: number = maxAge.list): Promise<ServerDescription> {
    return this.memo.read('description', maxAgeMs, () => this.getServerInfo(signal));
  }

  /** Costs LXD at least 0.1 s of CPU time. */
  resources(signal: AbortSignal, maxAgeMs = this.cluster.ages.resources): Promise<Resources> {
    return this.memo.read('resources', maxAgeMs, () => this.get<Resources>('/1.0/resources', signal));
  }

  forgetResources(): void {
    this.memo.forget('resources');
  }

  /** Lists objects with all their fields. Those of a standalone server include their status, which has no events. */
  list<T>(path: string, signal: AbortSignal): Promise<readonly T[]> {
    const maxAgeMs = this.cluster.isClustered ? this.cluster.ages.list : maxAge.list;
    return this.memo.read(path, maxAgeMs, () => this.get<readonly T[]>(path, signal, { recursion: 1 }));
  }

  async close(): Promise<void> {
    this.osDrives.reads.close();
    await Promise.allSettled(this.routes.map((route) => route.close()));
  }
}
