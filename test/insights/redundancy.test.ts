import { expect, test } from 'vitest';
import { redundancy } from '../../src/insights/redundancy.ts';
import { ledgerOf } from '../model/redundancy/services/ledger.ts';
import { valuesOf } from './targets.ts';

const bmc = (member: string) => ({
  target: member,
  facts: {
    member,
    powerSupplies: [{ name: 'PS1', isPresent: true, hasFailed: false }],
    fans: [{ name: 'FAN1', health: 'ok' }],
  },
});
const observed = { bmc: [bmc('abydos'), bmc('langara')] };

test('each line has four series', () => {
  const oneServer = {
    bmc: [{ facts: { member: 'abydos', powerSupplies: [{ name: 'PS1', isPresent: true, hasFailed: false }] } }],
  };
  expect(Object.fromEntries(valuesOf(redundancy, oneServer))).toEqual({
    'rackwatch_redundancy_current{component="psu",member="abydos"}': 1,
    'rackwatch_redundancy_expected{component="psu",member="abydos"}': 1,
    'rackwatch_redundancy_minimum{component="psu",member="abydos"}': 1,
    'rackwatch_redundancy_faults_tolerated{component="psu",member="abydos"}': 0,
  });
});

test('the configuration takes precedence, with its first matching entry', () => {
  const expected = [
    { component: 'psu', member: 'langara', expected: 1, minimum: 0 },
    { component: 'psu', expected: 2 },
    { component: 'psu', expected: 9 },
    { component: 'fan', name: 'x', expected: 9 },
    { component: 'lxd_voter', expected: 9 },
  ];
  expect(ledgerOf(observed, { keys: { expected } })).toEqual({
    'psu abydos': [1, 2, 1, 0],
    'fan abydos': [1, 1, 1, 0],
    'psu langara': [1, 1, 0, 1],
    'fan langara': [1, 1, 1, 0],
  });
});

test.each([
  ['an unknown component', { component: 'psus', expected: 2 }],
  ['an entry without an effect', { component: 'psu' }],
  ['a negative number', { component: 'psu', expected: -1 }],
  ['an unknown key', { component: 'psu', expected: 2, least: 1 }],
])('rejects %s', (_name, entry) => {
  expect(redundancy.configSchema?.safeParse({ expected: [entry] }).success).toBe(false);
});
