import { expect, test } from 'vitest';
import { watch } from '../../verdict/assessing.ts';
import { router } from '../../verdict/small-cluster.ts';

const WELL = 'All is well.';
const BROKEN = 'Broken: r1 routes IPv4, but does not forward it.';
const observe = (isOn: boolean | undefined, peer = {}) => ({
  frr: [
    router('r1', peer, {
      forwarding: [
        { afi: 'ipv4', isOn, text: 'reply' },
        { afi: 'ipv6', isOn: false, text: '' },
      ],
    }),
  ],
});

test('a router only has to forward the families in which it has routes', () => {
  const negotiated = { families: { ipv4: true, ipv6: true } };
  expect([true, false].map((isOn) => watch()(observe(isOn, negotiated)).sentence)).toEqual([WELL, BROKEN]);
});

test('a router with only internal peers is a route reflector until it has forwarded', () => {
  const pass = watch();
  expect([false, true, false].map((isOn) => pass(observe(isOn, { role: 'internal' })).sentence)).toEqual([
    WELL,
    WELL,
    BROKEN,
  ]);
});

test('forwarding that cannot be read is not verified', () => {
  expect(watch()(observe(undefined))).toMatchObject({
    state: 'ok',
    notVerified: [{ subject: 'IP forwarding on r1', reason: 'reply' }],
  });
});

test.each([
  [[], ['the tunnels between a, b, c']],
  [['a'], ['the tunnels between b, c']],
  [['a', 'b'], []],
])('tunnels are verified from either end: %j', (read, subjects) => {
  const chassis = ['a', 'b', 'c'].map((member) => ({ chassis: member, member, encapAddresses: [] }));
  const vswitches = read.map((member) => ({ target: member, facts: { tunnels: [{ member, peer: 'c', up: true }] } }));
  expect(watch()({ ovn: [{ facts: { chassis } }, ...vswitches] }).notVerified.map(({ subject }) => subject)).toEqual(
    subjects,
  );
});
