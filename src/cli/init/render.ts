import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { stringify } from 'yaml';
import { plural } from '../../checks/finding.ts';
import { serverTitles } from '../../protocols/lxd/api.ts';
import { describeAs } from '../../sources/frr/propose-roles.ts';
import type { LxdAccess } from './access.ts';
import type { FoundBmc } from './discover-bmc.ts';
import { enableModuleHint, type FoundCeph } from './discover-ceph.ts';
import type { FoundLxd } from './discover-lxd.ts';
import type { FoundOvn } from './discover-ovn.ts';
import type { ProposedLink } from './propose-links.ts';
import type { FoundRoles } from './read-roles.ts';

export interface Discovery {
  readonly access: LxdAccess;
  readonly lxd: FoundLxd;
  readonly ceph: FoundCeph;
  readonly ovn: FoundOvn;
  readonly links: readonly ProposedLink[];
  /** BMCs found in the range of --bmc. */
  readonly bmcs: readonly FoundBmc[];
  /** Absent if the user did not allow vtysh. */
  readonly roles?: FoundRoles;
}

/** Folder that contains `cluster.crt` on a member. */
const clusterFolders: Readonly<Record<FoundLxd['server'], string>> = {
  lxd: '/var/snap/lxd/common/lxd',
  incus: '/var/lib/incus',
};

const schemaFile = fileURLToPath(new URL('../../../src/config/rackwatch.schema.json', import.meta.url));

/** Renders a valid configuration with comments on what to check or add. */
export function renderConfig(discovery: Discovery): string {
  const sections = [renderLxd, renderCeph, renderOvn, renderFrr, renderBmc].map((render) => render(discovery));
  return [
    // Some rackwatch packages do not include the schema file.
    ...(existsSync(schemaFile) ? [`# yaml-language-server: $schema=${schemaFile}`] : []),
    '# Written by `rackwatch init`. Running it again adds new sources and keeps existing lines.',
    '# Paths are relative to the folder of this file.',
    'listen: 127.0.0.1:9947 # use "[::]:9947" if Prometheus runs on another host',
    'sources:',
    ...sections.flat().map((line) => (line === '' ? '' : `  ${line}`)),
    '',
  ].join('\n');
}

const yamlLines = (value: object): string[] => stringify(value, { lineWidth: 0 }).trimEnd().split('\n');
const commentOut = (lines: readonly string[]): string[] => lines.map((line) => `# ${line}`);

function renderLxd({ access, links, lxd }: Discovery): string[] {
  const { certificate, endpoint, fingerprint, keyFile } = access;
  const endpoints = endpoint.startsWith('unix:') || !lxd.clustered ? [endpoint] : lxd.members.map(({ url }) => url);
  const identity = { certificate, key_file: keyFile, server_fingerprint: fingerprint };
  return [
    `# ${serverTitles[lxd.server]} ${lxd.version}: ${lxd.members.map(({ name }) => name).join(', ')}.`,
    ...yamlLines({ [lxd.server]: { endpoints, ...identity, ...(links.length > 0 && { links }) } }),
    ...(links.length > 0 ? ['  # Check the roles: they are derived from addresses and VLANs.'] : []),
    '  # Add other links, such as { device: bond0.50, role: wan }, to monitor their traffic and bonds.',
  ];
}

function renderCeph({ ceph: { managers, monitors }, lxd }: Discovery): string[] {
  const poolComment =
    lxd.cephPools.length > 0 ? [`# Pools used by ${serverTitles[lxd.server]}: ${lxd.cephPools.join(', ')}.`] : [];
  if (managers.length > 0)
    return ['', ...poolComment, ...yamlLines({ ceph: { managers, ...(monitors.length > 0 && { monitors }) } })];
  if (lxd.cephPools.length === 0) return [];
  const example = { managers: ['http://HOST:9283'], monitors: ['HOST'] };
  return [
    '',
    ...poolComment,
    `# No manager answered on port 9283: ${enableModuleHint}.`,
    ...commentOut(yamlLines({ ceph: example })),
  ];
}

