import { describe, expect, test } from 'vitest';
import { listMembersWithoutSmart } from '../../../src/cli/init/discover-nodes.ts';
import { renderAt, textOf } from '../../ui/render.ts';
import { hostDisk, NVME_FILE, nvme, pageOf, recorded, releases, SmartHost, smartmon } from './smart-host.ts';

describe.each(releases)('the collectors of %s', (release) => {
  const sasName = (device: string) => (release === 'debian12' ? device : 'W39SAS01');

  test('healthy drives have one row each and no fault, whatever their raw values', () => {
    const { drives, faults, gaps, verified } = new SmartHost().read(recorded(release, 'healthy'));
    expect(faults).toEqual([]);
    expect(new Set(verified)).toEqual(
      new Set(['S4EWNVME0', 'WS21AAAA', 'WS21BBBB', 'S6PTSSD1', '2117SSD2', sasName('sde'), 'WS21RAID']),
    );
    expect(drives).toHaveLength(verified.length + 2);
    const byName = Object.fromEntries(drives.map((drive) => [drive.name, drive]));
    expect(byName).toMatchObject({
      S4EWNVME0: { device: 'nvme0n1', wearRatio: 0.07, smart: { celsius: 38, powerOnHours: 9000 } },
      WS21AAAA: { smart: { celsius: 36, powerOnHours: 21_345, errors: { reallocated: 8, pending: 0 } } },
      S6PTSSD1: { media: 'SSD', wearRatio: 0.04, smart: { celsius: 31 } },
      '2117SSD2': { wearRatio: release === 'debian12' ? undefined : 0.12 },
      [sasName('sde')]: { smart: { celsius: 34, errors: { reallocated: 3 } } },
    });
    // The script reports the health 0 for both.
    expect(gaps.map(({ reason, subject }) => `${subject}: ${reason}`)).toEqual([
      'the SMART health of drive WS21OFF0 of m1: SMART is disabled or not supported',
      'the SMART health of drive sdg of m1: a virtual disk has no SMART data',
    ]);
  });

  test('each fault is named, and wear or heat alone is not a failure', () => {
    expect(new SmartHost().read(recorded(release, 'faulty')).faults).toEqual(
      [
        'S4EWNVME0 is failing: failed SMART self-assessment, critical warning, too few spare blocks',
        'S4EWNVME1 is too hot: 85 °C',
        'S4EWNVME2 is worn: it has used 104 % of its rated writes',
        'S4EWNVME3 is failing: failed SMART self-assessment, critical warning',
        'S6PTSSD1 is worn: it has used 96 % of its rated writes',
        'WS21AAAA is failing: 16 pending sectors',
        'WS21BBBB is failing: failed SMART self-assessment',
        `${sasName('5000c500a1b2c3d1')} is failing: failed SMART self-assessment`,
      ].sort(),
    );
  });

  test('a drive after an unknown USB adapter is not verified, and the remedy says why', () => {
    const { faults, gaps } = new SmartHost([hostDisk('sdd', 'WS21LAST')]).read(recorded(release, 'asleep'));
    expect(faults).toEqual([]);
    expect(gaps).toMatchObject([
      { subject: expect.stringContaining('WS21LAST'), remedy: expect.stringContaining('USB') },
    ]);
  });

  test('a page that is cut anywhere shows no fault of a healthy drive', () => {
    const page = recorded(release, 'healthy');
    const host = new SmartHost();
    for (let end = 0; end < page.length; end += 1999) expect(host.read(page.slice(0, end), 1).faults).toEqual([]);
  });
});

test.each<[string, Record<string, number>, object, string[]]>([
  ['a hard disk', { 'current_pending_sector_raw_value 197': 2 }, {}, ['K1 is failing: 2 pending sectors']],
  ['an SSD that only LXD knows as one', { 'current_pending_sector_raw_value 197': 2 }, { rpm: 0 }, []],
  ['packed counters', { 'offline_uncorrectable_raw_value 198': 1.352915e12 }, {}, []],
  [
    'an attribute below its threshold',
    { 'end_to_end_error_value 184': 90, 'end_to_end_error_threshold 184': 99 },
    {},
    ['K1 is failing: failed attribute 184 end_to_end_error'],
  ],
])('the attributes of %s', (_, values, more, expected) => {
  const host = new SmartHost([hostDisk('sda', 'K1', more)]);
  expect(host.read(pageOf(smartmon('sda', 'K1', values))).faults).toEqual(expected);
});

