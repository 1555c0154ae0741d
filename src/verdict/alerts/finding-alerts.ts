import type { CheckInput } from '../../checks/check.ts';
import type { DatedFinding } from '../../checks/finding.ts';
import { mutedUntilOf } from '../../checks/finding.ts';
import { durationMsOf, MINUTE_MS } from '../../engine/units.ts';
import { timing } from '../../model/timing.ts';
import type { Cover } from '../outages/outage.ts';
import { prepareRebootTest } from '../reboots.ts';
import { type FindInhibition, type InhibitionReason, prepareInhibition } from './inhibition.ts';
import { type FindingSeries, isFault, selectSeries } from './series.ts';

export interface FindingAlert extends FindingSeries {
  readonly explanation: InhibitionReason | undefined;
}

interface Tracked extends FindingAlert {
  readonly isExposed: boolean;
  /** Effects end a little later than their causes. */
  readonly explainedUntilMs: number;
  readonly hasCause: boolean;
  /** How often a cause has ended before it. */
  readonly outlivedCauses: number;
  /** For how long it has been exposed without an explanation. It has notified once this reaches its delay. */
  readonly pendingMs: number;
}

/** Tracks the series of `rackwatch_alert`. Prometheus adds the delay of each alert, and nothing else. */
export class FindingAlerts {
  #series = new Map<string, Tracked>();
  #updatedAtMs: number | undefined;

  get exposed(): readonly FindingAlert[] {
    return [...this.#series.values()].filter(({ isExposed }) => isExposed);
  }

  followClock(stepMs: number): void {
    this.#updatedAtMs &&= this.#updatedAtMs + stepMs;
    for (const [key, one] of this.#series)
      this.#series.set(key, { ...one, explainedUntilMs: one.explainedUntilMs + stepMs });
  }

  /** @returns a function that decides in the same way for the alerts with PromQL */
  update(findings: readonly DatedFinding[], covers: ReadonlyMap<string, Cover>, input: CheckInput): FindInhibition {
    const { nowMs } = input;
    const pauseMs = nowMs - (this.#updatedAtMs ?? nowMs);
    const current = new Map([
      ...this.#listHidden(findings, input),
      ...this.#listUnrefuted(findings, input),
      ...selectSeries(findings, input),
    ]);
    const explain = prepareInhibition([...current.values()], covers);
    const tracked = new Map<string, Tracked>();
    for (const [key, series] of current) {
      const last = this.#series.get(key);
      const isExposed = last?.isExposed || isDue(series, input, last ? 0 : pauseMs);
      const isCounting = last?.isExposed && (!last.explanation || hasNotified(last, input));
      const pendingMs = isCounting ? last.pendingMs + pauseMs : 0;
      tracked.set(key, { ...series, isExposed, pendingMs, ...followExplanation(explain(series), last, nowMs) });
    }
    this.#series = tracked;
    this.#updatedAtMs = nowMs;
    return explain;
  }

  /** The series that have notified, and whose faults a reboot hides. */
  #listHidden(findings: readonly DatedFinding[], input: CheckInput): readonly (readonly [string, FindingSeries])[] {
    const notified = [...this.#series].filter(
      ([, one]) => hasNotified(one, input) && !input.limits.isOff(one.fault.name),
    );
    if (notified.length === 0) return [];
    const isHidden = prepareRebootTest(findings, input);
    const muted = new Set(findings.filter((one) => mutedUntilOf(one) || one.isSwitchedOff).map(({ key }) => key));
    return notified.filter(([, series]) => series.findings.every((one) => isHidden(one) && !muted.has(one.key)));
  }

  /** The series whose targets a reload reads anew, or that were selected by facts which a failed read lacks. */
  #listUnrefuted(findings: readonly DatedFinding[], input: CheckInput): ReadonlyMap<string, FindingSeries> {
    const isOld = ({ awaitsFirstRead, oldEvidence }: DatedFinding) =>
      awaitsFirstRead || oldEvidence?.isExpired === false;
    const open = new Map(
      findings.filter((one) => (isOld(one) || isFault(one)) && !mutedUntilOf(one)).map((one) => [one.key, one]),
    );
    const kept = new Map<string, FindingSeries>();
    for (const [key, series] of this.#series) {
      const own = series.findings.flatMap((finding) => open.get(finding.key) ?? []);
      const { alert, name } = series.fault;
      if (own.length < series.findings.length || input.limits.isOff(name)) continue;
      if (own.some(isOld) || alert.lacksInput?.(series.labels, input)) kept.set(key, { ...series, findings: own });
    }
    return kept;
  }
}

const delayMsOf = ({ alert, name }: FindingSeries['fault'], limits: CheckInput['limits']): number =>
  durationMsOf(limits.delayOf(name) ?? alert.for?.[0] ?? '0s');

const hasNotified = ({ fault, pendingMs }: Tracked, { limits }: CheckInput): boolean =>
  pendingMs > delayMsOf(fault, limits);

/** A cause that comes and goes may never last for its own delay, and would restart that of its effect each time. */
const MAX_OUTLIVED_CAUSES = 2;

function followExplanation(found: InhibitionReason | undefined, last: Tracked | undefined, nowMs: number) {
  const hasCause = found === 'cause';
  const outlivedCauses = (last?.outlivedCauses ?? 0) + Number(last?.hasCause === true && !found);
  const current = hasCause && outlivedCauses > MAX_OUTLIVED_CAUSES ? undefined : found;
  const explainedUntilMs =
    current && current !== 'expected' ? nowMs + timing.alert.keepInhibited : (last?.explainedUntilMs ?? 0);
  const explanation = current ?? (nowMs < explainedUntilMs ? last?.explanation : undefined);
  return { explanation, explainedUntilMs, hasCause, outlivedCauses };
}

/**
 * Whether the delay of the alert may begin. It runs while a finding waits for its confirmation, and must not end first.
 * @param pauseMs for a new series, the time between two reads. A single one must not outlast the delay.
 */
function isDue({ fault, findings }: FindingSeries, { limits, nowMs }: CheckInput, pauseMs: number): boolean {
  const ownDelay = limits.delayOf(fault.name);
  const delayMs = delayMsOf(fault, limits);
  if (delayMs > 0 && delayMs < timing.alert.slowReadLimit && pauseMs > 1.25 * Math.max(delayMs, MINUTE_MS))
    return false;
  return findings.some(({ check, mayBeRequested, sinceMs, wait }) => {
    // Such a wait lasts as long as a read is pending, which can be longer than the delay.
    if (wait?.needsAnswers) return false;
    const ageMs = nowMs - sinceMs;
    if (mayBeRequested && check === fault.name && !ownDelay) return ageMs >= timing.instance.shortStop;
    return !wait || ageMs + delayMs >= wait.afterMs + timing.alert.confirmingRead;
  });
}
