import { maxAge } from '../../../protocols/lxd/ages.ts';
import type { Instance } from '../../../protocols/lxd/api.ts';
import type { LxdMember } from '../../../protocols/lxd/member.ts';
import type { ProjectNetwork } from '../../../protocols/lxd/network-api.ts';
import type { BridgeFacts } from '../link-facts.ts';

/** By bridge, the host's ends of the interfaces of these instances. Stopped ones have none. */
export function expectedPorts(
  instances: readonly Instance[],
  networks: readonly ProjectNetwork[],
): ReadonlyMap<string, readonly string[]> {
  const types = new Map(networks.map(({ network, project }) => [`${project}/${network.name}`, network.type]));
  const ports = new Map<string, string[]>();
  for (const { expanded_config: config, expanded_devices: devices, project } of instances) {
    for (const [device, { network, nictype, parent = network }] of Object.entries(devices ?? {})) {
      const port = config?.[`volatile.${device}.host_name`];
      if (!port || !parent) continue;
      const type = nictype ?? types.get(`${project}/${parent}`) ?? types.get(`default/${parent}`);
      if (type === 'bridge' || type === 'bridged') ports.getOrInsert(parent, []).push(port);
    }
  }
  return ports;
}

/** Undefined unless it is a Linux bridge. The server does not list the ports of Open vSwitch. */
export async function readBridge(
  client: LxdMember,
  name: string,
  expected: readonly string[],
  options: { readonly cycle: AbortSignal; readonly signal: AbortSignal },
): Promise<BridgeFacts | undefined> {
  const read = async (maxAgeMs: number) => {
    const { addresses: all, bridge } = (await client.devices.stateOf(name, options, maxAgeMs)) ?? {};
    const addresses = (all ?? []).filter(({ scope }) => scope === 'global').map(({ address }) => address);
    const ports = new Set(bridge?.upper_devices);
    return bridge
      ? { member: client.name, name, addresses, missingPorts: expected.filter((port) => !ports.has(port)) }
      : undefined;
  };
  const cached = await read(maxAge.list);
  // An instance may have started since.
  return cached?.missingPorts.length ? read(0) : cached;
}
