import type { DatedFinding } from '../../checks/framework/finding.ts';
import { durationMsOf } from '../../engine/units.ts';
import { timing } from '../../model/timing.ts';
import { type EndReason, EndReasons } from '../end-reasons.ts';
import { type ActiveAlerts, type AlertStep, listFiring } from './lifecycle.ts';
import { type AlertSeries, keyOfSeries } from './series.ts';
import { type AlertTexts, prepareTexts } from './texts.ts';

/* The end of the lifecycle of an alert: firing → resolving → deleted. It still fires while it is resolving. */

export interface ResolvingAlert extends AlertSeries {
  readonly texts: AlertTexts;
  /** The first update without the fault. */
  readonly endedAtMs: number;
  /** For how long scrapes have been able to see that end. */
  readonly ageMs: number;
  /** The keys of all findings in the last update that had the fault. */
  readonly knownKeys: ReadonlySet<string>;
  /** For the closing message. */
  readonly endReason?: EndReason | undefined;
}

/** By `keyOfSeries`. */
export type ResolvingAlerts = ReadonlyMap<string, ResolvingAlert>;

interface ResolveStep extends AlertStep {
  readonly before: ActiveAlerts;
  readonly active: ActiveAlerts;
  /** They may be from before a restart. */
  readonly previousFindings: readonly DatedFinding[];
}

export function nextResolvingAlerts(alerts: ResolvingAlerts, step: ResolveStep): ResolvingAlerts {
  const { active, before, elapsedMs, input, startup, verdict } = step;
  const isGone = (series: AlertSeries) => active.get(keyOfSeries(series))?.phase !== 'firing';
  const aged = [...alerts.values()].map((alert) => ({
    ...alert,
    ageMs: alert.ageMs + (startup.isComplete ? elapsedMs : 0),
  }));
  const kept = aged.filter((alert) => isGone(alert) && alert.ageMs + timing.alert.jitter < keepMsOf(alert));
  const all = [...kept, ...resolve(listFiring(before).filter(isGone), step)];
  if (all.length === 0) return new Map();
  // The sources show a repair one by one, so each update looks for the reason again.
  const reasons = new EndReasons(input, verdict);
  return new Map(all.map((alert) => [keyOfSeries(alert), { ...alert, endReason: findReason(alert, reasons) }]));
}

const keepMsOf = ({ fault: { alert } }: AlertSeries): number =>
  alert.keepFiringFor ? durationMsOf(alert.keepFiringFor[0]) : timing.alert.keepFiring;

function resolve(gone: ReturnType<typeof listFiring>, step: ResolveStep): readonly ResolvingAlert[] {
  if (gone.length === 0) return [];
  const knownKeys = new Set(step.previousFindings.map(({ key }) => key));
  const describe = prepareTexts(step.verdict);
  return gone.map(({ fault, findings, labels, texts, value }) => {
    const series = { fault, findings, labels, value };
    return { ...series, texts: texts ?? describe(series), endedAtMs: step.input.nowMs, ageMs: 0, knownKeys };
  });
}

function findReason({ endReason, fault, findings, knownKeys }: ResolvingAlert, reasons: EndReasons) {
  // An alert that was resolving before a restart has no findings to judge, and keeps its stored reason.
  if (findings.length === 0) return endReason;
  return reasons.findMuting(findings) ?? reasons.findRecovery(findings, fault.judgedAs ? 'any' : 'all', knownKeys);
}
