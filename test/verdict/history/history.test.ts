import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type DatedFinding, stateOf } from '../../../src/checks/framework/finding.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { VerdictHistory } from '../../../src/verdict/history/history.ts';
import { IncidentLog, MAX_ENTRIES } from '../../../src/verdict/history/incident-log.ts';
import { listIncidents } from '../../../src/verdict/incidents/incidents.ts';
import type { Verdict } from '../../../src/verdict/incidents/verdict.ts';
import { Records } from '../../../src/verdict/records.ts';
import { findingAbout } from '../../checks/findings.ts';
import { inputOf, verdictOf } from '../../checks/judging.ts';
import { temporaryFile } from '../../support/temporary.ts';

const MINUTE = 60_000;

const fault = (check: string, thing: string, minute: number, more: Partial<DatedFinding> = {}): DatedFinding =>
  findingAbout(check, thing, {
    text: `${thing}: ${check}`,
    sinceMs: minute * MINUTE,
    isOutOfService: thing.startsWith('server.'),
    ...more,
  });
const osd = (id: number, minute: number, cause?: DatedFinding) =>
  fault('CephOsdDown', `osd.${id}`, minute, { plural: 'OSDs are down', ...(cause && { cause }) });

const empty = verdictOf({});

function verdict(...findings: readonly DatedFinding[]): Verdict {
  const summary = { state: stateOf(findings), isMaintenance: false, sentence: '', sinceMs: 0 };
  const parts = [{ part: 'storage' as const, ...summary, findings }];
  return { ...empty, ...summary, parts, allIncidents: listIncidents(findings), unwatched: [] };
}

/** The findings at some minutes. */
type Story = Readonly<Record<number, readonly DatedFinding[]>>;

function play(story: Story, writtenFile?: string): Records {
  const stateFile = writtenFile ?? temporaryFile('state.json');
  const records = new Records(stateFile, createLogger('silent'));
  if (writtenFile) records.reopen('writer');
  for (const [minute, findings] of Object.entries(story))
    records.add(
      { input: inputOf({}, { nowMs: Number(minute) * MINUTE }), verdict: verdict(...findings), views: [] },
      stateFile,
    );
  return records;
}

const linesOf = ({ history }: Records) =>
  history.entries.map(({ cause, fromMs, toMs, worstEffect }) => [
    fromMs / MINUTE,
    toMs && toMs / MINUTE,
    cause,
    worstEffect,
  ]);

test('lists each incident with its start and end, the newest first', () => {
  const story = { 10: [osd(1, 10)], 20: [osd(1, 10), osd(2, 20)], 30: [osd(2, 20)] };
  expect(linesOf(play(story))).toEqual([
    [20, undefined, 'osd.2: CephOsdDown', undefined],
    [10, 30, 'osd.1: CephOsdDown', undefined],
  ]);
});

test('a fault that was switched off for a while is one line', () => {
  const story = { 10: [osd(1, 10)], 20: [], 30: [osd(1, 10)], 40: [] };
  expect(linesOf(play(story))).toEqual([[10, 40, 'osd.1: CephOsdDown', undefined]]);
});

test('a dead server is one line, from its first effect to the end of its last', () => {
  const offline = fault('MemberOffline', 'server.a', 11, { state: 'broken', isOutOfService: true });
  const off = fault('BmcPoweredOff', 'server.a', 12, { state: 'broken', isOutOfService: true });
  const mon = (cause?: DatedFinding) => fault('CephMonDown', 'mon.a', 10, { ...(cause && { cause }) });
  const story = {
    10: [osd(1, 10), osd(2, 10), mon()],
    11: [offline, osd(1, 10, offline), osd(2, 10, offline), mon(offline)],
    12: [off, osd(1, 10, off), osd(2, 10, off), mon(off)],
    40: [osd(1, 10), mon()],
    45: [],
  };
  expect(linesOf(play(story))).toEqual([[10, 45, 'server.a: BmcPoweredOff', '2 OSDs are down (osd.1 and osd.2)']]);
});

test('a brief fault beside a server that leaves has no line, unless it is an outage', () => {
  const offline = fault('MemberOffline', 'server.a', 10, { state: 'broken' });
  const brief = [fault('RouteMissing', 'route.a', 10), fault('InstanceDown', 'instance.p.a', 10, { state: 'broken' })];
  const story = { 10: [offline, ...brief], 11: [offline], 60: [offline, osd(1, 60)], 61: [offline] };
  expect(play(story).history.entries.map(({ thing }) => thing)).toEqual(['osd.1', 'server.a', 'instance.p.a']);
});

test('an older fault that a dead server explains keeps its own line', () => {
  const offline = fault('MemberOffline', 'server.a', 100, { state: 'broken' });
  const story = { 10: [osd(1, 10)], 100: [offline, osd(1, 10, offline)], 110: [osd(1, 10)], 200: [] };
  expect(linesOf(play(story)).map((line) => line.slice(0, 2))).toEqual([
    [100, 110],
    [10, 200],
  ]);
});