describe('one row for each drive', () => {
  const failing = { device_smart_healthy: 0 };

  test('with Ceph and Redfish, under the id that it had before', () => {
    const host = new SmartHost([hostDisk('sda', 'K1')]);
    const component = { kind: 'drive', id: '1', name: 'Disk', health: 'ok', details: { slot: '4', serial: 'K1' } };
    host.others = {
      ceph: [{ facts: { staleReasons: [], drives: [{ id: 'ST_K1', member: 'm1', daemons: ['osd.5'] }] } }],
      bmc: [{ target: 'm1', facts: { member: 'm1', powerOn: true, components: [component] } }],
    };
    const before = host.read('').drives.map(({ thing }) => thing.id);
    const { drives, faults } = host.read(pageOf(smartmon('sda', 'K1', failing)));
    expect(drives.map(({ thing }) => thing.id)).toEqual(before);
    expect(faults).toEqual(['K1 in bay 4 (osd.5) is failing: failed SMART self-assessment']);
  });

  test('a second path to a drive does not change its id', () => {
    const host = new SmartHost([hostDisk('sda', 'K1')]);
    expect(host.read(pageOf(smartmon('sda', 'K1'), smartmon('sdb', 'K1'))).drives[0]?.id).toBe('K1');
  });

  test('heat counts although Ceph has a sample without it', () => {
    const host = new SmartHost([hostDisk('nvme0n1', 'N0')]);
    const drives = [{ id: 'ST_N0', member: 'm1', smart: { atMs: host.nowMs, hasPassed: true } }];
    host.others = { ceph: [{ facts: { staleReasons: [], drives } }] };
    const page = pageOf(NVME_FILE, nvme('nvme0n1', { critical_warning_total: 2, temperature_celsius: 85 }));
    expect(host.read(page).faults).toEqual(['N0 is too hot: 85 °C']);
  });

  const warning = [NVME_FILE, ...nvme('nvme1n1', { critical_warning_total: 8 })];
  const lxdNvme = [hostDisk('nvme0n1', 'N0'), hostDisk('nvme1n1', 'N1'), hostDisk('nvme1n2', 'N1')];
  test.each<[string, object[] | undefined, string[], string]>([
    ['NVMe by its name in LXD', lxdNvme, [...warning, ...nvme('nvme1n2', { critical_warning_total: 8 })], 'N1'],
    ['NVMe by its controller', undefined, [...warning, 'node_nvme_info{device="nvme1",serial="N1"} 1'], 'N1'],
    ['NVMe by its namespace', undefined, [...warning, 'node_disk_info{device="nvme1n1",serial="N1"} 1'], 'N1'],
    [
      'NVMe only in smartmon',
      lxdNvme,
      smartmon('nvme1', 'N1', { ...failing, device_smart_available: 0 }, 'nvme'),
      'N1',
    ],
    ['a USB adapter', [hostDisk('sda', 'BRIDGE', { type: 'usb' })], smartmon('sda', 'K1', failing), 'K1'],
    [
      'a world wide name as the serial number',
      [hostDisk('sda', '5000c500a1b2c3d4')],
      smartmon('sda', 'K1', failing),
      'K1',
    ],
  ])('%s', (_, disks, lines, name) => {
    const { drives, findings } = new SmartHost(disks).read(pageOf(lines));
    expect(drives).toHaveLength(disks === lxdNvme ? 2 : 1);
    expect(findings).toMatchObject([{ check: 'DriveFailing', title: `${name} of m1` }]);
  });

  test('two drives that share a serial number stay apart', () => {
    const host = new SmartHost([hostDisk('sda', 'K1'), hostDisk('sdb', 'K1')]);
    const { drives, findings } = host.read(pageOf(smartmon('sda', 'K1'), smartmon('sdb', 'K1', failing)));
    expect(drives.map(({ device }) => device)).toEqual(['sda', 'sdb']);
    expect(findings.map(({ thing }) => thing)).toEqual([drives[1]?.thing.id]);
  });
});

