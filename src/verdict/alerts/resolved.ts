import { identityOf } from '../../checks/framework/alert-series.ts';
import type { DatedFinding } from '../../checks/framework/finding.ts';
import { timing } from '../../model/timing.ts';
import { type EndReason, EndReasons } from '../end-reasons.ts';
import type { Evaluation } from '../records.ts';
import { type Diagnosis, listDiagnoses } from './diagnoses.ts';
import { type FindingSeries, keyOfSeries, selectSeries } from './series.ts';

/* The end of the lifecycle of an alert: exposed → resolved → deleted. A resolved alert has the reason for its closing message. */

export interface ResolvedAlert extends FindingSeries {
  /** Time since the alert was resolved. */
  readonly ageMs: number;
  /** The keys of all findings in the last update that exposed the alert. */
  readonly knownKeys: ReadonlySet<string>;
  /** Prometheus renders all annotations again when it takes over the reason, and some titles need the diagnosis. */
  readonly diagnosis?: Diagnosis | undefined;
  readonly endReason?: EndReason | undefined;
}

/** By `keyOfSeries`. */
export type ResolvedAlerts = ReadonlyMap<string, ResolvedAlert>;

interface ResolveStep extends Evaluation {
  readonly elapsedMs: number;
  readonly exposed: readonly FindingSeries[];
  /** Undefined in the first update of a process. */
  readonly previous: (Evaluation & { readonly exposed: readonly FindingSeries[] }) | undefined;
  /** They may be from before a restart. */
  readonly previousFindings: readonly DatedFinding[];
}

export function nextResolvedAlerts(alerts: ResolvedAlerts, step: ResolveStep): ResolvedAlerts {
  const { elapsedMs, exposed, input, previous, previousFindings, verdict } = step;
  const exposedKeys = new Set(exposed.map(keyOfSeries));
  const isGone = (series: FindingSeries) => !exposedKeys.has(keyOfSeries(series));
  const exposedBefore = previous?.exposed ?? [...selectSeries(previousFindings, input).values()];
  const aged = [...alerts.values()].map((alert) => ({ ...alert, ageMs: alert.ageMs + elapsedMs }));
  const kept = aged.filter((alert) => isGone(alert) && alert.ageMs < timing.alert.keepResolved);
  const all = [...kept, ...resolve(exposedBefore.filter(isGone), step)];
  if (all.length === 0) return new Map();
  // The sources show a repair one by one, so each update looks for the reason again.
  const reasons = new EndReasons(input, verdict);
  return new Map(all.map((alert) => [keyOfSeries(alert), { ...alert, endReason: findReason(alert, reasons) }]));
}

function resolve(
  gone: readonly FindingSeries[],
  { previous, previousFindings }: ResolveStep,
): readonly ResolvedAlert[] {
  if (gone.length === 0) return [];
  const knownKeys = new Set(previousFindings.map(({ key }) => key));
  const diagnoses = previous ? listDiagnoses(previous) : [];
  const byIdentity = new Map(
    diagnoses.map((entry) => [JSON.stringify([entry.alert, Object.values(entry.labels)]), entry]),
  );
  return gone.map(({ fault, findings, labels, value }) => {
    const identity = (identityOf(fault) ?? []).map((name) => labels[name]);
    const diagnosis = byIdentity.get(JSON.stringify([fault.name, identity]));
    return { fault, findings, labels, value, ageMs: 0, knownKeys, diagnosis };
  });
}

function findReason({ endReason, fault, findings, knownKeys }: ResolvedAlert, reasons: EndReasons) {
  // An alert that was resolved before a restart has no findings to judge, and keeps its stored reason.
  if (findings.length === 0) return endReason;
  return reasons.findMuting(findings) ?? reasons.findRecovery(findings, fault.judgedAs ? 'any' : 'all', knownKeys);
}

export const listWithReason = (alerts: ResolvedAlerts) =>
  [...alerts.values()].filter(
    (alert): alert is ResolvedAlert & { endReason: EndReason } => alert.endReason !== undefined,
  );
