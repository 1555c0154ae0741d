import { stripBrackets } from '../../../engine/brackets.ts';
import { type Emit, emitKnown, emitState, gauge, type Metric } from '../../../engine/metric.ts';
import type { CertificateFacts } from '../../../protocols/tls/certificate-facts.ts';
import { shortFingerprint } from '../../../protocols/tls/fingerprint.ts';
import type { CephClient, Reading } from '../client.ts';
import { type CephSettings, memberOf } from '../config.ts';
import { conflictDescriptions, staleReasonTexts } from '../evaluate.ts';
import type { CephFacts } from '../facts.ts';
import type { CephCollector } from './collector.ts';

const dataFresh = gauge('rackwatch_ceph_data_fresh', { help: '1 if a manager or monitor provides current data.' });
const staleState = gauge('rackwatch_ceph_data_stale_state', {
  help: 'Reasons why the metrics of the managers are out of date: 1 for each reason that applies.',
  labels: ['state'],
});
const dataAge = gauge('rackwatch_ceph_data_age_seconds', { help: 'Time since the data from Ceph were last current.' });
const quorumState = gauge('rackwatch_ceph_quorum_state', {
  help: 'Whether the monitors have a quorum: yes, no or unknown.',
  labels: ['state'],
});
const conflictState = gauge('rackwatch_ceph_witness_conflict_state', {
  help: 'Contradictions between managers and monitors: 1 for each contradiction that exists.',
  labels: ['state'],
});
const managerState = gauge('rackwatch_ceph_manager_state', {
  help: 'State of the endpoint of a manager: active, standby or unavailable.',
  labels: ['manager', 'state'],
});
const exporterUp = gauge('rackwatch_ceph_exporter_up', {
  help: '1 if the ceph-exporter answers.',
  labels: ['exporter'],
});

const certificateExpiry = gauge('rackwatch_ceph_certificate_expiry_timestamp_seconds', {
  help: 'Expiry of the TLS certificate of a manager or ceph-exporter, in seconds since the epoch.',
  labels: ['kind', 'name', 'fingerprint'],
});

const monitorDataUsed = gauge('rackwatch_ceph_monitors_asked', {
  help: '1 if the monitor that rackwatch is logged in to is in a quorum, which is required to use its data.',
});

const managerStates = ['active', 'standby', 'unavailable'];

export const freshness: CephCollector = {
  name: 'freshness',
  provesReachable: false,
  help: 'Whether the data of the managers are current.',
  metrics: [
    ...[dataFresh, staleState, dataAge, quorumState, conflictState, monitorDataUsed],
    ...[managerState, exporterUp, certificateExpiry],
  ],
  async collect({ client, clock, config, emit, signal }) {
    const reading = await client.read(signal);
    const { conflicts: foundConflicts, freshAtMs, quorum, reasons } = reading.freshness;
    const isCurrent = reasons.size === 0 || reading.monitorData !== undefined;
    emit(dataFresh, {}, isCurrent ? 1 : 0);
    if (reading.receivedMonitorData) emit(monitorDataUsed, {}, reading.monitorData ? 1 : 0);
    emitStates(emit, staleState, Object.keys(staleReasonTexts), reasons);
    const ageSeconds = freshAtMs === undefined ? undefined : (clock.monotonic() - freshAtMs) / 1000;
    emitKnown(emit, dataAge, {}, reading.monitorData ? 0 : ageSeconds);
    emitState(emit, quorumState, {}, 'state', ['yes', 'no', 'unknown'], quorum);
    emitStates(emit, conflictState, Object.keys(conflictDescriptions), foundConflicts);
    emitEndpoints(emit, reading);
    const certificates = certificatesOf(client);
    for (const { expiresAt, ...labels } of certificates) emit(certificateExpiry, labels, expiresAt);
    return {
      certificates,
      staleReasons: isCurrent ? [] : [...reasons],
      managerReadsPools: readsPools(reading),
      quorum,
      conflicts: [...foundConflicts],
      managers: reading.managers.map((answer) => ({
        manager: addressOf(answer.manager),
        state: answer.state,
        isSilent: answer.state === 'standby' && answer.code !== undefined,
      })),
      ...exporterFacts(reading, config),
    };
  },
};

function readsPools({ lastCluster }: Reading): boolean {
  const version = lastCluster?.daemons.mgrs.find(({ active }) => active)?.version ?? '';
  return Number.parseFloat(version) >= 20.2;
}

function emitStates(emit: Emit, metric: Metric<'state'>, states: readonly string[], current: ReadonlySet<string>) {
  for (const state of states) emit(metric, { state }, current.has(state) ? 1 : 0);
}

function emitEndpoints(emit: Emit, { exporters, managers }: Reading): void {
  for (const { manager, state } of managers) {
    emitState(emit, managerState, { manager: addressOf(manager) }, 'state', managerStates, state);
  }
  for (const [exporter, failure] of exporters) {
    emit(exporterUp, { exporter: addressOf(exporter) }, failure ? 0 : 1);
  }
}

const certificatesOf = ({ http: { certificates, isPinned } }: CephClient): readonly CertificateFacts[] =>
  [...certificates].map(([origin, certificate]) => ({
    kind: isPinned ? 'pinned' : 'ceph',
    name: addressOf(origin),
    fingerprint: shortFingerprint(certificate),
    expiresAt: certificate.expiresAt,
  }));

function exporterFacts(reading: Reading, config: CephSettings): Partial<CephFacts> {
  if (reading.exporters.size === 0) return {};
  const exporters = [...reading.exporters].map(([url, failure]) => ({
    exporter: addressOf(url),
    member: exporterMember(reading, config, url),
    up: failure === undefined,
  }));
  // The list of admin sockets is only complete if all exporters answer and the managers' metrics are current.
  if (exporters.some(({ up }) => !up) || reading.freshness.reasons.size > 0) return { exporters };
  const { sockets = [] } = reading.metrics?.cluster ?? {};
  return {
    exporters,
    sockets: sockets.map(({ isSocketUp, daemon, host }) => ({ daemon, isSocketUp, member: memberOf(config, host) })),
  };
}

/** Finds the member of an exporter through the monitor that has the same address as the exporter's URL. */
function exporterMember({ lastCluster }: Reading, config: CephSettings, url: string): string {
  const host = stripBrackets(new URL(url).hostname);
  return memberOf(config, lastCluster?.daemons.mons.find(({ address }) => address === host)?.host);
}

/** Host and port of a URL. */
const addressOf = (url: string): string => new URL(url).host;
