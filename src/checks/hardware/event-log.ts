import type { FactsView } from '../../engine/insight.ts';
import { plainText } from '../../engine/plain-text.ts';
import { HOUR_MS } from '../../engine/units.ts';
import { viewCluster } from '../../model/cluster-view.ts';
import { isHealed } from '../../model/members/healing.ts';
import { reportedPhase } from '../../model/members/maintenance.ts';
import { thingId, thingOf } from '../../model/things.ts';
import type { DatedEntry, LogFault } from '../../sources/bmc/facts.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import type { Find } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { type Fault, ofMember } from '../framework/finding.ts';
import { amountLimit } from '../framework/limit.ts';
import { groupSeries, measuredCheck } from '../framework/measured.ts';
import { untilWatched } from '../framework/missing-input.ts';
import type { Server } from './servers.ts';
import { componentThing, fanIds, forEachServer, sensorThing, supplyIds } from './servers.ts';

/** The most telling first. All but the last two are reasons for which a server stops. */
const faultTexts: Readonly<Record<LogFault, string>> = {
  overheating: 'overheating',
  power_loss: 'a loss of power',
  panic: 'a kernel panic',
  watchdog: 'a reset by the watchdog',
  critical: 'a critical event',
  memory: 'memory errors',
};
const criticalFaults = (Object.keys(faultTexts) as LogFault[]).filter((fault) => fault !== 'memory');
const MAX_DETAILS = 5;

/**
 * Reports a new event log entry for one hour. A hardware fault explains the entry, unless the fault began more than an
 * hour before it, or is accepted: the entry may be about something else, which the acceptance must not hide.
 */
const findLogEntries = (faults: readonly LogFault[]): Find =>
  forEachServer((server, { check, facts, nowMs, previousFindings = [] }) => {
    const { bmc, owner } = server;
    const entries = faults.flatMap((fault) => bmc.log?.filter((entry) => entry.fault === fault) ?? []);
    const [first] = entries.filter((entry) => !isUnpluggedForWork(entry, owner, facts));
    if (!first?.fault) return [];
    const thing = thingOf('sensors', owner);
    const previous = previousFindings.find((finding) => finding.check === check && finding.thing === thing.id);
    const loggedMs = previous?.sinceMs ?? nowMs;
    const unrelated = new Set(
      previousFindings
        .filter(({ acceptedUntilMs, sinceMs }) => loggedMs - sinceMs > HOUR_MS || acceptedUntilMs !== undefined)
        .map((finding) => finding.thing),
    );
    const isStop = first.fault !== 'critical' && first.fault !== 'memory';
    const texts = [...new Set(entries.map(({ text }) => text))];
    return [
      {
        state: 'degraded',
        thing,
        name: owner,
        value: entries.length,
        text: `the BMC of ${owner} logged ${faultTexts[first.fault]} (${plainText(first.text, 100)})`,
        plural: `BMCs logged ${faultTexts[first.fault]}`,
        ...((texts.length > 1 || first.text.length > 100) && { details: texts.slice(0, MAX_DETAILS) }),
        ...(isStop && { ...ofMember(owner), hint: `The BMC of ${owner} has logged ${faultTexts[first.fault]}` }),
        possibleCauses: listHardwareCauses(server, isStop).filter((id) => !unrelated.has(id)),
      },
    ];
  });

/** After a restart, the entry may have no date or a wrong one, be cleared, or be far back in a long log. */
const forItsHour = untilWatched(bmcFacts, HOUR_MS, ({ name, sinceMs }, { facts, nowMs }) => {
  const bmc = facts.of(bmcFacts).find((one) => one.up && (one.facts.member || one.target) === name)?.facts;
  return bmc?.log !== undefined && (nowMs - sinceMs < HOUR_MS || bmc.isLogUncertain);
});

