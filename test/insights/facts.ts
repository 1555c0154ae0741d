import type { AnyInsight, FactsView } from '../../src/engine/insight.ts';
import { linesOf } from './targets.ts';

/** Whether targets of a source answer; undefined if none was read. */
export type Reachability = Readonly<Record<string, Readonly<Record<string, boolean>>>>;

/** Facts by source, each of one recently read target. */
export function factsOf(bySource: Readonly<Record<string, object>>, reachability: Reachability = {}): FactsView {
  return {
    reachability: ({ source }) => Object.entries(reachability[source] ?? {}).map(([target, up]) => ({ target, up })),
    of: ({ source }) => {
      const facts = bySource[source];
      return facts ? [{ target: source, up: true, ageSeconds: 0, facts }] : [];
    },
  };
}

/** Sample lines of an insight with its configuration keys. Throws errors of the insight. */
export const derive = (
  insight: AnyInsight,
  bySource: Readonly<Record<string, object>>,
  keys: object = {},
  reachability: Reachability = {},
): string[] => linesOf(insight, factsOf(bySource, reachability), { keys });
