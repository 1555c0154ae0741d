import { expect, test } from 'vitest';
import type { Instance } from '../../../src/protocols/lxd/api.ts';
import { listReadOnlyDisks } from '../../../src/sources/lxd/collectors/upkeep-facts.ts';
import { findingsOf } from '../judging.ts';

test.each([
  ['filesystems', '/media', { path: '/media', readonly: 'true' }, false],
  ['filesystems', '/media', { path: 'media/', readonly: 'yes' }, false],
  ['filesystems', '/media', { path: '/media', readonly: 'false' }, true],
  ['filesystems', '/media/cache', { path: '/media', readonly: 'true' }, true],
  ['filesystems', '/', { readonly: 'true' }, true],
  ['disks', 'films', { path: '/media', readonly: 'true' }, false],
  ['disks', 'root', { path: '/media', readonly: 'true' }, true],
])('of the %s, a full %s beside the device films with %j is a fault: %s', (list, mountOrDevice, settings, isFault) => {
  const instance = { project: 'p', name: 'i', expanded_devices: { films: { type: 'disk', ...settings } } };
  const facts = {
    [list]: [{ project: 'p', name: 'i', mountOrDevice, isRoot: mountOrDevice === '/', usedBytes: 99, sizeBytes: 100 }],
    readOnlyDisks: listReadOnlyDisks(instance as unknown as Instance),
  };
  expect(findingsOf({ lxd: [{ facts }] }).some(({ check }) => check === 'InstanceDiskNearlyFull')).toBe(isFault);
});
