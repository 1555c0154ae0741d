import { sourcesOfAlert } from '../../checks/framework/alert-inputs.ts';
import { type FaultDefinition, hasAlert } from '../../checks/framework/definition.ts';
import { findingKey } from '../../checks/framework/finding.ts';
import { outage as outageFault } from '../../checks/watching/outage.ts';
import { timing } from '../../model/timing.ts';
import type { EndReason } from '../end-reasons.ts';
import { isOpen, type Outage } from '../outages/outage.ts';
import type { Evaluation } from '../records.ts';
import type { EvaluatorState } from '../state.ts';
import { joinSentences } from '../text/outage-texts.ts';
import type { AlertSeries } from './series.ts';
import { type AlertTexts, describeState } from './texts.ts';

/** An alert or an outage, as the rules pass it on. */
export interface FiringAlert extends Pick<AlertSeries, 'fault' | 'labels'> {
  readonly texts: AlertTexts;
  /** The fault whose runbook applies. */
  readonly runbook: string;
  /** Set once the fault has ended. */
  readonly endedAtMs?: number | undefined;
  readonly endReason?: EndReason | undefined;
}

export type AlertReport = ReturnType<typeof reportAlerts>;

/**
 * All that a scrape says about alerts.
 * @param scraped the sources of a scrape that selects some
 */
export function reportAlerts(
  state: EvaluatorState,
  { input, verdict }: Evaluation,
  configured: readonly string[],
  scraped?: readonly string[],
) {
  const { activeAlerts, outages, resolvingAlerts, startup, updatedAtMs = 0 } = state;
  const active = [...activeAlerts.values()].filter(({ fault, phase }) => phase !== 'waiting' && hasAlert(fault));
  const resolving = [...resolvingAlerts.values()].filter(({ fault }) => hasAlert(fault));
  const isScraped = selectForSources([...active, ...resolving], scraped, configured);
  const recentOutages = startup.isComplete ? listRecentOutages(outages.all, updatedAtMs) : [];
  const firing: FiringAlert[] = recentOutages.flatMap((outage) => describeOutage(outage, describeState(verdict)));
  for (const alert of [...active, ...resolving].filter(isScraped))
    if (alert.texts) firing.push({ ...alert, texts: alert.texts, runbook: alert.fault.name });
  return {
    /** Until its start is complete, a process says nothing about alerts, and the rules keep those that fire. */
    isStarting: !startup.isComplete,
    updatedAtMs,
    sources: (scraped ?? configured).toSorted().join(),
    reachedTargets: input.targets.filter(({ up }) => up).length,
    openOutages: listOpenOutages(state),
    recentOutages,
    active: active.filter(isScraped),
    firing,
  };
}

export const listOpenOutages = ({ outages, updatedAtMs = 0 }: EvaluatorState): readonly Outage[] =>
  outages.all.filter((outage) => isOpen(outage, updatedAtMs));

/** A new outage replaces a resolved one with the same id. */
function listRecentOutages(outages: readonly Outage[], nowMs: number): readonly Outage[] {
  const recent = outages.filter(({ endedAtMs = nowMs }) => nowMs - endedAtMs < timing.outage.exposeEnded);
  return [...new Map(recent.map((outage) => [outage.id, outage])).values()];
}

/** The title and the end of an outage. A closing title is about the return of the servers, so it has that time. */
export function closingOf({ absence, endedAtMs, texts }: Outage) {
  const ofReturn = endedAtMs !== undefined && absence?.closingTitle ? absence : undefined;
  return { title: ofReturn?.closingTitle ?? texts.title, endedAtMs: ofReturn?.returnedAtMs ?? endedAtMs };
}

/** A warning that has become critical keeps firing, because its end would send a closing message. */
function describeOutage(outage: Outage, verdict: string): readonly FiringAlert[] {
  const { endReason, id, instance, isCritical, member, sinceMs, texts, wasWarning } = outage;
  const { endedAtMs, title } = closingOf(outage);
  const description = joinSentences(texts.hint, texts.action, texts.affected && `Affected: ${texts.affected}`);
  const severities = isCritical ? ['critical', ...(wasWarning ? ['warning'] : [])] : ['warning'];
  return severities.map((severity) => ({
    fault: outageFault,
    labels: { outage: id, member, project: instance?.project ?? '', name: instance?.name ?? '', severity },
    texts: { summary: title, description, verdict, sinceMs },
    runbook: texts.check,
    endedAtMs,
    endReason,
  }));
}

/** Selects the alerts about these sources or about no source, and the alerts that notify in their place. */
function selectForSources(
  all: readonly AlertSeries[],
  scraped: readonly string[] | undefined,
  configured: readonly string[],
): (alert: AlertSeries) => boolean {
  if (!scraped) return () => true;
  // Checks in the group of LXD also judge the certificates and networks of other sources.
  const hasMetrics = ({ metrics = [] }: FaultDefinition, name: string) =>
    metrics.some((metric) => metric.startsWith(`${name}_`));
  const isAboutScraped = ({ fault, labels: { source } }: AlertSeries) => {
    const sources = (source ? [source] : sourcesOfAlert(fault.alert)).filter((name) => configured.includes(name));
    return sources.length === 0 || scraped.some((name) => sources.includes(name) || hasMetrics(fault, name));
  };
  const findings = all.filter(isAboutScraped).flatMap((alert) => alert.findings);
  const keys = new Set(findings.flatMap(({ cause, key }) => (cause ? [key, findingKey(cause)] : key)));
  return (alert) => isAboutScraped(alert) || alert.findings.some(({ key }) => keys.has(key));
}
