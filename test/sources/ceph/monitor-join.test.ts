import { expect, test } from 'vitest';
import type { MonDaemon } from '../../../src/protocols/ceph/manager/daemons.ts';
import type { Monitor } from '../../../src/protocols/ceph/monitor/probe.ts';
import { findRemovedMonitors, joinMonitors } from '../../../src/sources/ceph/monitor-join.ts';

const monitor = (label: string, ...hosts: string[]): Monitor =>
  ({ label, addresses: hosts.map((host) => ({ host })) }) as unknown as Monitor;
/** Resolved addresses of the host names in this test. */
const resolvedAddresses: Readonly<Record<string, string>> = {
  'abydos.example.net': '10.0.0.1',
  '2001:DB8:0::1': '2001:db8::1',
};
const daemon = (id: string, address: string): MonDaemon =>
  ({ id, address, host: `host-${id}` }) as unknown as MonDaemon;

const join = (monitors: readonly Monitor[], mons: readonly MonDaemon[]) =>
  joinMonitors(
    monitors.map((configured) => ({
      monitor: configured,
      reachable: [],
      resolvedAddresses: configured.addresses.flatMap(({ host }) => resolvedAddresses[host] ?? []),
    })),
    mons,
  ).map(({ daemon: found, name, probed }) => [name, found?.id, probed?.monitor.label]);

test.each([
  ['by its name, independent of the address', [monitor('a', '10.0.0.9')], [daemon('a', '10.0.0.1')], [['a', 'a', 'a']]],
  ['by its unique address', [monitor('x', '10.0.0.1')], [daemon('a', '10.0.0.1')], [['a', 'a', 'x']]],
  [
    'by the resolved address of its name',
    [monitor('abydos.example.net', 'abydos.example.net')],
    [daemon('abydos', '10.0.0.1')],
    [['abydos', 'abydos', 'abydos.example.net']],
  ],
  ['by an address in another form', [monitor('x', '2001:DB8:0::1')], [daemon('a', '2001:db8::1')], [['a', 'a', 'x']]],
  [
    'not by an address of two configured monitors',
    [monitor('x', '10.0.0.1'), monitor('y', '10.0.0.1', '10.0.0.2')],
    [daemon('a', '10.0.0.1')],
    [
      ['x', undefined, 'x'],
      ['y', undefined, 'y'],
      ['a', 'a', undefined],
    ],
  ],
  [
    'not by an address of two daemons',
    [monitor('x', '10.0.0.1')],
    [daemon('a', '10.0.0.1'), daemon('b', '10.0.0.1')],
    [
      ['x', undefined, 'x'],
      ['a', 'a', undefined],
      ['b', 'b', undefined],
    ],
  ],
])('a monitor is matched %s', (_, monitors, daemons, expected) => {
  expect(join(monitors, daemons)).toEqual(expected);
});

test.each([
  ['a monitor that the cluster does not list', ['10.0.0.1', '10.0.0.9'], ['10.0.0.9']],
  ['none if the cluster lists other addresses for all', ['192.0.2.1', '192.0.2.2'], []],
  ['one with an IPv6 address', ['10.0.0.1', '2001:db8::9'], ['2001:db8::9']],
  ['none whose name may be that of a listed monitor', ['10.0.0.1', 'mon9.example.net'], []],
])('removed monitors: %s', (_, hosts, expected) => {
  const monitors = hosts.map((host) => ({ monitor: monitor(host, host), reachable: [false], resolvedAddresses: [] }));
  const removed = findRemovedMonitors(monitors, ['10.0.0.1', '10.0.0.2', undefined]);
  expect(removed.map((probed) => probed.monitor.label)).toEqual(expected);
  expect(
    findRemovedMonitors(
      monitors.map((probed) => ({ ...probed, reachable: [true] })),
      ['10.0.0.1'],
    ),
  ).toEqual([]);
});

test('a silent monitor with a name is removed if the other configured monitors are all that the cluster lists', () => {
  const probed = (host: string, ...resolvedAddresses: string[]) => ({
    monitor: monitor(host, host),
    reachable: [resolvedAddresses.length > 0],
    resolvedAddresses,
  });
  const monitors = [probed('mon1.example.net', '2001:db8::1'), probed('2001:DB8:0::2'), probed('old.example.net')];
  const removed = findRemovedMonitors(monitors, ['2001:db8::1', '2001:db8::2']);
  expect(removed.map((probed) => probed.monitor.label)).toEqual(['old.example.net']);
});
