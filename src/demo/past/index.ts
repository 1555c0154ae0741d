import { daysOf, lastDays, overlapMs, type Period } from '../../archive/calendar.ts';
import { Journals } from '../../archive/journals.ts';
import { gridUntil, type Mean } from '../../archive/means.ts';
import { keyOfSubject, MONITORING, noTimes, UptimeFile } from '../../archive/uptime.ts';
import { UPTIME_DAYS } from '../../archive/uptime-recorder.ts';
import { ValueFiles } from '../../archive/values.ts';
import type { FactsView } from '../../engine/insight.ts';
import { DAY_MS, MINUTE_MS } from '../../engine/units.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import { listProbes } from '../../model/probes/probes.ts';
import { dnsFacts } from '../../sources/dns/facts.ts';
import { graphedMeasures } from '../../usage/measures.ts';
import { ranges } from '../../usage/ring.ts';
import type { LogEntry } from '../../verdict/history/log-entry.ts';
import type { Records } from '../../verdict/records.ts';
import { homeServer } from '../home-server.ts';
import { forwards, instances, loadBalancers } from '../rack.ts';
import type { RackState } from '../state.ts';
import { listPastIncidents, type Served, toEntry, toSpans } from './incidents.ts';
import { simulatePeak } from './peak.ts';
import { simulateValues } from './values.ts';

/** Invents a year in the archive beside the state file, and the last day in memory. Both lead to the present values. */
export function simulatePast(state: RackState, { history, usage }: Records, facts: FactsView, stateFile: string): void {
  const nowMs = state.clock.now();
  const [incidents, served] = [listPastIncidents(state), listServed(facts)];
  const pastOf = simulateValues(nowMs, simulatePeak(facts, nowMs));
  const entries = incidents.map((incident) => toEntry(incident, served));
  const journals = new Journals(stateFile, () => undefined);
  const series = graphedMeasures.flatMap((measure) =>
    [...usage.ids(measure)].map((id) => ({
      measure,
      id,
      valueIn: pastOf(measure, id, usage.now(measure, id) ?? Number.NaN),
    })),
  );
  const files = new ValueFiles(journals);
  const rows = listRows(nowMs, series.length);
  for (const row of rows) {
    const within = incidents.filter((incident) => overlapMs(incident, row) > 0);
    files.append(
      row,
      series.map(({ id, measure, valueIn }) => [
        [measure, id],
        meanIn(
          row,
          valueIn(row),
          within.find(({ lacks }) => lacks?.(measure, id)),
        ),
      ]),
    );
  }
  const uptime = new UptimeFile(journals);
  // The usage table needs to know that the older values are complete.
  for (const day of daysOf({ fromMs: rows[0]?.fromMs ?? nowMs, toMs: lastDays(UPTIME_DAYS, nowMs).fromMs }))
    uptime.append(day, new Map([[keyOfSubject(MONITORING), { ...noTimes(), up: day.toMs - day.fromMs }]]));
  writeUptime(uptime, served, entries, nowMs);
  const day = { fromMs: nowMs - DAY_MS, toMs: nowMs };
  usage.restore((measure, id, current) => {
    const valueIn = pastOf(measure, id, current);
    const gap = minutesIn(
      day,
      incidents.find((one) => one.toMs > day.fromMs && one.lacks?.(measure, id)),
    );
    return new Float32Array(DAY_MS / MINUTE_MS)
      .map((_, minute) =>
        valueIn({ fromMs: day.fromMs + minute * MINUTE_MS, toMs: day.fromMs + (minute + 1) * MINUTE_MS }),
      )
      .fill(Number.NaN, ...(gap ?? [0, 0]));
  });
  // The next result appends them to the archive.
  history.restore({ atMs: state.clock.now(), entries: entries.toReversed(), spans: toSpans(incidents, nowMs) });
}

function meanIn(row: Period, value: number, incident: Period | undefined): Mean {
  if (!incident) return { value };
  return {
    value,
    gap: minutesIn(row, incident),
    amount: (value * (row.toMs - row.fromMs - overlapMs(row, incident))) / 1000,
  };
}

function minutesIn(row: Period, incident: Period | undefined): Mean['gap'] {
  const minuteOf = (toMs: number) => Math.floor(overlapMs(row, { fromMs: 0, toMs }) / MINUTE_MS);
  return incident && [minuteOf(incident.fromMs), minuteOf(incident.toMs)];
}

/** A large cluster gets a shorter past, so that it starts as quickly. */
const MAX_VALUES = 2_000_000;

/** Older rows are as long as the steps of the graph that shows them. */
function listRows(nowMs: number, seriesCount: number): readonly Period[] {
  const rows: Period[] = [];
  for (let fromMs = gridUntil(ranges.year, nowMs).fromMs; fromMs < nowMs;) {
    const days = Math.floor(nowMs / DAY_MS) - Math.floor(fromMs / DAY_MS);
    const toMs = Math.min(nowMs, fromMs + ranges[days > 30 ? 'year' : days > 7 ? 'month' : 'week'].stepMs);
    rows.push({ fromMs, toMs });
    fromMs = toMs;
  }
  return rows.slice(-Math.ceil(MAX_VALUES / seriesCount));
}

const listServed = (facts: FactsView): readonly Served[] => [
  { ...MONITORING, instances: [] },
  ...instances.map(({ key }): Served => ({ kind: 'instance', name: key, instances: [key] })),
  // On a slow machine, the derived probes have not started yet.
  ...[...forwards, ...loadBalancers].map(
    ({ backends, listenAddress, port }): Served => ({
      kind: 'probe',
      name: `${listenAddress}:${port}`,
      instances: instances.flatMap(({ key, name }) => (backends.includes(name) ? key : [])),
    }),
  ),
  ...instances
    .filter(({ proxyPort }) => proxyPort)
    .map(
      ({ key, proxyPort }): Served => ({ kind: 'probe', name: `${homeServer.address}:${proxyPort}`, instances: [key] }),
    ),
  ...listProbes({ facts, hasSeen: () => false })
    .filter(({ owner }) => !owner)
    .map((probe): Served => ({ kind: 'probe', name: probe.name, instances: probe.instances.map(instanceName) })),
  ...facts
    .of(dnsFacts)
    .flatMap(({ facts: { server }, target }): Served | [] =>
      server ? { kind: 'dns', name: target, instances: [instanceName(server)] } : [],
    ),
];

function writeUptime(file: UptimeFile, served: readonly Served[], entries: readonly LogEntry[], nowMs: number): void {
  const stopped = new Set(instances.flatMap((one) => (one.stopped ? one.key : [])));
  for (const { fromMs, toMs } of daysOf(lastDays(UPTIME_DAYS, nowMs))) {
    const day = { fromMs, toMs: Math.min(toMs, nowMs) };
    const all = new Map(
      served.map((one) => [
        keyOfSubject(one),
        { ...noTimes(), [stopped.has(one.name) ? 'stopped' : 'up']: day.toMs - fromMs },
      ]),
    );
    for (const loss of entries.flatMap(({ affected = [] }) => affected)) {
      const ms = overlapMs(day, loss);
      for (const name of ms > 0 ? loss.names : []) {
        const times = all.get(keyOfSubject({ kind: loss.kind, name })) ?? noTimes();
        times.up -= ms;
        times[loss.condition === 'down' ? 'down' : 'planned'] += ms;
      }
    }
    file.append(day, all);
  }
}
