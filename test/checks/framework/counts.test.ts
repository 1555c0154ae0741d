import { expect, test } from 'vitest';
import type { TargetView } from '../../../src/engine/target.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { start, viewsOf } from '../../verdict/assessing.ts';
import { ceph, instance, lxd } from '../../verdict/small-cluster.ts';

const withWeb = lxd({ instances: [instance('web', 'a')] });

/** Returns a function that reads a value of one series. */
function watchSeries(series: string) {
  const evaluator = start();
  let nowMs = 0;
  return (value: number | undefined, minutes = 1, observed: ObservedCluster = withWeb) => {
    nowMs += 60_000 * minutes;
    const chunks = value === undefined ? [] : [Buffer.from(`${series} ${value}\n`)];
    const texts = [new Map([[series.replace(/\{.*/, ''), { chunks }]])];
    const views = viewsOf(observed).map(
      (view) => ({ ...view, snapshot: { ...view.snapshot, texts } }) as unknown as TargetView,
    );
    // A request to the API must count nothing.
    evaluator.preview(views, nowMs);
    return evaluator.update(views, nowMs).verdict;
  };
}

const KILLS = 'incus_memory_OOM_kills_total{member="a",name="web",project="p"}';
const killed = (victims: string) => `Degraded: p/web has run out of memory, and the kernel has killed ${victims}.`;

test.each([
  [KILLS, [3, 3], 'All is well.'],
  [KILLS, [3, 0], 'All is well.'],
  [KILLS, [3, undefined, 3], 'All is well.'],
  [KILLS, [3, undefined, 4], killed('a process')],
  [KILLS, [3, 4, undefined], killed('a process')],
  [KILLS, [3, 5, 0, 2, 1], killed('5 processes')],
  ['frr_bgp_peer_dropped_total{router="r",vrf="v",peer="x"}', [7, 9], 'All is well.'],
  [
    'frr_bgp_peer_dropped_total{router="r",vrf="v",peer="x"}',
    [7, 10],
    'Degraded: r has lost its session with x 3 times in 30 minutes.',
  ],
  [
    'frr_bfd_peer_session_down_total{router="r",peer="x"}',
    [0, 3],
    'Degraded: the BFD session of r with x was lost 3 times in 30 minutes.',
  ],
  [
    'frr_vrrp_state_transitions_total{router="r",vrid="5"}',
    [2, 9],
    'Degraded: virtual router 5 of r has changed its state 7 times in 30 minutes.',
  ],
  [
    'ovn_tunnel_flaps_total{member="a",peer="b"}',
    [1, 9],
    'Degraded: the tunnel from a to b has failed or returned 8 times in 30 minutes.',
  ],
  [
    'ovn_northd_start_timestamp_seconds',
    [10, 70, 130, 190, 250],
    'Degraded: ovn-northd has restarted 4 times in 15 minutes.',
  ],
])('%s with %j', (series, values, sentence) => {
  const read = watchSeries(series);
  expect(values.map((value) => read(value)).at(-1)?.sentence).toBe(sentence);
  expect(
    read(
      values.findLast((value) => value !== undefined),
      30,
    ).state,
  ).toBe('ok');
});

test('old kills do not count again when an agent returns', () => {
  const read = watchSeries(KILLS);
  read(3);
  read(0, 1, lxd({ instances: [instance('web', 'a')], withoutAgent: ['p/web'] }));
  expect(read(3).state).toBe('ok');
});

test('the kills in a deleted instance are no fault', () => {
  const read = watchSeries(KILLS);
  expect([read(0), read(1), read(undefined, 1, lxd())].map(({ state }) => state)).toEqual(['ok', 'degraded', 'ok']);
});

function flap(status: string) {
  const read = watchSeries('rackwatch_ceph_osd_up{osd="0",member="a"}');
  return [1, 0, 1, 0, 1, 0, 1].map((up) =>
    read(up, 1, up ? { ...lxd(), ...ceph() } : { ...lxd({}, { a: status }), ...ceph([0]) }),
  );
}

test('a flapping OSD is one lasting incident', () => {
  const keys = flap('online').map(({ incidents }) => incidents.map(({ key }) => key).join());
  expect(keys.slice(2)).toEqual(['', 'CephOsdDown osd.0', ...Array(3).fill('CephOsdFlapping osd.0')]);
});

test('an OSD does not flap if its server fails', () => {
  expect(
    flap('offline')
      .flatMap(findingsOf)
      .map(({ check }) => check),
  ).not.toContain('CephOsdFlapping');
});

/** Reads the monitor c once a minute. Each exit and return causes an election. */
function watchMonitor(inQuorum: readonly number[], statusIfOut = 'online') {
  const read = watchSeries('rackwatch_ceph_mon_in_quorum{mon="c",member="c"}');
  return inQuorum.map((value, electionEpoch) => {
    const mons = ['a', 'b', 'c'].map((name) => ({ name, member: name, inQuorum: name !== 'c' || value === 1 }));
    const members = lxd({}, { c: value ? 'online' : statusIfOut });
    return read(value, 1, { ...members, ...ceph([], [], { electionEpoch, mons: { majority: 2, mons } }) });
  });
}

test('a monitor that keeps leaving the quorum is one lasting incident, which explains the elections', () => {
  const verdicts = watchMonitor([1, 0, 1, 0, 1, 0, 1, 0, 1]).slice(5);
  const keys = verdicts.map(({ incidents }) => incidents.map(({ key }) => key).join());
  expect(keys).toEqual(Array(4).fill('CephMonitorFlapping mon.c'));
  expect(verdicts.at(-1)?.sentence).toMatch(/^Degraded: the monitor c has left the quorum 4 times in 30 minutes/);
  expect(verdicts.flatMap(findingsOf).map(({ check }) => check)).toContain('LeaderUnstable');
});

test.each([
  ['after two restarts', [1, 0, 1, 0, 1], 'online'],
  ['if its server fails', [1, 0, 1, 0, 1, 0, 1], 'offline'],
])('a monitor does not flap %s', (_, inQuorum, status) => {
  const checks = watchMonitor(inQuorum, status).flatMap((verdict) => findingsOf(verdict).map(({ check }) => check));
  expect(checks).not.toContain('CephMonitorFlapping');
});
