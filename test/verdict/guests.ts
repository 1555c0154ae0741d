import type { Instance } from '../../src/protocols/lxd/api.ts';
import type { ListedNetwork } from '../../src/protocols/lxd/network-list.ts';
import { readInstanceFacts } from '../../src/sources/lxd/collectors/instance-facts.ts';
import { readNetworkFacts } from '../../src/sources/lxd/collectors/network-facts.ts';

export const link = (address: string, hwaddr: string) => ({ hwaddr, addresses: [{ address, scope: 'global' }] });

/** Stopped without an address. */
export const guest = (name: string, address?: string, device = {}, more = {}) =>
  readInstanceFacts(
    {
      ...{
        name,
        project: 'p',
        type: 'container',
        location: 'a',
        status: address ? 'Running' : 'Stopped',
        expanded_config: {},
      },
      expanded_devices: { eth0: { type: 'nic', network: 'n', hwaddr: name, ...device } },
      state: address && { processes: 1, network: { eth0: link(address, name) } },
      ...more,
    } as unknown as Instance,
    '',
    () => undefined,
    'incus',
  );

export const network = (listeners: object, config = {}) =>
  readNetworkFacts({
    failures: new Map(),
    project: 'default',
    network: {
      name: 'n',
      type: 'bridge',
      config: { 'ipv4.address': '10.94.0.1/24', 'ipv6.address': 'fd00::1/64', ...config },
    },
    ...listeners,
  } as unknown as ListedNetwork);
