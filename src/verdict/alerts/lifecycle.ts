import type { CheckInput } from '../../checks/framework/check.ts';
import { type DatedFinding, mutedUntilOf } from '../../checks/framework/finding.ts';
import { MINUTE_MS } from '../../engine/units.ts';
import { timing } from '../../model/timing.ts';
import type { Verdict } from '../incidents/verdict.ts';
import type { OutageSeverity } from '../outages/outage.ts';
import { prepareAlertRebootTest } from '../reboots.ts';
import type { Startup } from '../startup.ts';
import { type InhibitionReason, prepareInhibition } from './inhibition.ts';
import { type AlertSeries, isFault, selectSeries } from './series.ts';
import { type AlertTexts, prepareTexts } from './texts.ts';

/*
 * The lifecycle of an alert: waiting → pending → firing. resolved.ts continues with its end. The timers count elapsed
 * time, so a step of the clock doesn't affect them.
 */

export interface ActiveAlert extends AlertSeries {
  /** `waiting`: its delay has not begun. An alert that has fired keeps firing, even if it is inhibited later. */
  readonly phase: 'waiting' | 'pending' | 'firing';
  /** For how long the alert has been pending and not inhibited. */
  readonly pendingMs: number;
  /** Only while it fires. */
  readonly texts?: AlertTexts | undefined;
  readonly textsAgeMs: number;
  /** Why the alert needs no notification. The metrics call it explained. */
  readonly inhibitedBy: InhibitionReason | undefined;
  /** For how long the inhibition still outlasts its reason. */
  readonly inhibitionLeftMs: number;
  readonly hasCause: boolean;
  /** How often a cause has ended while the alert went on. */
  readonly outlivedCauses: number;
}

/** By `keyOfSeries`. */
export type ActiveAlerts = ReadonlyMap<string, ActiveAlert>;

export interface AlertStep {
  readonly input: CheckInput;
  readonly verdict: Verdict;
  /** Including those that are switched off. */
  readonly findings: readonly DatedFinding[];
  /** Time since the last update. */
  readonly elapsedMs: number;
  readonly startup: Startup;
  readonly outageSeverityByFinding: ReadonlyMap<string, OutageSeverity>;
}

export const listFiring = (alerts: ActiveAlerts): readonly ActiveAlert[] =>
  [...alerts.values()].filter(({ phase }) => phase === 'firing');

/** An alert from before a restart. @param pendingMs undefined if it was firing */
export const resumeAlert = (series: AlertSeries, pendingMs: number | undefined): ActiveAlert => ({
  ...series,
  phase: pendingMs === undefined ? 'firing' : 'pending',
  pendingMs: pendingMs ?? 0,
  textsAgeMs: 0,
  ...nextInhibition(undefined, undefined, 0),
});

/** @param isResolving whether an alert still fires after its fault. If that returns, the alert continues without a delay. */
export function nextActiveAlerts(
  alerts: ActiveAlerts,
  step: AlertStep,
  isResolving: (key: string) => boolean,
): ActiveAlerts {
  const current = new Map([
    ...listHiddenByReboot(alerts, step),
    ...listWithoutData(alerts, step),
    ...selectSeries(step.findings, step.input),
  ]);
  const findInhibition = prepareInhibition([...current.values()], step.outageSeverityByFinding);
  const describe = prepareTexts(step.verdict);
  const active = new Map<string, ActiveAlert>();
  for (const [key, series] of current) {
    const last = alerts.get(key);
    const pendingMs = last?.phase === 'pending' && !last.inhibitedBy ? last.pendingMs + step.elapsedMs : 0;
    const alert = { ...series, ...nextInhibition(findInhibition(series), last, step.elapsedMs), pendingMs };
    const phase = nextPhase(alert, last, isResolving(key), step);
    const texts = phase === 'firing' ? nextTexts(last, () => describe(series), step) : { textsAgeMs: 0 };
    active.set(key, { ...alert, labels: nextLabels(series, last), phase, ...texts });
  }
  return active;
}

/** Only the project of a service can differ. Once it fires, other labels would be a new alert for Alertmanager. */
const nextLabels = ({ labels }: AlertSeries, last: ActiveAlert | undefined): AlertSeries['labels'] =>
  last && (last.phase === 'firing' || !labels['project']) ? last.labels : labels;

function nextPhase(
  alert: Omit<ActiveAlert, 'phase' | 'textsAgeMs'>,
  last: ActiveAlert | undefined,
  isResolving: boolean,
  { elapsedMs, input, startup }: AlertStep,
): ActiveAlert['phase'] {
  if (last?.phase === 'firing') return 'firing';
  if (last?.phase !== 'pending' && !isDue(alert, input, last ? 0 : elapsedMs)) return 'waiting';
  if (isResolving) return 'firing';
  // Until its first reads, a new process only has the findings that were stored.
  if (alert.inhibitedBy || !startup.isComplete) return 'pending';
  return alert.pendingMs + timing.alert.jitter >= input.limits.delayMsOf(alert.fault.name) ? 'firing' : 'pending';
}

