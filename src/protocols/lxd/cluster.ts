import { type ErrorTtl, Memo } from '../memo.ts';
import { ConnectionGroup } from '../tls/connection-group.ts';
import { CacheAges, maxAge } from './ages.ts';
import { AnyServer } from './any-server.ts';
import {
  type ClusterMember,
  type Instance,
  type Operation,
  type Project,
  type ServerName,
  type StoragePool,
  serverTitles,
  type Warning,
} from './api.ts';
import { isChange, type LxdEvent, outdatedPaths } from './events/event.ts';
import { EventFeed } from './events/event-feed.ts';
import { Journal } from './events/journal.ts';
import { releaseWithFrozenResources } from './frozen-resources.ts';
import { HiddenNetworks } from './hidden-networks.ts';
import { isExpectedInMetrics } from './instance-activity.ts';
import { listInstances } from './instance-list.ts';
import { InstanceReader } from './instance-reader.ts';
import { isEvacuated, maintenanceOf, readUnlistedMaintenance } from './maintenance.ts';
import { ManagedNetworks } from './managed-networks.ts';
import type { LxdMember, MemberContext } from './member.ts';
import { type ClusterOptions, MemberSet } from './member-set.ts';
import { currentRights } from './rights.ts';
import { LxdServer } from './server.ts';
import { ScheduleHistory } from './snapshot-schedule.ts';
import { driverOf } from './storage-drivers.ts';
import { type Topology, TopologyReader } from './topology.ts';

/** A cluster with the connections to all its members. */
export class LxdCluster extends AnyServer implements MemberContext {
  readonly #options: ClusterOptions;
  readonly #members: MemberSet;
  readonly #topology: TopologyReader;
  #lastWarnings: readonly Warning[] = [];
  readonly #memo = new Memo();
  /** Configured type of server. */
  readonly server: ServerName;
  readonly journal = new Journal();
  readonly instances = new InstanceReader();
  readonly networks: ManagedNetworks = new ManagedNetworks(this, this.#memo);
  readonly hiddenNetworks: HiddenNetworks = new HiddenNetworks(this, this.#memo);
  readonly schedules = { instances: new ScheduleHistory(), volumes: new ScheduleHistory() };
  readonly events = new EventFeed({
    connect: (signal) => this.openEvents(signal),
    onEvent: (event) => this.#handleEvent(event),
    onConnected: (signal, isReconnect) => this.#catchUp(signal, isReconnect),
  });
  readonly ages = new CacheAges(this.events);

  constructor(options: ClusterOptions) {
    const server = options.server ?? 'lxd';
    // A source that only runs programs in instances doesn't know which of the two it talks to.
    const title = options.server ? serverTitles[server] : 'LXD or Incus';
    const serverOptions = { ...options, title, group: new ConnectionGroup() };
    super(options.endpoints.map((endpoint) => new LxdServer({ ...serverOptions, endpoint })));
    this.server = server;
    this.#options = options;
    this.#members = new MemberSet(this, serverOptions);
    this.#topology = new TopologyReader(this, {
      options,
      members: this.#members,
      memo: this.#memo,
      preferredEndpoint: () => this.preferredEndpoint,
    });
  }

  protected override get discoveredServers(): readonly LxdServer[] {
    return this.#members.servers;
  }

  /** The endpoints can include addresses on a private cluster network. */
  protected override get unreachedEndpoints(): readonly string[] {
    return this.members.filter(({ isForwarded }) => isForwarded).map(({ url }) => url);
  }

  get clusterMetricsMember(): string | undefined {
    return this.#topology.firstOnlineMember;
  }

  get canListInstances(): boolean {
    return this.#topology.isTrusted;
  }

  /** Client certificate in PEM. */
  get clientCertificate(): string | undefined {
    return this.#options.identity?.certificate;
  }

  get usesSocket(): boolean {
    return this.#options.endpoints.some((endpoint) => endpoint.startsWith('unix:'));
  }

  get isPinned(): boolean {
    return this.#options.pin !== undefined;
  }

  /** Name of the product as reported by the server, or as configured before the first response. */
  get title(): string {
    return this.#topology.info?.environment?.server === 'incus' ? serverTitles.incus : serverTitles[this.server];
  }

