import { type AlertSeries, mayBeExplained, preferOwn } from '../../checks/alert-series.ts';
import type { FaultDefinition, RuleFileName } from '../../checks/definition.ts';
import { affectsState, type DatedFinding } from '../../checks/finding.ts';
import { faultsByName } from '../../checks/index.ts';
import { MINUTE_MS } from '../../engine/units.ts';
import { HOLD_MS } from './outage.ts';

/** The severity of the outage that reports a finding. `expected`: an outage will, if the finding lasts. */
export type Cover = 'critical' | 'warning' | 'expected';

export interface ExplainedSeries extends Pick<AlertSeries, 'alert' | 'labels'> {
  readonly file: RuleFileName;
}

/** The expression of an alert can stay true for minutes after its finding. */
const HOLD_WITHOUT_FINDING_MS = 5 * MINUTE_MS;

/** These alerts have no delay, and another replica may see the healing first. */
const alertsOfHealing = ['MemberHealedAway', 'HealedMemberStillPowered'];

/** Tracks the series of alerts that need no message, because an outage reports their findings. */
export class ExplainedAlerts {
  /** `atMs` is the last update in which an outage has reported it. */
  readonly #series = new Map<string, ExplainedSeries & { atMs: number }>();

  get series(): readonly ExplainedSeries[] {
    return [...this.#series.values()];
  }

  followClock(stepMs: number): void {
    for (const series of this.#series.values()) series.atMs += stepMs;
  }

  update(all: readonly AlertSeries[], covers: ReadonlyMap<string, Cover>, nowMs: number): void {
    const offline = all.filter(({ alert }) => alert === 'MemberOffline');
    const ofHealing = offline.flatMap((series) => alertsOfHealing.map((alert) => ({ ...series, alert })));
    const holds = new Map<string, number>();
    for (const { alert, findings, labels } of [...ofHealing, ...all]) {
      const fault = faultsByName.get(alert);
      if (!fault || !mayBeExplained(fault)) continue;
      const key = JSON.stringify([alert, labels]);
      const own = listCovers(fault, findings, covers);
      holds.set(key, own.length > 0 ? Number.POSITIVE_INFINITY : HOLD_MS);
      const atMs = own.includes('expected') ? (this.#series.get(key)?.atMs ?? 0) : nowMs;
      if (own.length > 0) this.#series.set(key, { alert, labels, file: fault.alert.file, atMs });
    }
    for (const [key, { atMs }] of this.#series)
      if (nowMs - atMs >= (holds.get(key) ?? HOLD_WITHOUT_FINDING_MS)) this.#series.delete(key);
  }
}

/** Empty if the alert has to notify. One without a check needs all its findings, so each of them explains it. */
function listCovers(
  fault: FaultDefinition,
  findings: readonly DatedFinding[],
  covers: ReadonlyMap<string, Cover>,
): readonly Cover[] {
  const faults = findings.filter((finding) => affectsState(finding) || covers.has(finding.key));
  const all = preferOwn(fault, faults).map(({ key }) => covers.get(key));
  const valid = all
    .filter((cover) => cover !== undefined)
    .filter((cover) => cover !== 'warning' || fault.alert.severity === 'warning');
  return valid.length === all.length || !fault.check ? valid : [];
}
