import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { alerts } from '../../alerts/shipped.ts';
import { fixturePath } from './recorded-fault.ts';
import { faultTables } from './tables/index.ts';

const faults = faultTables.flatMap(({ recorded }) => recorded);
const recorded = faults.flatMap((fault) => fault.alerts);
const unrecorded = faultTables.flatMap((table) => Object.keys(table.unrecorded ?? {}));
const critical = alerts.filter(({ labels }) => labels['severity'] === 'critical');

test('every critical alert has a recording of a real daemon, or a reason why it has none', () => {
  const names = critical.map(({ alert }) => alert);
  expect(names.filter((name) => !recorded.includes(name) && !unrecorded.includes(name))).toEqual([]);
});

test('reasons are only given for critical alerts without a recording', () => {
  const isNeeded = (name: string) => critical.some(({ alert }) => alert === name) && !recorded.includes(name);
  expect(unrecorded.filter((name) => !isNeeded(name))).toEqual([]);
});

test('recorded faults name existing alerts, and recordings with an origin', () => {
  expect(recorded.filter((name) => !alerts.some(({ alert }) => alert === name))).toEqual([]);
  const paths = faults.flatMap(({ bad, good }) => [good, bad]);
  const origins = paths.map((path) => `${path.split('/')[0]}/ORIGIN.md`);
  expect([...paths, ...origins].filter((path) => !existsSync(fixturePath(path)))).toEqual([]);
});
