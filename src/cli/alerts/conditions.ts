import type { FaultDefinition } from '../../checks/framework/definition.ts';
import { keyedLimitsOf } from '../../checks/framework/limits.ts';
import type { Limit, Limits } from '../../checks/framework/template.ts';
import { readShipped } from '../configure/shipped.ts';

/* The first sentence of a runbook says when its alert fires. It has each default threshold once, in digits. */

/** In Markdown, on one line. */
export function readCondition({ name }: FaultDefinition): string {
  const [, paragraph = ''] = readShipped(`alerts/runbooks/${name}.md`).split(/\n\s*\n/);
  return paragraph.replaceAll(/\s+/g, ' ').split(/(?<=\.) /)[0] ?? '';
}

const formatValue = ({ kind }: Limit, value: number): string =>
  kind === 'ratio' ? `${Number((100 * value).toPrecision(12))} %` : String(value);

/** Replaces the default thresholds in the condition of an alert with those of `limits`. */
export function withThresholds(condition: string, fault: FaultDefinition, limits: Limits): string {
  const values = new Map(
    keyedLimitsOf(fault).map(([, limit]) => [
      formatValue(limit, limit.defaultValue),
      formatValue(limit, limits.of(limit)),
    ]),
  );
  return condition.replaceAll(/\b\d+(?:\.\d+)?\b(?: %)?/g, (number) => values.get(number) ?? number);
}
