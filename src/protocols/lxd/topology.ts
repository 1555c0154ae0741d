import { codeOf, type SourceError } from '../../engine/errors.ts';
import type { Memo } from '../memo.ts';
import { faultOfValidity } from '../tls/identity.ts';
import type { CacheAges } from './ages.ts';
import { type AnyServer, MEMBERS_URL } from './any-server.ts';
import type { ServerInfo, ServerName } from './api.ts';
import type { InstanceReader } from './instance-reader.ts';
import { type ClusterOptions, decodeMembers, type MemberList, type MemberSet, standaloneMember } from './member-set.ts';
import { canReadConfig, checkServerType, explainInvalidClient, explainUntrusted } from './trust.ts';

const INFO_PATH = '/1.0';

/** Members of the cluster; a standalone server is its only member. */
export interface Topology extends MemberList {
  readonly clustered: boolean;
  readonly info: ServerInfo;
}

interface Cluster extends Pick<AnyServer, 'get' | 'getText'> {
  readonly server: ServerName;
  readonly ages: CacheAges;
  readonly instances: InstanceReader;
}

/** The parts of a cluster that only its own readers may use. */
interface Internals {
  readonly options: ClusterOptions;
  readonly members: MemberSet;
  readonly memo: Memo;
  readonly preferredEndpoint: () => string | undefined;
}

/** Reads the server information and the members of a cluster, and updates the clients of the members. */
export class TopologyReader {
  readonly #cluster: Cluster;
  readonly #internals: Internals;
  /** Undefined before the first response. */
  info: ServerInfo | undefined;
  firstOnlineMember: string | undefined;
  /** False if the client can at most read metrics. */
  isTrusted = true;

  constructor(cluster: Cluster, internals: Internals) {
    this.#cluster = cluster;
    this.#internals = internals;
  }

  get isClustered(): boolean {
    return this.info?.environment?.server_clustered ?? false;
  }

  async read(signal: AbortSignal): Promise<Topology> {
    const { ages, instances } = this.#cluster;
    const { members: clients, options, preferredEndpoint } = this.#internals;
    const info = await this.#readInfo(signal);
    const { environment } = info;
    checkServerType(environment, options.server);
    this.info = info;
    const { architectures, server_clustered: clustered, server_name: name } = environment;
    const list = clustered
      ? await this.#listMembers(signal)
      : { members: [standaloneMember(name, preferredEndpoint() ?? '', architectures?.[0])] };
    const { members } = list;
    this.firstOnlineMember = members.find(({ status }) => status === 'Online')?.server_name;
    const hasLostName = [...clients.byName.keys()].some((known) =>
      members.every((member) => member.server_name !== known),
    );
    await clients.update(members, clustered, preferredEndpoint());
    const hadAbsentMember = ages.hasAbsentMember;
    ages.noteTopology(members, canReadConfig(info, preferredEndpoint()));
    // LXD sends no events for the instances of an offline or renamed member, so the cached list may be outdated.
    if (hasLostName || hadAbsentMember || ages.hasAbsentMember) instances.invalidateList();
    return { clustered, info, ...list };
  }

  /** Caches `/1.0` longer for a cluster, because there the request for the members already checks reachability. */
  async #readInfo(signal: AbortSignal): Promise<ServerInfo> {
    const { ages } = this.#cluster;
    const { memo } = this.#internals;
    const maxAgeMs = this.isClustered ? ages.list : ages.scrape;
    const info = await memo.read(INFO_PATH, maxAgeMs, () => this.#cluster.get<ServerInfo>(INFO_PATH, signal));
    this.isTrusted = info.auth === 'trusted';
    if (this.isTrusted) return info;
    memo.forget(INFO_PATH);
    throw await this.#explainUntrusted(signal);
  }

  async #listMembers(signal: AbortSignal): Promise<MemberList> {
    try {
      return decodeMembers(await this.#cluster.get(MEMBERS_URL, signal));
    } catch (error) {
      this.#internals.memo.forget(INFO_PATH);
      // Only `/1.0` shows whether the certificate is no longer trusted. If so, `#readInfo` throws a clearer error.
      if (codeOf(error) === 'forbidden') await this.#readInfo(signal);
      throw error;
    }
  }

  /**
   * Tests whether the client can at least read metrics. Such a client cannot list the members, so the configured
   * endpoints, which match the server certificate, are used as members.
   */
  async #explainUntrusted(signal: AbortSignal): Promise<SourceError> {
    const { server } = this.#cluster;
    const { members: clients, options } = this.#internals;
    const { endpoints, identity, metrics } = options;
    if (!identity || faultOfValidity(identity.certificate)) return explainInvalidClient(options, server);
    const canReadMetrics = await this.#cluster.getText('/1.0/metrics', signal).then(
      () => true,
      () => false,
    );
    if (clients.byName.size === 0 && (canReadMetrics || metrics)) {
      const members = endpoints.map((url) => standaloneMember(new URL(url).hostname, url));
      await clients.update(members, false);
    }
    return explainUntrusted(identity, server, canReadMetrics);
  }
}
