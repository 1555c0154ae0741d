import { describe, expect, test } from 'vitest';
import type { ObservedCluster } from '../../insights/targets.ts';
import { watch } from '../../verdict/assessing.ts';

/** Open vSwitch of the member a with four interfaces of instances, and the chassis of the southbound database. */
const ovn = (vswitch: object, chassis: readonly string[] = ['a', 'b'], more: object = {}): ObservedCluster => ({
  ovn: [
    { facts: { chassis: chassis.map((member) => ({ chassis: `id-${member}`, member, encapAddresses: [] })) } },
    {
      target: 'a',
      facts: {
        vswitch: { member: 'a', systemId: 'id-a', failedInterfaces: [], uplinks: [], instancePorts: 4, ...vswitch },
      },
    },
    { target: 'b', facts: more },
  ],
});

describe('ovs-vswitchd', () => {
  test('that does not answer is an outage once this repeats, and explains the tunnels to its member', () => {
    const pass = watch();
    const tunnels = [{ member: 'b', peer: 'a', interface: 'ovn-a-0', up: false }];
    expect(pass(ovn({ vswitchd: 'silent' })).state).toBe('unknown');
    const { incidents, state } = pass(ovn({ vswitchd: 'silent' }, undefined, { tunnels }));
    expect([state, ...incidents.map(({ cause }) => cause.text)]).toEqual([
      'broken',
      'Open vSwitch of a does not answer',
    ]);
  });

  test('that is stopped on a member without instances is no outage', () => {
    expect(watch()(ovn({ vswitchd: 'stopped', instancePorts: 0 })).sentence).toBe(
      'Degraded: Open vSwitch of a is not running.',
    );
  });
});

describe.each(['mismatched', 'stopped'])('an ovn-controller that is %s', (controller) => {
  test.each([
    ['degraded', 'its chassis remains', ovn({ controller })],
    ['broken', 'its chassis is gone', ovn({ controller }, ['b'])],
    ['degraded', 'its chassis is gone, and it has no instances', ovn({ controller, instancePorts: 0 }, ['b'])],
  ])('is %s if %s', (state, _name, observed) => {
    expect(watch()(observed, 2).state).toBe(state);
  });
});
