import {
  type AlertSeries,
  followsFindings,
  hasFindings,
  listAlertSeries,
  preferOwn,
  seriesOfFindings,
} from '../../checks/framework/alert-series.ts';
import type { CheckInput } from '../../checks/framework/check.ts';
import type { FaultDefinition, RuleFileName } from '../../checks/framework/definition.ts';
import { type DatedFinding, mutedUntilOf } from '../../checks/framework/finding.ts';
import { faultsByName } from '../../checks/index.ts';
import { timing } from '../../model/timing.ts';
import { hasUnreadTargets } from '../startup.ts';
import type { FindInhibition } from './inhibition.ts';

/* What the rules of Prometheus need to know about an alert, also if PromQL computes that alert. */

interface Hint extends Pick<AlertSeries, 'alert' | 'labels'> {
  /** Time since the hint was last renewed. */
  readonly ageMs: number;
}

/** All findings of the alert are accepted, planned or switched off, so it must not fire. */
export interface SilencedHint extends Hint {
  readonly untilMs: number;
}

/** The alert has PromQL, and needs no notification. */
export interface InhibitedHint extends Hint {
  readonly file: RuleFileName;
}

/** When the fault of the alert began and ended, as in the web UI. */
export interface PeriodHint extends Hint {
  readonly file: RuleFileName;
  readonly fromMs: number;
  /** The last update while the fault lasts, and then the first one without it. */
  readonly toMs: number;
  readonly hasEnded: boolean;
}

type Hints<Kind extends Hint> = ReadonlyMap<string, Kind>;

export interface RuleHints {
  readonly silenced: Hints<SilencedHint>;
  readonly inhibited: Hints<InhibitedHint>;
  readonly periods: Hints<PeriodHint>;
}

export const noHints: RuleHints = { silenced: new Map(), inhibited: new Map(), periods: new Map() };

interface HintStep {
  readonly input: CheckInput;
  readonly findings: readonly DatedFinding[];
  readonly elapsedMs: number;
}

const keyOf = ({ alert, labels }: Pick<Hint, 'alert' | 'labels'>): string => JSON.stringify([alert, labels]);

const olderBy = <Kind extends Hint>(hints: Hints<Kind>, elapsedMs: number): Map<string, Kind> =>
  new Map([...hints].map(([key, hint]) => [key, { ...hint, ageMs: hint.ageMs + elapsedMs }]));

/** @param step with the findings that are switched off */
export function nextSilenced(last: Hints<SilencedHint>, { elapsedMs, findings, input }: HintStep): Hints<SilencedHint> {
  const { limits, nowMs } = input;
  const isActive = (finding: DatedFinding) =>
    mutedUntilOf(finding) === undefined && !finding.isSwitchedOff && !limits.isOff(finding.check);
  if (last.size === 0 && findings.every(isActive)) return last;
  const hints = olderBy(last, elapsedMs);
  for (const [key, { alert, findings: reported, labels }] of seriesOfFindings(findings, input)) {
    const switchedOn = limits.isOff(alert) ? [] : reported.filter(({ isSwitchedOff }) => !isSwitchedOff);
    const untilMs = switchedOn.reduce((endMs, finding) => Math.min(endMs, mutedUntilOf(finding) ?? 0), Infinity);
    hints.set(key, { alert, labels, untilMs, ageMs: 0 });
  }
  return new Map([...hints].filter(([, { ageMs, untilMs }]) => nowMs < untilMs && ageMs < timing.alert.keepSilenced));
}

export function nextInhibited(
  last: Hints<InhibitedHint>,
  step: {
    readonly series: readonly AlertSeries[];
    readonly findInhibition: FindInhibition;
    readonly elapsedMs: number;
  },
): Hints<InhibitedHint> {
  const hints = olderBy(last, step.elapsedMs);
  const hasReason = new Map<string, boolean>();
  for (const { alert, findings, labels } of step.series) {
    const fault = faultsByName.get(alert);
    if (!fault || !followsFindings(fault)) continue;
    const key = keyOf({ alert, labels });
    const reason = step.findInhibition({ fault, labels, findings: preferOwn(fault, findings) });
    hasReason.set(key, reason !== undefined);
    // An outage that is only pending doesn't renew the hint, which therefore ends as soon as that reason does.
    const ageMs = reason === 'pendingOutage' ? (hints.get(key)?.ageMs ?? Infinity) : 0;
    if (reason) hints.set(key, { alert, labels, file: fault.alert.file, ageMs });
  }
  const keepMsOf = (key: string) =>
    hasReason.has(key) ? timing.alert.keepInhibited : timing.alert.keepInhibitedWithoutFinding;
  return new Map([...hints].filter(([key, { ageMs }]) => hasReason.get(key) || ageMs < keepMsOf(key)));
}

/** @param step without the findings that are switched off */
export function nextPeriods(last: Hints<PeriodHint>, { elapsedMs, findings, input }: HintStep): Hints<PeriodHint> {
  const { nowMs } = input;
  const hints = olderBy(last, elapsedMs);
  // A target that has not been read yet may still have the fault.
  const hasEnded = !hasUnreadTargets(findings);
  for (const [key, period] of hints) {
    if (!period.hasEnded) hints.set(key, { ...period, toMs: nowMs, hasEnded, ageMs: 0 });
    else if (period.ageMs >= timing.alert.keepPeriod) hints.delete(key);
  }
  // Unconfirmed findings count, because their alert can already fire.
  const current = findings.filter((finding) => !finding.awaitsFirstRead && mutedUntilOf(finding) === undefined);
  for (const series of listAlertSeries(current, input)) {
    const { alert, labels } = series;
    const fault = faultsByName.get(alert);
    if (!fault || !hasFindings(fault)) continue;
    // An alert that counts losses only lists a single loss for its acceptance.
    if (fault.check?.counter && series.findings.every(({ check }) => check !== alert)) continue;
    const times = { fromMs: startOf(series, fault), toMs: nowMs, hasEnded: false, ageMs: 0 };
    hints.set(keyOf(series), { alert, labels, file: fault.alert.file, ...times });
  }
  return hints;
}

/** An alert without a check, such as FrrAllRoutersSilent, needs all its findings, so it begins with the last one. */
function startOf({ findings }: AlertSeries, fault: FaultDefinition): number {
  const starts = preferOwn(fault, findings).map(({ sinceMs }) => sinceMs);
  return starts.reduce((a, b) => (fault.check ? Math.min(a, b) : Math.max(a, b)));
}
