import { expect, test } from 'vitest';
import { checkNames } from '../../../../src/checks/index.ts';
import type { Scenario } from '../../../../src/demo/scenario.ts';
import { scenarios } from '../../../../src/demo/scenarios/index.ts';
import { findingsOf } from '../../../../src/verdict/verdict.ts';
import { describeLab } from '../../../support/labs/lab.ts';
import { runLast } from '../../../support/labs/priority.ts';
import { expectations } from '../../../support/scenarios/expectations.ts';
import { watchDemo } from '../../../support/scenarios/watched-demo.ts';
import { intendedDifferences } from './differences.ts';
import { evaluate } from './promtool.ts';
import { record } from './recording.ts';
import { familiesOfAlerts, rulesThatRead } from './rule-inputs.ts';
import { toSeries } from './series.ts';

async function play(steps: Scenario['steps']) {
  const demo = await watchDemo();
  try {
    const series = toSeries(await record(demo, steps), familiesOfAlerts);
    return { series, findings: findingsOf(demo.app.verdict()) };
  } finally {
    await demo.close();
  }
}

function testHealthyCluster(): void {
  test('the healthy cluster has no alert and no finding', async () => {
    const { findings, series } = await play([]);
    expect(findings).toEqual([]);
    expect(evaluate(rulesThatRead(series), series)).toEqual([]);
  });
}

async function expectAgreement({ name, steps }: Scenario): Promise<void> {
  const { findings, series } = await play(steps);
  // The test of the healthy cluster covers the alerts whose series have kept their healthy values.
  const alerts = evaluate(rulesThatRead(series.filter(({ values }) => new Set(values).size > 1)), series);
  const fired = new Set(alerts.map(({ alertname = '' }) => alertname));
  const found = new Set(findings.map(({ check }) => check));
  expect([...fired]).toContain(expectations[name]?.[0]);
  const differences = [
    ...[...fired].filter((alert) => checkNames.includes(alert) && !found.has(alert)).map((alert) => `alert ${alert}`),
    ...[...found].filter((check) => !fired.has(check)).map((check) => `finding ${check}`),
  ];
  const intended = intendedDifferences.map((row) => `${row.only} ${row.name}`);
  const needed = intended.filter((_, index) => intendedDifferences[index]?.example === name);
  expect(differences.filter((difference) => !intended.includes(difference))).toEqual([]);
  expect(needed.filter((row) => !differences.includes(row))).toEqual([]);
}

/** Tests every other scenario, so that two files use two cores. */
export function testScenarios(half: 0 | 1): void {
  runLast();
  describeLab('promtool', () => {
    if (half === 0) testHealthyCluster();
    for (const scenario of scenarios.filter((_, index) => index % 2 === half))
      test(scenario.name, () => expectAgreement(scenario));
  });
}
