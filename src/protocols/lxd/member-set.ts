import { SourceError } from '../../engine/errors.ts';
import { createMemory, type Memory } from '../../engine/memory.ts';
import type { Identity } from '../tls/identity.ts';
import { AddressMemory } from './address-memory.ts';
import type { AnyServer } from './any-server.ts';
import type { ClusterMember, ServerName } from './api.ts';
import { Forwarder } from './forwarder.ts';
import { LxdMember, type MemberContext } from './member.ts';
import { MemberRoute, type RouteState } from './member-route.ts';
import type { LxdApi, LxdServer, ServerOptions } from './server.ts';

/** Options for the connections to a cluster. They apply to all members, which share one server certificate. */
export interface ClusterOptions extends Omit<ServerOptions, 'endpoint' | 'title'> {
  readonly endpoints: readonly string[];
  /** Required type of server; by default, both LXD and Incus are accepted. */
  readonly server?: ServerName | undefined;
  /** Client certificate and port for `/1.0/metrics`, if they differ from those of the API. */
  readonly metrics?: { readonly identity: Identity; readonly port?: number | undefined } | undefined;
  /** Stores which addresses of members have answered. */
  readonly memory?: Memory | undefined;
}

export interface MemberList {
  readonly members: readonly ClusterMember[];
  /** Set if some members could not be decoded. */
  readonly memberError?: SourceError;
}

/** Decodes `/1.0/cluster/members`. @throws SourceError protocol if it contains no valid member */
export function decodeMembers(response: unknown): MemberList {
  if (!Array.isArray(response)) throw new SourceError('protocol', '/1.0/cluster/members: the response is not a list');
  const members = (response as readonly ClusterMember[]).filter(isMember);
  if (members.length === response.length && members.length > 0) return { members };
  const invalidIndex = response.findIndex((member) => !isMember(member));
  const fault = invalidIndex < 0 ? 'the list is empty' : `[${invalidIndex}] has no server_name, url or status`;
  const memberError = new SourceError('protocol', `/1.0/cluster/members: ${fault}`);
  if (members.length === 0) throw memberError;
  return { members, memberError };
}

const isMember = (member: Partial<ClusterMember> | null): boolean =>
  typeof member?.server_name === 'string' && typeof member.url === 'string' && typeof member.status === 'string';

/** The only member of a standalone server. */
export const standaloneMember = (name: string, url: string, architecture = ''): ClusterMember => ({
  server_name: name,
  url,
  status: 'Online',
  architecture,
});

type Cluster = LxdApi & MemberContext & Pick<AnyServer, 'endpoints'>;

/** Clients of the members of a cluster. */
export class MemberSet {
  readonly #cluster: Cluster;
  readonly #options: ClusterOptions & Pick<ServerOptions, 'title'>;
  readonly #addresses: AddressMemory;
  readonly byName = new Map<string, LxdMember>();

  constructor(cluster: Cluster, options: ClusterOptions & Pick<ServerOptions, 'title'>) {
    this.#cluster = cluster;
    this.#options = options;
    this.#addresses = new AddressMemory(options.memory ?? createMemory(), options.endpoints);
  }

  /** The daemons at the members' own addresses, except those that are known to be out of reach. */
  get servers(): readonly LxdServer[] {
    const servers: LxdServer[] = [];
    for (const { isForwarded, routes } of this.byName.values())
      if (routes[0] && !isForwarded) servers.push(routes[0].server);
    return servers;
  }

