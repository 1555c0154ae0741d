import { delayKey, type LimitSettings, limitsByKey } from '../../checks/framework/limits.ts';
import { faults } from '../../checks/index.ts';
import { alertDelay } from '../../config/limits.ts';
import { suggest } from '../../config/messages.ts';
import { readFrozenExpressions } from './legacy-rules.ts';

/** Parses the `NAME=VALUE` arguments of `rules --set`. */
export const parseLimitOptions = (options: readonly string[]): LimitSettings =>
  Object.fromEntries(options.map(parseOption));

function parseOption(option: string): readonly [key: string, value: number | string] {
  const [, key = '', value = ''] = /^([^=]*)=(.*)$/s.exec(option) ?? [];
  const invalid = (reason: string) => new Error(`--set ${option}: ${reason}`);
  const delayKeys = faults.map(({ name }) => delayKey(name));
  if (delayKeys.includes(key)) {
    if (!alertDelay.safeParse(value).success) throw invalid('not a duration, such as 10m');
    return [key, value];
  }
  if (!limitsByKey.has(key)) {
    const thresholds = [...limitsByKey].flatMap(([name, { kind }]) => (kind === 'constant' ? [] : [name]));
    const hint = suggest(key, [...thresholds, ...delayKeys]) || `: alerts with a limit: ${thresholds.join(', ')}`;
    throw invalid(`unknown limit or duration${hint}`);
  }
  if (faults.some(({ alert, name }) => name === key && !alert.expr) && !readFrozenExpressions().has(key))
    throw invalid('rackwatch applies this threshold itself: set it under limits: in its configuration');
  if (!/^\d+(\.\d+)?$/.test(value)) throw invalid('not a number, such as 0.8');
  return [key, Number(value)];
}
