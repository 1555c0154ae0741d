import type { ClusterPart } from '../../engine/cluster-part.ts';
import type { FaultName } from '../../engine/fault-names.ts';
import type { FactsView } from '../../engine/insight.ts';
import type { Check } from './check.ts';
import { type Counter, countsOf, totalOf } from './counts.ts';
import { type DatedFinding, type Fault, plural } from './finding.ts';
import type { Limits } from './limit.ts';
import { untilCounted } from './missing-input.ts';

interface Flapping<L extends string> extends Pick<Counter, 'counts' | 'windowMinutes'> {
  readonly part: ClusterPart;
  /** The counted metric, and the labels that distinguish its series. */
  readonly metric: string;
  readonly labels: readonly L[];
  /** The checks that report a single loss of the thing. */
  readonly losses?: readonly FaultName[];
  isTooOften(count: number, limits: Limits): boolean;
  /** The count and the window are added to `text`. @param facts absent if only the thing is needed */
  describe(
    labels: Readonly<Record<L, string>>,
    facts?: FactsView,
  ): Pick<Fault, 'thing' | 'name' | 'text' | 'plural' | 'member'>;
}

/**
 * A check for a thing that fails and returns too often. Losses do not count during a maintenance, if the fault of
 * another thing has caused them, or if they are accepted.
 */
export function flappingCheck<const L extends string>(flapping: Flapping<L>): Check {
  const { counts, describe, isTooOften, losses = [], metric, part, windowMinutes } = flapping;
  const labelsOf = (keys: readonly string[]) =>
    Object.fromEntries(flapping.labels.map((label, index) => [label, keys[index]])) as Record<L, string>;
  const counter: Counter = {
    counts,
    windowMinutes,
    read: (input, visit) => input.samples(metric, flapping.labels, visit),
    isExplained(keys, findings) {
      const { id } = describe(labelsOf(keys)).thing;
      return findings.some((one) => one.planned || (one.thing === id && losses.includes(one.check) && isExcused(one)));
    },
  };
  const find: Check['find'] = (context) =>
    countsOf(context.counts, counter)
      .filter((count) => isTooOften(totalOf(count), context.limits))
      .map((count) => {
        const labels = labelsOf(count.keys);
        const fault = describe(labels, context.facts);
        const text = `${fault.text} ${plural(totalOf(count), 'time')} in ${windowMinutes} minutes`;
        return { ...fault, state: 'degraded', labels, value: totalOf(count), text, isEarlyWarning: true };
      });
  return { part, counter, find, lacksInput: untilCounted(counter) };
}

const isExcused = ({ acceptedUntilMs, cause, thing, work }: DatedFinding): boolean =>
  work !== undefined || (cause ? cause.thing !== thing : acceptedUntilMs !== undefined);
