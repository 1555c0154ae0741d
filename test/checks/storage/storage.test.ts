import { expect, test } from 'vitest';
import type { ObservedCluster } from '../../insights/targets.ts';
import { findingsOf, verdictOf } from '../judging.ts';

const ceph = (facts: object): ObservedCluster => ({ ceph: [{ facts: { staleReasons: [], ...facts } }] });
const pool = (more: object) => ({ name: 'vms', inactivePgs: 0, ...more });
const health = (status: string, checks: readonly (readonly [name: string, level?: string])[], more: object = {}) => ({
  health: { status, flags: [], checks: checks.map(([name, level = 'warn']) => ({ name, level })), ...more },
});

const osdUsage = (usedBytes: number) => ({
  osds: [{ id: '1', member: 'a', up: true, in: true, sizeBytes: 100, usedBytes }],
});

/** Findings that no other finding explains. */
const causesOf = (observed: ObservedCluster, previous?: ReturnType<typeof verdictOf>) =>
  verdictOf(observed, previous && { previous }).parts.flatMap(({ findings }) =>
    findings.filter(({ cause }) => !cause).map(({ check, state, thing }) => `${state} ${check} ${thing}`),
  );

test('an outage lasts until a newer response, even while it blocks the managers', () => {
  const outage = 'broken CephPgsInactive cephpool.vms';
  const before = verdictOf(ceph({ pools: [pool({ inactivePgs: 25 })] }));
  const frozen = verdictOf(ceph({ staleReasons: ['frozen'], pools: [pool({})] }), { previous: before });
  const withdrawn = ceph({ staleReasons: ['no_manager'] });
  expect(frozen.state).toBe('broken');
  expect(causesOf(withdrawn, frozen)).toContain(outage);
  expect(causesOf(ceph({ pools: [pool({})] }), frozen)).toEqual([]);
});

test('the monitors count inactive placement groups before they name the pools', () => {
  const observed = ceph({ pools: [pool({ inactivePgs: undefined })], ...health('ok', [], { inactivePgs: 25 }) });
  expect(causesOf(observed)).toEqual(['broken CephPgsInactive ceph.ceph.pgs']);
});

test.each([
  [1, '1 placement group of Ceph does not serve data'],
  [2, '2 placement groups of Ceph do not serve data'],
])('the verb agrees with %i inactive placement groups', (inactivePgs, text) => {
  const findings = findingsOf(ceph({ pools: [], ...health('ok', [], { inactivePgs }) }));
  expect(findings.find(({ check }) => check === 'CephPgsInactive')?.text).toBe(text);
});

const lxd = {
  pools: [
    { name: 'remote', driver: 'ceph', shared: true, cephPool: 'vms', volumes: [{ project: 'db', name: 'data' }] },
    { name: 'local', driver: 'zfs', shared: false },
  ],
  instances: [
    { project: 'default', name: 'www', pools: ['remote'], nics: [], state: 'running' },
    { project: 'default', name: 'ci', pools: ['local'], nics: [], state: 'running' },
  ],
};
/** Client sessions as Ceph lists them: one that LXD also knows, and one of another cluster. */
const images = [
  { pool: 'vms', volume: { kind: 'custom', project: 'db', name: 'data' } },
  { pool: 'vms', volume: { kind: 'container', project: 'default', name: 'other' } },
];
const clients = ['default/other', 'default/www', 'volume db/data'];

/** Details of the finding, and the names of the things that it may affect. */
function effectsOf(check: string, facts: object) {
  const [finding] = findingsOf({ ...ceph({ images, ...facts }), lxd: [{ facts: lxd }] }).filter(
    (finding) => finding.check === check,
  );
  return [finding?.details, finding?.affects?.map(({ name }) => name)];
}

test.each([
  [['.mgr', 'default.rgw.log'], ['default/www']],
  [['.mgr', 'backups'], []],
])('if the settings of a storage pool are hidden and Ceph also has %j, the clients are %j', (others, names) => {
  const pools = [pool({ inactivePgs: 3 }), ...others.map((name) => pool({ name }))];
  const hidden = { ...lxd, pools: [{ name: 'remote', driver: 'ceph', shared: true }] };
  const findings = findingsOf({ ...ceph({ pools }), lxd: [{ facts: hidden }] });
  const { affects = [] } = findings.find(({ check }) => check === 'CephPgsInactive') ?? {};
  expect(affects.flatMap(({ name }) => (name.startsWith('pool') ? [] : name))).toEqual(names);
});

