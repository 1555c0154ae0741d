import { sourcesOfAlert } from '../../checks/framework/alert-inputs.ts';
import { findingKey } from '../../checks/framework/finding.ts';
import { timing } from '../../model/timing.ts';
import { isOpen, type Outage } from '../outages/outage.ts';
import type { Evaluation } from '../records.ts';
import type { EvaluatorState } from '../state.ts';
import { type Diagnosis, listDiagnoses } from './diagnoses.ts';
import { type ActiveAlert, listExposed } from './lifecycle.ts';
import { listWithReason, type ResolvedAlert } from './resolved.ts';

export type AlertReport = ReturnType<typeof reportAlerts>;

/**
 * All that the rules read about the last update.
 * @param scraped the sources of a scrape that selects some
 */
export function reportAlerts(
  state: EvaluatorState,
  latest: Evaluation,
  configured: readonly string[],
  scraped?: readonly string[],
) {
  const { hints, outages, startup, updatedAtMs = 0 } = state;
  const exposed = listExposed(state.activeAlerts);
  const resolved = listWithReason(state.resolvedAlerts);
  return {
    isStarting: !startup.isComplete,
    outages: outages.all,
    openOutages: listOpenOutages(state),
    exposedOutages: startup.isComplete ? listExposedOutages(outages.all, updatedAtMs) : [],
    targets: latest.input.targets,
    sources: (scraped ?? configured).toSorted().join(),
    knowsMembers: configured.includes('lxd') || configured.includes('incus'),
    alerts: scraped ? selectForSources(exposed, scraped, configured) : exposed,
    resolved,
    inhibited: [...hints.inhibited.values()],
    silenced: [...hints.silenced.values()],
    periods: [...hints.periods.values()],
    diagnoses: withResolved(listDiagnoses(latest), resolved),
  };
}

export const listOpenOutages = ({ outages, updatedAtMs = 0 }: EvaluatorState): readonly Outage[] =>
  outages.all.filter((outage) => isOpen(outage, updatedAtMs));

/** A new outage replaces a resolved one with the same id. */
function listExposedOutages(outages: readonly Outage[], nowMs: number): readonly Outage[] {
  const recent = outages.filter(({ endedAtMs = nowMs }) => nowMs - endedAtMs < timing.outage.exposeEnded);
  return [...new Map(recent.map((outage) => [outage.id, outage])).values()];
}

function withResolved(current: readonly Diagnosis[], resolved: readonly ResolvedAlert[]): readonly Diagnosis[] {
  const all = [...resolved.flatMap(({ diagnosis }) => diagnosis ?? []), ...current];
  return [
    ...new Map(all.map((diagnosis) => [JSON.stringify([diagnosis.alert, diagnosis.labels]), diagnosis])).values(),
  ];
}

/** The alerts about these sources or about no source, and the alerts that notify in their place. */
function selectForSources(all: readonly ActiveAlert[], scraped: readonly string[], configured: readonly string[]) {
  const isAboutScraped = ({ fault, labels: { source } }: ActiveAlert) => {
    const sources = (source ? [source] : sourcesOfAlert(fault.alert)).filter((name) => configured.includes(name));
    // Checks in the file of LXD also judge the certificates and networks of other sources.
    const hasMetrics = (name: string) => fault.metrics?.some((metric) => metric.startsWith(`${name}_`));
    return sources.length === 0 || scraped.some((name) => sources.includes(name) || hasMetrics(name));
  };
  const findings = all.filter(isAboutScraped).flatMap((alert) => alert.findings);
  const keys = new Set(findings.flatMap(({ cause, key }) => (cause ? [key, findingKey(cause)] : key)));
  return all.filter((alert) => alert.findings.some(({ key }) => keys.has(key)));
}
