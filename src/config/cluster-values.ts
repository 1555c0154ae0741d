import { stripBrackets } from '../engine/brackets.ts';
import { normalizeHost } from '../protocols/address.ts';
import type { Monitor } from '../protocols/ceph/monitor/probe.ts';
import type { WebUrl } from '../protocols/http/web-url.ts';
import { serverOf } from '../protocols/ovsdb/transport.ts';

type Section = Readonly<Record<string, unknown>>;
type Sections = Readonly<Record<'sources' | 'insights', Section>> & { readonly members?: Section };

/** A member name in the configuration. */
export interface MemberReference {
  /** `sources.node.targets.0.member`, or `members.abydos`. */
  readonly path: string;
  readonly value: string;
}

export interface ConfiguredAddress {
  /** An IP address in its shortest form, or a host name. */
  readonly host: string;
  /** How the facts of its source name it. */
  readonly name: string;
  readonly member?: string;
}

/** The values of the configuration that describe the cluster, and that a change of the cluster can make outdated. */
export interface ClusterValues {
  readonly roles: Readonly<Record<'transit' | 'host' | 'internal', (number | string)[]>> | undefined;
  readonly memberNames: readonly MemberReference[];
  /** The device patterns of `links`. */
  readonly links?: readonly string[] | undefined;
  /** Host and port of each ceph-exporter. */
  readonly exporters?: readonly string[] | undefined;
  /** By key, such as `sources.ceph.managers`. Unix sockets are omitted. */
  readonly addresses: ReadonlyMap<string, readonly ConfiguredAddress[]>;
}

/** The parts of the sources' settings that are needed here. Their schemas belong to a later layer. */
interface Sources {
  readonly lxd?: { readonly endpoints?: readonly string[]; readonly links?: readonly { readonly device: string }[] };
  readonly incus?: Sources['lxd'];
  readonly frr?: { readonly roles: ClusterValues['roles'] };
  readonly node?: { readonly targets: readonly { readonly member: string; readonly url: WebUrl }[] };
  readonly ceph?: Readonly<Record<'managers' | 'exporters', readonly WebUrl[]>> & {
    readonly monitors: readonly Monitor[];
  };
  readonly ovn?: Readonly<Record<'northbound' | 'southbound', readonly string[]>> & {
    readonly vswitches: readonly { readonly member: string; readonly database: string }[];
  };
}

export function listClusterValues(config: Sections): ClusterValues {
  const sources = config.sources as Sources;
  return {
    roles: sources.frr?.roles,
    memberNames: listMemberReferences(config),
    links: (sources.lxd ?? sources.incus)?.links?.map(({ device }) => device),
    exporters: sources.ceph?.exporters.map(({ origin }) => ofUrl(origin).name),
    addresses: listAddresses(sources),
  };
}

export const listMemberReferences = ({ insights, members = {}, sources }: Sections): readonly MemberReference[] => [
  ...Object.keys(members).map((name) => ({ path: `members.${name}`, value: name })),
  ...findMemberValues(sources, 'sources'),
  ...findMemberValues(insights, 'insights'),
];

/** Not listed, because these BMCs may belong to servers outside the cluster. */
const BMC_FLEET_PATH = 'sources.bmc.fleet';

function findMemberValues(value: unknown, path: string): readonly MemberReference[] {
  if (typeof value !== 'object' || value === null || path === BMC_FLEET_PATH) return [];
  return Object.entries(value).flatMap(([key, child]) =>
    key === 'member' && typeof child === 'string' && child !== ''
      ? [{ path: `${path}.member`, value: child }]
      : findMemberValues(child, `${path}.${key}`),
  );
}

function listAddresses({ ceph, incus, lxd, node, ovn }: Sources): ClusterValues['addresses'] {
  const lists: Readonly<Record<string, readonly ConfiguredAddress[] | undefined>> = {
    'sources.lxd.endpoints': lxd?.endpoints?.map(ofUrl),
    'sources.incus.endpoints': incus?.endpoints?.map(ofUrl),
    'sources.node.targets': node?.targets.map(({ member, url }) => ({ ...ofUrl(url.origin), member })),
    'sources.ceph.monitors': ceph?.monitors.map(ofMonitor),
    'sources.ceph.managers': ceph?.managers.map(({ origin }) => ofUrl(origin)),
    'sources.ovn.vswitches': ovn?.vswitches.map(({ database, member }) => ({ ...ofRemote(database), member })),
    'sources.ovn.northbound': ovn?.northbound.map(ofRemote),
    'sources.ovn.southbound': ovn?.southbound.map(ofRemote),
  };
  return new Map(Object.entries(lists).map(([key, list = []]) => [key, list.filter(({ host }) => host !== '')]));
}

function ofUrl(url: string): ConfiguredAddress {
  const isHttp = url.startsWith('http') && URL.canParse(url);
  return isHttp ? { host: stripBrackets(new URL(url).hostname), name: new URL(url).host } : { host: '', name: url };
}

const ofMonitor = ({ addresses, label }: Monitor): ConfiguredAddress => ({
  host: normalizeHost(addresses[0]?.host ?? ''),
  name: label,
});

function ofRemote(remote: string): ConfiguredAddress {
  const name = serverOf(remote);
  return { host: remote.startsWith('unix:') ? '' : normalizeHost(stripBrackets(name.replace(/:\d+$/, ''))), name };
}
