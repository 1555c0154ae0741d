import { test } from 'vitest';
import { announced, evacuated, unplanned } from '../../verdict/drills/drills.ts';
import { expectMaintenance, expectOutage, FEW_SOURCES, testNotifications } from '../../verdict/drills/invariants.ts';

// test/explore/replays/ has all offsets, and all sources.

// At 8 s, the neighbours report the loss first. At 29 s, the BMC does, and OVN is read before it moves the gateways.
test.each([8, 29])('announced work is a maintenance, %d s after a read', (offset) =>
  expectMaintenance('langara', announced('langara', 'kill'), { offset, sources: FEW_SOURCES }),
);

test('a site whose only backend is on the server is part of the work', () =>
  expectMaintenance('abydos', announced('abydos', 'hang'), {
    offset: 29,
    sources: ['lxd', 'ceph', 'haproxy', 'probes'],
  }));

test('the reboot of an evacuated server is a maintenance', () =>
  expectMaintenance('langara', evacuated('langara', 'hang'), { offset: 24, sources: ['lxd', 'ovn', 'switch', 'nsd'] }));

test('the route of an instance, and a switch that is read before the return, are part of the work', () =>
  expectMaintenance('orilla', announced('orilla', 'kill'), { offset: 19, sources: [...FEW_SOURCES, 'frr'] }));

test('a server with Redfish is off for ten minutes', () =>
  expectMaintenance('orilla', announced('orilla', 'kill', 600), { offset: 8, sources: ['lxd', 'bmc'] }));

test('an unplanned loss only lists the instances of its server', () =>
  expectOutage('langara', unplanned('langara', 'hang'), { offset: 29, sources: FEW_SOURCES }));

testNotifications([29], ['a server hangs', 'the gateways stay on a server in planned work']);
