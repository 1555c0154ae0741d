import { expect, test } from 'vitest';
import { isOk, type Report, type TargetReport } from '../../../src/cli/doctor/report.ts';
import { renderReport } from '../../../src/cli/doctor/text.ts';
import { shouldUseColour } from '../../../src/cli/layout.ts';

const well: TargetReport = {
  source: 'lxd',
  target: 'abydos',
  reached: true,
  code: null,
  reason: null,
  version: '5.0.2',
  clock_offset_seconds: 0,
  took_seconds: 0.214,
  unreached_addresses: [],
  advice: [],
};
const dead: TargetReport = {
  ...well,
  source: 'bmc',
  reached: false,
  code: 'connect',
  reason: 'no answer',
  version: null,
  clock_offset_seconds: null,
  took_seconds: null,
};

const healthy: Report = {
  probes: [],
  notifications: [],
  not_applied: [],
  rules: [],
  version: '1.2.3',
  ok: true,
  verdict: { state: 'ok', sentence: 'All is well.' },
  targets: [well],
  missing: [],
  untold: [],
  layers: [],
  not_verified: [],
  health_checks: [],
  idle_alerts: [],
  unmatched: [],
  not_configured: [],
  without_input: { alerts: [], panels: {} },
  joins: [{ join: 'osd_member', total: 12, missed: 0, names: [] }],
  next_failure: { known: true, redundancy: [], member_loss: [], osd_loss: [] },
  series: { exported: 0, unused: 0, total: 0, sources: [], families: [] },
  duplicates: [],
};

const ill: Report = {
  ...healthy,
  ok: false,
  targets: [
    { ...well, unreached_addresses: [{ address: 'https://10.0.0.19:8443', code: 'connect' }] },
    { ...well, target: 'langara', clock_offset_seconds: -7 },
    dead,
  ],
  missing: [
    {
      source: 'lxd',
      targets: ['abydos', 'langara'],
      collector: 'links',
      code: 'forbidden',
      reason: '/1.0/resources: LXD answered 403',
      lost: "The hosts' links.",
    },
    { source: 'insights', targets: [], collector: 'ports', code: 'internal', reason: 'a fault', lost: 'Ports.' },
  ],
  joins: [{ join: 'osd_member', total: 12, missed: 5, names: ['osd.1 on host node1', 'osd.2 on host node1'] }],
  next_failure: {
    known: true,
    redundancy: [
      {
        component: 'psu',
        member: 'abydos',
        name: null,
        current: 1,
        expected: 2,
        minimum: 1,
        faults_tolerated: 0,
      },
    ],
    member_loss: [{ member: 'abydos', resource: 'memory', name: null, margin_bytes: -1024, margin_ratio: null }],
    osd_loss: [{ osd: '3', member: null, device_class: null, margin_bytes: null }],
  },
};

const show = (report: Report): string => renderReport(report, { colour: false });

test('a healthy cluster', () => {
  expect(show(healthy).split('\n')).toEqual([
    'OK: every configured target was reached and read.',
    'State: All is well.',
    '',
    'SOURCE  TARGET  REACHED  VERSION  CLOCK OFFSET  TOOK',
    'lxd     abydos  yes      5.0.2    0 s           0.21 s',
    '',
    'Missing data',
    '  None: every collector of every reachable target succeeded.',
    '',
    'Names matched between systems',
    '  osd_member  12 of 12  OSDs that are on a member of LXD',
    '',
    'Impact of the next failure',
    '  None found.',
    '',
  ]);
});

test('lists unconfigured sources first, and omits empty sections', () => {
  const not_configured = [
    { source: 'ceph', alerts: ['CephOsdDown', 'CephQuorumLost'], panels: { Storage: 9, Cluster: 1 } },
    { source: 'bmc', alerts: [], panels: {} },
  ];
  const text = show({ ...healthy, not_configured });
  expect(text).toMatch(/^OK: every configured target was reached and read\. Not configured: ceph, bmc\.\n/);
  expect(text).toContain('\nNot configured\n  ceph: no data for 2 alerts, 10 panels of Storage, Cluster\n  bmc\n\n');
});

test('different releases and advice are not problems', () => {
  const targets = [
    { ...well, advice: ['guard its key'] },
    { ...well, version: '5.0.3' },
    { ...well, source: 'ovn', version: '23.03' },
    { ...well, source: 'ovn', version: '3.1.0' },
  ];
  const text = show({ ...healthy, targets });
  expect(text).toContain('\nlxd: abydos: guard its key\nlxd: versions differ: 5.0.2, 5.0.3\n\n');
  expect(isOk({ ...healthy, targets })).toBe(true);
});

