import { expect, test } from 'vitest';
import type { DatedFinding } from '../../../src/checks/framework/finding.ts';
import { thingOf } from '../../../src/model/things.ts';
import { nextSilenced, noHints } from '../../../src/verdict/alerts/rule-hints.ts';
import { findingAbout, rowNeeding } from '../../checks/findings.ts';
import { inputOf } from '../../checks/judging.ts';

const MINUTE_MS = 60_000;
const accepted = { acceptedUntilMs: 1000 * MINUTE_MS };

const finding = (check: string, thing: string, more: Partial<DatedFinding>): DatedFinding =>
  findingAbout(check, thing, { part: 'routing', ...more });
const session = (router: string, more: Partial<DatedFinding> = {}) =>
  finding('BgpTransitSessionDown', `session.${router}`, { labels: { router, vrf: 'default', peer: 'isp' }, ...more });

function track() {
  let hints = noHints.silenced;
  let lastMinute = 0;
  return (minute: number, findings: readonly DatedFinding[], input = {}) => {
    const elapsedMs = (minute - lastMinute) * MINUTE_MS;
    lastMinute = minute;
    hints = nextSilenced(hints, { findings, elapsedMs, input: inputOf({}, { nowMs: minute * MINUTE_MS, ...input }) });
    return [...hints.values()]
      .map(({ alert, labels }) => [alert, ...Object.values(labels)].join(' ').trim())
      .toSorted();
  };
}

const ofSession = ['BgpSessionFlapping r1 default isp', 'BgpTransitSessionDown r1 default isp'];
const withProvider = [...ofSession, 'BgpTransitPeerDown default isp'].toSorted();

test('an accepted finding covers each alert that reports it', () => {
  expect(track()(0, [session('r1')])).toEqual([]);
  expect(track()(0, [session('r1', accepted)])).toEqual(withProvider);
});

test('an alert on several things fires as soon as one of them is not accepted', () => {
  const update = track();
  update(0, [session('r1', accepted)]);
  expect(update(1, [session('r1', accepted), session('r2')])).toEqual(ofSession);
});

test('the series outlasts its finding by an hour, but neither its acceptance nor a worse state', () => {
  const update = track();
  update(0, [session('r1', accepted)]);
  expect([update(59, []), update(60, [])]).toEqual([withProvider, []]);
  update(990, [session('r1', accepted)]);
  expect(update(1000, [])).toEqual([]);
  update(0, [session('r1', accepted)]);
  expect(update(1, [session('r1', { state: 'broken' })])).toEqual([]);
});

test('the lost redundancy is accepted with the fault of its unit', () => {
  const rows = [rowNeeding({ component: 'ceph_mon', current: 2, expected: 3, minimum: 2 }, thingOf('mon', 'a'))];
  const monitor = finding('CephMonitorDown', 'mon.a', { labels: { mon: 'a' }, ...accepted });
  expect(track()(0, [monitor], { rows })).toEqual(['CephMonitorDown a', 'RedundancyExhausted ceph_mon']);
});

test('a check that lacks its collector covers nothing', () => {
  const unknown = finding('CephDataStale', 'collector.ceph.cluster.freshness', { state: 'unknown', ...accepted });
  expect(track()(0, [unknown])).toEqual([]);
});
