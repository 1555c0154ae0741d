import { type DatedFinding, mutedUntilOf } from '../../checks/framework/finding.ts';
import { faultsByName } from '../../checks/index.ts';
import { timing } from '../../model/timing.ts';
import { type ActiveAlert, listFiring, resumeAlert } from '../alerts/lifecycle.ts';
import type { ResolvingAlert } from '../alerts/resolved.ts';
import { type AlertSeries, isFault, keyOfSeries, listLabels } from '../alerts/series.ts';
import { type EvaluatorState, previousFindingsOf } from '../state.ts';
import type { StoredActiveAlert, StoredVerdict } from './verdict-format.ts';

type StoredAlerts = Pick<StoredVerdict, 'resolvingAlerts' | 'pendingAlerts' | 'notifiedAlerts' | 'hiddenFindings'>;

/** Alerts whose delay has not begun are computed again. */
export function storeAlerts(state: EvaluatorState): StoredAlerts {
  const firing = listFiring(state.activeAlerts);
  const pending = [...state.activeAlerts.values()].filter(
    ({ inhibitedBy, phase }) => phase === 'pending' && !inhibitedBy,
  );
  const stored = new Set(firing.length > 0 ? previousFindingsOf(state).map(({ key }) => key) : []);
  return {
    resolvingAlerts: [...state.resolvingAlerts.values()].map(({ endedAtMs, endReason, fault, labels, texts }) => ({
      alert: fault.name,
      labels,
      texts,
      endedAtMs,
      ending: endReason,
    })),
    pendingAlerts: pending.map((alert) => ({ ...storeSeries(alert), pendingMs: alert.pendingMs })),
    notifiedAlerts: firing.map(storeSeries),
    hiddenFindings: firing.flatMap(({ findings }) => findings).filter(({ key }) => !stored.has(key)),
  };
}

const storeSeries = ({ fault, findings, labels, value }: AlertSeries): StoredActiveAlert => ({
  alert: fault.name,
  labels,
  value,
  findings: findings.map(({ key }) => key),
});

export function restoreAlerts(
  { atMs, hiddenFindings = [], notifiedAlerts = [], pendingAlerts, resolvingAlerts = [] }: StoredVerdict,
  ofVerdict: readonly DatedFinding[],
  absentMs: number,
): Pick<EvaluatorState, 'activeAlerts' | 'resolvingAlerts'> {
  // The rules have closed them by now, so only a fault that is still there may notify again.
  if (absentMs >= timing.alert.keepWhileDown) return { activeAlerts: new Map(), resolvingAlerts: new Map() };
  const findings = new Map([...hiddenFindings, ...ofVerdict].map((finding) => [finding.key, finding]));
  const countedMs = absentMs <= timing.startup.maxGap ? Math.max(0, absentMs) : 0;
  const resume = (stored: StoredActiveAlert, pendingMs?: number): ActiveAlert | [] => {
    const series = restoreSeries(stored, findings);
    return series ? resumeAlert(series, pendingMs) : [];
  };
  const active = [
    ...(pendingAlerts ?? derivePending(ofVerdict, atMs)).flatMap((alert) => resume(alert, alert.pendingMs + countedMs)),
    ...notifiedAlerts.flatMap((alert) => resume(alert)),
  ];
  // Prometheus may not have scraped their reasons before the last process stopped.
  const resolving = resolvingAlerts.flatMap(({ alert, ending, ...rest }): ResolvingAlert | [] => {
    const fault = faultsByName.get(alert);
    return fault ? { ...rest, fault, endReason: ending, findings: [], value: 1, ageMs: 0, knownKeys: new Set() } : [];
  });
  return { activeAlerts: byKey(active), resolvingAlerts: byKey(resolving) };
}

/**
 * Release 0.9 left the delays to Prometheus, and stored no pending alerts. They have been pending since their findings began.
 * An alert that selects its findings needs current data for that, so its delay starts again.
 */
const derivePending = (findings: readonly DatedFinding[], atMs: number): NonNullable<StoredAlerts['pendingAlerts']> =>
  findings.flatMap((finding) => {
    const fault = faultsByName.get(finding.check);
    const isReported = isFault(finding) && !finding.cause && !finding.mayBeRequested && !mutedUntilOf(finding);
    if (!fault || fault.alert.firesFor || !isReported) return [];
    const stored = { alert: fault.name, value: 1, findings: [finding.key], pendingMs: atMs - finding.sinceMs };
    return listLabels(fault, finding).map((labels) => ({ ...stored, labels }));
  });

function restoreSeries(stored: StoredActiveAlert, all: ReadonlyMap<string, DatedFinding>): AlertSeries | undefined {
  const fault = faultsByName.get(stored.alert);
  const findings = stored.findings.flatMap((key) => all.get(key) ?? []);
  const [first] = findings;
  if (!fault || !first) return undefined;
  // Release 0.9 has stored the alerts that `thing` identifies without the label `project`.
  const labels = fault.alert.thingLabels ? stored.labels : (listLabels(fault, first)[0] ?? stored.labels);
  return { fault, labels, value: stored.value, findings };
}

const byKey = <Alert extends AlertSeries>(alerts: readonly Alert[]) =>
  new Map(alerts.map((alert) => [keyOfSeries(alert), alert]));
