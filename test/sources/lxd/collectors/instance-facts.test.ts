import { expect, test } from 'vitest';
import type { ServerName } from '../../../../src/protocols/lxd/api.ts';
import { readInstanceFacts } from '../../../../src/sources/lxd/collectors/instance-facts.ts';

const readFactsWith = (device: Readonly<Record<string, string>>, properties: object = {}, server: ServerName = 'lxd') =>
  readInstanceFacts(
    {
      name: 'c1',
      project: 'default',
      type: 'container',
      architecture: 'x86_64',
      status: 'Running',
      location: 'm1',
      expanded_config: {},
      expanded_devices: { root: { type: 'disk', path: '/', pool: 'remote' }, extra: device },
      ...properties,
    },
    'm1',
    () => undefined,
    server,
  );

test.each([
  ['a GPU', { type: 'gpu' }, true],
  ['a path on the host', { type: 'disk', source: '/srv', path: '/srv' }, true],
  ['a port of the host', { type: 'nic', nictype: 'macvlan', parent: 'eth0' }, true],
  ['a bridge that LXD may manage', { type: 'nic', nictype: 'bridged', parent: 'lxdbr0' }, undefined],
  ['a managed network', { type: 'nic', network: 'web' }, undefined],
  ['an OVN port without a network', { type: 'nic', nictype: 'ovn' }, undefined],
  ['a volume in a pool', { type: 'disk', pool: 'local', source: 'v', path: '/srv' }, undefined],
  ['a TPM', { type: 'tpm' }, undefined],
  ['a masked device', { type: 'none' }, undefined],
])('%s binds an instance to its member, or not', (_name, device, expected) => {
  expect(readFactsWith(device).hasLocalDevice).toBe(expected);
});

test.each([
  ['cephfs:fs/path', true, true],
  ['ceph:pool/image', true, true],
  ['cloud-init:config', true, undefined],
  ['agent:config', true, undefined],
  ['tmpfs:', true, undefined],
])('a disk with the source %s prevents a move with LXD: %s, with Incus: %s', (source, ...expected) => {
  const servers = ['lxd', 'incus'] as const;
  expect(servers.map((server) => readFactsWith({ type: 'disk', source }, {}, server).hasLocalDevice)).toEqual(expected);
});

test('missing configuration is undefined', () => {
  const { evacuate, memoryLimitBytes } = readFactsWith({ type: 'none' });
  expect([evacuate, memoryLimitBytes]).toEqual([undefined, undefined]);
});

test.each([
  ['true', true],
  ['0', false],
  ['last-state', undefined],
  ['', undefined],
])('boot.autostart=%j', (value, expected) => {
  expect(readFactsWith({ type: 'none' }, { expanded_config: { 'boot.autostart': value } }).autostart).toBe(expected);
});

test('a virtual machine has limits even if none are configured', () => {
  const type = 'virtual-machine';
  expect(readFactsWith({ type: 'none' }, { type })).toMatchObject({ cpuLimit: 1, memoryLimitBytes: 2 ** 30 });
  // If its member does not respond, its configuration is unknown.
  expect(readFactsWith({ type: 'none' }, { type, expanded_config: null })).not.toHaveProperty('memoryLimitBytes');
});

test.each([
  [{ attached: 'false' }, []],
  [{ connected: 'false' }, [{ isDisconnected: true }]],
  [{ 'ipv6.address': 'none' }, [{ isIpv6Off: true }]],
  [{ 'ipv4.address': '10.0.0.5/24' }, [{ fixedAddresses: ['10.0.0.5'] }]],
])('a NIC of Incus with %j', (settings, nics) => {
  expect(readFactsWith({ type: 'nic', network: 'web', ...settings }, {}, 'incus').nics).toMatchObject(nics);
});
