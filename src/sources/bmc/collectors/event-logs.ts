import { counter, emitKnown, gauge } from '../../../engine/metric.ts';
import type { EventLog } from '../hardware/hardware.ts';
import { logFaults } from '../hardware/recent-log.ts';
import type { BmcCollector } from '../target.ts';

const entries = gauge('bmc_sel_entries', { help: 'Entries in the system event log.', labels: ['member'] });
const freeBytes = gauge('bmc_sel_free_bytes', { help: 'Free space in the system event log.', labels: ['member'] });
const overwrites = gauge('bmc_sel_overwrites', {
  help: '1 if the full system event log was seen to replace its oldest entries.',
  labels: ['member'],
});
const events = counter('bmc_sel_events_total', {
  help: 'New entries of the system event log by type of sensor.',
  labels: ['member', 'kind'],
});

/** Counters of these event kinds start at 0, because Prometheus sees no increase if a series first appears with 1. */
const faultKinds = ['memory', 'processor', 'power_supply', 'drive', 'fan', 'temperature', 'critical_interrupt'];

const entriesByKind = gauge('bmc_sel_held_entries', {
  help: 'Current entries of the system event log by type of sensor and severity.',
  labels: ['member', 'kind', 'severity'],
});

const logEntries = gauge('bmc_log_entries', {
  help: 'Entries of each event log by severity.',
  labels: ['member', 'log', 'severity'],
});

const recentFaults = gauge('bmc_log_recent_faults', {
  help: 'Entries of the last hour that report a fault, by its kind, at most 64.',
  labels: ['member', 'kind'],
});

export const eventLogs: BmcCollector = {
  name: 'event-logs',
  help: 'Fill level of the system event log, and its events by type. rackwatch does not clear the log.',
  metrics: [entries, freeBytes, overwrites, events, entriesByKind, logEntries, recentFaults],
  async collect({ client: { bmc, member }, emit, reportItemError, signal }) {
    const log = await bmc.eventLog(signal, reportItemError);
    if (!log) return undefined;
    emit(entries, { member }, log.entries);
    emitKnown(emit, freeBytes, { member }, log.freeBytes);
    emitKnown(emit, overwrites, { member }, log.overwrites);
    for (const { entries: count, log: name, severity } of log.severities ?? [])
      emit(logEntries, { member, log: name, severity }, count);
    for (const { entries: count, kind, severity = 'unknown' } of log.held ?? [])
      emit(entriesByKind, { member, kind, severity }, count);
    for (const kind of faultKinds) if (log.counts?.has(kind) === false) emit(events, { member, kind }, 0);
    for (const [kind, count] of log.counts ?? []) emit(events, { member, kind }, count);
    for (const [kind, count] of countFaults(log)) emit(recentFaults, { member, kind }, count);
    return { log: log.recent, isLogUncertain: log.isUncertain === true, logsSensorFaults: bmc.protocol === 'redfish' };
  },
};

/** Omits a zero that is not known. The alerts then compare the numbers of entries, also across a restart. */
const countFaults = ({ isUncertain, recent }: EventLog) =>
  logFaults
    .map((kind) => [kind, recent.filter(({ fault }) => fault === kind).length] as const)
    .filter(([, count]) => count > 0 || !isUncertain);
