import { type AlertSeries, followsFindings, preferOwn } from '../../checks/alert-series.ts';
import type { FaultDefinition, RuleFileName } from '../../checks/definition.ts';
import { faultsByName } from '../../checks/index.ts';
import { timing } from '../../model/timing.ts';
import type { FindInhibition } from './inhibition.ts';

export interface ExplainedSeries extends Pick<AlertSeries, 'alert' | 'labels'> {
  readonly file: RuleFileName;
}

/** `rules --set` gives some to an alert with a limit. One that counts losses is not explained by a single one. */
const mayHavePromql = (fault: FaultDefinition): boolean =>
  followsFindings(fault) || Boolean(fault.limit && fault.alert.thingLabels && !fault.check?.counter);

/** Tracks the series of alerts with PromQL that need no message. */
export class ExplainedAlerts {
  /** `atMs` is the last update in which something has explained it. */
  readonly #series = new Map<string, ExplainedSeries & { atMs: number }>();

  get series(): readonly ExplainedSeries[] {
    return [...this.#series.values()];
  }

  followClock(stepMs: number): void {
    for (const series of this.#series.values()) series.atMs += stepMs;
  }

  update(all: readonly AlertSeries[], explain: FindInhibition, nowMs: number): void {
    const holds = new Map<string, number>();
    for (const { alert, findings, labels } of all) {
      const fault = faultsByName.get(alert);
      if (!fault || !mayHavePromql(fault)) continue;
      const key = JSON.stringify([alert, labels]);
      const explanation = explain({ fault, labels, findings: preferOwn(fault, findings) });
      holds.set(key, explanation ? Number.POSITIVE_INFINITY : timing.alert.keepInhibited);
      const atMs = explanation === 'expected' ? (this.#series.get(key)?.atMs ?? 0) : nowMs;
      if (explanation) this.#series.set(key, { alert, labels, file: fault.alert.file, atMs });
    }
    for (const [key, { atMs }] of this.#series)
      if (nowMs - atMs >= (holds.get(key) ?? timing.alert.keepInhibitedWithoutFinding)) this.#series.delete(key);
  }
}
