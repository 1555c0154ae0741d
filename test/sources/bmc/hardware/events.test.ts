import { expect, test } from 'vitest';
import { decodeSelEntry } from '../../../../src/protocols/ipmi/sel.ts';
import { EventJudge } from '../../../../src/sources/bmc/hardware/ipmi-events.ts';
import { RecentLog } from '../../../../src/sources/bmc/hardware/recent-log.ts';
import { judgeRedfishEntry } from '../../../../src/sources/bmc/hardware/redfish-events.ts';
import { clockOf } from '../../../support/clock.ts';

/** Sensor type, offset and event type, as in tables 42-2 and 42-3 of IPMI 2.0. */
type Event = readonly [type: number, offset: number, eventType?: number];
const [THRESHOLD, ENDED] = [1, 0x80];

function judge(...events: readonly Event[]) {
  const log = new EventJudge();
  return events.map(([type, offset, eventType = 0x6f], id) => {
    const data = Buffer.of(0, 0, id, 0, 2, 0, 0, 0, 0x60, 0x20, 0, 4, type, 1, eventType, offset, 0xff, 0xff);
    return log.judge({ ...decodeSelEntry(data), record: data.subarray(2) }, undefined);
  });
}

test.each<[string, string, ...Event[]]>([
  ['power unit: AC lost', 'power_loss', [8, 3], [9, 4], [9, 4, 0x6f | ENDED]],
  ['power unit: power off after power supply input lost', 'power_loss', [8, 3], [9, 0]],
  ['temperature: upper nonrecoverable', 'overheating', [1, 11, THRESHOLD]],
  ['power unit: power off after temperature upper critical', 'overheating', [1, 9, THRESHOLD], [9, 0]],
  ['processor: thermal trip', 'overheating', [7, 1]],
  ['watchdog: hard reset', 'watchdog', [0x23, 1]],
  ['OS stop: run time critical stop', 'panic', [0x20, 1]],
  ['processor: IERR', 'critical', [7, 0]],
  ['critical interrupt: bus fatal error', 'critical', [0x13, 10]],
  ['memory: uncorrectable ECC', 'memory', [12, 1]],
])('"%s" is the fault %s', (text, fault, ...events) => {
  expect(judge(...events).filter((entry) => entry.fault)).toMatchObject([{ text, fault, level: 'error' }]);
});

test.each<[string, string, ...Event[]]>([
  ['presence', 'info', [7, 7], [12, 6], [8, 0], [13, 0]],
  ['an orderly restart', 'info', [0x20, 3], [0x22, 6], [9, 0], [9, 0, 0x6f | ENDED], [0x22, 0], [0x1d, 0]],
  ['a cleared log', 'info', [0x10, 2]],
  ['a corrected bus error', 'warning', [0x13, 7]],
  ['throttling', 'warning', [7, 10], [12, 9]],
  ['a slow fan at the start', 'error', [4, 4, THRESHOLD]],
  ['an orderly stop with one supply', 'error', [8, 3], [0x20, 3], [9, 0]],
  ['a stop after the heat has passed', 'error', [1, 9, THRESHOLD], [1, 9, THRESHOLD | ENDED], [9, 0]],
])('%s is no fault, and starts with the level %s', (_, level, ...events) => {
  expect(judge(...events).flatMap(({ fault }) => fault ?? [])).toEqual([]);
  expect(judge(...events)[0]?.level).toBe(level);
});

test.each([
  ['warning', 'The watchdog timer reset the system.', 'watchdog'],
  ['critical', 'CPU 1 has a thermal trip (over-temperature) event.', 'overheating'],
  ['critical', 'The power input for power supply 1 is lost.', 'critical'],
  ['critical', 'Power Supply Failure detected - Deassertion', undefined],
  ['critical', 'Drive Present', undefined],
  ['critical', 'Bus Correctable Error', undefined],
  ['warning', 'Correctable memory error rate exceeded', 'memory'],
  ['warning', 'Fan 1 is slow', undefined],
])('the %s entry "%s" of Redfish is the fault %s', (severity, message, fault) => {
  expect(judgeRedfishEntry({ severity, message, key: '', code: '', createdMs: 0 }).fault).toBe(fault);
});

test('a fault lasts for an hour, and a storm of other entries does not displace it', () => {
  let nowMs = 1e12;
  const log = new RecentLog(clockOf(() => nowMs));
  for (const entry of judge([0x20, 1], ...Array.from({ length: 200 }, (): Event => [12, 0]))) log.add(entry);
  expect([log.list().length, log.list()[0]?.fault]).toEqual([65, 'panic']);
  nowMs += 3_600_001;
  expect(log.list()[0]).toMatchObject({ atMs: 1e12, fault: undefined });
});
