import { expect, test } from 'vitest';
import { keyedLimitsOf } from '../../../src/checks/framework/limits.ts';
import { faults } from '../../../src/checks/index.ts';
import { readCondition } from '../../../src/cli/alerts/conditions.ts';

const listFailing = (isWrong: (condition: string, name: string) => boolean) =>
  faults
    .filter((fault) => isWrong(readCondition(fault), fault.name))
    .map((one) => `${one.name}: ${readCondition(one)}`);

test('each runbook starts with a sentence that needs no placeholder', () => {
  expect(listFailing((condition) => !/^\w.{15,}\.$/.test(condition) || /\b(NAME|MEMBER)\b/.test(condition))).toEqual(
    [],
  );
});

test('that sentence does not repeat the delay, which can be changed', () => {
  // Their durations are thresholds or belong to the check.
  const exceptions = ['ImagesNotUpdated', 'OperationHangs'];
  const duration = /\bfor (?:more than |at least |about |over |half )*\w+ (?:second|minute|hour|day)/i;
  expect(listFailing((condition, name) => duration.test(condition) && !exceptions.includes(name))).toEqual([]);
});

test('that sentence has each default threshold, in digits, and a ratio as a percentage', () => {
  const wrong: string[] = [];
  for (const fault of faults)
    for (const [key, { defaultValue, kind }] of keyedLimitsOf(fault)) {
      const expected = kind === 'ratio' ? `${Number((100 * defaultValue).toFixed(6))} %` : String(defaultValue);
      const numbers: readonly string[] =
        readCondition(fault)
          .replaceAll(',', '')
          .match(/\d+(\.\d+)?( %)?/g) ?? [];
      if (!numbers.includes(expected)) wrong.push(`${key} is ${defaultValue}: ${readCondition(fault)}`);
    }
  expect(wrong).toEqual([]);
});
