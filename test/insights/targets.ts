import type { AnyInsight, FactsView } from '../../src/engine/insight.ts';
import { expose } from '../../src/engine/text/exposition.ts';
import { type JudgedInput, runInsight } from '../../src/insights/run-insight.ts';

/** Facts of a target, which answers by default. */
export interface ObservedTarget {
  readonly target?: string;
  readonly up?: boolean;
  readonly facts: object;
  /** The names of the facts that were not read completely. */
  readonly shortLists?: readonly string[] | undefined;
}

/** Facts of several targets by source. */
export type ObservedCluster = Readonly<Record<string, readonly ObservedTarget[]>>;

export function viewOf(observed: ObservedCluster): FactsView {
  return {
    of: ({ source }) =>
      (observed[source] ?? []).map(({ facts, shortLists, target = source, up = true }) => ({
        target,
        up,
        ageSeconds: 0,
        facts,
        shortLists,
      })),
    reachability: ({ source }) => (observed[source] ?? []).map(({ target = source, up = true }) => ({ target, up })),
  };
}

interface Circumstances extends Pick<JudgedInput, 'pathFaults'> {
  readonly keys?: object;
  readonly nowMs?: number;
}

/** Sample lines of an insight with its configuration keys. Throws errors of the insight, and for duplicate series. */
export function linesOf(
  insight: AnyInsight,
  facts: FactsView,
  { keys = {}, nowMs = 0, ...rest }: Circumstances = {},
): string[] {
  const config = insight.configSchema?.parse(keys) ?? {};
  const { failure, duplicates, text } = runInsight(insight, {
    ...rest,
    facts,
    nowMs,
    config,
    configs: { [insight.name]: config },
  });
  if (failure || duplicates > 0) throw new Error(JSON.stringify({ failure, duplicates }));
  const page = Buffer.concat(expose(text ? [text] : [])).toString();
  return page.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
}

/** Values by series. */
export function valuesOf(
  insight: AnyInsight,
  observed: ObservedCluster,
  circumstances: Circumstances = {},
): ReadonlyMap<string, number> {
  const lines = linesOf(insight, viewOf(observed), circumstances);
  return new Map(
    lines.map((line) => [line.slice(0, line.lastIndexOf(' ')), Number(line.slice(line.lastIndexOf(' ') + 1))]),
  );
}
