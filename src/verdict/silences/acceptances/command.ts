import { resolve } from 'node:path';
import type { FindingId } from '../../../checks/framework/finding.ts';
import { shellWord } from '../../../engine/shell-word.ts';
import { WEEK_MS } from '../../../engine/units.ts';
import { formatDay } from './until.ts';

/** The date that suggested commands have. */
export const suggestedDay = (nowMs: number): string => formatDay(nowMs + WEEK_MS);

/** `rackwatch accept` with these arguments, for pasting into a shell. */
export function acceptWith(configFile: string | undefined, words: readonly string[]): string {
  const config = configFile === undefined ? 'FILE' : resolve(configFile);
  return ['rackwatch', 'accept', '--config', config, ...words].map(shellWord).join(' ');
}

export const acceptCommand = (configFile: string | undefined, { check, thing }: FindingId, until: string): string =>
  acceptWith(configFile, [check, thing, '--until', until]);