test('alerts and panels without data are listed, but are not problems', () => {
  const without_input = { alerts: ['SwitchStackRingOpen'], panels: { Hardware: ['Firmware', 'Ports'] } };
  const text = show({ ...healthy, without_input });
  expect(text).toContain(
    '\nAlerts and panels without data in this cluster\n  alerts:\n    SwitchStackRingOpen\n  panels:\n    2 in dashboard Hardware\n\n',
  );
  expect(text).toMatch(/^OK: every/);
  expect(show(healthy)).not.toContain('without data in this cluster');
});

test('alerts without input are listed, and are problems if that is not intentional', () => {
  const alerts = Array.from({ length: 9 }, (_, i) => `SomeAlertOfProviders${i}`);
  const meant = { source: 'frr', reason: 'collectors: bfd: is false', alerts: ['BfdSessionDown'], intended: true };
  const reported = show({ ...healthy, idle_alerts: [meant] });
  expect(reported).toContain('\nAlerts that cannot fire\n  frr: collectors: bfd: is false\n    BfdSessionDown\n\n');
  expect(reported).toMatch(/^OK: every configured target was reached and read; 1 alert cannot fire\.\n/);
  const wrong = { source: 'frr', reason: 'roles: transit: 1: no peer', alerts, intended: false };
  const text = show({ ...healthy, ok: false, idle_alerts: [meant, wrong] });
  expect(text).toMatch(/^NOT OK: 10 alerts cannot fire\.\n/);
  expect(text.split('\n').filter((line) => line.includes('SomeAlertOfProviders'))).toHaveLength(3);
  expect(isOk({ ...healthy, idle_alerts: [meant] })).toBe(true);
  expect(isOk({ ...healthy, idle_alerts: [wrong] })).toBe(false);
});

test('a cluster with all sources', () => {
  expect(show(ill).split('\n')).toEqual([
    'NOT OK: 1 of 3 targets not reached, 1 address not reached, 2 collectors without data, 5 names without a match.',
    'State: All is well.',
    '',
    'SOURCE  TARGET   REACHED  VERSION  CLOCK OFFSET  TOOK',
    'lxd     abydos   yes      5.0.2    0 s           0.21 s',
    'lxd     langara  yes      5.0.2    -7 s (large)  0.21 s',
    'bmc     abydos   NO       –        –             –       no answer (connect)',
    'lxd: no answer from https://10.0.0.19:8443 (connect)',
    '',
    'Missing data',
    '  lxd: links of abydos, langara: permission denied (forbidden)',
    "    missing: The hosts' links.",
    '    reason:  /1.0/resources: LXD answered 403',
    '  insights: ports: failed (internal)',
    '    missing: Ports.',
    '    reason:  a fault',
    '',
    'Names matched between systems',
    '  osd_member  7 of 12  OSDs that are on a member of LXD',
    '    no match: osd.1 on host node1',
    '    no match: osd.2 on host node1',
    '    no match: and 3 more',
    '    set members: { <member>: { ceph_host: … } } if Ceph has another name for the host',
    '',
    'Impact of the next failure',
    '  psu abydos: 1 of 2 working, 1 needed: the next failure is an outage',
    '  without abydos: no memory for its instances elsewhere, 1.0 KiB short',
    '  without osd.3: its data cannot be recovered elsewhere',
    '',
  ]);
});

test('an empty configuration', () => {
  const next_failure = { ...healthy.next_failure, known: false };
  const text = show({ ...healthy, targets: [], joins: [], next_failure });
  expect(text).toContain('The configuration has no source.');
  expect(text).toContain('None: this needs LXD or Incus and another source.');
  expect(text).toContain('Unknown: no source provides redundancy data.');
});

test('colors only repeat the text', () => {
  const start = String.fromCharCode(27);
  const coloured = renderReport(ill, { colour: true });
  expect(coloured).toContain(`${start}[31mbmc     abydos   NO`);
  expect(coloured.replaceAll(new RegExp(`${start}\\[\\d+m`, 'g'), '')).toBe(show(ill));
  expect(show(ill)).not.toContain(start);
});

