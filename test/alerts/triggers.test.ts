import { expect, test } from 'vitest';
import { scenarios } from '../../src/demo/scenarios/index.ts';
import { expectations } from '../support/scenarios/expectations.ts';
import { alerts } from './shipped.ts';
import { monitoringFaults, proofs } from './triggers.ts';

test('each trigger belongs to an alert, and no alert has two', () => {
  const triggered = proofs.map(({ alert }) => alert);
  expect(alerts.filter(({ alert }) => triggered.includes(alert))).toHaveLength(triggered.length);
});

test('all scenarios and monitoring faults exist, and each monitoring fault triggers an alert', () => {
  const scenarioNames = scenarios.map(({ name }) => name);
  const used = new Set(proofs.map(({ fault }) => fault));
  expect([...used].filter((name) => !scenarioNames.includes(name) && !(name in monitoringFaults))).toEqual([]);
  expect(Object.keys(monitoringFaults).filter((name) => !used.has(name))).toEqual([]);
});

test('every scenario has an expectation', () => {
  expect(Object.keys(expectations)).toEqual(scenarios.map(({ name }) => name));
});
