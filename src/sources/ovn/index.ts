import { defineSource, type OpenSource } from '../../engine/source.ts';
import { readTlsOptions, type TlsFiles } from '../../protocols/ovsdb/transport.ts';
import { OvnClient } from './client.ts';
import { addresses } from './collectors/addresses.ts';
import { bfd } from './collectors/bfd.ts';
import { bindings } from './collectors/bindings.ts';
import { chassis, findStaleChassis } from './collectors/chassis.ts';
import { databases } from './collectors/databases.ts';
import { gateways } from './collectors/gateways.ts';
import { loadBalancers } from './collectors/load-balancers.ts';
import { withFqdnMembers } from './collectors/member-names.ts';
import { networks } from './collectors/networks.ts';
import { ports } from './collectors/ports.ts';
import { propagation } from './collectors/propagation.ts';
import { raft } from './collectors/raft.ts';
import { serviceMonitors } from './collectors/service-monitors.ts';
import { tunnels } from './collectors/tunnels.ts';
import { vswitches } from './collectors/vswitches.ts';
import { DATABASES_TARGET, type OvnConfig, type OvnSettings, ovnConfig } from './config.ts';
import type { OvnFacts } from './facts.ts';
import { memberOf } from './lxd-names.ts';
import { VswitchClient } from './vswitch/client.ts';

const DASHBOARD = 'rackwatch-network';

export const ovn = defineSource<typeof ovnConfig, OvnClient | VswitchClient, OvnFacts>({
  name: 'ovn',
  profile: {
    title: 'OVN',
    healthyTexts: { network: 'All networks have their gateways.' },
    unreachableAlert: (target) => (target === DATABASES_TARGET ? 'OvnSilent' : 'OvnVswitchSilent'),
    mayRestOnTimeout: ({ databases = [], northd, vswitch }: Partial<OvnFacts>) =>
      [northd?.status, vswitch?.controller, vswitch?.vswitchd].includes('silent') ||
      databases.some(({ servers }) => servers.some(({ hasTimedOut }) => hasTimedOut)),
    dashboards: { northbound: DASHBOARD, southbound: DASHBOARD, gateway: DASHBOARD, tunnel: DASHBOARD },
  },
  configSchema: ovnConfig,
  memberKey: { key: 'chassis', help: 'Host name in Open vSwitch, or name of the chassis (system-id).' },
  open,
  /** northd writes `22.03.0-20.21.0-61.4` into the northbound database. The first field is the OVN version. */
  async describe({ client, signal }) {
    if (client instanceof VswitchClient) return { version: await client.readVersion(signal) };
    const [nbGlobal] = (await client.readNorthbound(signal))?.table('NB_Global').rows.values() ?? [];
    const version = nbGlobal?.options.get('northd_internal_version')?.split('-')[0];
    const failuresByDatabase = client.databases.map(async ([db, database]) =>
      (await database.queryServers(signal)).flatMap(({ failure, server }) =>
        failure ? [{ address: `${db} ${server}`, code: failure.code }] : [],
      ),
    );
    const northd = await client.readNorthdStatus(signal).catch(() => undefined);
    return {
      version,
      unreached: (await Promise.all(failuresByDatabase)).flat(),
      advice: [adviseOnNorthd(northd?.status)],
    };
  },
  collectors: [
    ...[databases, raft, propagation, chassis, gateways, ports, networks, bindings, bfd, serviceMonitors],
    ...[addresses, loadBalancers, tunnels, vswitches],
  ],
});

/** Returns a note for `rackwatch doctor` on the ovn-northd status that is not visible from this host. */
function adviseOnNorthd(localStatus: string | undefined): string {
  if (localStatus === undefined)
    return 'the databases do not show which ovn-northd is active, whether another one is ready, or whether it crashes repeatedly: set unixctl.northd to read the local one';
  const openQuestion = localStatus === 'active' ? 'whether another one is ready' : 'which one is active';
  return `the ovn-northd of this host is ${localStatus}: only the other hosts know ${openQuestion}`;
}

/**
 * Both databases form one target, because the gateway, chassis and network collectors need to read both at the same
 * time. A database error only affects the collectors that use that database. Each Open vSwitch is a separate target.
 */
function open(config: OvnSettings): OpenSource<OvnClient | VswitchClient> {
  const tls = config.tls && toTlsFiles(config.tls);
  const connectionOptions = { tls, answerTimeoutMs: config.answer_timeout, maxMessageBytes: config.max_message_bytes };
  const { northbound, southbound, unixctl } = config;
  const client = new OvnClient({ northbound, southbound, unixctl, ...connectionOptions });
  const findPeer = async (name: string, signal: AbortSignal) => {
    const row = await client.findChassis(name, signal);
    if (!row || !client.southbound) return undefined;
    const { replica } = client.southbound;
    const members = withFqdnMembers(replica, config.members);
    return { member: memberOf(members, row), isStale: findStaleChassis(replica, members).has(name) };
  };
  const readNorthdVersion = (signal: AbortSignal) => client.readNorthdVersion(signal);
  const vswitchTargets = config.vswitches.map(({ controller, database, member, vswitchd }) => ({
    name: member,
    scope: 'vswitch',
    client: new VswitchClient({
      member,
      database,
      vswitchd,
      controller,
      findPeer,
      readNorthdVersion,
      ...connectionOptions,
    }),
  }));
  const targets = [{ name: DATABASES_TARGET, client }, ...vswitchTargets];
  const close = async () => {
    for (const target of targets) target.client.close();
  };
  return { targets: () => targets, close };
}

/** @throws if a file is unreadable. If a file disappears later, only new connections fail. */
function toTlsFiles({ authority, certificate, key_file, server_names }: NonNullable<OvnConfig['tls']>): TlsFiles {
  const client = certificate && key_file ? { certificate, key: key_file } : undefined;
  const files = { authority, client, serverNames: server_names };
  readTlsOptions(files);
  return files;
}
