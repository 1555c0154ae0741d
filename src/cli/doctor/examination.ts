import type { App } from '../../app.ts';
import { type AnyInsight, type FactsView, factsView } from '../../engine/insight.ts';
import { type CollectorOutcome, type Failure, isUnexpected } from '../../engine/snapshot.ts';
import type { AnySource } from '../../engine/source.ts';
import type { DescribedTarget } from '../../engine/source-runtime.ts';
import type { TargetView } from '../../engine/target.ts';
import type { InsightResult } from '../../insights/run-insight.ts';
import { measureJoins } from '../../model/members/joins/misses.ts';
import { predictNextFailure } from '../../model/redundancy/next-failure/next-failure.ts';
import { listUnreported } from '../../model/watching/unreported.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { version } from '../../version.ts';
import { listUnconfiguredSources } from '../alerts/not-configured.ts';
import { readShippedAlerts } from '../alerts/shipped-alerts.ts';
import { readShippedPanels } from '../alerts/shipped-panels.ts';
import { alertsUsing } from '../alerts/switched-off.ts';
import { fullReadTimeoutMs } from '../open-app.ts';
import { listAlertsThatCannotFire } from './cannot-fire.ts';
import { listDeliveryFaults } from './delivery.ts';
import { findDuplicates } from './duplicates.ts';
import type { DoctorInput } from './input.ts';
import { findMutedOutages } from './muted-outages.ts';
import { reportProbes } from './probes.ts';
import { type HealthCheck, isOk, type Missing, type Report, type TargetReport } from './report.ts';
import { findRouteProblems } from './routes.ts';
import { listRuleProblems, readLinkedRules } from './rule-problems.ts';
import { countAllSeries } from './series.ts';
import { alertsOnDroppedFamilies } from './unmatched/families.ts';
import { listUnmatched } from './unmatched/index.ts';
import { listWithoutInput } from './without-input.ts';

/** Reads every target once, with the timeout of its source, and builds the report of `doctor`. */
export async function examine(
  app: App,
  sources: readonly AnySource[],
  insights: readonly AnyInsight[],
  isScraped = false,
): Promise<Report> {
  const { config } = app;
  const page = Buffer.concat(await app.scrape(app.deadline(fullReadTimeoutMs(config)))).toString();
  await app.finishReads();
  const descriptions = await app.describe();
  const views = app.views();
  const facts = factsView(views);
  const { hasSeen = () => false } = app.evaluator.records.latest?.input ?? {};
  const insightResults = await app.deriveInsights();
  const alerts = readShippedAlerts();
  const panels = readShippedPanels();
  if (isScraped) app.recordScrape(true);
  const { acceptedOutages, incidents, layers, notVerified, sentence, state } = app.verdict();
  const input: DoctorInput = { config, sources, insights, views, facts, alerts, nowMs: Date.now() };
  const alertsThatCannotFire = [...listAlertsThatCannotFire(input), ...alertsOnDroppedFamilies(input)];
  const unreported = listUnreported(facts).map(({ metrics, remedy, source, subject, target, what }) => ({
    ...{ source, target, subject, what, remedy },
    alerts: alertsUsing(metrics, alerts),
  }));
  const listedAlerts = new Set([...alertsThatCannotFire, ...unreported].flatMap((entry) => entry.alerts));
  const loadedRules = await readLinkedRules(config);
  const report = {
    version,
    verdict: { state, sentence, accepted_outages: acceptedOutages.length || undefined },
    targets: views.map((view) => reportTarget(view, descriptions)),
    missing: [...listFailedCollectors(views, sources), ...listFailedInsights(insightResults, insights)],
    idle_alerts: alertsThatCannotFire,
    unmatched: listUnmatched(input),
    rules: [
      ...listRuleProblems(config, loadedRules),
      ...(await findMutedOutages(config, app.delivery.link, loadedRules)),
      ...(await findRouteProblems(config, app.delivery.link)),
    ],
    without_input: listWithoutInput(input, insightResults, panels, listedAlerts),
    probes: config.sources['probes'] ? reportProbes({ facts, hasSeen }) : [],
    health_checks: listHealthChecks(facts),
    untold: unreported,
    layers: layers.map(({ coverage, evidence, layer, source = null, title }) => ({
      layer,
      title,
      evidence,
      coverage,
      source,
    })),
    not_verified: notVerified,
    not_configured: listUnconfiguredSources(config, sources, alerts, panels),
    joins: measureJoins(facts).map(({ join, missed, names, total }) => ({ join, total, missed, names })),
    series: countAllSeries(config, views, page),
    duplicates: await findDuplicates(config, input.nowMs),
    next_failure: predictNextFailure(app.failureImpact()),
    notifications: listDeliveryFaults(incidents, 'AlertingInterrupted'),
    not_applied: app.delivery.files ? listDeliveryFaults(incidents, 'ConfigurationNotApplied') : [],
  };
  return { ...report, ok: isOk(report) };
}