function nextTexts(last: ActiveAlert | undefined, describe: () => AlertTexts, { elapsedMs, startup }: AlertStep) {
  const textsAgeMs = (last?.textsAgeMs ?? 0) + elapsedMs;
  const isRecent = last?.texts && textsAgeMs < timing.alert.keepTexts && startup.isComplete;
  return isRecent ? { texts: last.texts, textsAgeMs } : { texts: describe(), textsAgeMs: 0 };
}

/**
 * An alert keeps firing while a reboot hides its fault. It would otherwise notify again afterwards.
 * A new process only sees that reboot after its first reads.
 */
function listHiddenByReboot(alerts: ActiveAlerts, step: AlertStep): Iterable<[string, AlertSeries]> {
  const { findings, input, startup } = step;
  const notified = [...alerts].filter(([, alert]) => alert.phase === 'firing' && !input.limits.isOff(alert.fault.name));
  if (notified.length === 0) return [];
  const isHidden = startup.awaitsReads && !startup.isComplete ? () => true : prepareAlertRebootTest(findings, input);
  const silenced = findings.filter((finding) => mutedUntilOf(finding) || finding.isSwitchedOff);
  const silencedKeys = new Set(silenced.map(({ key }) => key));
  return notified.filter(([, alert]) => alert.findings.every((old) => isHidden(old) && !silencedKeys.has(old.key)));
}

/** An alert stays as it is while its data is missing: after a reload, or if a failed read lacks the facts that selected it. */
function listWithoutData(alerts: ActiveAlerts, { findings, input }: AlertStep): Iterable<[string, AlertSeries]> {
  const lacksData = ({ awaitsFirstRead, oldEvidence }: DatedFinding) =>
    awaitsFirstRead || oldEvidence?.isExpired === false;
  const open = findings.filter((finding) => (lacksData(finding) || isFault(finding)) && !mutedUntilOf(finding));
  const openByKey = new Map(open.map((finding) => [finding.key, finding]));
  const kept = new Map<string, AlertSeries>();
  for (const [key, series] of alerts) {
    const remaining = series.findings.flatMap((finding) => openByKey.get(finding.key) ?? []);
    const { alert, name } = series.fault;
    if (remaining.length < series.findings.length || input.limits.isOff(name)) continue;
    if (remaining.some(lacksData) || alert.lacksInput?.(series.labels, input))
      kept.set(key, { ...series, findings: remaining });
  }
  return kept;
}

/** A cause that comes and goes may never last for its own delay, and would restart the delay of its effect each time. */
const MAX_OUTLIVED_CAUSES = 2;

function nextInhibition(found: InhibitionReason | undefined, last: ActiveAlert | undefined, elapsedMs: number) {
  const hasCause = found === 'cause';
  const outlivedCauses = (last?.outlivedCauses ?? 0) + Number(last?.hasCause === true && !found);
  const reason = hasCause && outlivedCauses > MAX_OUTLIVED_CAUSES ? undefined : found;
  const isRenewed = reason !== undefined && reason !== 'pendingOutage';
  const inhibitionLeftMs = isRenewed ? timing.alert.keepInhibited : (last?.inhibitionLeftMs ?? 0) - elapsedMs;
  const inhibitedBy = reason ?? (inhibitionLeftMs > 0 ? last?.inhibitedBy : undefined);
  return { inhibitedBy, inhibitionLeftMs, hasCause, outlivedCauses };
}

/**
 * Whether the delay of the alert may begin. It runs while a finding waits for its confirmation, and must not end first.
 * @param readIntervalMs for a new series, the time since the last read, and otherwise 0
 */
function isDue({ fault, findings }: AlertSeries, { limits, nowMs }: CheckInput, readIntervalMs: number): boolean {
  const hasConfiguredDelay = limits.hasOwnDelay(fault.name);
  const delayMs = limits.delayMsOf(fault.name);
  // The quarter allows for scrapes that are a little late.
  const outlastsDelay = readIntervalMs > 1.25 * Math.max(delayMs, MINUTE_MS);
  if (delayMs > 0 && delayMs < timing.alert.slowReadLimit && outlastsDelay) return false;
  return findings.some(({ check, mayBeRequested, sinceMs, wait }) => {
    // Such a wait lasts as long as a read is pending, which can be longer than the delay.
    if (wait?.needsAnswers) return false;
    const ageMs = nowMs - sinceMs;
    if (mayBeRequested && check === fault.name && !hasConfiguredDelay) return ageMs >= timing.instance.shortStop;
    return !wait || ageMs + delayMs >= wait.afterMs + timing.alert.confirmingRead;
  });
}