  /**
   * Creates clients for new members, and closes those of members that have left or have a new address.
   * @param listedBy the endpoint that has returned the members
   */
  async update(members: readonly ClusterMember[], clustered: boolean, listedBy?: string): Promise<void> {
    const urls = new Map(members.map((member) => [member.server_name, member.url]));
    const removed = [...this.byName.values()].filter((member) => urls.get(member.name) !== member.url);
    for (const member of removed) this.byName.delete(member.name);
    const added = [...urls].filter(([name]) => !this.byName.has(name));
    for (const [name, url] of added) {
      if (clustered && url === listedBy) this.#addresses.addAnswered(url);
      this.byName.set(name, this.#createMember(name, url, clustered));
    }
    if (clustered && added.length + removed.length > 0) {
      const routes = [...this.byName.values()].flatMap((member) => member.routes);
      this.#addresses.keepOnly(new Set(routes.map(({ server }) => server.endpoint)));
    }
    await Promise.allSettled(removed.map((member) => member.close()));
  }

  /** Without a client certificate or token, requests go through the unix socket, and the local daemon forwards them. */
  #createMember(name: string, url: string, clustered: boolean): LxdMember {
    const { authorization, identity } = this.#options;
    const cluster = this.#cluster;
    if (url.startsWith('unix:') || (identity === undefined && authorization === undefined))
      return new LxdMember({ name, url, cluster, api: cluster, target: clustered ? name : undefined });
    const urlError = checkMemberUrl(name, url);
    if (urlError) return new LxdMember({ name, url, cluster, api: failingApi(urlError) });
    const routes = this.#createRoutes(name, url, clustered);
    return new LxdMember({ name, url, cluster, api: routes[0], metricsApi: routes[1], routes });
  }

  /** Returns the route to the API, and that to the metrics if they have their own certificate. */
  #createRoutes(name: string, url: string, clustered: boolean): readonly [MemberRoute, ...MemberRoute[]] {
    const { metrics, ...options } = this.#options;
    const addresses = this.#addresses;
    const forwarder = new Forwarder(name, options, () => this.#listForwardingEndpoints(url));
    const testForwarding = (signal: AbortSignal) => forwarder.reachesMember(signal);
    const createRoute = (server: ServerOptions, routeForwarder: Forwarder): MemberRoute => {
      const address = server.endpoint;
      const storedState = addresses.isForwarded(name, address) ? 'forwarded' : 'unknown';
      const state = !clustered || addresses.hasAnswered(address) ? 'direct' : storedState;
      const onChange = (newState: RouteState) => {
        if (newState === 'direct') addresses.addAnswered(address);
        if (routeForwarder === forwarder) addresses.setForwarded(name, address, newState === 'forwarded');
      };
      if (clustered && state === 'direct') onChange(state);
      return new MemberRoute({ server, forwarder: routeForwarder, testForwarding, state, onChange });
    };
    const api = createRoute({ ...options, endpoint: url }, forwarder);
    if (!metrics) return [api];
    const endpoint = new URL(url);
    if (metrics.port) endpoint.port = String(metrics.port);
    const metricsOptions = { ...options, identity: metrics.identity, authorization: undefined };
    // The API port accepts a metrics certificate too, so one forwarded port is enough.
    const metricsForwarder = new Forwarder(name, metricsOptions, () => this.#listForwardingEndpoints(endpoint.origin));
    return [api, createRoute({ ...metricsOptions, endpoint: endpoint.origin }, metricsForwarder)];
  }

  /** The configured endpoints and the members' addresses that have answered, except the address to be avoided. */
  #listForwardingEndpoints(avoided: string): readonly string[] {
    const usable = new Set(this.#options.endpoints);
    for (const { routes, url } of this.byName.values()) if (routes[0]?.state === 'direct') usable.add(url);
    const endpoints = this.#cluster.endpoints.filter((endpoint) => usable.has(endpoint));
    return endpoints.length > 1 ? endpoints.filter((endpoint) => endpoint !== avoided) : endpoints;
  }
}

/**
 * Returns an error unless the address of a member is a unix socket or an HTTPS address without a path, because
 * credentials must only be sent to the authenticated cluster.
 */
export function checkMemberUrl(name: string, url: string): SourceError | undefined {
  if (url === '') return new SourceError('protocol', `member ${name} has no address`);
  const { origin, protocol } = URL.canParse(url) ? new URL(url) : { origin: '', protocol: '' };
  if (protocol === 'unix:' || (protocol === 'https:' && new URL(url).href === `${origin}/`)) return undefined;
  const reason = protocol === 'https:' ? 'contains more than a host and a port' : 'is not https';
  return new SourceError('protocol', `member ${name} has the address ${url}, which ${reason}`);
}

function failingApi(error: SourceError): LxdApi {
  const fail = () => Promise.reject(error);
  return { get: fail, getText: fail, getServerInfo: fail };
}
