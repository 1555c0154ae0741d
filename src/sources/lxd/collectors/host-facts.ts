import type { HostStorageFacts } from '../limit-facts.ts';
import { readGauge } from './native-facts.ts';

/** File systems and ZFS pools of the host, if the server relays node_exporter, as IncusOS does. */
export function readHostStorage(text: Buffer, member: string): HostStorageFacts {
  const sizes = new Map(
    readGauge(text, 'node_filesystem_size_bytes').map(({ labels, value }) => [labels.get('mountpoint'), value]),
  );
  return {
    member,
    filesystems: readGauge(text, 'node_filesystem_avail_bytes').flatMap(({ labels, value }) => {
      const [mountpoint = '', fstype = ''] = [labels.get('mountpoint'), labels.get('fstype')];
      const size = sizes.get(mountpoint);
      return size ? [{ mountpoint, fstype, usedRatio: 1 - value / size }] : [];
    }),
    zpools: readGauge(text, 'node_zfs_zpool_state').flatMap(({ labels, value }) =>
      value === 1 ? [{ name: labels.get('zpool') ?? '', state: labels.get('state') ?? '' }] : [],
    ),
  };
}

/** `node_reboot_required` comes from a textfile collector, and has no labels. */
export const readRebootRequired = (text: Buffer): boolean => text.includes('\nnode_reboot_required 1\n');
