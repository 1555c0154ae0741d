import { expect, test } from 'vitest';
import { scenarioGroups, scenarios } from '../../../src/demo/scenarios/index.ts';
import { classifiedScenarios, groupsByFile } from './demo-scenarios.ts';

test('every scenario has an expectation or is marked as no fault', () => {
  expect(classifiedScenarios.toSorted()).toEqual(scenarios.map(({ name }) => name).toSorted());
});

test('every group of scenarios is in one file', () => {
  expect(Object.values(groupsByFile).flat().toSorted()).toEqual(scenarioGroups.map(({ title }) => title).toSorted());
});
