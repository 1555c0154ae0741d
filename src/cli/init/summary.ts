import { dirname } from 'node:path';
import { enumerate, plural } from '../../checks/framework/finding.ts';
import type { AccessConfig } from '../../config/http-access.ts';
import type { Config } from '../../config/schema.ts';
import { type Layer, listLayersOf } from '../../model/watching/layers.ts';
import { pinnedAcmeAdvice } from '../../protocols/lxd/acme.ts';
import { serverTitles } from '../../protocols/lxd/api.ts';
import { INSTALL_SMART_COLLECTORS, INSTALL_WITH_SMART } from '../../sources/node/facts.ts';
import { DATABASES_TARGET } from '../../sources/ovn/config.ts';
import { printable } from '../printable.ts';
import { suggestCommand } from '../suggest-command.ts';
import { describeAuthority } from '../trust/authority.ts';
import { listMembersWithoutBmc } from './ask-bmcs.ts';
import { listNewRouters, routerOptions } from './ask-routers.ts';
import { type ConfiguredSources, sourcesIn } from './configured-sources.ts';
import { MANAGER_PORT } from './discover-ceph.ts';
import { NODE_PORT } from './discover-nodes.ts';
import { NORTHBOUND_PORT } from './discover-ovn.ts';
import { listMembersWithoutVswitch } from './discover-vswitches.ts';
import { copyOvnKeys, createBmcUser, createCephKey, enableCephMetrics } from './remedies.ts';
import type { Discovery } from './render.ts';
import { describeRights } from './rights.ts';
import type { Unread } from './try-source.ts';

interface Row {
  /** `✓` was just read, `!` needs work, `–` is not used or not found. */
  readonly mark: '✓' | '!' | '–';
  readonly name: string;
  readonly text: string;
  readonly steps?: readonly string[];
}

interface Input extends Discovery {
  readonly file: string;
  readonly layers: readonly Layer[];
  readonly configured: ConfiguredSources;
}

/**
 * Lists what the written configuration reads, and the commands for what the cluster uses besides.
 * @param failures of a read with that configuration, by source
 */
export function describeDiscovery(
  discovery: Discovery,
  config: Config,
  file: string,
  failures: ReadonlyMap<string, readonly Unread[]>,
): readonly string[] {
  const { lxd, missed } = discovery;
  const sources = Object.keys(config.sources).filter((name) => config.sources[name]);
  const layers = listLayersOf(lxd.layerUsers, { notMonitored: config.not_monitored, sources });
  const input = {
    ...discovery,
    file,
    layers,
    configured: sourcesIn(config),
  };
  const product = `${serverTitles[lxd.server]} ${lxd.version}${lxd.platform ? ` on ${lxd.platform}` : ''}`;
  const rows: readonly Row[] = [
    {
      mark: '✓',
      name: lxd.server,
      text: `${plural(lxd.members.length, lxd.clustered ? 'member' : 'server')}, ${product}`,
      steps: describeTrust(discovery, config),
    },
    withSteps(describeNodes(input, config), describeSmart(input)),
    ...[
      withSteps(describeCeph(input), describeCephKey(input)),
      withSteps(describeOvn(input), describeVswitches(input)),
      describeFrr(input, config),
    ].filter(({ mark }) => lxd.clustered || mark !== '–'),
    describeBmc(input),
    ...layers.filter(({ coverage, source }) => coverage === 'unread' && !source).map(describeUnsupported),
  ];
  const unread = layers.filter(({ coverage }) => coverage === 'unread').map(({ layer }) => layer);
  const declared = [...config.not_monitored, ...unread].join(', ');
  return [
    ...rows
      .map((row) => withFailures(row, failures, input))
      .flatMap(({ mark, name, steps = [], text }) => [
        `${mark} ${name.padEnd(5)} ${text}`,
        ...steps.map((step) => `        ${step}`),
      ]),
    ...(unread.length > 0
      ? [`To leave something unmonitored on purpose, list it in the configuration: not_monitored: [${declared}]`]
      : []),
    ...[...missed].map(([subject, reason]) => `! The ${subject} were not read completely: ${reason}`),
    ...(missed.size > 0
      ? [
          `To add what is missing, run again: ${suggestCommand(missed.has('server UUIDs') ? 'init --bmc RANGE' : 'init', file)}`,
        ]
      : []),
    '',
    ...describeRights(lxd.rights, lxd.server, suggestCommand('init --read-only', file)),
  ].map(printable);
}

/** These sources have one target for each member. */
const sourcesOfMembers = ['node', 'bmc', 'ovn'];

