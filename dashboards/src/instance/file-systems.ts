import { IGNORED_FILESYSTEM_DEVICES, IGNORED_FILESYSTEM_TYPES } from '../../../src/sources/lxd/native-values.ts';
import { graph } from '../kit/panels.ts';
import { shareOfRootDisk } from '../kit/usage.ts';
import { selected } from './selectors.ts';

const bytes = (family: string, ...matchers: readonly string[]): string =>
  `{${[`__name__=~"(lxd|incus)_${family}_bytes"`, selected, ...matchers].join(', ')}}`;

const ofOtherDisks = [
  'mountpoint!="/"',
  `fstype!~"${IGNORED_FILESYSTEM_TYPES}"`,
  `device!~"|${IGNORED_FILESYSTEM_DEVICES}"`,
];

const sizes = `max by (mountpoint) (${bytes('filesystem_size')})`;

/** A file system with an empty `device` is the whole pool, and so is a volume of the same size. */
const ofWholePool = `${sizes} == scalar(max(${bytes('filesystem_size', 'device=""')}))`;

export const fileSystems = graph({
  title: 'File systems',
  needs: 'a file system of its own or a disk quota',
  description:
    'Usage of the root disk, of the other file systems of the instance, and of the quotas of its other disks.',
  queries: {
    '/': shareOfRootDisk(selected),
    '{{mountpoint}}': `1 - max by (mountpoint) (${bytes('filesystem_avail', ...ofOtherDisks)}) / (${sizes} > 0) unless ${ofWholePool}`,
    'quota of {{device}}': `max by (device) (${bytes('instance_disk_usage', 'device!="root"')} / (${bytes('instance_disk_size')} > 0))`,
  },
  unit: 'percentunit',
  max: 1,
});
