import { writeFileSync } from 'node:fs';
import { readShippedRules } from '../alerts/rule-files.ts';
import { temporaryFile } from './temporary.ts';

/** Writes a file with the shipped groups of recording rules that are for the dashboards, and returns its path. */
export function writeDashboardRules(): string {
  const groups = readShippedRules().filter(
    ({ name, rules }) => !/-(frozen|history)$/.test(name) && rules.every(({ record }) => record),
  );
  const file = temporaryFile('dashboards.yml');
  writeFileSync(file, JSON.stringify({ groups }));
  return file;
}
