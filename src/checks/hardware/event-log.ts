import { thingOf } from '../../model/things.ts';
import type { BmcFacts } from '../../sources/bmc/facts.ts';
import type { Find } from '../check.ts';
import { defineFault, type FaultDefinition } from '../definition.ts';
import { amountLimit } from '../limit.ts';
import { held, heldAs, heldFindings } from '../recordings.ts';
import { cluster, promql, template } from '../template.ts';
import { HOUR_MS } from '../units.ts';
import { componentThing, fanIds, forEachServer, sensorThing, supplyIds } from './servers.ts';

/**
 * Reports a new event log entry for one hour. A hardware fault explains the entry, unless the fault began more than an
 * hour before it, or is accepted: the entry may be about something else, which the acceptance must not hide.
 */
const findLogEntries = (hasEntry: (bmc: Partial<BmcFacts>) => boolean | undefined, entryText: string): Find =>
  forEachServer((server, { check, nowMs, previousFindings = [] }) => {
    const { bmc, owner } = server;
    if (!hasEntry(bmc)) return [];
    const thing = thingOf('sensors', owner);
    const text = `the BMC of ${owner} logged ${entryText} within the last hour`;
    const previous = previousFindings.find((finding) => finding.check === check && finding.thing === thing.id);
    const loggedMs = previous?.sinceMs ?? nowMs;
    const unrelated = new Set(
      previousFindings
        .filter(({ acceptedUntilMs, sinceMs }) => loggedMs - sinceMs > HOUR_MS || acceptedUntilMs !== undefined)
        .map((finding) => finding.thing),
    );
    // Over IPMI, only events of memory, processors and buses are counted.
    const isIpmi = bmc.hasNewMemoryEvent !== undefined;
    const componentIds = (bmc.components ?? [])
      .filter(({ kind }) => !isIpmi || kind === 'memory' || kind === 'processor')
      .map((component) => componentThing(owner, component).id);
    const sensorIds = (bmc.faultySensors ?? []).map((sensor) => sensorThing(owner, sensor).id);
    const redfishCauses = isIpmi ? [] : [...supplyIds(server), ...fanIds(server), ...sensorIds, thing.id];
    const possibleCauses = [...redfishCauses, ...componentIds].filter((id) => !unrelated.has(id));
    return [{ state: 'degraded', thing, name: owner, text, possibleCauses }];
  });

const selEvents = heldAs('bmc_sel_events', 'bmc_sel_events_total');

const bmcLogCritical = defineFault({
  name: 'BmcLogCritical',
  check: {
    part: 'hardware',
    find: findLogEntries(({ hasNewCriticalEvent }) => hasNewCriticalEvent, 'a critical event'),
  },
  alert: {
    file: 'bmc',
    component: 'hardware',
    severity: 'warning',
    comment: [
      'Aggregated over the logs of one BMC, because many BMCs write the same event to two logs. Over IPMI, the',
      'alert only covers events that can end before their sensor is read again: machine checks and bus errors. The',
      'sensor alerts cover the other events. The rule avoids increase(), which in VictoriaMetrics counts the first',
      'sample of a series, and thus old events. After a reset of the counter, all its events are new.',
      'In a full Redfish log, a new entry may replace one of the same severity. Only the finding shows that.',
    ],
    expr: promql`
      max by (${cluster}, member) (${held('bmc_log_entries')}{severity="critical"} - max without (instance, replica, job) (min_over_time(bmc_log_entries{severity="critical"}[1h]))
      or last_over_time(bmc_sel_events_total{kind=~"processor|critical_interrupt"}[1h]) - min_over_time(bmc_sel_events_total{kind=~"processor|critical_interrupt"}[1h]) * (resets(bmc_sel_events_total{kind=~"processor|critical_interrupt"}[1h]) == bool 0)
      and on (${cluster}, member) ${selEvents}) > 0
      or max by (${cluster}, member) (${heldFindings}{check="BmcLogCritical"})
    `,
    for: ['1m', 'the range of the query already delays the alert'],
    thingLabels: ['member'],
    summary: 'The BMC of {{ $labels.member }} logged a critical event',
    description: template`
      An event log of {{ $labels.member }} has {{ $value | printf "%.0f" }} new critical entries within an hour. The
      BMC's web page, or ipmitool sel elist, shows their text.
    `,
    dashboard: ['rackwatch-hardware', 'Event log entries'],
  },
});

const bmcMemoryErrors = defineFault({
  name: 'BmcMemoryErrors',
  check: {
    // IPMI reports memory errors only in the event log.
    part: 'hardware',
    find: findLogEntries(({ hasNewMemoryEvent }) => hasNewMemoryEvent, 'memory errors'),
  },
  alert: {
    file: 'bmc',
    component: 'hardware',
    severity: 'warning',
    comment: [
      'Avoids increase(), like BmcLogCritical. All events of the counter are new if it was reset, or if it appeared',
      'with the first error and therefore has fewer samples than the counters of other kinds. Aggregated over the',
      'kinds, to compare with the oldest series.',
    ],
    expr: promql`
      max without (instance, replica, job, kind) (last_over_time(bmc_sel_events_total{kind="memory"}[1h])
      and ignoring (kind) (resets(bmc_sel_events_total{kind="memory"}[1h]) > 0 or count_over_time(bmc_sel_events_total{kind="memory"}[1h]) < ignoring (kind) max without (kind) (count_over_time(bmc_sel_events_total[1h])))
      or last_over_time(bmc_sel_events_total{kind="memory"}[1h]) - min_over_time(bmc_sel_events_total{kind="memory"}[1h])) > 0
      and on (${cluster}, member) ${selEvents}
    `,
    for: ['2m', 'the range of the query already delays the alert'],
    thingLabels: ['member'],
    summary: '{{ $labels.member }} logged memory errors',
    description: template`
      The event log of {{ $labels.member }} has {{ $value | printf "%.0f" }} new memory events within an hour. Corrected
      errors are often followed by uncorrected ones. ipmitool sel elist names the module. Evacuate the member and
      replace the module.
    `,
    dashboard: ['rackwatch-hardware', 'New entries by kind'],
  },
});

const minFreeBytes = amountLimit(1024, 'Minimum free space in the event log of a BMC, in bytes.');

const bmcEventLogNearlyFull = defineFault({
  name: 'BmcEventLogNearlyFull',
  limit: minFreeBytes,
  alert: {
    file: 'bmc',
    component: 'hardware',
    severity: 'info',
    comment: [
      '1 KiB is sufficient for 64 events of 16 bytes. Most boards record no new events when the log is full.',
      'A ring replaces its oldest entries instead.',
    ],
    expr: promql`${held('bmc_sel_free_bytes')} < ${minFreeBytes} unless on (${cluster}, member) ${held('bmc_sel_overwrites')} == 1`,
    for: ['1h', 'it is not urgent'],
    summary: 'The event log of {{ $labels.member }} is nearly full',
    description: template`
      The event log of {{ $labels.member }} has {{ $value | humanize1024 }}B left. Save it with ipmitool sel save FILE,
      then clear it with ipmitool sel clear.
    `,
    dashboard: ['rackwatch-hardware', 'Free space in the event log'],
  },
});

export const eventLogFaults: readonly FaultDefinition[] = [bmcLogCritical, bmcMemoryErrors, bmcEventLogNearlyFull];
