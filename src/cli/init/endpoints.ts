import { bracketIPv6 } from '../../engine/brackets.ts';
import { normalizeHost } from '../../protocols/address.ts';
import type { ServerInfo } from '../../protocols/lxd/api.ts';
import { checkMemberUrl } from '../../protocols/lxd/member-set.ts';
import { LxdServer, type ServerOptions } from '../../protocols/lxd/server.ts';
import type { FoundLxd, Member } from './discover-lxd.ts';
import type { Lookups } from './lookups.ts';
import { connectionOf, type LxdAccess, MAX_BODY_BYTES } from './lxd-access.ts';
import { listMemberHosts } from './member-hosts.ts';
import { deadline } from './progress.ts';

const TIMEOUT_MS = 60_000;

export type Connection = Omit<ServerOptions, 'endpoint' | 'title' | 'maxBodyBytes'>;

export interface EndpointAnswer {
  /** Both are undefined if the server doesn't trust the client. */
  readonly member: string | undefined;
  readonly server: string | undefined;
}

interface Cluster {
  readonly access: LxdAccess;
  readonly lxd: FoundLxd;
}

const originOf = (url: string): string => (url.startsWith('https:') && URL.canParse(url) ? new URL(url).origin : url);

export const isSameEndpoint = (a: string, b: string): boolean => originOf(a) === originOf(b);

/** @throws SourceError if nothing answers, or a server with another certificate */
export async function readEndpoint(endpoint: string, connection: Connection): Promise<EndpointAnswer> {
  const options = { ...connection, endpoint: originOf(endpoint), maxBodyBytes: MAX_BODY_BYTES, title: 'LXD or Incus' };
  const server = new LxdServer(options);
  try {
    const { environment } = await server.get<ServerInfo>('/1.0', deadline(TIMEOUT_MS));
    return { member: environment?.server_name, server: environment?.server };
  } finally {
    await server.close();
  }
}

/** Like `readEndpoint`, but it gives up quickly on an address that drops packets, and returns undefined on failure. */
export async function askEndpoint(
  endpoint: string,
  connection: Connection,
  lookups: Lookups,
): Promise<EndpointAnswer | undefined> {
  if (endpoint.startsWith('https:')) {
    const { hostname, port } = new URL(endpoint);
    if (!(await lookups.isListening(normalizeHost(hostname), Number(port || 443)))) return undefined;
  }
  return readEndpoint(endpoint, connection).catch(() => undefined);
}

/** An endpoint at which this host reaches each of the members: their cluster address, or else another one of theirs. */
export async function findMemberEndpoints(
  members: readonly Member[],
  { access, lxd }: Cluster,
  connection: Connection,
  lookups: Lookups,
): Promise<ReadonlyMap<string, string>> {
  const hostsByMember = listMemberHosts(lxd, access.endpoint);
  const reached = access.endpoint.startsWith('https:')
    ? await askEndpoint(access.endpoint, connection, lookups)
    : undefined;
  const search = async ({ name, url }: Member): Promise<readonly (readonly [string, string])[]> => {
    if (reached?.member === name) return [[name, access.endpoint]];
    if (!url.startsWith('https:') || checkMemberUrl(name, url)) return [];
    const [, ...otherHosts] = hostsByMember.get(name) ?? [];
    const candidates = [url, ...otherHosts.map((host) => `https://${bracketIPv6(host)}:${new URL(url).port || 443}`)];
    const answers = await Promise.all(candidates.map((endpoint) => askEndpoint(endpoint, connection, lookups)));
    const endpoint = candidates.find((_, index) => answers[index]?.member === name);
    return endpoint ? [[name, endpoint]] : [];
  };
  return new Map((await Promise.all(members.map(search))).flat());
}

/** The value of `endpoints`. The members may talk to each other on a network that this host does not reach. */
export async function chooseEndpoints(cluster: Cluster, lookups: Lookups): Promise<readonly string[]> {
  const { access, lxd } = cluster;
  if (access.endpoint.startsWith('unix:') || !lxd.clustered) return [access.endpoint];
  const urls = lxd.members.map(({ url }) => url);
  if (urls.includes(access.endpoint)) return urls;
  const found = await findMemberEndpoints(lxd.members, cluster, connectionOf(access), lookups);
  const isRouted = urls.some((url) => [...found.values()].includes(url));
  const others = lxd.members.flatMap(
    ({ isOnline, name, url }) => found.get(name) ?? (isRouted && !isOnline ? url : []),
  );
  return [...new Set([access.endpoint, ...others])];
}
