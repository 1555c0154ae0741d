import { SourceError } from '../../engine/errors.ts';
import type { Identity } from '../tls/identity.ts';
import type { ClusterMember, ServerName } from './api.ts';
import { LxdMember, type MemberContext } from './member.ts';
import { type LxdApi, LxdServer, type ServerOptions } from './server.ts';

/** Options for the connections to a cluster. They apply to all members, which share one server certificate. */
export interface ClusterOptions extends Omit<ServerOptions, 'endpoint' | 'title'> {
  readonly endpoints: readonly string[];
  /** Required type of server; by default, both LXD and Incus are accepted. */
  readonly server?: ServerName | undefined;
  /** Client certificate and port for `/1.0/metrics`, if they differ from those of the API. */
  readonly metrics?: { readonly identity: Identity; readonly port?: number | undefined } | undefined;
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

/** Clients of the members of a cluster. */
export class MemberSet {
  readonly #cluster: LxdApi & MemberContext;
  readonly #options: ClusterOptions & Pick<ServerOptions, 'title'>;
  readonly byName = new Map<string, LxdMember>();

  constructor(cluster: LxdApi & MemberContext, options: ClusterOptions & Pick<ServerOptions, 'title'>) {
    this.#cluster = cluster;
    this.#options = options;
  }

  /** Creates clients for new members, and closes those of members that have left or have a new address. */
  async update(members: readonly ClusterMember[], clustered: boolean): Promise<void> {
    const urls = new Map(members.map((member) => [member.server_name, member.url]));
    const removed = [...this.byName.values()].filter((member) => urls.get(member.name) !== member.url);
    for (const member of removed) this.byName.delete(member.name);
    for (const [name, url] of urls)
      if (!this.byName.has(name)) this.byName.set(name, this.#createMember(name, url, clustered));
    await Promise.allSettled(removed.map((member) => member.close()));
  }

  /** Without a client certificate or token, requests go through the unix socket, and the local daemon forwards them. */
  #createMember(name: string, url: string, clustered: boolean): LxdMember {
    const { metrics, ...options } = this.#options;
    const cluster = this.#cluster;
    const lacksCredentials = options.identity === undefined && options.authorization === undefined;
    if (url.startsWith('unix:') || lacksCredentials)
      return new LxdMember({ name, url, cluster, api: cluster, target: clustered ? name : undefined });
    const urlError = checkMemberUrl(name, url);
    if (urlError) return new LxdMember({ name, url, cluster, api: failingApi(urlError) });
    const api = new LxdServer({ ...options, endpoint: url });
    if (!metrics) return new LxdMember({ name, url, cluster, api, servers: [api] });
    const endpoint = new URL(url);
    if (metrics.port) endpoint.port = String(metrics.port);
    const metricsOptions = { ...options, endpoint: endpoint.origin, identity: metrics.identity };
    const metricsApi = new LxdServer({ ...metricsOptions, authorization: undefined });
    return new LxdMember({ name, url, cluster, api, metricsApi, servers: [api, metricsApi] });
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
