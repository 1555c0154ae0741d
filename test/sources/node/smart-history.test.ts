import { describe, expect, test } from 'vitest';
import { asleep, hostDisk, NVME_FILE, nvme, pageOf, SmartHost, smartmon } from './smart-host.ts';

const HOUR = 60;
const DAY = 24 * HOUR;

const good = smartmon('sda', 'GOOD');
const bad = smartmon('sdb', 'BAD', { device_smart_healthy: 0 });
const FAULT = 'BAD is failing: failed SMART self-assessment';
const listed = [hostDisk('sda', 'GOOD'), hostDisk('sdb', 'BAD')];

describe.each([
  ['LXD lists the disks', listed],
  ['only node_exporter has the disks', undefined],
])('%s', (_, disks) => {
  test.each<[string, string, boolean?]>([
    ['the file is stale', pageOf(good, bad), true],
    ['an older, healthy file is back', pageOf(good, smartmon('sdb', 'BAD')), true],
    ['the file is gone or invalid', pageOf('node_textfile_scrape_error 1')],
    ['the disk sleeps', pageOf(good, asleep('sdb'))],
    ['the disk sleeps under another name', pageOf(asleep('sda'), smartmon('sdb', 'GOOD'))],
    [
      'smartctl gets no answer',
      pageOf(good, smartmon('sdb', '', { device_smart_available: 0, device_smart_healthy: 0 })),
    ],
    ['the collector skips the disk', pageOf(good)],
  ])('a fault lasts while %s, also after a restart', async (_what, page, isStale) => {
    const host = new SmartHost(disks);
    const before = host.read(pageOf(good, bad));
    expect(before.faults).toEqual([FAULT]);
    if (isStale) host.lastRunMs = host.nowMs - 1000;
    for (const minutes of [2 * HOUR, 10 * DAY]) {
      const { drives, findings } = host.read(page, minutes);
      expect(findings).toMatchObject(before.findings.map(({ key, sinceMs }) => ({ key, sinceMs, state: 'degraded' })));
      expect(drives).toHaveLength(2);
      await host.restart();
    }
    host.lastRunMs = undefined;
    expect(host.read(pageOf(good, smartmon('sdb', 'BAD'))).faults).toEqual([]);
  });

  test.each(['sdb', 'sdc'])('a fault ends with a new disk named %s', (name) => {
    const host = new SmartHost(disks);
    host.read(pageOf(good, bad));
    host.disks = disks && [hostDisk('sda', 'GOOD'), hostDisk(name, 'NEW')];
    for (const minutes of [15, 15]) {
      const { drives, faults } = host.read(pageOf(good, smartmon(name, 'NEW')), minutes);
      expect([drives.map(({ name }) => name), faults]).toEqual([['GOOD', 'NEW'], []]);
    }
  });

  test('a stale healthy file is not a fault, and proves nothing', () => {
    const host = new SmartHost(disks?.slice(0, 1));
    host.lastRunMs = host.nowMs;
    expect(host.read(pageOf(good), HOUR)).toMatchObject({ verified: ['GOOD'], gaps: [] });
    expect(host.read(pageOf(good), 1)).toMatchObject({
      faults: [],
      verified: [],
      gaps: [{ reason: expect.stringContaining('old'), remedy: expect.stringContaining('smartmon.timer') }],
    });
  });

  test('a healthy disk stays verified for three days of sleep', () => {
    const host = new SmartHost(disks?.slice(0, 1));
    host.read(pageOf(good));
    expect(host.read(pageOf(asleep('sda')), 3 * DAY)).toMatchObject({ faults: [], verified: ['GOOD'], gaps: [] });
    expect(host.read(pageOf(asleep('sda')))).toMatchObject({
      faults: [],
      verified: [],
      gaps: [{ reason: expect.stringContaining('standby') }],
    });
  });
});

test('a disk that is gone from the list of LXD loses its row, even if the file is stale', () => {
  const host = new SmartHost(listed);
  host.read(pageOf(good, bad));
  host.lastRunMs = host.nowMs;
  host.disks = listed.slice(0, 1);
  expect(host.read(pageOf(good, bad), 2 * HOUR).drives.map(({ name }) => name)).toEqual(['GOOD']);
});

test('a drive that its RAID controller no longer lists keeps its fault for 30 days', () => {
  const host = new SmartHost(listed.slice(0, 1));
  host.read(pageOf(good, smartmon('bus/0', 'BAD', { device_smart_healthy: 0 }, 'sat+megaraid,1')));
  expect(host.read(pageOf(good), 30 * DAY).faults).toEqual([FAULT]);
  expect(host.read(pageOf(good)).faults).toEqual([]);
});

