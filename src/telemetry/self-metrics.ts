import type { CheckInput } from '../checks/framework/check.ts';
import { verdictStates } from '../checks/framework/finding.ts';
import { merge } from '../engine/merge.ts';
import { counter, type Emit, emitState, gauge, info, type Metric } from '../engine/metric.ts';
import { countSeries } from '../engine/snapshot.ts';
import type { TargetView } from '../engine/target.ts';
import type { Families } from '../engine/text/family-text.ts';
import { SampleBuffer } from '../engine/text/sample-buffer.ts';
import type { InsightResult } from '../insights/run-insight.ts';
import type { Preflight } from '../preflight/preflight.ts';
import type { AlertReport } from '../verdict/alerts/report.ts';
import { countLostInstances, type Verdict } from '../verdict/incidents/verdict.ts';
import { type AlertContext, alertMetrics, emitAlerts } from './alert-metrics.ts';
import { emitIncidents, incidentMetrics } from './incident-metrics.ts';
import { formatUtcOffset, utcOffsetMs } from './local-time.ts';
import { outageMetrics } from './outage-metrics.ts';
import { statusMetrics } from './process-metrics.ts';

const targetLabels = ['source', 'target'] as const;
const collectorLabels = ['source', 'target', 'collector'] as const;

const metrics = {
  targetUp: gauge('rackwatch_target_up', {
    help: '1 if the target answered in the last collection cycle, 0 if not.',
    labels: targetLabels,
  }),
  collectorSuccess: gauge('rackwatch_collector_success', {
    help: '1 if the collector succeeded in the last collection cycle, 0 if not.',
    labels: collectorLabels,
  }),
  collectorDuration: gauge('rackwatch_collector_duration_seconds', {
    help: 'Duration of the collector in the last collection cycle.',
    labels: collectorLabels,
  }),
  collectorErrors: counter('rackwatch_collector_errors_total', {
    help: 'Failed collections by error code.',
    labels: [...collectorLabels, 'code'],
  }),
  duplicateSeries: gauge('rackwatch_collector_repeated_series', {
    help: 'Duplicate series that were dropped in the last collection cycle.',
    labels: collectorLabels,
  }),
  snapshotAge: gauge('rackwatch_snapshot_age_seconds', {
    help: 'Age of the exposed values of the target.',
    labels: targetLabels,
  }),
  snapshotSeries: gauge('rackwatch_snapshot_series', {
    help: 'Number of exposed series of the target.',
    labels: targetLabels,
  }),
  droppedSeries: gauge('rackwatch_series_left_out', {
    help: 'Samples of the target that were dropped because of max_series.',
    labels: targetLabels,
  }),
  insightSuccess: gauge('rackwatch_insight_success', {
    help: '1 if the insight succeeded in this scrape, 0 if not.',
    labels: ['insight'],
  }),
  insightDuration: gauge('rackwatch_insight_duration_seconds', {
    help: 'Duration of the insight in this scrape.',
    labels: ['insight'],
  }),
  certificateExpiry: gauge('rackwatch_certificate_expiry_timestamp_seconds', {
    help: 'Expiry of a client certificate of rackwatch, named by its configuration key, in seconds since the epoch.',
    labels: ['kind', 'name', 'fingerprint'],
  }),
  verdictState: gauge('rackwatch_verdict', {
    help: 'State of a part of the cluster (broken, unknown, degraded, ok): 1 for the current state, 0 for the others.',
    labels: ['part', 'state'],
  }),
  unreadLayer: gauge('rackwatch_layer_unread', {
    help: '1 for each layer that the cluster uses, that no source reads, and that `not_monitored` does not list.',
    labels: ['layer'],
  }),
  instancesDown: gauge('rackwatch_verdict_instances_down', {
    help: 'Number of instances that are known to have lost a service, unless the fault is accepted.',
  }),
  finding: gauge('rackwatch_finding', {
    help: '1 for each finding, with its state: broken, degraded, unknown, info or accepted.',
    labels: ['check', 'part', 'member', 'thing', 'name', 'state'],
  }),
  findingStartTime: gauge('rackwatch_finding_since_timestamp_seconds', {
    help: 'Start of the finding, in seconds since the epoch.',
    labels: ['check', 'thing'],
  }),
  findingCause: info('rackwatch_finding_cause_info', {
    help: 'Maps a finding to the finding that causes it.',
    labels: ['check', 'thing', 'cause_check', 'cause_thing'],
  }),
  findingAffects: info('rackwatch_finding_affects_info', {
    help: 'Pools, networks, instances and volumes that a finding may affect, at most 50 per finding.',
    labels: ['check', 'thing', 'affected', 'name'],
  }),
  plannedWork: gauge('rackwatch_planned_work_end_timestamp_seconds', {
    help: 'When the announced work on an instance, a server or everything ends.',
    labels: ['thing', 'name'],
  }),
  utcOffset: gauge('rackwatch_utc_offset_seconds', {
    help: 'Time by which the time zone of rackwatch is ahead of UTC.',
    labels: ['utc_offset'],
  }),
  preflightReady: gauge('rackwatch_preflight_ready', {
    help: '1 if the member can be rebooted now.',
    labels: ['member'],
  }),
};

