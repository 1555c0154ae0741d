import type { CheckInput } from '../../checks/framework/check.ts';
import { type DatedFinding, mutedUntilOf } from '../../checks/framework/finding.ts';
import { durationMsOf, MINUTE_MS } from '../../engine/units.ts';
import { timing } from '../../model/timing.ts';
import type { OutageSeverity } from '../outages/outage.ts';
import { prepareAlertRebootTest } from '../reboots.ts';
import type { Startup } from '../startup.ts';
import { type InhibitionReason, prepareInhibition } from './inhibition.ts';
import { type FindingSeries, isFault, selectSeries } from './series.ts';

/*
 * The lifecycle of a series of `rackwatch_alert`: waiting → exposed. resolved.ts continues with its end. Prometheus adds
 * the `for` of each alert, and nothing else. The timers count elapsed time, so a step of the clock doesn't affect them.
 */

export interface ActiveAlert extends FindingSeries {
  /** `waiting`: Prometheus doesn't see the series yet. `exposed`: Prometheus counts its `for`. */
  readonly phase: 'waiting' | 'exposed';
  /** For how long the alert has been exposed and not inhibited. */
  readonly activeMs: number;
  /** `activeMs` has exceeded the `for` of the alert, in this process or in an earlier one. */
  readonly hasNotified: boolean;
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
  /** Including those that are switched off. */
  readonly findings: readonly DatedFinding[];
  /** Time since the last update. */
  readonly elapsedMs: number;
  readonly startup: Startup;
  readonly outageSeverityByFinding: ReadonlyMap<string, OutageSeverity>;
}

export const listExposed = (alerts: ActiveAlerts): readonly ActiveAlert[] =>
  [...alerts.values()].filter(({ phase }) => phase === 'exposed');

/** An alert that has notified before a restart. */
export const resumeAlert = (series: FindingSeries): ActiveAlert => ({
  ...series,
  phase: 'exposed',
  activeMs: 0,
  hasNotified: true,
  ...nextInhibition(undefined, undefined, 0),
});

/** @returns the alerts, and a function that decides in the same way whether an alert with PromQL is inhibited */
export function nextActiveAlerts(alerts: ActiveAlerts, step: AlertStep) {
  const { elapsedMs, findings, input } = step;
  const current = new Map([
    ...listHiddenByReboot(alerts, step),
    ...listWithoutData(alerts, step),
    ...selectSeries(findings, input),
  ]);
  const findInhibition = prepareInhibition([...current.values()], step.outageSeverityByFinding);
  const active = new Map<string, ActiveAlert>();
  for (const [key, series] of current) {
    const last = alerts.get(key);
    const wasExposed = last?.phase === 'exposed';
    const phase = wasExposed || isDue(series, input, last ? 0 : elapsedMs) ? 'exposed' : 'waiting';
    const activeMs = wasExposed && !last.inhibitedBy ? last.activeMs + elapsedMs : 0;
    const hasNotified = last?.hasNotified === true || activeMs > delayMsOf(series.fault, input.limits);
    const inhibition = nextInhibition(findInhibition(series), last, elapsedMs);
    active.set(key, { ...series, phase, activeMs, hasNotified, ...inhibition });
  }
  return { active, findInhibition };
}

/**
 * An alert that has notified stays exposed while a reboot hides its fault. It would otherwise notify again afterwards.
 * A new process only sees that reboot after its first reads.
 */
function listHiddenByReboot(alerts: ActiveAlerts, step: AlertStep): Iterable<[string, FindingSeries]> {
  const { findings, input, startup } = step;
  const notified = [...alerts].filter(([, alert]) => alert.hasNotified && !input.limits.isOff(alert.fault.name));
  if (notified.length === 0) return [];
  const isHidden = startup.awaitsReads && !startup.isComplete ? () => true : prepareAlertRebootTest(findings, input);
  const silenced = findings.filter((finding) => mutedUntilOf(finding) || finding.isSwitchedOff);
  const silencedKeys = new Set(silenced.map(({ key }) => key));
  return notified.filter(([, alert]) => alert.findings.every((old) => isHidden(old) && !silencedKeys.has(old.key)));
}

/** An alert stays as it is while its data is missing: after a reload, or if a failed read lacks the facts that selected it. */
function listWithoutData(alerts: ActiveAlerts, { findings, input }: AlertStep): Iterable<[string, FindingSeries]> {
  const lacksData = ({ awaitsFirstRead, oldEvidence }: DatedFinding) =>
    awaitsFirstRead || oldEvidence?.isExpired === false;
  const open = findings.filter((finding) => (lacksData(finding) || isFault(finding)) && !mutedUntilOf(finding));
  const openByKey = new Map(open.map((finding) => [finding.key, finding]));
  const kept = new Map<string, FindingSeries>();
  for (const [key, series] of alerts) {
    const remaining = series.findings.flatMap((finding) => openByKey.get(finding.key) ?? []);
    const { alert, name } = series.fault;
    if (remaining.length < series.findings.length || input.limits.isOff(name)) continue;
    if (remaining.some(lacksData) || alert.lacksInput?.(series.labels, input))
      kept.set(key, { ...series, findings: remaining });
  }
  return kept;
}

/** The `for` of an alert. */
const delayMsOf = ({ alert, name }: FindingSeries['fault'], limits: CheckInput['limits']): number =>
  durationMsOf(limits.delayOf(name) ?? alert.for?.[0] ?? '0s');

/** A cause that comes and goes may never last for its own `for`, and would restart the `for` of its effect each time. */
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
 * Whether the `for` of the alert may begin. It runs while a finding waits for its confirmation, and must not end first.
 * @param readIntervalMs for a new series, the time since the last read, and otherwise 0
 */
function isDue({ fault, findings }: FindingSeries, { limits, nowMs }: CheckInput, readIntervalMs: number): boolean {
  const hasConfiguredDelay = Boolean(limits.delayOf(fault.name));
  const delayMs = delayMsOf(fault, limits);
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
