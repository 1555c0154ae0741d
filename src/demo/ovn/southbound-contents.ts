import { type DemoInstance, loadBalancers, members, networks } from '../rack.ts';
import type { RackState } from '../state.ts';
import { uuidOf } from '../uuid.ts';
import { listPorts, portNameOf, switchOf } from './ports.ts';
import type { ProgressClock } from './progress.ts';
import type { Contents, Row, Rows } from './values.ts';

/** The system-id of Open vSwitch on the member. */
export const systemIdOf = (member: string): string => uuidOf('system-id', member);
const chassisUuid = (member: string): string => uuidOf('Chassis', member);

export const southboundContents = (state: RackState, progress: ProgressClock): Contents => ({
  SB_Global: { [uuidOf('SB_Global')]: { nb_cfg: progress.southbound.cfg } },
  ...chassisTables(progress),
  Port_Binding: { ...instancePorts(state), ...routerPorts(state) },
  ...gatewayGroups(),
  Service_Monitor: serviceMonitors(state),
  MAC_Binding: macBindings(),
  FDB: {},
  BFD: {},
  Datapath_Binding: datapaths(),
});

/** A chassis whose daemons have died stays registered, but its `nb_cfg` stops advancing. */
function chassisTables(progress: ProgressClock): Contents {
  const tables: Record<'Chassis' | 'Chassis_Private' | 'Encap', Rows> = { Chassis: {}, Chassis_Private: {}, Encap: {} };
  for (const { address, name } of members) {
    const encap = uuidOf('Encap', name);
    const { at, cfg } = progress.confirmedBy(name);
    tables.Chassis[chassisUuid(name)] = { name: systemIdOf(name), hostname: name, encaps: [encap] };
    tables.Chassis_Private[uuidOf('Chassis_Private', name)] = {
      name: systemIdOf(name),
      nb_cfg: cfg,
      nb_cfg_timestamp: at,
    };
    tables.Encap[encap] = { type: 'geneve', ip: address };
  }
  return tables;
}

function instancePorts(state: RackState): Rows {
  return Object.fromEntries(
    listPorts(state).map(({ boundOn, instance, location, up }) => {
      const row = {
        logical_port: portNameOf(instance),
        mac: [`${instance.mac} ${instance.ipv4} ${instance.ipv6}`],
        up,
        chassis: boundOn && chassisUuid(boundOn),
        external_ids: { lxd_location: location, lxd_switch: switchOf(instance) },
      };
      return [uuidOf('Port_Binding', instance.uuid), row];
    }),
  );
}

function routerPorts(state: RackState): Rows {
  const rows: Rows = {};
  for (const network of networks) {
    const name = `lxd-net${network.id}`;
    const gateway = state.gatewayOf(network);
    const addPort = (logical_port: string, columns: Row) => {
      rows[uuidOf('Port_Binding', logical_port)] = { logical_port, ...columns };
    };
    addPort(`cr-${name}-lr-lrp-ext`, {
      type: 'chassisredirect',
      up: gateway !== undefined,
      chassis: gateway && chassisUuid(gateway),
      ha_chassis_group: uuidOf('HA_Chassis_Group', name),
    });
    const mac = `00:16:3e:00:${network.id.toString(16).padStart(2, '0')}:01`;
    const ownAddresses = `${network.ipv4.replace('.0/24', '.1/24')} ${network.ipv6.replace('::/', '::1/')}`;
    addPort(`${name}-lr-lrp-ext`, { type: 'patch', mac: [`${mac} ${network.uplinkIpv4}/24 ${network.uplinkIpv6}/64`] });
    addPort(`${name}-lr-lrp-int`, { type: 'patch', mac: [`${mac} ${ownAddresses}`] });
    for (const port of ['ls-ext-lsp-router', 'ls-int-lsp-router']) addPort(`${name}-${port}`, { type: 'patch' });
    addPort(`${name}-ls-ext-lsp-provider`, { type: 'localnet' });
  }
  return rows;
}

function gatewayGroups(): Contents {
  const groups: Rows = {};
  const haChassisRows: Rows = {};
  for (const { id } of networks) {
    const name = `lxd-net${id}`;
    const ranked = members.map((_, rank) => ({ rank, member: members[(rank + id) % members.length]?.name as string }));
    for (const { member, rank } of ranked) {
      haChassisRows[uuidOf('HA_Chassis', name, member)] = {
        chassis: chassisUuid(member),
        priority: 30_000 - Math.floor(27_000 / members.length) * rank + 17 * id,
        external_ids: { 'chassis-name': systemIdOf(member) },
      };
    }
    const ha_chassis = ranked.map(({ member }) => uuidOf('HA_Chassis', name, member));
    groups[uuidOf('HA_Chassis_Group', name)] = { name, ha_chassis };
  }
  return { HA_Chassis_Group: groups, HA_Chassis: haChassisRows };
}

function serviceMonitors(state: RackState): Rows {
  const instancesWithPort = listPorts(state).map(({ instance }) => instance);
  const rows: Rows = {};
  for (const { backends, network, port } of loadBalancers) {
    const isBackend = (instance: DemoInstance) => instance.network === network && backends.includes(instance.name);
    // ovn-northd deletes the monitor together with the port.
    for (const instance of instancesWithPort.filter(isBackend)) {
      rows[uuidOf('Service_Monitor', instance.uuid, port)] = {
        logical_port: portNameOf(instance),
        ip: instance.ipv4,
        port,
        protocol: 'tcp',
        status: state.isRunning(instance) ? 'online' : 'offline',
      };
    }
  }
  return rows;
}

/** Every router has MAC bindings for the uplink gateway and for hosts that have contacted the router. */
function macBindings(): Rows {
  const ports = networks.flatMap(({ id }) => Array.from({ length: 2 + (id % 4) }, () => `lxd-net${id}-lr-lrp-ext`));
  return Object.fromEntries(ports.map((logical_port, index) => [uuidOf('MAC_Binding', index), { logical_port }]));
}

function datapaths(): Rows {
  const names = networks.flatMap(({ id }) => ['lr', 'ls-int', 'ls-ext'].map((suffix) => `lxd-net${id}-${suffix}`));
  return Object.fromEntries(
    names.map((name, index) => [uuidOf('Datapath', name), { tunnel_key: index + 1, external_ids: { name } }]),
  );
}