test('text of monitored systems cannot control the terminal', () => {
  const reason = 'evil\u001b[2Jtext\r\nwith\u009bcontrols';
  const text = show({
    ...ill,
    targets: [{ ...dead, reason }],
    missing: [{ source: 'lxd', targets: [reason], collector: 'links', code: 'forbidden', reason, lost: '' }],
    joins: [{ join: 'bmc_member', total: 1, missed: 1, names: [reason] }],
  });
  expect(text.replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
  expect(text).toContain('evil [2Jtext with controls');
});

test('lists data that a system does not provide, the remedy, and affected alerts', () => {
  const untold = {
    source: 'ceph',
    target: 'cluster',
    subject: 'osd_usage',
    what: 'how full each OSD is',
    remedy: 'ceph config set a b',
    alerts: ['CephOsdFull', 'CephOsdNearlyFull'],
  };
  const lines = show({ ...healthy, untold: [untold, { ...untold, what: 'latency', alerts: [] }] }).split('\n');
  const start = lines.indexOf('Missing data');
  expect(lines.slice(start + 1, start + 6)).toEqual([
    '  ceph: cluster does not report how full each OSD is',
    '    to enable:   ceph config set a b',
    '    cannot fire: CephOsdFull, CephOsdNearlyFull',
    '  ceph: cluster does not report latency',
    '    to enable:   ceph config set a b',
  ]);
  expect(lines[0]).toBe('OK: every configured target was reached and read; 2 alerts cannot fire.');
});

test('shows health checks of Ceph without control characters', () => {
  const check = { target: 'cluster', check: 'OSD_DOWN', level: 'warn', muted: false } as const;
  const checks = [{ ...check, summary: '1 osds \u001b[2Jdown', details: ['osd.3 is down'] }];
  const lines = show({ ...healthy, health_checks: checks }).split('\n');
  const start = lines.indexOf('Health checks of Ceph');
  expect(lines.slice(start + 1, start + 3)).toEqual(['  OSD_DOWN: 1 osds  [2Jdown', '    osd.3 is down']);
});

test.each([
  [{ isTTY: true }, {}, true],
  [{ isTTY: true }, { NO_COLOR: '' }, true],
  [{ isTTY: true }, { NO_COLOR: '1' }, false],
  [{ isTTY: true }, { NO_COLOR: '1', FORCE_COLOR: '1' }, false],
  [{}, {}, false],
  [{ isTTY: false }, {}, false],
])('colour on %j with %j: %j', (stream, env, expected) => {
  expect(shouldUseColour(stream, env)).toBe(expected);
});

test('names a layer that no source reads in the first line, and says what to do', () => {
  const layer = { layer: 'ceph', title: 'Ceph', evidence: 'the storage pool remote', source: 'ceph' } as const;
  const render = (coverage: 'unread' | 'declared') =>
    renderReport({ ...healthy, layers: [{ ...layer, coverage }] }, { colour: false });
  expect(render('unread')).toMatch(/^OK: .* In use and not monitored: Ceph\./);
  expect(render('unread')).toContain(
    'Ceph, used by the storage pool remote: configure the source `ceph`, or add ceph to `not_monitored`',
  );
  expect(render('declared')).not.toContain('In use and not monitored');
});

test('lists what is not verified, and stays OK', () => {
  const item = { source: 'incus', subject: 'the carrier', reason: 'frozen', remedy: 'upgrade', alerts: ['LinkDown'] };
  const report = { ...healthy, not_verified: [item] };
  const text = renderReport(report, { colour: false });
  expect(isOk(report)).toBe(true);
  expect(text).toMatch(/^OK: .*; 1 item is not verified\.\n/);
  expect(text).toContain(
    'Not verified\n  incus: the carrier\n    reason:    frozen\n    to verify: upgrade\n    affects:   LinkDown\n',
  );
});

test.each([
  ['image_instance', true],
  ['osd_member', false],
] as const)('with a name of %s without a match, ok is %s', (join, ok) => {
  expect(isOk({ ...healthy, joins: [{ join, total: 2, missed: 1, names: ['x'] }] })).toBe(ok);
});

test('one server gets no lines about absent systems, but all problems', () => {
  const showSingle = (report: Report) => renderReport(report, { colour: false, isSingleServer: true });
  const text = showSingle({
    ...healthy,
    targets: [{ ...well, target: 'cluster' }],
    not_configured: [{ source: 'ceph', alerts: ['CephOsdDown'], panels: {} }],
    without_input: { alerts: ['VrrpMasterCount'], panels: {} },
    next_failure: { ...healthy.next_failure, member_loss: ill.next_failure.member_loss },
  });
  expect(text).toBe(`OK: every configured target was reached and read.
State: All is well.

SOURCE  TARGET  REACHED  VERSION  CLOCK OFFSET  TOOK
lxd     API     yes      5.0.2    0 s           0.21 s
`);
  expect(showSingle(ill)).toMatch(/^NOT OK.*permission denied.*no match: osd\.1.*psu abydos: 1 of 2/s);
});