function listHardwareCauses(server: Server, isStop: boolean): readonly string[] {
  const { bmc, owner } = server;
  const isOfAnyPart = isStop || bmc.logsSensorFaults;
  const components = (bmc.components ?? [])
    .filter(({ kind }) => bmc.logsSensorFaults || kind === 'memory' || kind === 'processor')
    .map((component) => componentThing(owner, component).id);
  const sensors = (bmc.faultySensors ?? []).map((sensor) => sensorThing(owner, sensor).id);
  return [
    ...(isOfAnyPart ? [...supplyIds(server), ...fanIds(server), ...sensors, thingId('sensors', owner)] : []),
    ...components,
  ];
}

/** A repair of an evacuated server includes pulling its cords. */
function isUnpluggedForWork({ atMs, fault }: DatedEntry, name: string, facts: FactsView): boolean {
  const view = viewCluster(facts);
  const member = view.members?.find((one) => one.name === name);
  if (fault !== 'power_loss' || !member || isHealed(member, view)) return false;
  const { evacuatedAt = 0, restoredAt = 0 } = view.histories.get(name) ?? {};
  return atMs >= 1000 * evacuatedAt && (reportedPhase(member, view) !== undefined || atMs <= 1000 * restoredAt);
}

const bmcLogCritical = defineFault({
  name: 'BmcLogCritical',
  action: 'Repair the part that the event log names',
  stableText: 'the BMC has logged a fault',
  reportsPastEvents: true,
  metrics: ['bmc_log_entries', 'bmc_log_recent_faults'],
  check: {
    part: 'hardware',
    lacksInput: forItsHour,
    find: findLogEntries(criticalFaults),
  },
  alert: {
    group: 'bmc',
    component: 'hardware',
    severity: 'warning',
    for: ['1m', 'the range of the query already delays the alert'],
    thingLabels: ['member'],
    dashboard: ['rackwatch-hardware', 'Event log entries'],
  },
});

const bmcMemoryErrors = defineFault({
  name: 'BmcMemoryErrors',
  action: 'Replace the memory module',
  stableText: 'the BMC has logged memory errors',
  reportsPastEvents: true,
  metrics: ['bmc_sel_events_total'],
  check: {
    // IPMI reports memory errors only in the event log.
    part: 'hardware',
    lacksInput: forItsHour,
    find: findLogEntries(['memory']),
  },
  alert: {
    group: 'bmc',
    component: 'hardware',
    severity: 'warning',
    for: ['2m', 'the range of the query already delays the alert'],
    thingLabels: ['member'],
    dashboard: ['rackwatch-hardware', 'New entries by kind'],
  },
});

/** Enough for 64 events of 16 bytes. */
const minFreeBytes = amountLimit(1024, 'Minimum free space in the event log of a BMC, in bytes.');

const bmcEventLogNearlyFull = defineFault({
  name: 'BmcEventLogNearlyFull',
  action: 'Save and clear the event log of NAME',
  limit: minFreeBytes,
  metrics: ['bmc_sel_free_bytes', 'bmc_sel_overwrites'],
  check: measuredCheck({
    part: 'hardware',
    source: bmcFacts,
    metrics: ['bmc_sel_free_bytes', 'bmc_sel_overwrites'],
    labels: ['member'],
    find: (series, { limits }) =>
      groupSeries(series, 'member').flatMap((ofBmc): Fault | [] => {
        const { member } = ofBmc[0].labels;
        const read = (name: string) => ofBmc.find(({ metric }) => metric === name)?.value;
        const freeBytes = read('bmc_sel_free_bytes') ?? Number.POSITIVE_INFINITY;
        // Most boards record no new events when the log is full. A ring replaces its oldest entries instead.
        if (freeBytes >= limits.of(minFreeBytes) || read('bmc_sel_overwrites') === 1) return [];
        const text = `the event log of ${member} is nearly full`;
        return { state: 'info', thing: thingOf('sensors', member), name: member, member, labels: { member }, text };
      }),
  }),
  alert: {
    group: 'bmc',
    component: 'hardware',
    severity: 'info',
    for: ['1h', 'it is not urgent'],
    thingLabels: ['member'],
    dashboard: ['rackwatch-hardware', 'Free space in the event log'],
  },
});

export const eventLogFaults: readonly FaultDefinition[] = [bmcLogCritical, bmcMemoryErrors, bmcEventLogNearlyFull];