function withFailures(row: Row, failures: ReadonlyMap<string, readonly Unread[]>, { lxd }: Input): Row {
  const isRelayed = row.name === 'node' && lxd.platform === 'IncusOS';
  const unread = failures.get(isRelayed ? lxd.server : row.name) ?? [];
  if (unread.length === 0) return row;
  const steps = unread.map(
    ({ name, reason }) => `! ${name === undefined ? 'Could not be read' : `${name} could not be read`}: ${reason}`,
  );
  const isGone = ({ isTarget, name }: Unread) =>
    isTarget && name !== DATABASES_TARGET && !lxd.members.some((member) => member.name === name);
  for (const { name } of sourcesOfMembers.includes(row.name) ? unread.filter(isGone) : [])
    steps.push(`  No member is named ${name}. If that server is gone, delete its entry from sources.${row.name}.`);
  if (unread.some(({ isTarget, name }) => name !== undefined && !isTarget))
    steps.push(
      `  If an address is no longer in use, or this host cannot reach it, delete it from sources.${row.name}.`,
    );
  return { ...row, mark: '!', steps: [...(row.steps ?? []), ...(isRelayed ? [] : steps)] };
}

function describeTrust({ lxd }: Discovery, { sources }: Config): readonly string[] {
  const access: AccessConfig = sources[lxd.server] ?? {};
  if (access.server_certificate ?? access.server_fingerprint) return lxd.acmeDomains ? [`! ${pinnedAcmeAdvice}.`] : [];
  const { ca_file: caFile, server_name: serverName } = access;
  return serverName
    ? [
        `Verified by ${describeAuthority({ serverName, caFile })}, so you do not need to do anything when the certificate is renewed.`,
      ]
    : [];
}

const notKnown = (name: string): Row => ({ mark: '!', name, text: 'unknown, because a request failed' });

/** The row of a layer without a source. @param problem why it has none */
function describeUnread(
  name: string,
  { file, layers, lxd, missed }: Input,
  problem: string,
  steps: readonly string[],
): Row {
  const layer = layers.find(({ source }) => source === name);
  const scope = lxd.rights?.scope === 'projects' ? 'the projects that the certificate can see' : 'the cluster';
  if (!layer && missed.has(name === 'ceph' ? 'storage pools' : 'networks')) return notKnown(name);
  if (!layer) return { mark: '–', name, text: `not used by ${scope}` };
  if (layer.coverage === 'declared') return { mark: '–', name, text: 'listed in not_monitored' };
  const again = `Then run: ${suggestCommand('init', file)}`;
  return { mark: '!', name, text: `used by ${layer.evidence}, but ${problem}`, steps: [...steps, again] };
}

function describeNodes({ file, lxd, nodes }: Input, { sources }: Config): Row {
  if (lxd.platform === 'IncusOS') return { mark: '✓', name: 'node', text: 'IncusOS relays its node_exporter' };
  const { targets = [] } = (sources['node'] ?? {}) as { targets?: readonly { member: string }[] };
  const names = lxd.members.map(({ name }) => name);
  const missing = names.filter((name) => !targets.some(({ member }) => member === name));
  if (missing.length === 0) return { mark: '✓', name: 'node', text: `node_exporter on ${enumerate(names)}` };
  if (missing.every((name) => nodes.some(({ member }) => member === name))) {
    const text = `node_exporter runs on ${enumerate(missing)}, but sources.node.targets has no matching entry`;
    return { mark: '!', name: 'node', text, steps: [`To update the file, run: ${suggestCommand('init', file)}`] };
  }
  return {
    mark: '–',
    name: 'node',
    text: `node_exporter is not set up for ${enumerate(missing)}. To monitor CPU, system disks, ZFS, RAID and SMART, install it there:`,
    steps: [
      INSTALL_WITH_SMART,
      `It listens on port ${NODE_PORT} on all addresses. Then run: ${suggestCommand('init', file)}`,
      'init cannot detect a node_exporter that uses TLS, a password or another port. Add it to sources.node yourself.',
    ],
  };
}

function describeSmart({ withoutSmart: names = [] }: Input): readonly string[] {
  if (names.length === 0) return [];
  return [
    `! node_exporter has no SMART data on ${enumerate(names)}, so a failing disk can go unnoticed. Install the SMART collectors there:`,
    `  ${INSTALL_SMART_COLLECTORS}`,
  ];
}

function describeCeph(input: Input): Row {
  const { ceph } = input.configured;
  if (!ceph)
    return describeUnread('ceph', input, `no manager answers on port ${MANAGER_PORT}`, [
      ...enableCephMetrics(input.lxd),
      'Also create a read-only key, for which init will ask:',
      createCephKey(input.lxd),
      'init cannot detect a manager that uses TLS, a password or another port. Add it to sources.ceph yourself.',
    ]);
  const addresses = input.ceph.unreachableMonitors.join(', ');
  const steps = [
    `This host cannot reach any Ceph monitor${addresses && ` (${addresses})`}, so a lost quorum will only show up as Ceph not responding.`,
  ];
  const monitors = ceph.conf ? `the monitors in ${ceph.conf}` : plural(ceph.monitors.length, 'monitor');
  const text = `${plural(ceph.managers.length, 'manager')}, ${monitors}`;
  const isUnreachable = !ceph.conf && ceph.monitors.length === 0 && input.ceph.monitors.length === 0;
  return { mark: '✓', name: 'ceph', text, steps: isUnreachable ? steps : [] };
}