test('instances and volumes on an inactive pool are possibly affected', () => {
  expect(effectsOf('CephPgsInactive', { pools: [pool({ inactivePgs: 3 })] })).toEqual([
    ['Possibly affected on vms: default/other, default/www and volume db/data'],
    clients,
  ]);
});

test('all pools that may be inactive are possibly affected, with their clients', () => {
  const pools = [pool({ inactivePgs: undefined }), pool({ name: 'media' })];
  expect(effectsOf('CephPgsInactive', { pools, ...health('ok', [], { inactivePgs: 3 }) })).toEqual([
    ['Possibly affected pools: vms', 'Possibly affected on vms: default/other, default/www and volume db/data'],
    ['pool vms', ...clients],
  ]);
});

test('slow operations possibly affect the pools on the device class of the OSD', () => {
  const pools = [pool({ deviceClass: 'ssd' }), pool({ name: 'media', deviceClass: 'hdd' }), pool({ name: 'any' })];
  const osds = ['ssd', 'hdd'].map((deviceClass, i) => ({ id: `${i}`, member: 'a', deviceClass, up: true, in: true }));
  const slow = (daemon: string) => ({ osds, pools, ...health('ok', [], { slowOps: new Map([[daemon, 2]]) }) });
  expect(effectsOf('CephSlowOps', slow('osd.0'))).toEqual([
    ['Possibly affected pools: vms and any', 'Possibly affected on vms: default/other, default/www and volume db/data'],
    ['pool vms', 'pool any', ...clients],
  ]);
  expect(effectsOf('CephSlowOps', slow('osd.1'))).toEqual([
    ['Possibly affected pools: media and any'],
    ['pool media', 'pool any'],
  ]);
  expect(effectsOf('CephSlowOps', slow('mon.a'))).toEqual([undefined, undefined]);
});

test.each([
  [
    'each error is a finding',
    health('error', [
      ['MON_DISK_CRIT', 'error'],
      ['MDS_DAMAGE', 'error'],
    ]),
    ['broken CephHealthError ceph.ceph.MDS_DAMAGE', 'degraded CephHealthError ceph.ceph.MON_DISK_CRIT'],
  ],
  [
    'old keys break nothing',
    health('error', [['AUTH_INSECURE_SERVICE_KEY_TYPE', 'error']]),
    ['info CephHealthWarning ceph.ceph.AUTH_INSECURE_SERVICE_KEY_TYPE'],
  ],
  [
    'an emergency setting that accepts old keys breaks nothing',
    health('error', [['AUTH_EMERGENCY_CIPHERS_SET', 'error']]),
    ['info CephHealthWarning ceph.ceph.AUTH_EMERGENCY_CIPHERS_SET'],
  ],
  [
    'a read-only file system refuses writes',
    health('warn', [['MDS_READ_ONLY']]),
    ['broken CephWritesRefused ceph.ceph.MDS_READ_ONLY'],
  ],
  ['a quota is reached', health('warn', [['POOL_FULL']]), ['broken CephWritesRefused ceph.ceph.POOL_FULL']],
  [
    'a full OSD fills its pools',
    health('error', [['OSD_FULL', 'error'], ['POOL_FULL']]),
    ['broken CephWritesRefused ceph.ceph.OSD_FULL'],
  ],
  [
    'a full OSD fills its pools, and its own check is muted',
    { ...health('warn', [['POOL_FULL']]), ...osdUsage(96) },
    ['degraded CephOsdFull osd.1'],
  ],
  [
    'a quota is reached, and its pool is known',
    { pools: [pool({ usedQuota: 1.01 })], ...health('warn', [['POOL_FULL']]) },
    ['broken CephWritesRefused ceph.ceph.POOL_FULL'],
  ],
  [
    'a nearly full OSD, whose usage is unknown',
    health('warn', [['OSD_NEARFULL'], ['POOL_NEARFULL'], ['PG_BACKFILL_FULL']]),
    ['degraded CephHealthWarning ceph.ceph.OSD_NEARFULL'],
  ],
  [
    'objects without a valid copy',
    health('error', [['OBJECT_UNFOUND'], ['PG_DAMAGED', 'error']], { unfoundObjects: 2 }),
    ['broken CephObjectsUnfound ceph.ceph.unfound'],
  ],
  ['a release that does not name checks', health('warn', []), ['degraded CephHealthWarning ceph.ceph']],
  ['clients are paused', health('ok', [], { flags: ['pausewr'] }), ['broken CephPaused ceph.ceph.pausewr']],
  ['ceph osd pause', health('ok', [], { flags: ['pauserd', 'pausewr'] }), ['broken CephPaused ceph.ceph.pauserd']],
  [
    'a flag that stops recovery, which Ceph reports as well',
    health('warn', [['OSDMAP_FLAGS']], { flags: ['norebalance'] }),
    ['degraded CephFlagLeftSet ceph.ceph.norebalance'],
  ],
  [
    'a flag that stops neither clients nor recovery',
    health('warn', [['OSDMAP_FLAGS']], { flags: ['nosnaptrim'] }),
    ['info CephHealthWarning ceph.ceph.OSDMAP_FLAGS'],
  ],
  [
    'slow operations',
    health('warn', [['SLOW_OPS']], {
      slowOps: new Map([
        ['osd.2', 17],
        ['osd.3', 0],
      ]),
    }),
    ['degraded CephSlowOps osd.2'],
  ],
  [
    'slow operations that Ceph still counts for a dead OSD',
    {
      ...health('warn', [['SLOW_OPS']], { slowOps: new Map() }),
      osds: [{ id: '2', member: 'a', up: false, in: true }],
    },
    ['degraded CephOsdDown osd.2'],
  ],
  ['a quota nearly reached', { pools: [pool({ usedQuota: 0.9 })] }, ['degraded CephPoolNearQuota cephpool.vms']],
])('%s', (_name, facts, expected) => {
  expect(causesOf(ceph(facts))).toEqual(expected);
});

