import { expect, test, vi } from 'vitest';
import { HiddenNetworks } from '../../../src/protocols/lxd/hidden-networks.ts';
import type { Network } from '../../../src/protocols/lxd/network-api.ts';
import { Memo } from '../../../src/protocols/memo.ts';

const ovn = (name: string): Network => ({ name, type: 'ovn', managed: true, config: {} });
const subnet = { type: 'network', addresses: '10.10.1.1/24', nat: true, used_by: '/1.0/networks/a?project=web' };
const users = ['/1.0/networks/a?project=web', '/1.0/networks/b'];
const ofDefault: readonly Network[] = [
  { name: 'UPLINK', type: 'physical', managed: true, used_by: users },
  { ...ovn('peer'), used_by: users },
];

function start() {
  const get = vi.fn().mockResolvedValue([subnet, { ...subnet, type: 'network-forward', addresses: '192.0.2.1/32' }]);
  const hidden = new HiddenNetworks({ get }, new Memo());
  const reveal = async (...networks: Network[]) =>
    Object.fromEntries(await hidden.reveal('web', networks, async () => ofDefault));
  return { get, reveal };
}

test('finds the subnets and the uplink of each network with one request', async () => {
  const { get, reveal } = start();
  await reveal(ovn('a'), ovn('b'));
  expect(await reveal(ovn('a'), ovn('b'))).toEqual({ a: { subnets: [subnet], uplink: 'UPLINK' }, b: { subnets: [] } });
  expect(get).toHaveBeenCalledOnce();
});

test('after an error, the known subnets stay, and a new network is unknown', async () => {
  const { get, reveal } = start();
  const known = await reveal(ovn('a'));
  get.mockRejectedValue(new Error('a member is down'));
  expect(await reveal(ovn('a'), ovn('b'))).toEqual(known);
  expect(get).toHaveBeenCalledTimes(2);
});

test('requests nothing if the settings are visible', async () => {
  const { get, reveal } = start();
  expect(await reveal({ ...ovn('a'), config: { network: 'UPLINK' } })).toEqual({});
  expect(get).not.toHaveBeenCalled();
});

test('a network that uses another is its child, unless they are peers', async () => {
  const usedBy = (name: string, user: string) => ({ ...ovn(name), used_by: [`/1.0/networks/${user}?project=web`] });
  const revealed = await start().reveal(usedBy('core', 'child'), ovn('child'), usedBy('x', 'y'), usedBy('y', 'x'));
  expect(Object.values(revealed).map(({ parent }) => parent)).toEqual([undefined, 'core', undefined, undefined]);
});
