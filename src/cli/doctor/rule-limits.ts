import * as z from 'zod';
import type { FaultDefinition } from '../../checks/definition.ts';
import { faults } from '../../checks/index.ts';
import { createLimits, delayKey, keyedLimitsOf } from '../../checks/limits.ts';
import type { Limits } from '../../checks/template.ts';
import { loadHttpOptions } from '../../config/http-access.ts';
import type { Config } from '../../config/schema.ts';
import { durationMsOf } from '../../engine/units.ts';
import { JsonApi } from '../../protocols/prometheus/api.ts';
import { renderExpression } from '../../rules/render.ts';
import { fillInLimits, readFrozenExpressions } from '../alerts/frozen.ts';

/** A value of `limits` that differs from the rule in Prometheus. Delays are in seconds. */
export interface LimitDifference {
  /** The key in `limits`. */
  readonly alert: string;
  readonly configured: number;
  readonly loaded: number;
}

const TIMEOUT_MS = 10_000;

const texts = z.record(z.string(), z.string());

const loadedRule = z.object({
  name: z.string(),
  query: z.string(),
  duration: z.number().optional(),
  alerts: z.array(z.object({ labels: texts, annotations: texts })).optional(),
});
export type LoadedRule = z.output<typeof loadedRule>;

const rulesResponse = z.object({ data: z.object({ groups: z.array(z.object({ rules: z.array(loadedRule) })) }) });

export function compareLimits(config: Config, loadedRules: readonly LoadedRule[]): readonly LimitDifference[] {
  const limits = createLimits(config.limits);
  return faults.flatMap((fault) =>
    loadedRules
      .filter(({ name }) => name === fault.name)
      .flatMap((rule) => [...compareThresholds(fault, limits, rule.query), ...compareDelay(rule, limits)]),
  );
}

/** Returns an empty list if no Prometheus is configured or it does not answer. */
export async function readLoadedRules({ links }: Config): Promise<readonly LoadedRule[]> {
  if (links.prometheus === undefined) return [];
  const api = new JsonApi({ url: links.prometheus, ...loadHttpOptions(links) });
  try {
    const response = await api.get('/api/v1/rules?type=alert', AbortSignal.timeout(TIMEOUT_MS));
    return rulesResponse.parse(response).data.groups.flatMap((group) => group.rules);
  } catch {
    return [];
  } finally {
    await api.close();
  }
}

/** Prometheus returns expressions in its own format, so only their numbers can be compared. Skips quoted text. */
const numbersIn = (expr: string): readonly number[] =>
  [...expr.matchAll(/"[^"]*"|(?<![\w.])(\d+(?:\.\d+)?(?:e[+-]?\d+)?)(?![\w.])/g)].flatMap(([, number]) =>
    number === undefined ? [] : [Number(number)],
  );

/** A number that no rule contains, to find the position of a threshold. */
const MARKER = 987_654.321;

function compareThresholds(fault: FaultDefinition, limits: Limits, query: string): readonly LimitDifference[] {
  if (/^\w+:rackwatch_alert:/.test(query)) return [];
  // Rules of an older release, or of `rules --set`, have a threshold that today's rule lacks.
  const frozen = fault.limit && readFrozenExpressions().get(fault.name);
  const isFrozen = frozen && !query.includes(':rackwatch_alert:');
  const loadedNumbers = numbersIn(query.replace(/group_left ?\(explained\).*/s, ''));
  return keyedLimitsOf(fault).flatMap(([key, limit]) => {
    const marked: Limits = { ...limits, of: (other) => (other === limit ? MARKER : limits.of(other)) };
    const numbers = numbersIn(isFrozen ? fillInLimits(frozen, marked) : renderExpression(fault, marked));
    if (limit.kind === 'constant' || !numbers.includes(MARKER)) return [];
    const candidates = new Set(loadedNumbers.filter((_, index) => numbers[index] === MARKER));
    // A rule of another release, or one that was edited, may have its numbers in other positions.
    const hasSameForm = numbers.length === loadedNumbers.length && candidates.size === 1;
    const [loaded] = hasSameForm ? candidates : loadedNumbers.filter((number) => number === limit.defaultValue);
    const configured = limits.of(limit);
    return loaded === undefined || loaded === configured ? [] : [{ alert: key, configured, loaded }];
  });
}

function compareDelay({ duration: loaded = 0, name }: LoadedRule, limits: Limits): readonly LimitDifference[] {
  const delay = limits.delayOf(name);
  if (delay === undefined) return [];
  const configured = durationMsOf(delay) / 1000;
  return configured === loaded ? [] : [{ alert: delayKey(name), configured, loaded }];
}