test('the finding about refused writes names the pools that have reached their quotas', () => {
  const pools = [pool({ usedQuota: 1 }), pool({ name: 'media', usedQuota: 0.5 })];
  const findings = findingsOf(ceph({ pools, ...health('warn', [['POOL_FULL']]) }));
  expect(findings.find(({ check }) => check === 'CephWritesRefused')?.text).toBe(
    'Ceph refuses writes because the quota of vms is reached',
  );
});

test('the finding about old keys names the clients that have them', () => {
  const details = [
    'entity client.admin using insecure key type: aes',
    'entity client.crash using insecure key type: aes',
  ];
  const checks = [{ name: 'AUTH_INSECURE_CLIENT_KEY_TYPE', level: 'warn', summary: '2 clients', details }];
  const [finding] = findingsOf(ceph({ health: { status: 'warn', flags: [], checks } }));
  expect(finding?.text).toBe('old keys of Ceph are still used by client.admin and client.crash');
});

test('an OSD is full or nearly full at the limits of Ceph, if these are lower', () => {
  const { osds } = osdUsage(76);
  expect(causesOf(ceph({ osds }))).toEqual([]);
  const warned = { osds, fullRatios: { nearfull: 0.75, full: 0.95 }, ...health('warn', [['OSD_NEARFULL']]) };
  expect(causesOf(ceph(warned))).toEqual(['degraded CephOsdNearlyFull osd.1']);
  expect(causesOf(ceph({ osds, fullRatios: { nearfull: 0.7, full: 0.8 } }))).toEqual(['degraded CephOsdFull osd.1']);
});

test('after a restart without OSDs, the placement groups explain the MDS that cannot replay its journal', () => {
  const replaying = { filesystems: ['fs'], mdss: [{ name: 'm', member: 'a', filesystem: 'fs' }] };
  const unknownPgs = { inactivePgs: 8, pgStates: new Map([['unknown', 8]]) };
  const stuck = {
    ...health('warn', [['PG_AVAILABILITY']], unknownPgs),
    pools: [pool({ inactivePgs: 8, filesystem: 'fs' })],
  };
  let previous = verdictOf(ceph({}));
  const stateAt = (seconds: number, facts: object) => {
    previous = verdictOf(ceph({ ...replaying, ...facts }), { previous, nowMs: 1000 * seconds });
    return previous.state;
  };
  // The order and times are those of Ceph 16.2.15.
  expect(stateAt(10, {})).not.toBe('broken');
  for (const seconds of [30, 75]) expect(stateAt(seconds, health('ok', [], unknownPgs))).not.toBe('broken');
  expect(stateAt(80, stuck)).toBe('broken');
  expect(causesOf(ceph({ ...replaying, ...stuck }), previous)).toEqual(['broken CephPgsInactive cephpool.vms']);
});

test('a file system without any MDS is broken at once, and one whose MDS stays in replay after a minute', () => {
  const healthy = verdictOf(ceph({}));
  expect(verdictOf(ceph({ filesystems: ['fs'], mdss: [] }), { previous: healthy, nowMs: 60_000 }).state).toBe('broken');
  const replaying = ceph({ filesystems: ['fs'], mdss: [{ name: 'm', member: 'a', filesystem: 'fs' }] });
  const previous = verdictOf(replaying, { previous: healthy });
  expect(verdictOf(replaying, { previous, nowMs: 60_000 }).state).toBe('broken');
});
