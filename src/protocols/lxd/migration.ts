/** Whether a NIC names its bridge in `parent` instead of `network`, as in profiles from before LXD 4.0. */
export const isOnParentBridge = ({ nictype, type }: Readonly<Record<string, string>>): boolean =>
  type === 'nic' && nictype === 'bridged';

const isVirtualDisk = ({ source = '' }: Readonly<Record<string, string>>): boolean =>
  /^(cloud-init|agent|tmpfs|tmpfs-overlay):/.test(source);

/**
 * Whether LXD would not migrate the instance because of this device (`CanMigrate` of lxd/device). Ignores disks in
 * storage pools and devices on a bridge or a network, because the result would depend on the pool, bridge or network.
 */
export function preventsMigration(device: Readonly<Record<string, string>>, server: string): boolean {
  switch (device['type']) {
    case 'nic':
      return !device['network'] && device['nictype'] !== 'ovn' && !isOnParentBridge(device);
    case 'disk':
      // This includes disks with the sources `ceph:` and `cephfs:`, although all members can reach them.
      return !device['pool'] && device['path'] !== '/' && !(server === 'incus' && isVirtualDisk(device));
    default:
      return device['type'] !== 'none' && device['type'] !== 'tpm';
  }
}

/** Whether a NIC on a managed network of this type can't migrate. */
export const isLocalNetworkType = (type: string, server: string | undefined): boolean =>
  type === 'routed' || (type === 'physical' && server === 'lxd');