function reportTarget(view: TargetView, descriptions: readonly DescribedTarget[]): TargetReport {
  const { lastCycle, source, target, up } = view;
  const description = descriptions.find((entry) => entry.source === source && entry.target === target);
  const failure = up ? undefined : pickFailure(lastCycle?.outcomes);
  return {
    source,
    target,
    reached: up,
    code: failure?.code ?? null,
    reason: failure?.message ?? null,
    version: description?.version ?? null,
    // Adding 0 turns -0 into 0.
    clock_offset_seconds:
      description?.clockOffsetSeconds === undefined ? null : Math.round(description.clockOffsetSeconds) + 0,
    took_seconds: lastCycle ? Math.round(lastCycle.durationSeconds * 1000) / 1000 : null,
    unreached_addresses: (description?.unreached ?? []).map(({ address, cause, code }) => ({
      address,
      code,
      ...(cause !== undefined && { cause }),
    })),
    advice: description?.advice ?? [],
  };
}

const noResponse: Failure = { code: 'timeout', message: 'no response' };

/** Prefers an error response to a timeout, because the error may have caused the timeout. */
function pickFailure(outcomes: readonly CollectorOutcome[] = []): Failure {
  const failures = outcomes.flatMap(({ failure }) => failure ?? []);
  return failures.find(({ code }) => code !== 'timeout') ?? failures[0] ?? noResponse;
}

function listFailedCollectors(views: readonly TargetView[], sources: readonly AnySource[]): readonly Missing[] {
  const missing = new Map<string, Missing>();
  for (const { lastCycle, source, target, up } of views) {
    for (const { collector, failure } of up ? (lastCycle?.outcomes ?? []) : []) {
      if (!isUnexpected(failure)) continue;
      const { code, message: reason } = failure;
      const key = `${source} ${collector} ${code}`;
      const help = collectorHelp(sources, source, collector);
      const entry = missing.get(key) ?? { source, collector, code, reason, lost: help, targets: [] };
      missing.set(key, { ...entry, targets: [...entry.targets, target] });
    }
  }
  return [...missing.values()];
}

const collectorHelp = (sources: readonly AnySource[], source: string, collector: string): string =>
  sources.find(({ name }) => name === source)?.collectors.find(({ name }) => name === collector)?.help ?? '';

const listFailedInsights = (results: readonly InsightResult[], insights: readonly AnyInsight[]): readonly Missing[] =>
  results.flatMap(({ failure, insight }) => {
    if (!failure) return [];
    const { code, message: reason } = failure;
    const help = insights.find(({ name }) => name === insight)?.help ?? '';
    return [{ source: 'insights', targets: [], collector: insight, code, reason, lost: help }];
  });

/** Active health checks of Ceph, muted ones last. */
const listHealthChecks = (facts: FactsView): readonly HealthCheck[] =>
  facts.of(cephFacts).flatMap(({ facts: { health }, target }) =>
    [...(health?.checks ?? []), ...(health?.muted ?? [])].map(({ details = [], level, muted, name, summary }) => ({
      target,
      check: name,
      level,
      muted: muted ?? null,
      summary: summary ?? null,
      details,
    })),
  );
