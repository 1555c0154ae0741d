// Results that are derived from the facts on request. None of them changes the state of the evaluator.
import { SourceError } from '../engine/errors.ts';
import { yieldIfNeeded } from '../engine/event-loop.ts';
import type { HasSeen, InsightInput } from '../engine/insight.ts';
import { merge } from '../engine/merge.ts';
import { type InsightResult, runInsight } from '../insights/run-insight.ts';
import { membersByName } from '../model/members/index-of-members.ts';
import type { FailureImpact } from '../model/redundancy/next-failure/next-failure.ts';
import { type Preflight, preparePreflight } from '../preflight/preflight.ts';
import { configsOf, deriveRedundancy } from './findings/check-input.ts';
import { allFindingsOf } from './incidents/verdict.ts';
import type { Evaluation } from './records.ts';
import type { EvaluatorSettings } from './settings.ts';

export type InsightFacts = Pick<InsightInput, 'facts' | 'nowMs'>;
type Insights = EvaluatorSettings['insights'];

/**
 * Whether a member can be rebooted. The name is not case-sensitive.
 * @throws SourceError if there is no such member
 */
export function askPreflight(
  { input, verdict }: Evaluation,
  name: string,
  freshnessFailures?: ReadonlyMap<string, string>,
): Preflight {
  const members = [...membersByName(input.facts).keys()];
  const member =
    members.find((known) => known === name) ?? members.find((known) => known.toLowerCase() === name.toLowerCase());
  if (member === undefined && members.length > 0)
    throw new SourceError('not_found', `there is no member ${name}; there are: ${members.join(', ')}`);
  return preparePreflight(input, { findings: allFindingsOf(verdict), freshnessFailures })(member ?? name);
}

/** The redundancy of the cluster, and the effects of losing each member and each OSD. */
export function deriveFailureImpact(
  insights: Insights,
  { facts, nowMs }: InsightFacts,
  hasSeen: HasSeen,
): FailureImpact {
  const { losses, osdLosses, rows } = deriveRedundancy(insights, { facts, nowMs, hasSeen });
  return { rows, losses, osds: osdLosses };
}

/** Runs the insights. Yields after each one, so that a large cluster does not block the event loop. */
export async function runInsights(
  insights: Insights,
  { input: { facts, nowMs }, verdict }: Evaluation,
  hasSeen: HasSeen,
): Promise<InsightResult[]> {
  const input = { facts, nowMs, pathFaults: verdict.states.pathFaults, configs: configsOf(insights) };
  const results: InsightResult[] = [];
  for (const { config, insight } of insights) {
    results.push(runInsight(insight, merge(input, { hasSeen, config })));
    await yieldIfNeeded();
  }
  return results;
}