test('survives a restart, and does not claim to know the time in between', () => {
  const stateFile = temporaryFile('state.json');
  play({ 10: [osd(1, 10)], 20: [osd(1, 10), osd(2, 20)], 21: [osd(1, 10), osd(2, 20)] }, stateFile).close();
  const unread = fault('TargetSilent', 'target.ceph.a', 60, { state: 'unknown', awaitsFirstRead: true });
  const records = play({ 60: [unread], 61: [osd(1, 10)] }, stateFile);
  expect(linesOf(records).map((line) => line.slice(0, 2))).toEqual([
    [20, 21],
    [10, undefined],
  ]);
  expect(records.history.of('cluster').map(({ fromMs, state }) => [fromMs / MINUTE, state])).toEqual([
    [10, 'degraded'],
    [21, 'unknown'],
    [61, 'degraded'],
  ]);
});

test.each(['{', '{"atMs":1e99,"entries":[],"spans":{}}'])('a file with %s is replaced', (text) => {
  const stateFile = temporaryFile('state.json');
  writeFileSync(`${stateFile}.history`, text);
  expect(linesOf(play({ 10: [osd(1, 10)] }, stateFile))).toHaveLength(1);
  expect(readFileSync(`${stateFile}.history`, 'utf8')).toContain('osd.1');
});

test('a fault that flaps for days fills neither the memory nor the file', () => {
  const stateFile = temporaryFile('state.json');
  const long = (minute: number) => fault('CephOsdDown', 'osd.1', minute, { text: 'x'.repeat(5000) });
  const story = Object.fromEntries(
    Array.from({ length: 1200 }, (_, minute) => [minute, minute % 2 ? [] : [long(minute)]]),
  );
  const records = play(story);
  expect([records.history.entries.length, records.history.of('storage').length]).toEqual([500, 500]);
  records.reopen('writer');
  records.add({ input: inputOf({}, { nowMs: 1200 * MINUTE }), verdict: verdict(), views: [] }, stateFile);
  expect(statSync(`${stateFile}.history`).size).toBeLessThan(300_000);
});

test('the state between two faults of a part without its own source is unknown', () => {
  const history = new VerdictHistory();
  const at = (ms: number) => ({ fromMs: ms, toMs: ms, observations: [] });
  history.add(verdict(osd(1, 0)), at(10));
  history.add({ ...verdict(), parts: [], unwatched: ['storage', 'routing'] }, at(20));
  history.add(verdict(osd(1, 0)), at(30));
  expect(history.of('storage')).toEqual([
    { state: 'degraded', fromMs: 10 },
    { state: 'unknown', fromMs: 20 },
    { state: 'degraded', fromMs: 30 },
  ]);
  expect(history.of('routing')).toEqual([]);
});

test('an outage stays on record if its cause becomes known and continues another entry', () => {
  const server = fault('MemberOffline', 'server.a', 2);
  const lost = fault('InstanceDown', 'instance.p.web', 1, { state: 'broken' });
  const story = {
    0: [osd(1, 0)],
    1: [osd(1, 0), lost],
    2: [server, osd(1, 0, server), { ...lost, state: 'degraded' as const, cause: server }],
    3: [],
  };
  expect(play(story).history.entries).toMatchObject([{ outages: [{ fromMs: MINUTE, toMs: 2 * MINUTE }] }]);
});

test.each(['BmcLogCritical', 'BmcMemoryErrors'])('%s does not keep the line of a repaired part open', (check) => {
  const part = fault('BmcPartUnhealthy', 'part.a', 10);
  const story = { 10: [part, fault(check, 'sensors.a', 10, { cause: part })], 20: [fault(check, 'sensors.a', 10)] };
  expect(linesOf(play(story)).map((line) => line.slice(0, 3))).toEqual([
    [10, undefined, `sensors.a: ${check}`],
    [10, 20, 'part.a: BmcPartUnhealthy'],
  ]);
});

test('no number of later incidents displaces one that lasts', () => {
  const lasting = {
    check: 'InstanceDown',
    thing: 'web',
    cause: '',
    state: 'broken',
    isMaintenance: false,
    size: 1,
    fromMs: 0,
  } as const;
  const later = Array.from({ length: MAX_ENTRIES }, (_, n) => ({ ...lasting, thing: `job-${n}`, fromMs: n + 1 }));
  const log = new IncidentLog();
  log.restore(
    [
      ...later.map((entry) => ({ ...entry, toMs: 1000 })),
      ...later.map((entry) => ({ ...entry, isYoung: true as const })),
      lasting,
    ],
    [],
  );
  expect([log.entries.length, log.entries.at(-1)]).toEqual([MAX_ENTRIES, lasting]);
});