function renderOvn({ lxd, ovn: { northbound, southbound, tls } }: Discovery): string[] {
  if (northbound.length === 0) return [];
  const usesTls = northbound.some((remote) => remote.startsWith('ssl:'));
  const settings = {
    northbound,
    ...(southbound.length > 0 && { southbound }),
    ...(usesTls && { tls: tls ?? exampleTls }),
  };
  const lines = yamlLines({ ovn: settings });
  const comments = ['', `# From network.ovn.northbound_connection of ${serverTitles[lxd.server]}.`];
  if (lxd.hasOvnKeysInConfig)
    comments.push(
      `# Keys: ${lxd.server === 'incus' ? 'incus' : 'lxc'} config get network.ovn.ca_cert, client_cert and client_key.`,
    );
  if (!usesTls || tls) return [...comments, ...lines];
  return [...comments, '# Needs a client certificate from the CA of the OVN servers.', ...commentOut(lines)];
}

const exampleTls = { authority: 'ovn-ca.crt', certificate: 'ovn.crt', key_file: 'ovn.key' };

/** Settings of the source `frr` for the discovered routers, with the client certificate that `init` used. */
export function frrSettings({ access, lxd: { routers } }: Discovery): object {
  const { certificate, endpoint, fingerprint, keyFile } = access;
  // With a unix socket, certificate, key and fingerprint are undefined, and YAML omits them.
  const lxd = { endpoints: [endpoint], certificate, key_file: keyFile, server_fingerprint: fingerprint };
  return { lxd, routers: routers.map(({ name, project }) => ({ name, lxd: { project, instance: name } })) };
}

function renderFrr(discovery: Discovery): string[] {
  const { access, lxd } = discovery;
  if (lxd.routers.length === 0) return [];
  const { comments, roles } = renderRoles(discovery.roles);
  return [
    '',
    '# Containers with a folder /etc/frr. rackwatch runs vtysh in them, which needs exec permission. The README of',
    `# the source frr describes the minimum rights, and access without ${serverTitles[lxd.server]}.`,
    ...(access.endpoint.startsWith('unix://')
      ? []
      : [
          `# To pin the certificate of the cluster, set server_certificate to a copy of ${clusterFolders[discovery.lxd.server]}/cluster.crt.`,
        ]),
    ...commentOut(comments),
    ...commentOut(yamlLines({ frr: { ...frrSettings(discovery), ...roles } })),
  ];
}

function renderRoles(found: FoundRoles | undefined): { comments: readonly string[]; roles: object } {
  const hint = 'Alerts on providers need roles: { transit: [AS of a provider] }.';
  if (!found) return { comments: [hint], roles: {} };
  if ('reason' in found) return { comments: [hint, `The peers were not read: ${printable(found.reason)}`], roles: {} };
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

/** Replaces line breaks and other control characters, so that text from a router cannot break out of a YAML comment. */
const printable = (text: string): string => text.replaceAll(/\p{Cc}+/gu, ' ').slice(0, 200);

function renderBmc({ bmcs, lxd: { members, server } }: Discovery): string[] {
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

/** Lists the systems that were found, and hints for those that were not. */
export function describeDiscovery({ bmcs, ceph, lxd, ovn }: Discovery): string {
  const title = serverTitles[lxd.server];
  const rows: readonly (readonly [isFound: boolean, name: string, text: string])[] = [
    [true, lxd.server, `${plural(lxd.members.length, 'member')}, ${title} ${lxd.version}`],
    ceph.managers.length > 0
      ? [true, 'ceph', `${plural(ceph.managers.length, 'manager')}, ${plural(ceph.monitors.length, 'monitor')}`]
      : [false, 'ceph', `no manager answers on port 9283 of a member: ${enableModuleHint}`],
    ovn.northbound.length > 0
      ? [true, 'ovn', `${plural(ovn.northbound.length, 'northbound server')}, ${ovn.southbound.length} southbound`]
      : [false, 'ovn', `${title} has no network.ovn.northbound_connection, or the certificate has no right to read it`],
    lxd.routers.length > 0
      ? [
          true,
          'frr',
          `${lxd.routers.map(({ name }) => name).join(', ')}; commented out in the file: read the comments there`,
        ]
      : [false, 'frr', 'no readable /etc/frr in any running container'],
    bmcs.length > 0
      ? [true, 'bmc', `${plural(bmcs.length, 'BMC')}; commented out in the file: add a user and a password`]
      : [false, 'bmc', `${title} does not know the BMC addresses: search with --bmc RANGE, or add them to the file`],
  ];
  return rows.map(([isFound, name, text]) => `${isFound ? '✓' : '–'} ${name.padEnd(5)} ${text}`).join('\n');
}
