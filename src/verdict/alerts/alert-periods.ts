import { type AlertSeries, hasFindings, listAlertSeries, preferOwn } from '../../checks/alert-series.ts';
import type { CheckInput } from '../../checks/check.ts';
import type { FaultDefinition, RuleFileName } from '../../checks/definition.ts';
import type { DatedFinding } from '../../checks/finding.ts';
import { mutedUntilOf } from '../../checks/finding.ts';
import { faults } from '../../checks/index.ts';
import { timing } from '../../model/timing.ts';

/** When the fault of one series of an alert began and ended, as on the pages. */
export interface AlertPeriod extends Pick<AlertSeries, 'alert' | 'labels'> {
  readonly file: RuleFileName;
  readonly fromMs: number;
  /** The last update while the fault lasts, and then the first one without it. */
  readonly toMs: number;
  readonly hasEnded: boolean;
}

const definitions = new Map<string, FaultDefinition>(faults.filter(hasFindings).map((fault) => [fault.name, fault]));

/** Tracks the times that notifications show. */
export class AlertPeriods {
  #periods = new Map<string, AlertPeriod>();

  get all(): readonly AlertPeriod[] {
    return [...this.#periods.values()];
  }

  update(findings: readonly DatedFinding[], input: CheckInput): void {
    const { nowMs } = input;
    const isReading = findings.some(({ awaitsFirstRead }) => awaitsFirstRead);
    const periods = new Map<string, AlertPeriod>();
    for (const [key, period] of this.#periods) {
      // A target that has not been read yet may still have the fault.
      if (!period.hasEnded) periods.set(key, { ...period, toMs: nowMs, hasEnded: !isReading });
      else if (Math.abs(nowMs - period.toMs) < timing.alert.keepPeriod) periods.set(key, period);
    }
    // Unconfirmed findings count, because their alert can already fire.
    const current = findings.filter((one) => !one.awaitsFirstRead && mutedUntilOf(one) === undefined);
    for (const series of listAlertSeries(current, input)) {
      const { alert, labels } = series;
      const fault = definitions.get(alert);
      // An alert that counts losses only lists a single one for its acceptance.
      if (!fault || (fault.check?.counter && series.findings.every(({ check }) => check !== alert))) continue;
      const times = { fromMs: startOf(series, fault), toMs: nowMs, hasEnded: false };
      periods.set(JSON.stringify([alert, labels]), { alert, labels, file: fault.alert.file, ...times });
    }
    this.#periods = periods;
  }
}

/** An alert without a check, such as FrrAllRoutersSilent, needs all its findings, so it begins with the last one. */
function startOf({ findings }: AlertSeries, fault: FaultDefinition): number {
  const starts = preferOwn(fault, findings).map(({ sinceMs }) => sinceMs);
  return starts.reduce((a, b) => (fault.check ? Math.min(a, b) : Math.max(a, b)));
}
