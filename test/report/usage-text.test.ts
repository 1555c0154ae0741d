import { expect, test } from 'vitest';
import type { UsageRow } from '../../src/report/usage.ts';
import { toCsv } from '../../src/report/usage-text.ts';

const lineOf = (project: string) => {
  const row = { project, name: 'web', cpuHours: 1.5, sentBytes: 2e12, unreadMs: 2000 } as UsageRow;
  return toCsv({ by: 'instance', fromMs: 0, toMs: 1, unreadMs: 0, isEstimated: false, rows: [row] }).split('\r\n')[1];
};

test('numbers are plain, and unknown values are empty', () => {
  expect(lineOf('shop')).toBe('"shop","web",0,1.5000,,,,,,,2000000000000,2');
});

test.each(['=1+1', '+a', '-a', '@a', '\t=a', '007', '1e5', 'mar-1', 'Dec2026', 'TRUE'])('%j stays text', (name) => {
  expect(lineOf(name)).toMatch(`"'${name}",`);
});

test.each([
  ['marketing', '"marketing"'],
  ['büro', '"büro"'],
  ['a","=b', '"a"",""=b"'],
])('%j needs no mark', (name, cell) => {
  expect(lineOf(name)?.startsWith(`${cell},`)).toBe(true);
});
