import { describe, expect, test } from 'vitest';
import { maintenance } from '../../src/insights/maintenance.ts';
import { derive, type Reachability } from './facts.ts';

const member = (name: string, status = 'online') => ({ name, status, url: `https://${name}:8443`, roles: [] });
const moved = (name: string, more: object = {}) => ({
  project: 'web',
  name,
  kind: 'container',
  member: 'm1',
  state: 'running',
  evacuateOrigin: 'm3',
  lastUsedAt: 500,
  lastPowerRunning: true,
  nics: [],
  pools: [],
  ...more,
});
const evacuating = { member: 'm3', kind: 'evacuating', startedAt: 400 };
const restoring = { member: 'm3', kind: 'restoring', startedAt: 900 };

/** Samples of m3 without its name. */
function show(lxd: object, reachability: Reachability = {}): string[] {
  const all = { maintenance: [], histories: [], instances: [], ...lxd };
  const lines = derive(maintenance, { lxd: all }, {}, reachability).filter((line) => line.includes('member="m3"'));
  return lines.map((line) =>
    line
      .replace('rackwatch_member_', '')
      .replace(/member="m3",?/, '')
      .replace('{}', ''),
  );
}

const phases = (present: string) =>
  ['evacuating', 'evacuated', 'restoring'].map(
    (phase) => `maintenance_phase{phase="${phase}"} ${phase === present ? 1 : 0}`,
  );

describe('phases', () => {
  const members = (status: string) => ({ members: [member('m1'), member('m3', status)] });
  test.each([
    ['online', members('online'), ['maintenance 0', ...phases('')]],
    ['offline', members('offline'), ['maintenance 0', ...phases('')]],
    [
      'the start of an evacuation, before LXD reports the member as evacuated',
      { ...members('online'), maintenance: [evacuating] },
      ['maintenance 1', ...phases('evacuating'), 'maintenance_start_timestamp_seconds 400'],
    ],
    [
      'an evacuation, during which LXD already reports the member as evacuated',
      { ...members('evacuated'), maintenance: [evacuating] },
      ['maintenance 1', ...phases('evacuating'), 'maintenance_start_timestamp_seconds 400'],
    ],
    ['evacuated', members('evacuated'), ['maintenance 1', ...phases('evacuated')]],
    [
      'a restore, during which LXD already reports the member as online',
      { ...members('online'), maintenance: [restoring], histories: [{ member: 'm3', startedAt: 400 }] },
      ['maintenance 1', ...phases('restoring'), 'maintenance_start_timestamp_seconds 400'],
    ],
    [
      'the evacuation of another member',
      { ...members('online'), maintenance: [{ ...evacuating, member: 'm1' }] },
      ['maintenance 0', ...phases('')],
    ],
    ['evacuating, according to its state', { ...members('evacuating'), maintenance: undefined }, ['maintenance 1']],
    [
      'restoring, if states show it',
      { ...members('restoring'), maintenance: undefined, statesShowMaintenance: true },
      ['maintenance 1', ...phases('restoring')],
    ],
    [
      'online, if states show maintenance',
      { ...members('online'), maintenance: undefined, statesShowMaintenance: true },
      ['maintenance 0', ...phases('')],
    ],
    ['evacuated, operations unknown', { ...members('evacuated'), maintenance: undefined }, ['maintenance 1']],
    ['online, operations unknown', { ...members('online'), maintenance: undefined }, []],
    ['LXD silent', { members: undefined }, []],
  ])('%s', (_name, lxd, expected) => {
    expect(show(lxd).sort()).toEqual([...expected].sort());
  });
});

