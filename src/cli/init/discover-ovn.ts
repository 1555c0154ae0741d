import { bracketIPv6, stripBrackets } from '../../engine/brackets.ts';
import { normalizeHost } from '../../protocols/address.ts';
import type { Lookups } from './lookups.ts';
import { findOvnKeys, MICROOVN_DATA, type OvnKeys } from './ovn-keys.ts';

export interface FoundOvn {
  /** `ssl:HOST:PORT` of every server. */
  readonly northbound: readonly string[];
  readonly southbound: readonly string[];
  /** Files of a client certificate on this host. */
  readonly tls: OvnKeys | undefined;
}

export interface OvnEvidence {
  /** `network.ovn.northbound_connection`. Undefined if it is unset or access is denied. */
  readonly connection: string | undefined;
  readonly isInUse: boolean;
  /** The addresses of each member, with its API address first. */
  readonly members: readonly (readonly string[])[];
  /** Folder of the configuration, which may have copies of the keys. */
  readonly folder: string;
}

export const NORTHBOUND_PORT = 6641;
const SOUTHBOUND_PORT = 6642;

/** Default of `network.ovn.northbound_connection` in Incus. LXD has the same below /var/run. */
const DEFAULT_SOCKET = 'unix:/run/ovn/ovnnb_db.sock';

export const needsKeys = ({ northbound, tls }: FoundOvn): boolean =>
  tls === undefined && northbound.some((remote) => remote.startsWith('ssl:'));

/** Returns the northbound servers that LXD uses, and the southbound servers on the same hosts. */
export async function discoverOvn(evidence: OvnEvidence, lookups: Lookups): Promise<FoundOvn> {
  const northbound = await findNorthbound(evidence, lookups);
  const southboundCandidates = northbound.map((remote) =>
    remote.startsWith('unix:') ? remote.replace('ovnnb_db', 'ovnsb_db') : remote.replace(/\d+$/, `${SOUTHBOUND_PORT}`),
  );
  const filterAnswering = async (remotes: readonly string[]) => {
    const results = await Promise.all(remotes.map((remote) => isAnswering(remote, lookups)));
    return remotes.filter((_, index) => results[index]);
  };
  const [north, south] = await Promise.all([
    filterAnswering(northbound),
    filterAnswering(southboundCandidates.filter((remote) => !northbound.includes(remote))),
  ]);
  // A host that is down now has both databases, if the others have.
  const isDown = (index: number) => south.length > 0 && !north.includes(northbound[index] ?? '');
  return {
    northbound,
    southbound: southboundCandidates.filter((remote, index) => south.includes(remote) || isDown(index)),
    tls: northbound.some((remote) => remote.startsWith('ssl:')) ? findOvnKeys(evidence.folder, lookups) : undefined,
  };
}

async function findNorthbound(
  { connection, isInUse, members }: OvnEvidence,
  lookups: Lookups,
): Promise<readonly string[]> {
  if (!isInUse && connection === undefined) return [];
  // MicroOVN keeps this file up to date. The setting of LXD is outdated after a database has moved.
  const ofMicroovn = /^OVN_NB_CONNECT="?([^"\n]+)/m.exec(lookups.readFile(`${MICROOVN_DATA}/env/ovn.env`) ?? '')?.[1];
  const listed = (ofMicroovn ?? connection ?? DEFAULT_SOCKET)
    .split(',')
    .map((text) => text.trim())
    .filter((remote) => (remote.startsWith('unix:') ? lookups.exists(socketOf(remote)) : splitRemote(remote)));
  if (listed.length > 0) return Promise.all(listed.map((remote) => findReachable(remote, members, lookups)));
  const atApi = await searchMembers(
    members.map((hosts) => hosts.slice(0, 1)),
    lookups,
  );
  return atApi.length > 0
    ? atApi
    : searchMembers(
        members.map((hosts) => hosts.slice(1)),
        lookups,
      );
}

/** The members may use the databases over a network that this host does not reach. */
async function findReachable(remote: string, members: OvnEvidence['members'], lookups: Lookups): Promise<string> {
  const { host = '', port } = splitRemote(remote) ?? {};
  const hosts = members.find((addresses) => addresses.includes(normalizeHost(host))) ?? [];
  if (hosts.length < 2 || (await isAnswering(remote, lookups))) return remote;
  const candidates = hosts.map((other) => `${remote.split(':')[0]}:${bracketIPv6(other)}:${port}`);
  const answers = await Promise.all(candidates.map((candidate) => isAnswering(candidate, lookups)));
  return candidates[answers.indexOf(true)] ?? remote;
}

/** The first address of each member at which a northbound server answers. */
async function searchMembers(members: OvnEvidence['members'], lookups: Lookups): Promise<readonly string[]> {
  const tryAddress = async (host: string) => {
    const scheme = await lookups.findDatabase(host, NORTHBOUND_PORT);
    return scheme ? [`${scheme}:${bracketIPv6(host)}:${NORTHBOUND_PORT}`] : [];
  };
  const search = async (hosts: readonly string[]) => (await Promise.all(hosts.map(tryAddress))).flat().slice(0, 1);
  return (await Promise.all(members.map(search))).flat();
}

const socketOf = (remote: string): string => remote.slice('unix:'.length);

function splitRemote(remote: string): { readonly host: string; readonly port: number } | undefined {
  const [, host, port] = /^(?:ssl|tcp):(\[[\da-f:.]+\]|[\w.-]+):(\d{1,5})$/i.exec(remote) ?? [];
  return host === undefined || Number(port) > 65_535 ? undefined : { host: stripBrackets(host), port: Number(port) };
}

async function isAnswering(remote: string, lookups: Lookups): Promise<boolean> {
  const server = splitRemote(remote);
  return server
    ? (await lookups.findDatabase(server.host, server.port)) !== undefined
    : lookups.exists(socketOf(remote));
}
