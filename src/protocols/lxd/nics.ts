import type { Instance } from './api.ts';
import { parseBoolean } from './limits.ts';

/** The attached network devices of an instance, with the addresses of all scopes from its state. */
export function listNics({ expanded_config: config, expanded_devices: devices, state }: Instance) {
  return Object.entries(devices ?? {}).flatMap(([device, settings]) => {
    if (settings['type'] !== 'nic' || parseBoolean(settings['attached']) === false) return [];
    const hwaddr = settings['hwaddr'] ?? config?.[`volatile.${device}.hwaddr`];
    // A bridge inside the instance takes the MAC address of its port.
    const links = Object.values(state?.network ?? {}).filter((link) => hwaddr && link.hwaddr === hwaddr.toLowerCase());
    return [{ device, settings, hwaddr, addresses: links.flatMap((link) => link.addresses ?? []) }];
  });
}
