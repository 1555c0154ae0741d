import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { stringify } from 'yaml';
import { requiredCapabilities } from '../../protocols/ceph-monitor/commands.ts';
import { serverTitles } from '../../protocols/lxd/api.ts';
import { describeAs } from '../../sources/frr/propose-roles.ts';
import { printable } from '../printable.ts';
import type { FoundBmc } from './discover-bmc.ts';
import type { FoundCeph } from './discover-ceph.ts';
import type { FoundLxd } from './discover-lxd.ts';
import type { FoundNode } from './discover-nodes.ts';
import { type FoundOvn, needsKeys } from './discover-ovn.ts';
import type { LxdAccess } from './lxd-access.ts';
import { ovnKeyNames } from './ovn-keys.ts';
import type { Subject } from './progress.ts';
import type { ProposedLink } from './propose-links.ts';
import type { FoundRoles } from './read-roles.ts';

export interface Discovery {
  readonly access: LxdAccess;
  readonly lxd: FoundLxd;
  readonly nodes: readonly FoundNode[];
  readonly ceph: FoundCeph;
  readonly ovn: FoundOvn;
  readonly links: readonly ProposedLink[];
  /** BMCs found in the range of --bmc. */
  readonly bmcs: readonly FoundBmc[];
  /** What could not be read completely, with the reason. */
  readonly missed: ReadonlyMap<Subject, string>;
  /** Absent if the user did not allow vtysh. */
  readonly roles?: FoundRoles;
  /** The user has allowed derived probes. */
  readonly wantsProbes?: boolean;
}

const schemaFile = fileURLToPath(new URL('../../../src/config/rackwatch.schema.json', import.meta.url));

/** The keys of the configuration that `init` sets, besides the sources. */
export interface Settings {
  readonly listen?: string;
  readonly web_config_file?: string;
  readonly hosts?: readonly string[];
  readonly links?: { readonly rackwatch: string };
  /** A new list, or additional keys for existing entries by their index. */
  readonly notify?: readonly object[] | Readonly<Record<number, object>>;
  readonly expectations?: { readonly state_file: string };
}

/** Renders a valid configuration with comments on what to check or add. */
export function renderConfig(discovery: Discovery, { listen, ...settings }: Settings = {}): string {
  const sections = [renderLxd, renderNodes, renderCeph, renderOvn, renderProbes, renderFrr, renderBmc].map((render) =>
    render(discovery),
  );
  return [
    // Some rackwatch packages do not include the schema file.
    ...(existsSync(schemaFile) ? [`# yaml-language-server: $schema=${schemaFile}`] : []),
    '# Written by `rackwatch init`. Running it again adds what is new and keeps existing lines.',
    '# Paths are relative to the folder of this file.',
    ...(listen
      ? yamlLines({ listen })
      : ['listen: 127.0.0.1:9947 # before you allow other hosts, add a login with web_config_file']),
    ...Object.entries(settings).flatMap(([key, value]) => yamlLines({ [key]: value })),
    'sources:',
    ...sections.flat().map((line) => (line === '' ? '' : `  ${line}`)),
    '',
  ].join('\n');
}

const yamlLines = (value: object): string[] => stringify(value, { lineWidth: 0 }).trimEnd().split('\n');
const commentOut = (lines: readonly string[]): string[] => lines.map((line) => `# ${line}`);

/** YAML omits the undefined ones, which are all of them for a unix socket. */
const accessKeys = ({ caFile, certificate, fingerprint, keyFile, serverName }: LxdAccess) => ({
  certificate,
  key_file: keyFile,
  server_fingerprint: fingerprint,
  server_name: serverName,
  ca_file: caFile,
});