  /** Last known members. Empty before the first response, or without permission to list them. */
  get members(): readonly LxdMember[] {
    return [...this.#members.byName.values()];
  }

  memoryTotalBytes(member: string): number | undefined {
    return this.#members.byName.get(member)?.memoryTotalBytes;
  }

  /** Server information and members, read once per scrape. */
  topology(signal: AbortSignal): Promise<Topology> {
    return this.#memo.read('topology', this.ages.scrape, async () => {
      const topology = await this.#topology.read(signal);
      // The operations must not be older than the members: see `operations`.
      this.#memo.forget('operations');
      return topology;
    });
  }

  projects(signal: AbortSignal): Promise<readonly Project[]> {
    return this.getCached('/1.0/projects?recursion=1', signal);
  }

  /**
   * Sends a GET request to any member, and caches the response for `maxAgeMs` and errors for `errorTtl`. Throws if the
   * cluster does not answer in this scrape, even if the response is cached. The default age requires that events
   * report all changes of the response.
   */
  async getCached<T>(path: string, signal: AbortSignal, maxAgeMs?: number, errorTtl?: ErrorTtl): Promise<T> {
    await this.topology(signal);
    return this.#memo.read(path, maxAgeMs ?? this.ages.list, () => this.get<T>(path, signal), errorTtl);
  }

  isShared({ driver }: Pick<StoragePool, 'driver'>): boolean {
    const drivers = this.#topology.info?.environment?.storage_supported_drivers;
    return drivers?.find(({ Name }) => Name === driver)?.Remote ?? driverOf({ driver }).isShared ?? false;
  }

  get isClustered(): boolean {
    return this.#topology.isClustered;
  }

  get frozenRelease(): string | undefined {
    const { info } = this.#topology;
    return info && releaseWithFrozenResources(info);
  }

  hasWarning(type: string, member: string, project = ''): boolean {
    const openWarnings = this.#lastWarnings.filter(({ status }) => status !== 'resolved');
    return openWarnings.some((open) => open.type === type && open.location === member && open.project === project);
  }

  hasExtension(extension: string): boolean {
    return this.#topology.info?.api_extensions.includes(extension) ?? false;
  }

  async isRestrictedToProjects(signal: AbortSignal): Promise<boolean> {
    return (await currentRights(this, signal)).scope === 'projects';
  }

  async expectedInMetrics(member: string, signal: AbortSignal): Promise<readonly Instance[]> {
    const isExpected = (instance: Instance) =>
      isExpectedInMetrics(instance) && (instance.location === member || !this.isClustered);
    const { listed } = this.instances;
    if (listed.length > 0 && !listed.some(isExpected)) return [];
    // Reads the list again: the cached one is empty in the first cycle, and instances may have moved since the last
    // cycle.
    return (await this.#listInstancesBriefly(signal)).filter(isExpected);
  }

  async listedInstances(signal: AbortSignal): Promise<readonly Instance[]> {
    const { hasListed, listed } = this.instances;
    return hasListed ? listed : this.#memo.read('instances', maxAge.list, () => this.#listInstancesBriefly(signal));
  }

  async isHostNameOfInstance(member: string, device: string, signal: AbortSignal): Promise<boolean> {
    const instances = await this.listedInstances(signal);
    return instances.some(
      ({ expanded_devices: devices, location }) =>
        (location === member || !this.isClustered) &&
        Object.values(devices ?? {}).some(({ host_name: hostName }) => hostName === device),
    );
  }

  /**
   * Returns running operations. Reads the members first, because a member is online as soon as its restore starts. In
   * the reverse order, a restore that starts between the two requests would look complete.
   */
  async operations(signal: AbortSignal): Promise<readonly Operation[]> {
    const requestedAt = Date.now();
    const { members } = await this.topology(signal);
    return this.#memo.read('operations', this.ages.scrape, () => this.#readOperations(members, requestedAt, signal));
  }

  async warnings(signal: AbortSignal): Promise<readonly Warning[]> {
    await this.topology(signal);
    const request = this.getCached<readonly Warning[]>('/1.0/warnings?recursion=1', signal, this.ages.scrape);
    request.catch(() => this.ages.noteWarnings(undefined));
    const warnings = await request;
    this.#lastWarnings = Array.isArray(warnings) ? warnings : [];
    this.ages.noteWarnings(this.#lastWarnings);
    return warnings;
  }

  /** Makes the next cycles request the members, lists and hosts again. */
  expireCaches(): void {
    this.instances.invalidateList();
    for (const memo of [this.#memo, ...this.members.map((member) => member.memo)]) memo.forgetAll();
  }

  override async close(): Promise<void> {
    await Promise.allSettled([super.close(), this.events.close(), ...this.members.map((member) => member.close())]);
  }

  /** Errors are ignored, because the collector `instances` reports them. */
  #listInstancesBriefly(signal: AbortSignal): Promise<readonly Instance[]> {
    return listInstances(this, { signal, brief: true }).catch(() => []);
  }

  async #readOperations(
    members: readonly ClusterMember[],
    requestedAt: number,
    signal: AbortSignal,
  ): Promise<readonly Operation[]> {
    const query = { recursion: 1, 'all-projects': true };
    const byStatus = await this.get<Record<string, Operation[] | null>>('/1.0/operations', signal, query);
    const listed = byStatus['running'] ?? [];
    const running = [
      ...listed,
      ...(await readUnlistedMaintenance(this, this.journal.maintenanceOperationIds, listed, signal)),
    ];
    this.journal.observe({
      requestedAt,
      members: members.map(({ server_name: name, status }) => ({ name, evacuated: isEvacuated(status) })),
      maintenance: running.flatMap((operation) => maintenanceOf(operation) ?? []),
    });
    this.journal.stops.addRunning(running, requestedAt);
    return running;
  }

  async #catchUp(signal: AbortSignal, isReconnect: boolean): Promise<void> {
    this.ages.noteChange(0);
    if (isReconnect) {
      this.instances.invalidateList();
      this.#memo.forgetMatching(/^(topology|operations)$|^\/1\.0\/(networks|projects\?)/);
    }
    await this.operations(signal);
  }

  #handleEvent(event: LxdEvent): void {
    this.journal.add(event);
    this.instances.handleEvent(event);
    if (isChange(event)) this.ages.noteChange();
    const paths = event.kind === 'lifecycle' && outdatedPaths(event);
    if (paths)
      for (const memo of [this.#memo, ...this.members.map((member) => member.memo)]) memo.forgetMatching(paths);
  }
}
