import { suggest } from '../../config/messages.ts';
import type { Rule } from './shipped-rules.ts';

/** Matches a comparison with a plain number, such as `> 0.9`. Also consumes quoted text, to skip comparisons in it. */
const comparisonPattern = /"[^"]*"|([<>]=?)(\s*)(-?\d+(?:\.\d+)?)(?![\w.])/g;

/** The threshold of an expression; undefined if it has none or several. Comparisons with 0 do not count. */
export function limitOf(expr: string): number | undefined {
  const limits = new Set([...expr.matchAll(comparisonPattern)].flatMap(([, , , limit]) => limit ?? []));
  limits.delete('0');
  return limits.size === 1 ? Number([...limits][0]) : undefined;
}

/** Names that `--set` accepts for a rule: `ALERT` for its threshold and `ALERT.for` for its duration. */
function settingNames({ alert, expr, for: duration }: Rule): readonly string[] {
  if (alert === undefined) return [];
  return [...(limitOf(expr) === undefined ? [] : [alert]), ...(duration === undefined ? [] : [`${alert}.for`])];
}

const setLimit = (expr: string, value: string): string =>
  expr.replaceAll(comparisonPattern, (match, operator?: string, space?: string, limit?: string) =>
    operator === undefined || limit === '0' ? match : `${operator}${space}${value}`,
  );

/**
 * Returns a function that overrides the threshold and the `for` duration of a rule.
 * @param settings the `NAME=VALUE` arguments of `--set`
 */
export function createLimitOverrider(rules: readonly Rule[], settings: readonly string[]): (rule: Rule) => Rule {
  const knownNames = rules.flatMap(settingNames);
  const changes = new Map(settings.map((setting) => parseSetting(setting, knownNames)));
  return (rule) => {
    const limit = changes.get(rule.alert ?? '');
    const duration = changes.get(`${rule.alert}.for`);
    return {
      ...rule,
      ...(limit === undefined ? {} : { expr: setLimit(rule.expr, limit) }),
      ...(duration === undefined ? {} : { for: duration }),
    };
  };
}

function parseSetting(setting: string, knownNames: readonly string[]): readonly [name: string, value: string] {
  const [, name = '', value = ''] = /^([^=]*)=(.*)$/s.exec(setting) ?? [];
  if (!knownNames.includes(name)) {
    const alerts = knownNames.filter((known) => !known.includes('.'));
    const hint = suggest(name, knownNames) || `: alerts with a limit: ${alerts.join(', ')}`;
    throw new Error(`--set ${setting}: unknown limit or duration${hint}`);
  }
  const isDuration = name.endsWith('.for');
  if (!(isDuration ? /^(\d+(ms|[smhdwy]))+$/ : /^\d+(\.\d+)?$/).test(value))
    throw new Error(`--set ${setting}: not ${isDuration ? 'a duration, such as 10m' : 'a number, such as 0.8'}`);
  return [name, value];
}