function renderLxd({ access, links, lxd }: Discovery): string[] {
  const { endpoint } = access;
  const memberUrls = endpoint.startsWith('unix:') || !lxd.clustered ? [] : lxd.members.map(({ url }) => url);
  // The members may talk to each other on a network that this host does not reach.
  const endpoints = memberUrls.includes(endpoint) ? memberUrls : [endpoint, ...memberUrls];
  return [
    `# ${serverTitles[lxd.server]} ${printable(`${lxd.version}: ${lxd.members.map(({ name }) => name).join(', ')}`)}.`,
    ...yamlLines({ [lxd.server]: { endpoints, ...accessKeys(access), ...(links.length > 0 && { links }) } }),
    ...(lxd.rights?.scope === 'projects'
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

function renderCeph({ ceph: { managers, monitors }, lxd }: Discovery): string[] {
  const pools = `# Pools used by ${serverTitles[lxd.server]}: ${printable(lxd.cephPools.join(', '))}.`;
  const comments = lxd.cephPools.length > 0 ? ['', pools] : [''];
  const keyring = '/etc/rackwatch/ceph.client.rackwatch.keyring';
  const key = [
    '# The wear and SMART data of the disks, and other data of the monitors, need a key that can only read:',
    `#   ceph auth get-or-create client.rackwatch mon '${requiredCapabilities}' -o ${keyring}`,
    '# Then set monitor_keyring to that file.',
  ];
  if (managers.length > 0)
    return [...comments, ...key, ...yamlLines({ ceph: { managers, ...(monitors.length > 0 && { monitors }) } })];
  return lxd.cephPools.length > 0
    ? [...comments, '# No manager of Ceph answered. Running init again prints what to do.']
    : [];
}

function renderProbes({ wantsProbes }: Discovery): string[] {
  if (!wantsProbes) return [];
  return [
    '',
    '# Tests the TCP ports of forwards, load balancers and proxy devices from this host, as a client would.',
    '# Add your sites as well: targets: [https://www.example.net/]',
    ...yamlLines({ probes: { derived: true } }),
  ];
}

function renderOvn({ ovn }: Discovery): string[] {
  const { northbound, southbound, tls } = ovn;
  if (northbound.length === 0) return [];
  const settings = { northbound, ...(southbound.length > 0 && { southbound }) };
  if (!needsKeys(ovn)) return ['', ...yamlLines({ ovn: { ...settings, ...(tls && { tls }) } })];
  return [
    '',
    '# Needs a client certificate from the CA of the OVN servers. Running init again prints how to get one.',
    ...commentOut(yamlLines({ ovn: { ...settings, tls: ovnKeyNames } })),
  ];
}

/** Settings of the source `frr` for the discovered routers, with the client certificate that `init` used. */
export function frrSettings({ access, lxd: { routers } }: Discovery): object {
  const lxd = { endpoints: [access.endpoint], ...accessKeys(access) };
  return { lxd, routers: routers.map(({ name, project }) => ({ name, lxd: { project, instance: name } })) };
}

export function renderFrr(discovery: Discovery): string[] {
  const { lxd } = discovery;
  if (lxd.routers.length === 0) return [];
  const { comments, roles } = renderRoles(discovery.roles);
  return [
    '',
    '# Containers with a folder /etc/frr. rackwatch runs vtysh in them, which needs exec permission. The README of',
    `# the source frr describes the minimum rights, and access without ${serverTitles[lxd.server]}.`,
    ...commentOut(comments),
    ...commentOut(yamlLines({ frr: { ...frrSettings(discovery), ...roles } })),
  ];
}

function renderRoles(found: FoundRoles | undefined): { comments: readonly string[]; roles: object } {
  const hint = 'Alerts on providers need roles: { transit: [AS of a provider] }.';
  if (!found) return { comments: [hint], roles: {} };
  if ('reason' in found)
    return { comments: [hint, `The peers were not read: ${printable(found.reason).slice(0, 200)}`], roles: {} };
  const { host, transit } = found.proposed;
  const proposals = Object.entries({ transit, host }).filter(([, asList]) => asList.length > 0);
  const roles = Object.fromEntries(proposals.map(([role, asList]) => [role, asList.map(({ as }) => as)]));
  return {
    comments: [
      transit.length === 0 ? hint : 'Check the roles: they are a guess.',
      ...proposals.flatMap(([role, asList]) => asList.map((system) => `${role}: ${describeAs(system)}`)),
    ],
    roles: proposals.length === 0 ? {} : { roles },
  };
}

export function renderBmc({ bmcs, lxd: { members, server } }: Discovery): string[] {
  const addressOf = (member: string) => bmcs.find((bmc) => bmc.member === member)?.address ?? 'ADDRESS';
  const targets = members.map(({ name }) => ({ member: name, address: addressOf(name) }));
  const defaults = { user: 'monitor', password_file: 'secrets/bmc.password' };
  const unmatched = bmcs.filter(({ member }) => member === undefined).map(({ address }) => address);
  const isComplete = targets.every(({ address }) => address !== 'ADDRESS');
  return [
    '',
    isComplete
      ? '# Matched by the UUID of the boards. Add a BMC user; the privilege level USER is enough.'
      : `# ${serverTitles[server]} does not know the BMC addresses. Run ipmitool lan print on each member, or init --bmc RANGE. A BMC user with the privilege level USER is enough.`,
    ...(unmatched.length === 0 ? [] : [`# BMCs without a matching member: ${unmatched.join(', ')}.`]),
    ...commentOut(yamlLines({ bmc: { defaults, targets } })),
  ];
}
