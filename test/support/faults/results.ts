import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { logFolder } from '../labs/lab.ts';
import { listLostForGood, type Miss, type Sample } from './laws.ts';

export interface Result {
  readonly miss: Miss | undefined;
  readonly samples: readonly Sample[];
  /** The body of `/api/verdict` before the repair. */
  readonly verdict: unknown;
  /** The last sample after the repair. */
  readonly afterRepair: Sample | undefined;
}

const folder = join(logFolder, 'faults');
const fileOf = (name: string): string => join(folder, `${name}.json`);

export function saveResult(name: string, result: Result): void {
  mkdirSync(folder, { recursive: true });
  writeFileSync(fileOf(name), JSON.stringify(result, undefined, 1));
}

/** One line for each change of the clients or of the headline. */
export function describeSamples(samples: readonly Sample[]): string {
  const describe = ({ failed, headline, lost, state }: Sample) =>
    `lost: [${lost.join(', ')}], failed: [${failed.join(', ')}], ${state}: ${headline}`;
  const lines: string[] = [];
  for (const sample of samples)
    if (!lines.at(-1)?.endsWith(describe(sample))) lines.push(`${sample.at} s, ${describe(sample)}`);
  return lines.join('\n');
}

/** Counts the last result of each fault, also from earlier runs, so that the pieces and repeated faults add up. */
export function countResults(names: readonly string[]): string {
  const results = names
    .filter((name) => existsSync(fileOf(name)))
    .map((name): Result => JSON.parse(readFileSync(fileOf(name), 'utf8')));
  const noticed = results.filter(({ samples }) => listLostForGood(samples).length > 0);
  const reported = noticed.filter(({ miss }) => miss !== 'unreported');
  const count = (wanted: Miss) => results.filter(({ miss }) => miss === wanted).length;
  return [
    `${results.length} faults`,
    `${noticed.length} noticed by clients`,
    `${reported.length} reported`,
    `${reported.length - count('unnamed')} with the right cause`,
    `${count('false alarm')} false alarms`,
    `${count('stuck')} stuck`,
  ].join(', ');
}
