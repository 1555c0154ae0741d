import { info } from '../../../engine/metric.ts';
import type { Rows } from '../../../protocols/snmp/client.ts';
import { type SnmpValue, toAddress, toMac, toNumber, toText } from '../../../protocols/snmp/value.ts';
import type { Interfaces, SwitchCollector, SwitchDevice } from '../device.ts';
import type { NeighborFacts } from '../facts.ts';
import { bridgePortColumns, cdpColumns, lldpNeighborColumns, lldpPortColumns } from '../mib.ts';

const neighborInfo = info('switch_neighbor_info', {
  help: 'Neighbor of a port, reported by LLDP or CDP.',
  labels: ['switch', 'ifName', 'protocol', 'neighbor', 'neighbor_port'],
});

export const neighbors: SwitchCollector = {
  name: 'neighbors',
  help: 'Neighbors of all ports, reported by LLDP or CDP.',
  metrics: [neighborInfo],
  async collect({ client, emit, signal }) {
    const allNeighbors = await readNeighbors(client, signal);
    const labelSets = allNeighbors.map(({ ifName, name, port, protocol }) => {
      return { switch: client.name, ifName, protocol, neighbor: name, neighbor_port: port };
    });
    // Some agents list a neighbour once per address.
    const uniqueLabelSets = new Map(labelSets.map((labels) => [JSON.stringify(labels), labels]));
    for (const labels of uniqueLabelSets.values()) emit(neighborInfo, labels, 1);
    return { neighbors: allNeighbors };
  },
};

/** MIKROTIK-MIB, indexed by neighbour. RouterOS also uses this index in LLDP-MIB, instead of time.port.neighbour. */
const mikrotikNeighborColumns = { ifIndex: '1.3.6.1.4.1.14988.1.1.11.1.1.8' } as const;

async function readNeighbors(client: SwitchDevice, signal: AbortSignal): Promise<readonly NeighborFacts[]> {
  const interfaces = await client.interfaces(signal);
  const lldpPorts = await client.snmp.walk(lldpPortColumns, signal);
  const bridgePorts = await client.snmp.walk(bridgePortColumns, signal);
  const lldpRows = await client.snmp.walk(lldpNeighborColumns, signal);
  const isMikrotik = [...lldpRows.keys()].some((index) => !index.includes('.'));
  const mikrotikPorts = isMikrotik ? await client.snmp.walk(mikrotikNeighborColumns, signal) : undefined;
  const lldpNeighbors = [...lldpRows].flatMap(([index, row]): NeighborFacts[] => {
    // The index is time.port.neighbour, where `time` is the time of the last change.
    const [, portNumber = ''] = index.split('.');
    const ifName = mikrotikPorts
      ? (interfaces.byIndex.get(String(toNumber(mikrotikPorts.get(index)?.ifIndex)))?.ifName ?? '')
      : findIfName(interfaces, portNumber, lldpPorts.get(portNumber), bridgePorts);
    const name = toText(row.name) || readId(row.chassis, row.chassisIdSubtype, chassisIdKinds);
    // Linux uses the MAC address as the port id, and puts the interface name in the port description.
    const portId = readId(row.port, row.portIdSubtype, portIdKinds);
    const port = (isMac(portId) && toText(row.portDescription)) || portId;
    const hwaddrs = [readId(row.chassis, row.chassisIdSubtype, chassisIdKinds), portId].filter(isMac);
    return name === '' ? [] : [{ ifName, protocol: 'lldp', name, port, hwaddrs }];
  });
  const cdpRows = await client.snmp.walk(cdpColumns, signal);
  const cdpNeighbors = [...cdpRows].flatMap(([index, row]): NeighborFacts[] => {
    const ifName = interfaces.byIndex.get(index.split('.')[0] ?? '')?.ifName;
    if (ifName === undefined) return [];
    return [{ ifName, protocol: 'cdp', name: toText(row.name), port: toText(row.port), hwaddrs: [] }];
  });
  return [...lldpNeighbors, ...cdpNeighbors];
}

type IdKind = 'mac' | 'address';
// LLDP-MIB: LldpChassisIdSubtype and LldpPortIdSubtype. Ids of all other subtypes are text.
const chassisIdKinds: Readonly<Record<number, IdKind>> = { 4: 'mac', 5: 'address' };
const portIdKinds: Readonly<Record<number, IdKind>> = { 3: 'mac', 4: 'address' };

function readId(
  value: SnmpValue | undefined,
  subtype: SnmpValue | undefined,
  kinds: Readonly<Record<number, IdKind>>,
): string {
  const kind = kinds[toNumber(subtype) ?? 0];
  const mac = kind === 'mac' ? toMac(value) : '';
  return isMac(mac) ? mac : kind === 'address' ? toAddress(value) : toText(value);
}

const isMac = (text: string): boolean => /^([\da-f]{2}:){5}[\da-f]{2}$/.test(text);

/**
 * Returns the interface name for an LLDP port number. Looks for the name in the id and description of the LLDP port.
 * Failing that, treats the number as a bridge port (LldpPortNumber), or as an ifIndex if the switch lacks BRIDGE-MIB.
 */
function findIfName(
  { all, byIndex }: Interfaces,
  portNumber: string,
  row: { readonly id?: SnmpValue; readonly description?: SnmpValue } = {},
  bridgePorts: Rows<keyof typeof bridgePortColumns>,
): string {
  const candidateNames = [toText(row.id), toText(row.description)].filter((text) => text !== '');
  const portByName = all.find(({ ifName }) => candidateNames.includes(ifName));
  const index = bridgePorts.size === 0 ? portNumber : String(toNumber(bridgePorts.get(portNumber)?.ifIndex));
  return (portByName ?? byIndex.get(index))?.ifName ?? candidateNames[0] ?? portNumber;
}
