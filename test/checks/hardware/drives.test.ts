import { describe, expect, test } from 'vitest';
import { listDrives } from '../../../src/model/hardware/drives/drives.ts';
import { isDeleted } from '../../../src/model/inventories/deleted-things.ts';
import { listers } from '../../../src/model/inventories/index.ts';
import { notReadYet } from '../../../src/protocols/daily-reads.ts';
import { decodeDisks } from '../../../src/protocols/lxd/drives.ts';
import { Learner } from '../../../src/verdict/expectations/learner.ts';
import { computeVerdict } from '../../../src/verdict/incidents/verdict.ts';
import { type ObservedCluster, viewOf } from '../../insights/targets.ts';
import { renderAt, rowsOf, textOf } from '../../ui/render.ts';
import { findingsOf, inputOf, verdictOf } from '../judging.ts';

const disk = (id: string, serial: string, more = {}) => ({ id, serial, size: 1e12, device_path: `ata-${id}`, ...more });
const inBay = (slot: string, serial: string, health = 'ok') => ({
  kind: 'drive',
  id: `1.A.${slot}`,
  name: 'Disk',
  health,
  details: { slot, serial },
});
const device = (id: string, more = {}) => ({ id, member: 'a', daemons: ['osd.5'], ...more });

const cluster = (disks: object[], components: object[] = [], drives: object[] = [], up = true): ObservedCluster => ({
  lxd: [{ target: 'a', facts: { drives: decodeDisks(disks) } }],
  bmc: [{ target: 'a', facts: { member: 'a', powerOn: true, components } }],
  ceph: [{ facts: { staleReasons: [], drives, osds: [{ id: '5', member: 'a', up, in: true }] } }],
});

const WWN = '5000c500a1b2c3d4';
test.each<[string, ObservedCluster, string[]]>([
  ['case and spaces', cluster([disk('sda', ' wk 1 ')], [inBay('1', 'WK 1')], [device('ST_8_WK_1')]), ['ceph lxd bmc']],
  ['the end of a serial number', cluster([disk('sda', 'K1')], [], [device('ST_WK1')]), ['ceph', 'lxd']],
  [
    'two possible ends',
    cluster([disk('sda', 'K_1'), disk('sdb', '1')], [], [device('ST_K_1')]),
    ['ceph', 'lxd', 'lxd'],
  ],
  [
    'the same with smartctl',
    cluster([disk('sda', 'K_1'), disk('sdb', '1')], [], [device('ST_K_1', { serial: 'K_1' })]),
    ['ceph lxd', 'lxd'],
  ],
  ['another member', cluster([disk('sda', 'K1')], [], [device('ST_K1', { member: 'b' })]), ['ceph', 'lxd']],
  ['a placeholder', cluster([disk('sda', '0000')], [inBay('1', '0000')], [device('ST_0000')]), ['ceph', 'lxd', 'bmc']],
  ['a shared number', cluster([disk('sda', 'K1'), disk('sdb', 'K1')], [inBay('1', 'K1')]), ['lxd', 'lxd', 'bmc']],
  [
    'multipath',
    cluster(
      [disk('sda', 'K1', { wwn: `naa.${WWN}` }), disk('sdb', 'K1', { device_id: `wwn-0x${WWN}` })],
      [inBay('1', 'K1')],
    ),
    ['lxd bmc'],
  ],
  ['SAS', cluster([disk('sda', WWN)], [inBay('1', 'K1')], [device(`ST_${WWN}`, { serial: 'K1' })]), ['ceph lxd bmc']],
  [
    'no drives',
    cluster([
      disk('rbd0', ''),
      disk('sda', 'K1', { model: 'Virtual HDisk0' }),
      disk('sdb', 'K2', { device_path: 'ip-192.0.2.1:3260-iscsi-x-lun-0' }),
    ]),
    [],
  ],
])('join: %s', (_, observed, expected) => {
  const drives = listDrives(viewOf(observed));
  expect(drives.map(({ reports }) => reports.map(({ source }) => source).join(' '))).toEqual(expected);
  expect(new Set(drives.map(({ thing }) => thing.id)).size).toBe(expected.length);
});