test('a fault lasts while node_exporter is down, although Ceph has an older, healthy sample', async () => {
  const host = new SmartHost(listed);
  const cephAt = (atMs: number) => [
    { facts: { staleReasons: [], drives: [{ id: 'ST_BAD', member: 'm1', smart: { atMs, hasPassed: true } }] } },
  ];
  const ceph = cephAt(host.nowMs);
  host.others = { ceph };
  host.read(pageOf(good, bad));
  await host.restart();
  host.others = { ceph, node: [{ target: 'm1', up: false, facts: {} }] };
  host.read('');
  expect(host.read('', HOUR).faults).toEqual([FAULT]);
  host.others = { ceph };
  expect(host.read('').faults).toEqual([FAULT]);
  host.others = { ceph: cephAt(host.nowMs) };
  expect(host.read('').faults).toEqual([]);
});

test('new errors count for 30 days, also after a restart, and old ones do not', async () => {
  const host = new SmartHost();
  const withSectors = (count: number, name = 'sda') =>
    pageOf(smartmon(name, 'K1', { 'reallocated_sector_ct_raw_value 5': count }));
  expect(host.read(withSectors(8)).faults).toEqual([]);
  await host.restart();
  const fault = ['K1 is failing: 16 new reallocated sectors'];
  expect(host.read(withSectors(24)).faults).toEqual(fault);
  // smartctl has not returned the attributes.
  expect(host.read(pageOf(smartmon('sda', 'K1'))).faults).toEqual(fault);
  for (let week = 0; week < 4; week++) expect(host.read(withSectors(24, 'sdb'), 7 * DAY).faults).toEqual(fault);
  expect(host.read(withSectors(24), 3 * DAY).faults).toEqual([]);
});

describe('NVMe drives without a serial number', () => {
  const disks = (...serials: string[]) => serials.map((serial, index) => hostDisk(`nvme${index}n1`, serial));
  const page = (first: Record<string, number>, second: Record<string, number>) =>
    pageOf(NVME_FILE, nvme('nvme0n1', first), nvme('nvme1n1', second));

  test('swapped names move neither a fault nor old errors to the other drive', () => {
    const host = new SmartHost(disks('A', 'B'));
    const sick = { critical_warning_total: 8, media_errors_total: 24 };
    const { faults } = host.read(page({}, sick));
    expect(faults).toEqual(['B is failing: failed SMART self-assessment, critical warning']);
    host.lastRunMs = host.nowMs;
    host.reboot();
    host.disks = disks('B', 'A');
    expect(host.read(page({}, sick), 1).faults).toEqual(faults);
    host.lastRunMs = undefined;
    expect(host.read(page(sick, {}), 1).faults).toEqual(faults);
  });

  test('new media errors last across a reboot', () => {
    const host = new SmartHost(disks('A', 'B'));
    host.read(page({}, {}));
    host.read(page({}, { media_errors_total: 3 }));
    host.reboot();
    expect(host.read(page({}, { media_errors_total: 3 })).faults).toEqual(['B is failing: 3 new media errors']);
  });

  test('after a hot swap, the new drive does not get the values of the old one', () => {
    const host = new SmartHost(disks('OLD'));
    const withSerial = (serial: string) =>
      pageOf(
        NVME_FILE,
        nvme('nvme0n1', { critical_warning_total: 8 }),
        `node_nvme_info{device="nvme0",serial="${serial}"} 1`,
      );
    expect(host.read(withSerial('OLD')).faults).toHaveLength(1);
    host.lastRunMs = host.nowMs;
    host.disks = disks('NEW');
    expect(host.read(withSerial('NEW'), 5).faults).toEqual([expect.stringMatching(/^OLD/)]);
    host.lastRunMs = undefined;
    const healthy = withSerial('NEW').replace('} 8', '} 0');
    expect(host.read(healthy)).toMatchObject({ faults: [], verified: ['NEW'] });
  });

  test('the fault keeps its id while LXD is down', () => {
    const host = new SmartHost(disks('A', 'B'));
    const text = page({}, { critical_warning_total: 8 });
    const things = host.read(text).findings.map(({ thing }) => thing);
    host.others = { lxd: [{ target: 'm1', up: false, facts: {} }] };
    expect(host.read(text).findings.map(({ thing }) => thing)).toEqual(things);
  });
});

test('without the nvme collector, smartmon can start a fault of an NVMe drive, but not end one', () => {
  const host = new SmartHost();
  const inSmartmon = (name: string, serial: string, health: number) =>
    smartmon(name, serial, { device_smart_healthy: health }, 'nvme');
  const files = [NVME_FILE, ...nvme('nvme0n1', { percentage_used_ratio: 0.95 }), ...nvme('nvme1n1')];
  host.read(pageOf(files, inSmartmon('nvme0', 'A', 1), inSmartmon('nvme1', 'B', 1)));
  expect(host.read(pageOf(inSmartmon('nvme0', 'A', 1), inSmartmon('nvme1', 'B', 0)))).toMatchObject({
    faults: ['A is worn: it has used 95 % of its rated writes', 'B is failing: failed SMART self-assessment'],
    verified: [],
  });
});
