import { expect, test } from 'vitest';
import { vswitchTables } from '../../../src/sources/ovn/vswitch/client.ts';
import { listUninstalledPorts } from '../../../src/sources/ovn/vswitch/instance-ports.ts';
import { createReplica } from './replicas.ts';

const instanceUuid = '9655adeb-92f0-40e4-888f-bf1ed5b8d7a6';
const id = ['iface-id', `incus-net4-instance-${instanceUuid}-eth0`];
const waiting = { name: 'veth1', external_ids: ['map', [id]] };
const installed = { name: 'veth2', external_ids: ['map', [id, ['ovn-installed', 'true']]] };
const error = 'could not open network device (No such device)';

test.each([
  ['a new interface', { waiting }, true],
  ['a new interface beside that of a crashed instance', { waiting, crashed: { ...installed, error } }, true],
  ['an installed interface', { installed }, false],
  ['a leftover beside an installed interface', { waiting, installed }, false],
  ['the interface of a crashed instance', { crashed: { ...waiting, error } }, false],
])('whether a port waits for ovn-controller, with %s', (_, rows, isWaiting) => {
  expect(listUninstalledPorts(createReplica(vswitchTables, { Interface: rows }))).toEqual(
    isWaiting ? [{ network: 'incus-net4', instanceUuid, device: 'eth0' }] : [],
  );
});
