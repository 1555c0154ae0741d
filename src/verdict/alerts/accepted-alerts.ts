import { type AlertSeries, seriesOfFindings } from '../../checks/alert-series.ts';
import type { CheckInput } from '../../checks/check.ts';
import type { DatedFinding } from '../../checks/finding.ts';
import { mutedUntilOf } from '../../checks/finding.ts';
import { timing } from '../../model/timing.ts';

export type AcceptedSeries = Pick<AlertSeries, 'alert' | 'labels'>;

/** Tracks the series of alerts that must not fire, because all findings that they report are accepted or planned, or the alert is switched off. */
export class AcceptedAlerts {
  readonly #series = new Map<string, AcceptedSeries & { readonly untilMs: number; heldUntilMs: number }>();

  get series(): readonly AcceptedSeries[] {
    return [...this.#series.values()];
  }

  followClock(stepMs: number): void {
    for (const series of this.#series.values()) series.heldUntilMs += stepMs;
  }

  update(findings: readonly DatedFinding[], input: CheckInput): void {
    const { limits, nowMs } = input;
    const isActive = (finding: DatedFinding) =>
      mutedUntilOf(finding) === undefined && !finding.isSwitchedOff && !limits.isOff(finding.check);
    if (this.#series.size === 0 && findings.every(isActive)) return;
    for (const [key, { alert, findings: reported, labels }] of seriesOfFindings(findings, input)) {
      const untilMs = (limits.isOff(alert) ? [] : reported.filter((one) => !one.isSwitchedOff)).reduce(
        (until, finding) => Math.min(until, mutedUntilOf(finding) ?? 0),
        Number.POSITIVE_INFINITY,
      );
      this.#series.set(key, { alert, labels, untilMs, heldUntilMs: nowMs + timing.alert.keepSilenced });
    }
    for (const [key, { heldUntilMs, untilMs }] of this.#series)
      if (Math.min(untilMs, heldUntilMs) <= nowMs) this.#series.delete(key);
  }
}
