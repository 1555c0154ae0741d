import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { stringify } from 'yaml';
import type { ProxySettings } from '../../config/proxy.ts';
import { serverTitles } from '../../protocols/lxd/api.ts';
import { describeAs, type ProposedRoles } from '../../sources/frr/propose-roles.ts';
import { printable } from '../printable.ts';
import type { FoundBmc } from './discover-bmc.ts';
import type { FoundCeph } from './discover-ceph.ts';
import type { FoundLxd } from './discover-lxd.ts';
import type { FoundNode } from './discover-nodes.ts';
import { type FoundOvn, needsKeys } from './discover-ovn.ts';
import type { LxdAccess } from './lxd-access.ts';
import type { Subject } from './progress.ts';
import type { ProposedLink } from './propose-links.ts';

export interface NewRouters {
  readonly routers: readonly {
    readonly name: string;
    readonly lxd: Readonly<Record<'project' | 'instance', string>>;
  }[];
  /** False if the source already has an access to the cluster. */
  readonly needsAccess: boolean;
  readonly roles: ProposedRoles;
}

export interface BmcEntry {
  readonly member: string;
  readonly address: string;
  readonly user?: string;
  readonly password_file?: string;
}

export interface NewBmcs {
  readonly targets: readonly BmcEntry[];
  /** Some boards only report their consumption to an administrator. */
  readonly isPowerDenied: boolean;
}

/** An entry of `sources.probes.targets`. With an address, its name would otherwise change with that address. */
export type SiteEntry =
  string | { readonly url: string; readonly name: string; readonly address?: string; readonly status?: number };

export interface NewInternetProbes {
  readonly targets: readonly { readonly url: string; readonly from: string }[];
  /** False if the source already has an access to the cluster. */
  readonly needsAccess: boolean;
}

/** A group of `sources.dns.resolvers`. */
export interface BridgeResolver {
  readonly names: readonly [string];
  readonly servers: readonly [{ readonly name: string; readonly address: string; readonly member?: string }];
}

export interface Discovery {
  readonly access: LxdAccess;
  readonly lxd: FoundLxd;
  /** Where this host reaches the members. */
  readonly endpoints: readonly string[];
  readonly nodes: readonly FoundNode[];
  /** The members whose node_exporter has no SMART data. */
  readonly withoutSmart?: readonly string[];
  readonly ceph: FoundCeph;
  readonly ovn: FoundOvn;
  readonly links: readonly ProposedLink[];
  /** BMCs found in the range of --bmc. */
  readonly bmcs: readonly FoundBmc[];
  /** What could not be read completely, with the reason. */
  readonly missed: ReadonlyMap<Subject, string>;
  /** These three have worked in a test. */
  readonly newRouters?: NewRouters | undefined;
  readonly newBmcs?: NewBmcs | undefined;
  readonly cephKeyring?: string | undefined;
  /** The user has allowed derived probes. */
  readonly wantsProbes?: boolean;
  readonly newSites?: readonly SiteEntry[];
  readonly newInternetProbes?: NewInternetProbes | undefined;
  readonly newResolvers?: readonly BridgeResolver[];
}

const schemaFile = fileURLToPath(new URL('../../../src/config/rackwatch.schema.json', import.meta.url));

/** The keys of the configuration that `init` sets, besides the sources. */
export interface Settings {
  readonly listen?: string;
  readonly login?: 'none';
  readonly web_config_file?: string;
  readonly accept_by_http?: true;
  readonly hosts?: readonly string[];
  readonly links?: { readonly rackwatch: string };
  /** A new list, or additional keys for existing entries by their index. */
  readonly notify?: readonly object[] | Readonly<Record<number, object>>;
  readonly proxy?: ProxySettings;
}

/** Renders a valid configuration with comments on what to check or add. */
export function renderConfig(discovery: Discovery, { listen, ...settings }: Settings = {}): string {
  const renderers = [renderLxd, renderNodes, renderCeph, renderOvn, renderProbes, renderDns, renderFrr, renderBmc];
  const sections = renderers.map((render) => render(discovery));
  return [
    // Some rackwatch packages do not include the schema file.
    ...(existsSync(schemaFile) ? [`# yaml-language-server: $schema=${schemaFile}`] : []),
    '# Written by `rackwatch init`. Running it again adds what is new, and asks before it changes a line.',
    '# Paths are relative to the folder of this file.',
    ...(listen ? yamlLines({ listen }) : ['listen: 127.0.0.1:9947 # any other address needs a login']),
    ...Object.entries(settings).flatMap(([key, value]) => yamlLines({ [key]: value })),
    'sources:',
    ...sections.flat().map((line) => (line === '' ? '' : `  ${line}`)),
    '',
  ].join('\n');
}

const yamlLines = (value: object): string[] => stringify(value, { lineWidth: 0 }).trimEnd().split('\n');