const sick = device('ST_K1', { wearRatio: 1, smart: { atMs: 1, hasPassed: false } });

test('all faults of a drive are one incident', () => {
  const volume = { kind: 'volume', id: '1.A.0', name: 'OS', health: 'warning', partIds: ['1.A'] };
  const { incidents } = verdictOf(cluster([], [inBay('1I:1:3', 'K1', 'critical'), volume], [sick], false));
  expect(incidents.map(({ cause }) => cause.text)).toEqual(['drive K1 in bay 1I:1:3 of a (osd.5) has failed']);
  expect(incidents[0]?.effects.map(({ text }) => text)).toContain('osd.5 of a is down (drive K1 in bay 1I:1:3)');
});

test('an accepted drive does not hide the death of its OSD', () => {
  const acceptances = new Map([
    ['DriveFailing drive.a.ST_K1', { check: 'DriveFailing', thing: 'drive.a.ST_K1', untilMs: 1 }],
  ]);
  const causesIf = (up: boolean) =>
    computeVerdict(inputOf(cluster([], [], [sick], up)), undefined, acceptances).incidents.map(
      ({ cause }) => cause.check,
    );
  expect([true, false].map(causesIf)).toEqual([[], ['CephOsdDown']]);
});

test('a prediction of Ceph names the drive', () => {
  const health = { status: 'warn', flags: [], checks: [{ name: 'DEVICE_HEALTH', level: 'warn' }] };
  const drives = [device('ST_K1', { failsByMs: 86_400_000 }), device('ST_K2', { failsByMs: 1e12 })];
  const { incidents } = verdictOf({ ceph: [{ facts: { staleReasons: [], health, drives } }] });
  expect(incidents.map(({ cause }) => cause.text)).toEqual([
    'drive ST_K1 of a (osd.5) is failing: Ceph expects its end by 1970-01-02',
  ]);
});

test('the labels of the alert do not depend on the other sources', () => {
  const labelsOf = (observed: ObservedCluster) => findingsOf(observed).map(({ name, thing }) => [name, thing]);
  expect(labelsOf(cluster([disk('sda', 'K1')], [inBay('1', 'K1')], [sick]))).toEqual(labelsOf(cluster([], [], [sick])));
});

test('a fault lasts until the drive is read again or replaced', () => {
  const previous = verdictOf(cluster([], [], [sick]));
  const stateWith = (drive: object) => verdictOf(cluster([], [], [drive]), { previous }).state;
  expect([device('ST_K1', { unread: notReadYet }), device('ST_K2', { unread: notReadYet })].map(stateWith)).toEqual([
    'degraded',
    'ok',
  ]);
});

describe('a drive that vanishes', () => {
  function incidentsAfter(...steps: ObservedCluster[]) {
    const learner = new Learner(listers);
    for (const step of steps) learner.learn({ facts: viewOf(step), targets: [], sources: {}, nowMs: 0 }, []);
    const last = steps.at(-1) ?? {};
    const missing = learner.memory.missing().filter((thing) => !isDeleted(thing, viewOf(last), learner.memory.has));
    return verdictOf(last, { missing }).incidents.map(({ cause }) => cause.text);
  }
  const whole = cluster([disk('sda', 'K1')], [inBay('1', 'K1')], [device('ST_K1')]);

  test('is one incident with its last bay and OSD', () => {
    expect(incidentsAfter(whole, cluster([], [], [sick], false))).toEqual([
      'the drive K1 in bay 1 of a (osd.5) is gone',
    ]);
  });

  test.each<[string, object[], string[]]>([
    ['renamed', [disk('sdb', 'K1'), disk('sda', 'K2')], []],
    ['replaced', [disk('sda', 'K3'), disk('sdb', 'K2')], []],
    ['gone, while another gets its name', [disk('sda', 'K2')], ['the drive K1 of a is gone']],
    [
      'gone, while one without a port is added',
      [disk('sdb', 'K2'), disk('sdd', 'K3', { device_path: '' })],
      ['the drive K1 of a is gone'],
    ],
    ['gone, while another is added', [disk('sdb', 'K2'), disk('sdd', 'K3')], ['the drive K1 of a is gone']],
  ])('%s', (_, disks, expected) => {
    const before = cluster([disk('sda', 'K1'), disk('sdb', 'K2'), disk('sdc', 'STICK', { removable: true })]);
    expect(incidentsAfter(before, cluster(disks))).toEqual(expected);
  });

  test('is reported although another has the same serial number', () => {
    const twins = [disk('sda', 'K1'), disk('sdb', 'K1')];
    expect(incidentsAfter(cluster(twins), cluster(twins.slice(1)))).toEqual(['the drive K1 of a is gone']);
  });

  test('is replaced by the new drive of its OSD in another bay', () => {
    expect(incidentsAfter(whole, cluster([disk('sdd', 'K3')], [inBay('4', 'K3')], [device('ST_K3')]))).toEqual([]);
  });

  test('a rollup that ends is no missing controller', () => {
    const rollup = { kind: 'controller', id: '1.A', name: 'BOSS', health: 'warning', listedFor: 'rollup' };
    expect(incidentsAfter(cluster([], [rollup]), cluster([]))).toEqual([]);
  });
});

