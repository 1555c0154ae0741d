import type { z } from 'zod';
import type { CheckInput, StateProblems } from '../../checks/framework/check.ts';
import { advanceCounts } from '../../checks/framework/counts.ts';
import type { Limits } from '../../checks/framework/limit.ts';
import { counters } from '../../checks/index.ts';
import { toWatchedTarget } from '../../checks/watching/targets.ts';
import type { ConfiguredInsight } from '../../config/load.ts';
import type { LayerName } from '../../config/not-monitored.ts';
import type { SourceProfile } from '../../engine/cluster-part.ts';
import type { FactsView, Insight } from '../../engine/insight.ts';
import type { TargetView } from '../../engine/target.ts';
import { redundancy } from '../../insights/redundancy.ts';
import { routes } from '../../insights/routes.ts';
import { configuredServices } from '../../insights/services.ts';
import { survival } from '../../insights/survival.ts';
import type { ServerMembers } from '../../model/redundancy/survival/server-members.ts';
import { osdLosses } from '../../model/redundancy/survival/storage.ts';
import { listLosses } from '../../model/redundancy/survival.ts';
import { routeFaults } from '../../model/routing/routes.ts';
import { listLayers } from '../../model/watching/layers.ts';
import { samplesOf } from '../../usage/samples.ts';
import type { KnownThings } from '../expectations/expectations.ts';
import { type EvaluatorState, previousFindingsOf } from '../state.ts';

type Insights = readonly ConfiguredInsight[];

export interface InputSettings {
  readonly insights: Insights;
  readonly limits: Limits;
  readonly notMonitored: readonly LayerName[];
  readonly setup?: CheckInput['setup'];
  readonly clusterValues?: CheckInput['clusterValues'];
  readonly delivery?: {
    readonly state: CheckInput['delivery'];
    readonly alerts: CheckInput['activeAlerts'];
    readonly files?: CheckInput['runningFiles'];
  };
  readonly readProcessHealth?: (() => CheckInput['process']) | undefined;
  readonly ownCertificates?: CheckInput['ownCertificates'];
  /** The profiles of all sources, by source name. */
  readonly profiles: ReadonlyMap<string, SourceProfile>;
}

/** The part of the input that needs the stored files. */
type Known = KnownThings &
  StateProblems &
  Pick<CheckInput, 'facts' | 'nowMs' | 'outdated' | 'remembered' | 'reportError'>;

export function createCheckInput(
  settings: InputSettings,
  views: readonly TargetView[],
  known: Known,
  state: EvaluatorState,
): CheckInput {
  const { clusterValues, delivery, insights, limits, notMonitored, ownCertificates = [], profiles, setup } = settings;
  const { facts, nowMs } = known;
  const { countedSinceMs } = state;
  const findings = previousFindingsOf(state);
  const derived = { ...deriveRedundancy(insights, known), process: settings.readProcessHealth?.() };
  return {
    limits,
    setup,
    clusterValues,
    ownCertificates,
    ...known,
    delivery: delivery?.state,
    runningFiles: delivery?.files,
    activeAlerts: delivery?.alerts,
    targets: views.map(toWatchedTarget(profiles)),
    layers: listLayers(facts, { sources: views.map(({ source }) => source), notMonitored }),
    countedSinceMs,
    counts: advanceCounts(state.counts, counters, { ...derived, facts, findings, nowMs, samples: samplesOf(views) }),
    ...derived,
    servers: serverMembersOf(insights),
    ...deriveRouteFaults(insights, facts),
  };
}

export function deriveRedundancy(
  insights: Insights,
  { facts, hasSeen, nowMs }: Pick<CheckInput, 'facts' | 'hasSeen' | 'nowMs'>,
) {
  const services = configuredServices({ facts, nowMs, hasSeen, configs: configsOf(insights) });
  const usableRatio = configOf(insights, survival)?.usable_ratio;
  return {
    services,
    rows: configOf(insights, redundancy) ? services.rows : [],
    losses: usableRatio ? listLosses(facts, services, usableRatio) : [],
    osdLosses: usableRatio ? osdLosses(facts, usableRatio) : [],
  };
}

export function deriveRouteFaults(insights: Insights, facts: FactsView) {
  const config = configOf(insights, routes);
  return (config && routeFaults(facts, config)) ?? { missingRoutes: [] };
}

export const serverMembersOf = (insights: Insights): ServerMembers => configOf(insights, survival)?.servers ?? {};

export const configsOf = (insights: Insights): Readonly<Record<string, unknown>> =>
  Object.fromEntries(insights.map(({ config, insight }) => [insight.name, config]));

/** Undefined if the insight is disabled. */
export const configOf = <S extends z.ZodObject>(insights: Insights, insight: Insight<S>) =>
  insights.find((candidate) => (candidate.insight as unknown) === insight)?.config as z.output<S> | undefined;
