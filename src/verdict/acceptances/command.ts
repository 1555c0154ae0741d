import { resolve } from 'node:path';
import type { FindingId } from '../../checks/finding.ts';
import { WEEK_MS } from '../../engine/units.ts';
import { formatDay } from './acceptance.ts';

/** The date that suggested commands have. */
export const suggestedDay = (nowMs: number): string => formatDay(nowMs + WEEK_MS);

/** The command that accepts a finding, for pasting into a shell. */
export function acceptCommand(configFile: string | undefined, { check, thing }: FindingId, until: string): string {
  const config = configFile === undefined ? 'FILE' : resolve(configFile);
  return ['rackwatch', 'accept', '--config', config, check, thing, '--until', until].map(shellWord).join(' ');
}

/** Unprintable characters become `$'\xNN'`. Backslashes stand outside of quotes, where fish treats them like sh. */
export function shellWord(text: string): string {
  if (/^[\w@+:,./-]+$/.test(text)) return text;
  const quoted = text.replaceAll(/(['\\])|[\p{C}\p{Zl}\p{Zp}]+/gu, (match, special?: string) =>
    special ? `'\\${special}'` : `'$'${Buffer.from(match).toString('hex').replaceAll(/../g, '\\x$&')}''`,
  );
  return `'${quoted}'`;
}
