import { expect, test } from 'vitest';
import { checkNames } from '../../src/checks/index.ts';
import { sources } from '../../src/sources/index.ts';
import { alerts } from '../alerts/shipped.ts';
import { withoutCheck } from './agreement.ts';

const targets = ['cluster', 'instances', 'a member'];
const known = new Set([
  ...checkNames,
  ...sources.flatMap(({ profile }) => targets.map((target) => profile.unreachableAlert(target))),
]);
const urgent = alerts.filter(({ labels }) => labels['severity'] === 'critical' || labels['severity'] === 'warning');

test('every alert above info has a check of the same name, or a reason', () => {
  const missing = urgent.map(({ alert }) => alert).filter((alert) => !known.has(alert) && !(alert in withoutCheck));
  expect(missing).toEqual([]);
});

test('every exception is an alert without a check', () => {
  const names = new Set(alerts.map(({ alert }) => alert));
  expect(Object.keys(withoutCheck).filter((alert) => known.has(alert) || !names.has(alert))).toEqual([]);
});

test('every check has an alert of the same name', () => {
  const names = new Set(alerts.map(({ alert }) => alert));
  expect([...known].filter((check) => !names.has(check))).toEqual([]);
});