describe('the start', () => {
  const start = (lxd: object) =>
    show({ members: [member('m3', 'evacuated')], ...lxd }).find((line) => line.startsWith('maintenance_start'));
  test.each([
    [
      'from a running evacuation, whatever happened before',
      { maintenance: [evacuating], histories: [{ member: 'm3', startedAt: 100 }] },
      400,
    ],
    [
      'from the observed start',
      { histories: [{ member: 'm3', startedAt: 300, seenAt: 200 }], instances: [moved('a')] },
      300,
    ],
    [
      'from the first start of a moved instance',
      { histories: [{ member: 'm3', seenAt: 800 }], instances: [moved('a'), moved('b', { lastUsedAt: 450 })] },
      450,
    ],
    [
      'not from a virtual machine, which is migrated live',
      { histories: [{ member: 'm3', seenAt: 800 }], instances: [moved('a', { kind: 'virtual-machine' })] },
      800,
    ],
    [
      'not from an instance that was already stopped',
      { histories: [{ member: 'm3', seenAt: 800 }], instances: [moved('a', { state: 'stopped' })] },
      800,
    ],
    [
      'not from a returned instance',
      { histories: [{ member: 'm3', seenAt: 800 }], instances: [moved('a', { member: 'm3' })] },
      800,
    ],
    [
      'not from an instance of another member',
      { histories: [{ member: 'm3', seenAt: 800 }], instances: [moved('a', { evacuateOrigin: 'm2' })] },
      800,
    ],
    ['from a restore, if nothing else is known', { maintenance: [restoring] }, 900],
    ['from the first observation', { histories: [{ member: 'm3', seenAt: 800 }] }, 800],
  ])('%s', (_name, lxd, expected) => {
    expect(start(lxd)).toBe(`maintenance_start_timestamp_seconds ${expected}`);
  });

  test('an unknown start has no sample', () => expect(start({})).toBeUndefined());
});

test('an evacuated member that does not respond has its own state, and one that was never read has no sample', () => {
  const lxd = { members: [member('m1'), member('m2'), member('m3', 'evacuated')], maintenance: [] };
  const lines = derive(maintenance, { lxd }, {}, { lxd: { cluster: true, m1: true, m3: false } });
  expect(lines.filter((line) => line.includes('reachable'))).toEqual([
    'rackwatch_member_reachable{member="m1"} 1',
    'rackwatch_member_reachable{member="m3"} 0',
  ]);
  expect(lines).toContain('rackwatch_member_maintenance{member="m3"} 1');
});

test('a member that LXD has healed is not in maintenance until it is restored', () => {
  const healed = { members: [member('m3', 'evacuated')], histories: [{ member: 'm3', healedAt: 700, seenAt: 710 }] };
  expect(show(healed)).toEqual(['maintenance 0', ...phases('')]);
  expect(show({ ...healed, maintenance: [restoring] })).toContain('maintenance 1');
});

test('a member that was or may have been healed mutes nothing after it responds again', () => {
  const answers = { lxd: { m3: true } };
  const lxd = {
    members: [member('m3', 'evacuated')],
    healingAfterSeconds: 60,
    currentOutages: [],
    pastOutagesSince: 400,
    instances: [moved('a')],
  };
  const maintenanceOf = (more: object) =>
    show({ ...lxd, ...more }, answers).find((line) => line.startsWith('maintenance '));
  expect(maintenanceOf({ pastOutages: [{ member: 'm3', since: 430, until: 600 }] })).toBe('maintenance 0');
  expect(maintenanceOf({})).toBe('maintenance 1');
  expect(maintenanceOf({ pastOutagesSince: 501 })).toBeUndefined();
  expect(maintenanceOf({ pastOutagesSince: 501, healingAfterSeconds: undefined })).toBe('maintenance 1');
});

test('each of several members has its own state', () => {
  const lxd = { members: [member('m1'), member('m3', 'evacuated')], maintenance: [] };
  const lines = derive(maintenance, { lxd });
  expect(lines.filter((line) => /maintenance\{/.test(line))).toEqual([
    'rackwatch_member_maintenance{member="m1"} 0',
    'rackwatch_member_maintenance{member="m3"} 1',
  ]);
});
