import { readFileSync } from 'node:fs';
import { DAY_MS, prometheusDuration } from '../../src/engine/units.ts';
import { timing } from '../../src/model/timing.ts';
import { root } from './generated-files.ts';

function describeDelay(ms: number): string {
  if (ms % DAY_MS === 0) return `${ms / DAY_MS}d`;
  return ms % 1000 === 0 ? prometheusDuration(ms) : `${ms / 1000}s`;
}

/** Replaces the rows of the table of delays. Their texts are the comments in src/model/timing.ts, in the same order. */
export function withDelayTable(page: string): string {
  const comments = [...readFileSync(`${root}src/model/timing.ts`, 'utf8').matchAll(/^ +\/\*\* (.*) \*\/$/gm)];
  const delays = Object.entries(timing).flatMap(([stage, values]) =>
    Object.entries(values).map(([name, ms]) => `| \`${stage}.${name}\` | ${describeDelay(ms)} |`),
  );
  if (comments.length !== delays.length)
    throw new Error('each delay in src/model/timing.ts needs a comment of one line');
  const rows = delays.map((delay, index) => `${delay} ${comments[index]?.[1]} |\n`);
  return page.replace(
    /(\| delay \| value \|.*\n\|[-|]+\n)(?:\| `.*\n)*/,
    (_table, head: string) => head + rows.join(''),
  );
}
