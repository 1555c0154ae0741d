import { merge } from '../../engine/merge.ts';
import type { Instance, InstanceState } from './api.ts';
import { listNics } from './nics.ts';

/** A Kubernetes node has an interface for each of its 110 pods, and an address for each service. */
export const MAX_INTERFACES = 256;
export const MAX_ADDRESSES = 1024;
/** Devices of all types in the configuration, such as a proxy device for each published port. */
export const MAX_DEVICES = 1024;

type Devices = NonNullable<Instance['expanded_devices']>;
type Interfaces = NonNullable<InstanceState['network']>;

/** Cuts the lists whose length the tenant of an instance controls. Returns the same object if all are short enough. */
export function limitInstance(instance: Instance): Instance {
  const limited = limitDevices(instance);
  const { state } = limited;
  if (!state?.network || isShort(Object.values(state.network))) return limited;
  return merge(limited, { state: limitInterfaces(limited, state, state.network) });
}

function limitDevices(instance: Instance): Instance {
  const { expanded_devices: devices, state } = instance;
  const counts = [devices, state?.disk].map((list) => Object.keys(list ?? {}).length);
  if (Math.max(...counts) <= MAX_DEVICES) return instance;
  const byImportance = Object.entries(devices ?? {}).sort(([, a], [, b]) => rankOf(a) - rankOf(b));
  const kept = Object.fromEntries(byImportance.slice(0, MAX_DEVICES));
  const disk = Object.fromEntries(Object.entries(state?.disk ?? {}).filter(([name]) => Object.hasOwn(kept, name)));
  const limited: Instance = { ...instance, expanded_devices: devices ? kept : null, hasMoreDevices: true };
  return state ? { ...limited, state: { ...state, disk } } : limited;
}

function rankOf({ path, type }: Devices[string]): number {
  if (type === 'disk' && path === '/') return 0;
  return type === 'nic' ? 1 : 2;
}

const isShort = (links: readonly Interfaces[string][]): boolean =>
  links.length <= MAX_INTERFACES &&
  links.reduce((count, { addresses }) => count + (addresses?.length ?? 0), 0) <= MAX_ADDRESSES;

/** Keeps the interfaces of the configured devices. If even those are too many or have too many addresses, keeps none. */
function limitInterfaces(instance: Instance, state: InstanceState, network: Interfaces): InstanceState {
  const hwaddrs = new Set(listNics({ ...instance, state: null }).flatMap(({ hwaddr }) => hwaddr?.toLowerCase() ?? []));
  const withHwaddr = Object.entries(network).filter(([, { hwaddr = '' }]) => hwaddrs.has(hwaddr));
  // The guest can give the MAC address of a device to any number of its own interfaces.
  const withPeer = withHwaddr.filter(([, link]) => link.host_name);
  const kept = [withHwaddr, withPeer].find((entries) => isShort(entries.map(([, link]) => link))) ?? [];
  return { ...state, network: Object.fromEntries(kept), hasMoreInterfaces: true };
}
