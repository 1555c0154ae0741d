import { expect } from 'vitest';
import { scenarios } from '../../../src/demo/scenarios/index.ts';
import { expectations } from '../../support/scenarios/expectations.ts';
import { isOfProof, proofs } from '../triggers.ts';
import { findDifferences, findErrorsOfAcceptance } from './comparison.ts';
import { intendedDifferences } from './differences.ts';
import { expectedMessages, renderDescription } from './messages.ts';
import type { Outcomes } from './outcomes.ts';
import { findWrongStarts } from './times.ts';

export function expectNoFault({ plain }: Outcomes): void {
  expect(plain).toMatchObject({ alerts: [], findings: [] });
  const names = scenarios.map(({ name }) => name);
  expect(intendedDifferences.filter(([, example]) => !names.includes(example))).toEqual([]);
}

export function expectAgreement(name: string, outcomes: Outcomes): void {
  const differences = [...findDifferences(outcomes.plain), ...findErrorsOfAcceptance(outcomes)];
  const unintended = differences.filter((text) => !intendedDifferences.some(([pattern]) => pattern.test(text)));
  const unusedRows = intendedDifferences.filter(
    ([pattern, example]) => example === name && !differences.some((text) => pattern.test(text)),
  );
  expect(outcomes.plain.alerts.map(({ alertname }) => alertname)).toContain(expectations[name]?.[0]);
  const triggered = proofs.filter(({ fault }) => fault === name);
  expect(triggered.filter((proof) => !outcomes.plain.alerts.some((alert) => isOfProof(proof, alert)))).toEqual([]);
  expect({ unintended, unusedRows }).toEqual({ unintended: [], unusedRows: [] });
  expect(findWrongStarts(outcomes)).toEqual([]);
  // Each other scenario has a fault that explains its failed probes.
  expect(outcomes.plain.alerts.some(({ alertname }) => alertname === 'ProbeFailing')).toBe(
    name === 'large-packets-lost',
  );
  const alert = outcomes.plain.alerts.find(({ alertname }) => alertname === expectations[name]?.[0]) ?? {};
  const message = expectedMessages[name];
  if (message) expect(renderDescription(alert, outcomes.recording)).toMatch(message);
}
