import { sum } from '../../../engine/lists.ts';
import type { Readings } from '../../../engine/steady-counter.ts';
import type { Instance } from '../../../protocols/lxd/api.ts';

/* The server reports every device of an instance, so the same bytes appear once for each layer that they pass. */

/** The names that Linux, systemd, FreeBSD, macOS and Windows give to network cards. */
export const usualNicName = /^((eth|ib|vtnet|en)\d+|en[a-zA-Z][\da-f]\w*|Ethernet( [\w ]+)?)$/;

/** Loopback, bridges, bonds, VLANs, tunnels and the interfaces of nested guests. */
const usualInnerName =
  /^(lo\d*$|Loopback|br[-\d]|bond|docker|podman|veth|virbr|vnet|lxc|lxdbr|incusbr|cni|flannel|cali|cilium|kube|vxlan|vlan|tun|tap|wg|zt|tailscale|vrrp)|\.\d+$/;

/** The name of each network device of an instance in its guest, or undefined where the guest chooses it. */
export function listNicNames({ expanded_config: config, expanded_devices: devices }: Instance) {
  const nics = Object.entries(devices ?? {}).filter(([, settings]) => settings['type'] === 'nic');
  return nics.map(([device, settings]) => settings['name'] ?? config?.[`volatile.${device}.name`]);
}

/**
 * The interfaces through which traffic enters and leaves an instance.
 * @param instance undefined if the identity may only read metrics
 */
export function selectNics(interfaces: readonly string[], instance: Instance | undefined): readonly string[] {
  const configured = instance ? listNicNames(instance) : [];
  const recognized = interfaces.filter((name) => configured.includes(name) || usualNicName.test(name));
  const hasRenamedNic = recognized.length < Math.max(1, configured.length);
  if (!hasRenamedNic) return recognized;
  return interfaces.filter((name) => recognized.includes(name) || !usualInnerName.test(name));
}

/** Partitions, and swap in memory. */
const neverCounted = /^((s|h|v|xv)d[a-z]+\d+$|z?ram\d)|\dp\d+$/;
/** Devices that pass their operations on to a disk. The server gives no name to the hidden paths of an NVMe disk. */
const stacked = /^(dm-|loop|drbd|bcache|nvme\d+c\d|$)/;
const raidArray = /^md[\d_]/;

/** Whether `countDiskBytes` needs the device, even if the instance has real disks. */
export const isCountedDisk = (device: string): boolean => !neverCounted.test(device) && !stacked.test(device);

/** The server also lists devices that the instance has never used. Their zeros don't show that its I/O is counted. */
export const hasCountedBytes = (counters: Readings): boolean =>
  counters.entries().some(([device, bytes]) => bytes > 0 && !neverCounted.test(device));

/** The bytes that an instance has read or written, from the increase of each of its block devices. */
export function countDiskBytes(increases: Readings): number {
  const disks: number[] = [];
  let ofArrays = 0;
  let ofBusiestStacked = 0;
  for (const [device, bytes] of increases) {
    if (neverCounted.test(device)) continue;
    if (raidArray.test(device)) ofArrays += bytes;
    else if (stacked.test(device)) ofBusiestStacked = Math.max(ofBusiestStacked, bytes);
    else disks.push(bytes);
  }
  // The disks of a mirror each get a copy. Nothing says which disks belong to an array, so this is a lower bound.
  if (ofArrays > 0) return disks.reduce((most, bytes) => Math.max(most, bytes), ofArrays);
  // With cgroup v1, the server may only report the device that has a limit.
  return disks.length > 0 ? sum(disks) : ofBusiestStacked;
}
