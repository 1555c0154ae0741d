import { expect, test } from 'vitest';
import type { OvnClient } from '../../../../src/sources/ovn/client.ts';
import { findStaleChassis } from '../../../../src/sources/ovn/collectors/chassis.ts';
import type { Southbound } from '../../../../src/sources/ovn/southbound.ts';
import { generousTimeout } from '../../../support/eventually.ts';
import { collect } from '../collect.ts';
import { createClient } from '../replicas.ts';

test('ignores a tunnel to an obsolete chassis, because its host has another one', async () => {
  const southbound = {
    SB_Global: { g: { nb_cfg: 20 } },
    Chassis: { c1: { name: 'sys-old', hostname: 'abydos' }, c2: { name: 'sys-now', hostname: 'abydos' } },
    Chassis_Private: { p1: { name: 'sys-old', nb_cfg: 3 }, p2: { name: 'sys-now', nb_cfg: 20 } },
  };
  const replica = (await createClient({ southbound }).readSouthbound(generousTimeout())) as Southbound;
  const stale = findStaleChassis(replica, new Map());
  expect([...stale]).toEqual(['sys-old']);
  const tunnels = { 'ovn-1': ['sys-old@10.0.0.99', 'down'], 'ovn-2': ['sys-now@10.0.0.11', 'up'] };
  const rows: Readonly<Record<string, ReadonlyMap<string, object>>> = {
    Port: new Map(
      Object.entries(tunnels).map(([name, [id]]) => [
        name,
        { interfaces: new Set([name]), external_ids: new Map([['ovn-chassis-id', id]]) },
      ]),
    ),
    Interface: new Map(
      Object.entries(tunnels).map(([name, [, state]]) => [name, { name, bfd_status: new Map([['state', state]]) }]),
    ),
  };
  const client = {
    member: 'langara',
    read: async () => ({ table: (name: string) => ({ rows: rows[name] }) }),
    findPeer: async (chassis: string) => ({ member: 'abydos', isStale: stale.has(chassis) }),
  };
  const { facts, lines } = await collect('tunnels', client as unknown as OvnClient);
  expect(lines).toEqual(['ovn_tunnel_up{member="langara",peer="abydos",interface="ovn-2"} 1']);
  expect(facts.tunnels).toEqual([{ member: 'langara', peer: 'abydos', interface: 'ovn-2', up: true }]);
});