test('the pages show the state and the age of the data, and no tick without a health', () => {
  const observed = cluster(
    [disk('sda', 'K1'), disk('sdb', 'K2'), disk('sdc', 'K3')],
    [inBay('1', 'K1'), inBay('2', 'K2')],
    [sick],
  );
  const page = renderAt('/disks', observed, { input: { nowMs: 5 * 86_400_000 } });
  expect(rowsOf(page, 'Disks').map((row) => [row[2], row.at(-1)])).toEqual([
    ['failing', '5 days ago'],
    ['works', '–'],
    ['not verified', '–'],
  ]);
  expect(textOf(page)).toContain('Replace the disk K1 in bay 1 of a');
  expect(['/osds/5', '/servers/a'].map((url) => rowsOf(renderAt(url, observed), 'Disks').length)).toEqual([1, 3]);
  expect(textOf(renderAt('/search?q=k3', observed))).toContain('K3 disk in a');
});

test("the wear in a sample replaces Ceph's own", () => {
  const drive = device('ST_K1', { wearRatio: 2, smart: { hasPassed: true, wearRatio: 0.4 } });
  expect(listDrives(viewOf(cluster([], [], [drive])))).toMatchObject([{ wearRatio: 0.4 }]);
});

test('an SSD has no tick until a source reports its wear', () => {
  const ssd = device('ST_K1', { media: 'SSD', smart: { atMs: 1, hasPassed: true } });
  const shown = (observed: ObservedCluster) => [
    rowsOf(renderAt('/disks', observed), 'Disks')[0]?.find((cell) => /works|verified/.test(cell)),
    verdictOf(observed).notVerified.find(({ subject }) => subject.includes('wear'))?.subject,
  ];
  expect(shown(cluster([], [], [ssd]))).toEqual(['wear not verified', 'the wear of drive ST_K1 of a (osd.5)']);
  expect(shown(cluster([], [{ ...inBay('1', 'K1'), lifeLeftRatio: 1 }], [ssd]))).toEqual(['works', undefined]);
  expect(shown(cluster([], [], [{ ...ssd, media: 'HDD' }]))).toEqual(['works', undefined]);
});

describe('a drive that is only hot', () => {
  const hot = cluster([], [], [device('ST_K1', { smart: { atMs: 1, hasPassed: true, isTooHot: true } })]);

  test('needs cooling, and no replacement', () => {
    const text = textOf(renderAt('/disks', hot));
    expect(text).toMatch(/1 disk is too hot.*Improve the cooling of the disk ST_K1/s);
    expect(text).not.toContain('Replace');
  });

  test('stays accepted if it was accepted as failing', () => {
    const acceptance = { check: 'DriveFailing', thing: 'drive.a.ST_K1', untilMs: 1, items: ['status', 'warning'] };
    const acceptances = new Map([['DriveFailing drive.a.ST_K1', acceptance]]);
    expect(computeVerdict(inputOf(hot), undefined, acceptances).incidents).toEqual([]);
  });
});