/** Used to generate the metrics reference. */
export const selfMetrics: readonly Metric[] = [
  ...Object.values(statusMetrics),
  ...Object.values(metrics),
  ...Object.values(incidentMetrics),
  ...Object.values(alertMetrics),
  ...Object.values(outageMetrics),
];

interface SelfMetricsInput extends AlertContext {
  readonly views: readonly TargetView[];
  readonly insights: readonly InsightResult[];
  readonly nowMs: number;
  /** Results for the whole cluster. Absent if the scrape selects only some sources or targets. */
  readonly conclusions: Conclusions | undefined;
  readonly alerts?: AlertReport | undefined;
}

interface Conclusions {
  readonly verdict: Verdict;
  readonly ownCertificates?: CheckInput['ownCertificates'];
  /** Whether each member can be rebooted now. */
  readonly rebootReadiness: ReadonlyMap<string, Pick<Preflight, 'answer'>>;
  readonly emitExpectations: (emit: Emit) => void;
}

/** Renders the metrics about rackwatch's targets, its insights and the state of the cluster. */
export function renderSelfMetrics(input: SelfMetricsInput): Families {
  const { conclusions, insights, views } = input;
  const buffer = new SampleBuffer();
  const { emit } = buffer;
  emitTimeZone(emit, input.nowMs);
  for (const { durationSeconds, failure, insight } of insights) {
    emit(metrics.insightSuccess, { insight }, failure ? 0 : 1);
    emit(metrics.insightDuration, { insight }, durationSeconds);
  }
  for (const view of views) emitTarget(emit, view);
  if (conclusions) emitCluster(emit, conclusions);
  emitAlerts(emit, input.alerts, input);
  for (const { expiresAt, fingerprint, kind, name } of conclusions?.ownCertificates ?? [])
    emit(metrics.certificateExpiry, { kind, name, fingerprint }, expiresAt);
  return buffer.seal();
}

function emitCluster(emit: Emit, conclusions: Conclusions): void {
  const { emitExpectations, rebootReadiness, verdict } = conclusions;
  emitVerdict(emit, verdict);
  emitIncidents(emit, verdict);
  const lostCount = countLostInstances(verdict);
  if (lostCount !== undefined) emit(metrics.instancesDown, {}, lostCount);
  emitExpectations(emit);
  for (const [member, { answer }] of rebootReadiness)
    if (answer !== 'unknown') emit(metrics.preflightReady, { member }, answer === 'yes' ? 1 : 0);
}

/** Also used by `/probe`. */
export function emitTimeZone(emit: Emit, nowMs: number): void {
  emit(metrics.utcOffset, { utc_offset: formatUtcOffset(nowMs) }, utcOffsetMs(nowMs) / 1000);
}

function emitVerdict(emit: Emit, { layers, parts, plannedWork = [], state: clusterState }: Verdict): void {
  for (const { name, thing, untilMs } of plannedWork)
    emit(metrics.plannedWork, { thing, name }, Math.round(untilMs / 1000));
  for (const { coverage, layer } of layers) if (coverage === 'unread') emit(metrics.unreadLayer, { layer }, 1);
  for (const { part, state } of [{ part: 'cluster', state: clusterState }, ...parts])
    emitState(emit, metrics.verdictState, { part }, 'state', verdictStates, state);
  for (const finding of parts.flatMap(({ findings }) => findings)) {
    if (finding.awaitsFirstRead) continue;
    const { acceptedUntilMs, affects = [], cause, check, member = '', name, part, sinceMs, thing } = finding;
    const state = acceptedUntilMs === undefined ? finding.state : 'accepted';
    emit(metrics.finding, { check, part, member, thing, name, state }, 1);
    emit(metrics.findingStartTime, { check, thing }, Math.round(sinceMs / 1000));
    if (cause) emit(metrics.findingCause, { check, thing, cause_check: cause.check, cause_thing: cause.thing }, 1);
    for (const affected of affects)
      emit(metrics.findingAffects, { check, thing, affected: affected.thing, name: affected.name }, 1);
  }
}

/** Emits whether the target is up, the age of its snapshot and the outcome of each collector. Also used by `/probe`. */
export function emitTarget(emit: Emit, view: TargetView): void {
  const labels = { source: view.source, target: view.target };
  const isUnknown = !view.lastCycle && view.starvedAgeSeconds !== undefined;
  if (!view.isEmpty && !isUnknown) emit(metrics.targetUp, labels, view.up ? 1 : 0);
  if (view.snapshot && view.ageSeconds !== undefined) {
    emit(metrics.snapshotAge, labels, view.ageSeconds);
    emit(metrics.snapshotSeries, labels, countSeries(view.snapshot));
    emit(metrics.droppedSeries, labels, view.snapshot.droppedSeries ?? 0);
  }
  for (const { collector, durationSeconds, failure, duplicates } of view.lastCycle?.outcomes ?? []) {
    const outcomeLabels = merge(labels, { collector });
    emit(metrics.collectorSuccess, outcomeLabels, failure ? 0 : 1);
    emit(metrics.collectorDuration, outcomeLabels, durationSeconds);
    emit(metrics.duplicateSeries, outcomeLabels, duplicates);
  }
  for (const [collector, counts] of view.errorCounts)
    for (const [code, count] of counts) emit(metrics.collectorErrors, merge(labels, { collector, code }), count);
}