/** The access to the cluster. YAML omits the undefined keys, which are all others for a unix socket. */
export function lxdKeys({ access, endpoints }: Discovery) {
  const { caFile, certificate, fingerprint, keyFile, serverName } = access;
  return {
    endpoints,
    certificate,
    key_file: keyFile,
    server_fingerprint: fingerprint,
    server_name: serverName,
    ca_file: caFile,
  };
}

function renderLxd(discovery: Discovery): string[] {
  const { links, lxd } = discovery;
  return [
    `# ${serverTitles[lxd.server]} ${printable(`${lxd.version}: ${lxd.members.map(({ name }) => name).join(', ')}`)}.`,
    ...yamlLines({ [lxd.server]: { ...lxdKeys(discovery), ...(links.length > 0 && { links }) } }),
    ...(lxd.rights.scope === 'projects'
      ? ['  collectors: { warnings: false } # a restricted certificate cannot read them']
      : []),
    ...(links.length > 0 ? ['  # Check the roles: they are derived from addresses and VLANs.'] : []),
    '  # Add other links, such as { device: bond0.50, role: wan }, to monitor their traffic and bonds.',
  ];
}

function renderNodes({ nodes: targets }: Discovery): string[] {
  if (targets.length === 0) return [];
  return [
    '',
    '# node_exporter: CPU, memory, file systems, ZFS pools and RAID arrays.',
    ...yamlLines({ node: { targets } }),
  ];
}

function renderCeph({ ceph: { exporters, managers, monitors }, cephKeyring, lxd }: Discovery): string[] {
  const pools = `# Pools used by ${serverTitles[lxd.server]}: ${printable(lxd.cephPools.join(', '))}.`;
  const comments = lxd.cephPools.length > 0 ? ['', pools] : [''];
  const ceph = {
    managers,
    exporters: exporters.length > 0 ? exporters : undefined,
    monitors: monitors.length > 0 ? monitors : undefined,
    monitor_keyring: cephKeyring,
  };
  if (managers.length > 0) return [...comments, ...yamlLines({ ceph })];
  return lxd.cephPools.length > 0
    ? [...comments, '# No manager of Ceph answered. Running init again prints what to do.']
    : [];
}

export const listNewProbes = ({ newInternetProbes, newSites = [] }: Discovery) => [
  ...newSites,
  ...(newInternetProbes?.targets ?? []),
];

function renderProbes(discovery: Discovery): string[] {
  const { wantsProbes } = discovery;
  const entries = listNewProbes(discovery);
  const targets = entries.length > 0 ? entries : undefined;
  if (!wantsProbes && !targets) return [];
  return [
    '',
    ...(wantsProbes
      ? ['# Tests the TCP ports of forwards, load balancers and proxy devices from this host, as a client would.']
      : []),
    '# To add a web site, run: rackwatch init --site www.example.net',
    ...yamlLines({
      probes: { derived: wantsProbes || undefined, targets },
    }),
  ];
}

function renderDns({ newResolvers: resolvers = [] }: Discovery): string[] {
  if (resolvers.length === 0) return [];
  return ['', '# Asks the dnsmasq of each bridge for its own address.', ...yamlLines({ dns: { resolvers } })];
}

function renderOvn({ ovn }: Discovery): string[] {
  const { northbound, southbound, tls } = ovn;
  if (northbound.length === 0 || needsKeys(ovn)) return [];
  return ['', ...yamlLines({ ovn: { northbound, southbound: southbound.length > 0 ? southbound : undefined, tls } })];
}

function renderFrr(discovery: Discovery): string[] {
  if (!discovery.newRouters) return [];
  const {
    roles: { host, transit },
    routers,
  } = discovery.newRouters;
  const proposals = Object.entries({ transit, host }).filter(([, asList]) => asList.length > 0);
  const roles = Object.fromEntries(proposals.map(([role, asList]) => [role, asList.map(({ as }) => as)]));
  return [
    '',
    '# rackwatch runs vtysh in these containers. docs/systems/frr.md describes the permissions.',
    transit.length === 0
      ? '# Alerts on providers need roles: { transit: [AS of a provider] }.'
      : '# Check the roles: they are a guess.',
    ...proposals.flatMap(([role, asList]) => asList.map((system) => `# ${role}: ${describeAs(system)}`)),
    ...yamlLines({ frr: { routers, roles: proposals.length > 0 ? roles : undefined } }),
  ];
}

/** The first login is the default, which `init` tries for a further server. */
function renderBmc({ newBmcs }: Discovery): string[] {
  if (!newBmcs) return [];
  const { password_file, user } = newBmcs.targets[0] ?? {};
  const targets = newBmcs.targets.map((bmc) =>
    bmc.user === user && bmc.password_file === password_file ? { member: bmc.member, address: bmc.address } : bmc,
  );
  return [
    '',
    ...yamlLines({ bmc: { defaults: { user, password_file }, targets } }),
    ...(newBmcs.isPowerDenied ? ['  collectors: { power: false } # the boards deny it to this user'] : []),
  ];
}