const withSteps = (row: Row, steps: readonly string[]): Row => ({ ...row, steps: [...(row.steps ?? []), ...steps] });

function describeCephKey({ configured: { ceph }, file, lxd }: Input): readonly string[] {
  if (!ceph || ceph.monitor_keyring) return [];
  const { failure_domain: domain, min_size: minSize } = ceph.pool_defaults;
  const hasMonitors = ceph.monitors.length > 0 || ceph.conf;
  return [
    `! Without a Ceph key, rackwatch cannot ${domain && minSize ? '' : 'tell whether a server can reboot, or '}read disk wear and SMART data.`,
    '  Create it on a Ceph host:',
    `  ${createCephKey(lxd, ceph.monitor_user)}`,
    `  ${hasMonitors ? 'To add it,' : 'To add it, first make a Ceph monitor reachable from this host. Then'} run: ${suggestCommand('init', file)}`,
  ];
}

function describeVswitches({ configured, file, lxd }: Input): readonly string[] {
  const names = listMembersWithoutVswitch(lxd, configured.ovn).map(({ name }) => name);
  if (names.length === 0) return [];
  return [
    `! Open vSwitch is not monitored on ${enumerate(names)}, so rackwatch cannot see its tunnels, errors or dropped packets.`,
    `  Make it listen for connections, as described in docs/systems/ovn.md. Then run: ${suggestCommand('init', file)}`,
  ];
}

function describeOvn(input: Input): Row {
  const { configured, file, lxd, ovn } = input;
  if (configured.ovn) {
    const { northbound, southbound } = configured.ovn;
    const text = `${plural(northbound.length, 'northbound server')}, ${southbound.length} southbound`;
    return { mark: '✓', name: 'ovn', text };
  }
  if (ovn.northbound.length === 0) {
    const steps = [
      'Allow this host to reach the OVN databases on ports 6641 and 6642, or run rackwatch on a cluster member.',
    ];
    return describeUnread('ovn', input, `no database answers on port ${NORTHBOUND_PORT} on any member`, steps);
  }
  const problem = 'its databases need a client certificate';
  const steps = copyOvnKeys(lxd, dirname(file));
  const row = describeUnread('ovn', input, problem, steps);
  return input.layers.some(({ layer }) => layer === 'ovn') ? row : { ...row, text: `${row.text}; ${problem}` };
}

function describeFrr(input: Input, config: Config): Row {
  const { frr } = input.configured;
  const unread = listNewRouters(input.lxd.routers, frr);
  if (unread.length > 0) {
    const text = `not monitored in ${enumerate(unread.map(({ name }) => name))}, so rackwatch cannot see their BGP sessions and routes, or check them before a reboot`;
    return {
      mark: '!',
      name: 'frr',
      text,
      steps: [`To add them, run: ${suggestCommand(`init ${routerOptions(unread)}`, input.file)}`],
    };
  }
  if (frr) return { mark: '✓', name: 'frr', text: enumerate(frr.routers.map(({ name }) => name)) };
  if (config.not_monitored.includes('bgp')) return { mark: '–', name: 'frr', text: 'bgp is listed in not_monitored' };
  if (input.missed.has('instances') || input.missed.has('routers')) return notKnown('frr');
  const text = 'no readable /etc/frr in any running container';
  const layer = input.layers.find(({ coverage, source }) => source === 'frr' && coverage === 'unread');
  if (!layer) return { mark: '–', name: 'frr', text };
  const steps = [
    'If FRR runs in an instance, run init with --router PROJECT/NAME. Otherwise, add the routers to sources.frr with SSH access.',
  ];
  return { mark: '!', name: 'frr', text: `BGP is used by ${layer.evidence}, but there is ${text}`, steps };
}

function describeBmc(input: Input): Row {
  const { bmcs, configured, file, lxd, newBmcs } = input;
  const missing = listMembersWithoutBmc(input, configured.bmc);
  const steps = newBmcs?.isPowerDenied
    ? ['! Power consumption is not monitored: this BMC user does not have permission to read it.']
    : [];
  if (missing.length === 0)
    return { mark: '✓', name: 'bmc', text: enumerate(lxd.members.map(({ name }) => name)), steps };
  const hasNodes = missing.every((name) => input.nodes.some(({ member }) => member === name));
  const unknown = hasNodes ? 'power supplies and fan failures' : 'power supplies, fans and temperatures';
  // Most single servers have no BMC.
  const isLikely = configured.bmc || bmcs.length > 0 || lxd.clustered;
  return {
    mark: configured.bmc || bmcs.length > 0 ? '!' : '–',
    name: 'bmc',
    text: `no BMC is set up for ${enumerate(missing)}, so ${unknown} are not monitored`,
    steps: [
      ...(isLikely ? createBmcUser : []),
      `To add one, run: ${suggestCommand('init --bmc RANGE', file)}`,
      ...steps,
    ],
  };
}

const describeUnsupported = ({ evidence, layer, title }: Layer): Row => ({
  mark: '!',
  name: layer,
  text: `used by ${evidence}, but rackwatch cannot read ${title}`,
});
