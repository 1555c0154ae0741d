import { expect, test } from 'vitest';
import { ledgerOf } from './ledger.ts';

interface Leg {
  readonly bundle: string;
  readonly partner?: string;
  readonly isUp?: boolean;
}

/** Switches with the ports of their bundles. */
const legsOf = (switches: Readonly<Record<string, readonly Leg[]>>) =>
  ledgerOf({
    switch: Object.entries(switches).map(([target, legs]) => {
      const named = legs.map((leg, place) => ({ isUp: true, isInSync: true, ifName: `Eth${place}`, ...leg }));
      const ports = named.map(({ ifName, isUp }) => ({ ifName, ifAlias: '', isEnabled: true, isUp }));
      return { target, facts: { lagPorts: named, ports } };
    }),
  });

const lacp = { bundle: 'Po1', partner: '02:00:00:00:00:01 9' };
const fixed = { bundle: 'Po1' };

test.each<[what: string, switches: Parameters<typeof legsOf>[0], rows: Record<string, number[]>]>([
  ['one switch', { sw1: [fixed, fixed] }, { 'bond_leg sw1 Po1': [2, 2, 1, 1] }],
  ['one switch, with one link down', { sw1: [fixed, { ...fixed, isUp: false }] }, { 'bond_leg sw1 Po1': [1, 1, 1, 0] }],
  [
    'two switches, with LACP',
    { sw1: [lacp], sw2: [lacp] },
    { 'bond_leg sw1 Po1': [2, 2, 1, 1], 'bond_leg sw2 Po1': [2, 2, 1, 1] },
  ],
  ['two switches, without LACP', { sw1: [fixed], sw2: [fixed] }, {}],
  ['two switches with different names of the bundle', { sw1: [fixed], sw2: [{ bundle: 'Po7' }] }, {}],
  ['two switches, of which one is monitored', { sw1: [fixed] }, {}],
])('ports of a bond to %s', (_what, switches, rows) => {
  expect(legsOf(switches)).toEqual(rows);
});