describe('the install command', () => {
  const packages = 'prometheus-node-exporter-collectors smartmontools nvme-cli jq';

  test.each<[string, object, object, boolean]>([
    ['without the collectors', hostDisk('sda', 'K1'), {}, true],
    ['without node_exporter', hostDisk('sda', 'K1'), { node: [] }, true],
    ['while node_exporter is down', hostDisk('sda', 'K1'), { node: [{ target: 'm1', up: false, facts: {} }] }, false],
    ['for a virtual disk', hostDisk('vda', ''), {}, false],
  ])('in "What is not monitored" %s', (_, disk, others, isShown) => {
    const host = new SmartHost([disk]);
    host.others = { ...others };
    expect(host.read('').gaps.map(({ remedy }) => remedy.includes(packages))).toEqual([isShown]);
  });

  test('on the Disks page, even if no source lists a disk', () => {
    const page = renderAt('/disks', { node: [{ target: 'm1', facts: { smartDrives: [] } }] });
    expect(textOf(page)).toContain(packages);
  });

  test('in init, for servers with physical disks', async () => {
    const pages: Record<string, string> = {
      bare: pageOf('node_disk_info{device="sda",model="ST4000NE001"} 1'),
      virtual: pageOf(['vda', 'sr0', 'dm-0'].map((device) => `node_disk_info{device="${device}"} 1`)),
      complete: recorded('debian13', 'healthy').replaceAll(' NOW', ' 1'),
    };
    const nodes = [...Object.keys(pages), 'silent'].map((member) => ({ member, url: member }));
    expect(await listMembersWithoutSmart(nodes, async (url) => pages[url])).toEqual(['bare']);
  });
});

test.each([-1, 12])('new defects of a SAS drive are found under the id %i', (id) => {
  const host = new SmartHost();
  const page = (count: number) =>
    pageOf(smartmon('sda', 'SAS1', { [`grown_defects_count_raw_value ${id}`]: count }, 'scsi'));
  expect(host.read(page(3)).faults).toEqual([]);
  expect(host.read(page(43)).faults).toEqual(['SAS1 is failing: 40 new reallocated sectors']);
});

describe('a RAID volume', () => {
  const volume = (model: string, values = {}) =>
    pageOf(smartmon('sda', 'VOLUME1', values, 'scsi')).replace(/device_model="[^"]*"/, `product="${model}"`);
  const gap = { reason: expect.stringContaining('RAID volume'), remedy: expect.stringContaining('Redfish') };

  test.each([
    'LOGICAL VOLUME',
    'PERC H730P Mini',
    'DELLBOSS VD',
    'MR9361-8i',
    'ServeRAID M5210',
    'SMC3108',
    'MR416i-p Gen11',
    'BOSS-N1',
    'RS3DC080',
  ])('of the model %s is not verified, although its controller reports good health', (model) =>
    expect(new SmartHost().read(volume(model))).toMatchObject({ faults: [], verified: [], gaps: [gap] }),
  );

  test('is recognised without SMART data, and in a sample from Ceph', () => {
    const host = new SmartHost([hostDisk('sda', 'VOLUME1', { model: 'LOGICAL_VOLUME' })]);
    expect(host.read('').gaps).toMatchObject([gap]);
    const drive = { id: 'HP_VOLUME1', member: 'm1', model: 'HP LOGICAL VOLUME', smart: { hasPassed: true } };
    host.others = { ceph: [{ facts: { drives: [drive] } }] };
    expect(host.read('')).toMatchObject({ verified: [], gaps: [gap] });
  });

  test('that its controller reports as failed is a fault, until the controller stops doing so', () => {
    const host = new SmartHost();
    const failed = volume('LOGICAL VOLUME', { device_smart_healthy: 0 });
    expect(host.read(failed).faults).toEqual(['VOLUME1 is failing: failed SMART self-assessment']);
    expect(host.read(volume('LOGICAL VOLUME')).faults).toEqual([]);
  });
});
