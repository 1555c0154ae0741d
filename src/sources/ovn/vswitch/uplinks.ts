import type { RowOf } from '../../../protocols/ovsdb/tables.ts';
import type { UplinkFacts, VswitchFacts } from '../facts.ts';
import type { Vswitch, vswitchTables } from './client.ts';

type Interface = RowOf<typeof vswitchTables.Interface>;

/** An instance NIC on a plain bridge has no `iface-id`. Only its random name, such as `veth1d5cd6a9`, identifies it. */
const belongsToInstance = ({ external_ids, name }: Interface): boolean =>
  external_ids.has('iface-id') || /^(veth|tap)[0-9a-f]{8}$/.test(name);

/**
 * Interfaces that Open vSwitch cannot open. Excludes instance interfaces, because they stay in the database after the
 * host loses power.
 */
export const findFailedInterfaces = (vswitch: Vswitch): VswitchFacts['failedInterfaces'] =>
  [...vswitch.table('Interface').rows.values()].flatMap((row) =>
    row.error === undefined || belongsToInstance(row) ? [] : [{ name: row.name, error: row.error }],
  );

/**
 * Reads the bridges from `ovn-bridge-mappings`, such as `uplink:lxdovn1,other:br-other`. The key
 * `ovn-bridge-mappings-SYSTEM-ID` takes precedence (ovn-controller(8)).
 */
export function readUplinks(vswitch: Vswitch): readonly UplinkFacts[] {
  const [settings] = vswitch.table('Open_vSwitch').rows.values();
  const ids = settings?.external_ids;
  const mappings = ids?.get(`ovn-bridge-mappings-${ids.get('system-id')}`) ?? ids?.get('ovn-bridge-mappings') ?? '';
  return mappings.split(',').flatMap((mapping) => {
    const [physicalNetwork = '', bridge = ''] = mapping.trim().split(':');
    return bridge === '' ? [] : [{ physicalNetwork, bridge, ports: readPorts(vswitch, bridge) }];
  });
}

/** See ovs-vswitchd.conf.db(5). */
const physicalInterfaceTypes = ['', 'system', 'dpdk', 'afxdp', 'afxdp-nonpmd'];

function readPorts(vswitch: Vswitch, bridge: string): UplinkFacts['ports'] {
  const ports = [...vswitch.table('Bridge').rows.values()].find(({ name }) => name === bridge)?.ports ?? [];
  const interfaces = [...ports].flatMap((uuid) => [...(vswitch.table('Port').rows.get(uuid)?.interfaces ?? [])]);
  return interfaces.flatMap((uuid) => {
    const row = vswitch.table('Interface').rows.get(uuid);
    if (!row || belongsToInstance(row) || !physicalInterfaceTypes.includes(row.type)) return [];
    const isDown = row.admin_state === 'down' || row.link_state === 'down';
    return [{ name: row.name, works: row.error === undefined && !isDown }];
  });
}
