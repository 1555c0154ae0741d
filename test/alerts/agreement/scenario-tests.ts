import { expect, test } from 'vitest';
import type { Scenario } from '../../../src/demo/scenario.ts';
import { findScenario, scenarios } from '../../../src/demo/scenarios/index.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { runLast } from '../../support/labs/priority.ts';
import { expectations } from '../../support/scenarios/expectations.ts';
import { findDifferences, findErrorsOfAcceptance } from './comparison.ts';
import { intendedDifferences } from './differences.ts';
import { expectedMessages, renderDescription } from './messages.ts';
import { play } from './outcomes.ts';
import { findWrongStarts } from './times.ts';

async function expectNoFault(): Promise<void> {
  const { plain } = await play([]);
  expect(plain).toMatchObject({ alerts: [], findings: [] });
  const names = scenarios.map(({ name }) => name);
  expect(intendedDifferences.filter(([, example]) => !names.includes(example))).toEqual([]);
}

async function expectAgreement({ name, steps }: Scenario): Promise<void> {
  const outcomes = await play(steps);
  const differences = [...findDifferences(outcomes.plain), ...findErrorsOfAcceptance(outcomes)];
  const unintended = differences.filter((text) => !intendedDifferences.some(([pattern]) => pattern.test(text)));
  const unusedRows = intendedDifferences.filter(
    ([pattern, example]) => example === name && !differences.some((text) => pattern.test(text)),
  );
  expect(outcomes.plain.alerts.map(({ alertname }) => alertname)).toContain(expectations[name]?.[0]);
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

/** The most important faults of each layer. */
const mainScenarios = [
  ...['member-dies', 'rolling-reboot', 'psu-fails', 'osd-fails', 'quorum-lost', 'copies-lost', 'raft-lost'],
  ...['gateway-lost', 'port-down', 'transit-lost', 'link-lost', 'instance-down', 'dns-lost', 'web-lost'],
  'certificate-ends',
].map((name) => findScenario(name));

export function testMainScenarios(): void {
  runLast();
  describeLab('promtool', () => {
    test('the healthy cluster has no alert and no finding', expectNoFault);
    for (const scenario of mainScenarios) test(scenario.name, () => expectAgreement(scenario));
  });
}

/** Tests every other one of the remaining scenarios, so that two files use two cores. */
export function testOtherScenarios(half: 0 | 1): void {
  const others = scenarios.filter((scenario) => !mainScenarios.includes(scenario));
  runLast();
  describeLab('promtool', () => {
    for (const scenario of others.filter((_, index) => index % 2 === half))
      test(scenario.name, () => expectAgreement(scenario));
  });
}
