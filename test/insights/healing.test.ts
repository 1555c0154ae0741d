import { expect, test } from 'vitest';
import { healed } from '../../src/insights/healing.ts';
import { derive } from './facts.ts';

const m3 = { name: 'm3', status: 'evacuated', url: 'https://m3:8443', roles: [] };
const moved = (more: object = {}) => ({
  project: 'web',
  name: 'a',
  kind: 'container',
  member: 'm1',
  state: 'running',
  evacuateOrigin: 'm3',
  lastUsedAt: 1100,
  lastPowerRunning: true,
  nics: [],
  pools: [],
  ...more,
});
const on = { member: 'm3', reachable: true, powerOn: true };

/**
 * The member is silent since 1000 and healed after 60 s, and its instance started elsewhere at 1100. A new process only
 * sees the result.
 */
const traces = {
  members: [m3],
  histories: [{ member: 'm3', seenAt: 2000 }],
  healingAfterSeconds: 60,
  currentOutages: [{ member: 'm3', since: 1000 }],
  pastOutagesSince: 0,
  instances: [moved()],
};
const past = { member: 'm3', since: 1000, until: 1200 };
const byEvent = { members: [m3], histories: [{ member: 'm3', healedAt: 1100, seenAt: 1101 }] };
const silent = { lxd: { m3: false } };
const answers = { lxd: { m3: true } };
const booted = (at: number) => ({ boot: { member: 'm3', at } });

const rows: readonly [string, object, object, object, number | undefined][] = [
  ['the event reported it', byEvent, on, silent, 1],
  [
    'the event reported it, and the member responds again without a reboot',
    { ...byEvent, ...booted(900) },
    on,
    answers,
    1,
  ],
  ['the event reported it, and the boot time of the member is unknown', byEvent, on, answers, 1],
  ['the host has booted since', { ...byEvent, ...booted(1200) }, on, answers, 0],
  ['its last boot time is outdated while it is silent', { ...byEvent, ...booted(1200) }, on, silent, 1],
  ['it was restored', { ...byEvent, members: [{ ...m3, status: 'online' }] }, on, answers, 0],
  [
    'it was healed and restored, and then evacuated by an operator',
    { members: [m3], histories: [{ member: 'm3', healedAt: 1100, restoredAt: 1500, startedAt: 2000 }] },
    on,
    silent,
    0,
  ],
  [
    'it was healed, restored without an event, and then evacuated by an operator',
    { members: [m3], histories: [{ member: 'm3', healedAt: 1100, evacuatedAt: 2000 }] },
    on,
    silent,
    0,
  ],
  [
    'it was evacuated by an operator and restored before it was healed',
    { members: [m3], histories: [{ member: 'm3', evacuatedAt: 500, restoredAt: 600, healedAt: 1100 }] },
    on,
    silent,
    1,
  ],
  ['it is off', byEvent, { ...on, powerOn: false }, silent, 0],
  ['the BMC does not answer', byEvent, { ...on, reachable: false }, silent, undefined],
  ['the BMC does not report the power state', byEvent, { member: 'm3', reachable: true }, silent, undefined],
  ['the BMC belongs to another member', byEvent, { ...on, member: 'm1' }, silent, undefined],
  ['derived from other data', traces, on, silent, 1],
  [
    "derived: an operator's evacuation ended long ago",
    { ...traces, histories: [{ member: 'm3', evacuatedAt: 500, restoredAt: 600, seenAt: 2000 }] },
    on,
    silent,
    1,
  ],
  ['derived: it responds again without a reboot', { ...traces, ...booted(900) }, on, answers, 1],
  ['derived: it responds again after a reboot', { ...traces, ...booted(1200) }, on, answers, 0],
  ['derived: its outage has ended', { ...traces, currentOutages: [], pastOutages: [past] }, on, answers, 1],
  [
    'derived: another member was silent',
    { ...traces, currentOutages: [], pastOutages: [{ ...past, member: 'm2' }] },
    on,
    answers,
    0,
  ],
  ['derived: no member was silent', { ...traces, currentOutages: [] }, on, answers, 0],
  [
    'derived: the instances were started long after its outage',
    { ...traces, currentOutages: [], pastOutages: [past], instances: [moved({ lastUsedAt: 5000 })] },
    on,
    answers,
    0,
  ],
  [
    'derived: its outage may be forgotten',
    { ...traces, currentOutages: [], pastOutagesSince: 1101 },
    on,
    answers,
    undefined,
  ],
  ['derived: healing is disabled', { ...traces, healingAfterSeconds: 0 }, on, silent, 0],
  [
    'derived: the instances were started before its outage',
    { ...traces, instances: [moved({ lastUsedAt: 990 })] },
    on,
    silent,
    0,
  ],
  [
    'derived: the instances were started earlier than LXD heals',
    { ...traces, instances: [moved({ lastUsedAt: 1059 })] },
    on,
    silent,
    0,
  ],
  [
    'derived: none of its instances runs elsewhere',
    { ...traces, instances: [moved({ state: 'stopped' })] },
    on,
    silent,
    0,
  ],
  [
    'derived: the start of its evacuation was observed',
    { ...traces, histories: [{ member: 'm3', startedAt: 980 }] },
    on,
    silent,
    0,
  ],
  [
    'derived: the end of its evacuation was observed',
    { ...traces, histories: [{ member: 'm3', evacuatedAt: 980 }] },
    on,
    silent,
    0,
  ],
  ['derived: offline, but not healed yet', { ...traces, members: [{ ...m3, status: 'offline' }] }, on, silent, 0],
  ['derived: the configuration is unreadable', { ...traces, healingAfterSeconds: undefined }, on, silent, undefined],
  ['derived: the warnings are unreadable', { ...traces, currentOutages: undefined }, on, silent, undefined],
  ['derived: the instances are unreadable', { ...traces, instances: undefined }, on, silent, undefined],
  ['derived: it was never read', traces, on, {}, undefined],
];

test.each(rows)('%s', (_name, lxd, bmc, reachability, expected) => {
  const expectedLines =
    expected === undefined ? [] : [`rackwatch_member_healed_while_powered{member="m3"} ${expected}`];
  const lines = derive(healed, { lxd, bmc }, {}, reachability as Record<string, Record<string, boolean>>);
  expect(lines.filter((line) => !line.startsWith('rackwatch_member_healed{'))).toEqual(expectedLines);
});

test.each([
  ['without power', byEvent, { ...on, powerOn: false }, silent, 1],
  ['without a BMC', byEvent, {}, silent, 1],
  ['restored', { ...byEvent, members: [{ ...m3, status: 'online' }] }, on, answers, 0],
])('healed, %s', (_name, lxd, bmc, reachability, expected) => {
  expect(derive(healed, { lxd, bmc }, {}, reachability as Record<string, Record<string, boolean>>)).toContain(
    `rackwatch_member_healed{member="m3"} ${expected}`,
  );
});

test('without LXD there are no values', () => {
  expect(derive(healed, { bmc: on })).toEqual([]);
});
