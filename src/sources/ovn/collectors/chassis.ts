import { type Emit, emitKnown, gauge, info } from '../../../engine/metric.ts';
import type { RowOf } from '../../../protocols/ovsdb/tables.ts';
import type { OvnCollector } from '../client.ts';
import type { ChassisFacts } from '../facts.ts';
import { memberOf } from '../lxd-names.ts';
import type { Southbound, southboundTables } from '../southbound.ts';
import { withFqdnMembers } from './member-names.ts';
import { createRevisionCache } from './revision-cache.ts';

const chassisGauge = (name: string, help: string) => gauge(name, { help, labels: ['chassis', 'member'] });

const chassisInfo = info('ovn_chassis_info', {
  help: 'Registered chassis with their tunnel endpoints.',
  labels: ['chassis', 'member', 'encap', 'ip'],
});
const configLag = chassisGauge(
  'ovn_chassis_nb_cfg_lag',
  'Configuration changes that the ovn-controller of the chassis has not confirmed.',
);
const confirmedAt = chassisGauge(
  'ovn_chassis_nb_cfg_timestamp_seconds',
  'Time at which ovn-controller last confirmed a configuration, in seconds since the epoch.',
);

const stale = chassisGauge(
  'ovn_chassis_stale',
  '1 if the chassis is obsolete because its host has a newer chassis, 0 if not.',
);

export const chassis: OvnCollector = {
  name: 'chassis',
  help: 'Chassis and how far they lag behind the newest configuration.',
  metrics: [chassisInfo, configLag, confirmedAt, stale],
  isNeeded: ({ southbound }) => southbound.length > 0,
  async collect({ client, config, emit, signal }) {
    const southbound = await client.readSouthbound(signal);
    if (!southbound) return undefined;
    const members = withFqdnMembers(southbound, config.members);
    const chassisFacts = readChassis(southbound, members);
    emitEncaps(emit, southbound, new Map(chassisFacts.map(({ chassis: name, member }) => [name, member])));
    for (const { chassis: name, confirmedAtSeconds, member, ...facts } of chassisFacts) {
      const labels = { chassis: name, member };
      emit(stale, labels, facts.stale ? 1 : 0);
      if (!facts.stale) emitKnown(emit, configLag, labels, facts.configLag);
      emitKnown(emit, confirmedAt, labels, confirmedAtSeconds);
    }
    return {
      chassis: chassisFacts.map((facts) => {
        const writers = writerNames(client.takeWriters(facts.chassis), members);
        return writers.length > 0 ? { ...facts, writers } : facts;
      }),
    };
  },
};

/** Returns the member names of the hosts, or their tunnel addresses if all have the same name, as clones do. */
function writerNames(writers: readonly string[], members: ReadonlyMap<string, string>): readonly string[] {
  const hosts = writers.map((writer) => writer.split(' '));
  const names = new Set(hosts.map(([hostname = '']) => memberOf(members, { name: '', hostname })));
  return [...(names.size > 1 ? names : new Set(hosts.map(([, addresses = '']) => addresses)))];
}

function emitEncaps(emit: Emit, southbound: Southbound, members: ReadonlyMap<string, string>): void {
  const encaps = southbound.table('Encap').rows;
  for (const { encaps: uuids, name } of southbound.table('Chassis').rows.values()) {
    for (const uuid of uuids) {
      const encap = encaps.get(uuid);
      const member = members.get(name);
      if (encap && member !== undefined)
        emit(chassisInfo, { chassis: name, member, encap: encap.type, ip: encap.ip }, 1);
    }
  }
}

/** Chassis of other availability zones (ovn-ic(8)) have no ovn-controller that confirms local changes. */
const isRemote = ({ external_ids, other_config }: RowOf<typeof southboundTables.Chassis>): boolean =>
  (other_config.get('is-remote') ?? external_ids.get('is-remote')) === 'true';

function readChassis(southbound: Southbound, members: ReadonlyMap<string, string>): readonly ChassisFacts[] {
  const chassisFacts = readRows(southbound, members);
  const staleIds = selectStale(chassisFacts, southbound);
  return chassisFacts.map((facts) => (staleIds.has(facts.chassis) ? { ...facts, member: '', stale: true } : facts));
}

const readCached = createRevisionCache<ReadonlySet<string>>();

/** Returns the system-ids of stale chassis. */
export function findStaleChassis(southbound: Southbound, members: ReadonlyMap<string, string>): ReadonlySet<string> {
  const tables = (['Chassis', 'Chassis_Private', 'SB_Global', 'Port_Binding'] as const).map((name) =>
    southbound.table(name),
  );
  return readCached(southbound, [...tables, { revision: members }], () =>
    selectStale(readRows(southbound, members), southbound),
  );
}

/**
 * If a host has several chassis, for example after a change of its system-id, those with a larger lag are stale. With
 * Incus, no chassis lags, so the chassis that has bound ports of Incus is the current one. A chassis with instance ports
 * is never stale: ports move to the new system-id, so such a chassis belongs to another host with the same name.
 */
function selectStale(chassisFacts: readonly ChassisFacts[], southbound: Southbound): ReadonlySet<string> {
  const minLags = new Map<string, number>();
  for (const { configLag: lag, member } of chassisFacts)
    if (lag !== undefined) minLags.set(member, Math.min(lag, minLags.get(member) ?? lag));
  if (new Set(chassisFacts.map(({ member }) => member)).size === chassisFacts.length) return new Set();
  const ports = [...southbound.table('Port_Binding').rows.values()].filter(({ type }) => type === '');
  const uuidsWithPorts = new Set(ports.map((port) => port.chassis));
  const { rows } = southbound.table('Chassis');
  const incusPorts = ports.filter(({ logical_port }) => logical_port.startsWith('incus-'));
  const hostsWithIncusPorts = new Set(incusPorts.flatMap((port) => rows.get(port.chassis ?? '')?.hostname ?? []));
  const replaced = chassisFacts.filter(
    ({ configLag: lag = 0, hostname = '', member }) =>
      member !== '' && (lag > (minLags.get(member) ?? lag) || hostsWithIncusPorts.has(hostname)),
  );
  const uuids = new Map([...rows].map(([uuid, { name }]) => [name, uuid]));
  return new Set(replaced.map(({ chassis }) => chassis).filter((name) => !uuidsWithPorts.has(uuids.get(name))));
}

function readRows(southbound: Southbound, members: ReadonlyMap<string, string>): readonly ChassisFacts[] {
  const [sbGlobal] = southbound.table('SB_Global').rows.values();
  const encaps = southbound.table('Encap').rows;
  const confirmations = new Map([...southbound.table('Chassis_Private').rows.values()].map((row) => [row.name, row]));
  const rows = [...southbound.table('Chassis').rows.values()].filter((row) => !isRemote(row));
  return rows.map(({ encaps: uuids, hostname, name }) => {
    const confirmation = confirmations.get(name);
    return {
      chassis: name,
      member: memberOf(members, { hostname, name }),
      hostname,
      encapAddresses: [...uuids].flatMap((uuid) => encaps.get(uuid)?.ip ?? []),
      // After the northbound database was recreated, `nb_cfg` restarts at 0, so a chassis can briefly be ahead.
      configLag: sbGlobal && confirmation && Math.max(0, sbGlobal.nb_cfg - confirmation.nb_cfg),
      confirmedAtSeconds: confirmation?.nb_cfg_timestamp ? confirmation.nb_cfg_timestamp / 1000 : undefined,
    };
  });
}
