import { expect, test } from 'vitest';
import { evaluate } from '../../../src/sources/ceph/evaluate.ts';
import type { EvaluationSettings, Observations, PageObservation } from '../../../src/sources/ceph/observations.ts';

type Part = Partial<Observations>;

const page = (changes: Partial<PageObservation> = {}): Part => ({
  pages: [
    {
      manager: 'x',
      activeManager: 'x',
      standbys: 1,
      collections: 9,
      unchangedMs: 5000,
      hasIncreased: true,
      isIncreasing: true,
      periodMs: 15_000,
      ...changes,
    },
  ],
});
const oldPage = (changes: Partial<PageObservation> = {}) =>
  page({ unchangedMs: 61_000, isIncreasing: false, ...changes });
const port = (manager: string, answers: boolean): Part => ({ ports: [{ manager, respondsAsStandby: answers }] });
/** One monitor for each character, a, b, c …: `+` if it sends its banner. `seconds` is the time since this changed. */
const banners = (states: string, seconds = 600): Part => ({
  banners: [...states].map((state, i) => ({
    monitor: 'abcde'.charAt(i),
    reachable: state === '+',
    unchangedMs: seconds * 1000,
  })),
});
const increasing = (monitor: string, increasedAgoMs = 1000): Part => ({
  commits: [{ monitor, unchangedMs: increasedAgoMs, increasedAgoMs, hasIncreased: true }],
});
const stopped = (monitor: string, ms = 90_000) => increasing(monitor, ms);
const monitorReports = (quorum: string, activeManager?: string): Part => ({
  monitor: { quorum: [...quorum], monitorCount: 3, activeManager },
});

const merge = (parts: readonly Part[]): Observations => ({
  pages: parts.flatMap(({ pages = [] }) => pages),
  ports: parts.flatMap(({ ports = [] }) => ports),
  banners: parts.flatMap((part) => part.banners ?? []),
  commits: parts.flatMap(({ commits = [] }) => commits),
  monitor: parts.find(({ monitor }) => monitor)?.monitor,
});

interface Expected {
  readonly selected?: string | undefined;
  readonly quorum?: string;
  readonly reasons?: readonly string[];
  readonly conflicts?: readonly string[];
  readonly silentStandbys?: readonly string[];
  readonly areMonitorsTrusted?: boolean;
}

/** Expected result for a healthy cluster. Cases only list differences. */
const healthy = {
  selected: 'x',
  quorum: 'unknown',
  reasons: [],
  conflicts: [],
  silentStandbys: [],
  areMonitorsTrusted: false,
} satisfies Expected;

type Case = [name: string, parts: Part[], expected: Expected, settings?: Partial<EvaluationSettings>];

const cases: readonly Case[] = [
  // Selection of the manager.
  ['one manager, all monitors respond', [page(), banners('+++')], {}],
  ['no manager serves a page', [port('x', false), banners('+++')], { selected: undefined, reasons: ['no_manager'] }],
  ['a page that has not changed for too long', [oldPage(), banners('+++')], { reasons: ['frozen'] }],
  [
    'a page that has not changed for less than three of its periods',
    [oldPage({ periodMs: 30_000 }), banners('+++')],
    {},
  ],
  ['a page without a counter cannot be frozen', [page({ unchangedMs: undefined, collections: undefined })], {}],
  [
    'two serve, and the selected one is frozen while the other one changes',
    [oldPage(), page({ manager: 'y', activeManager: 'y', collections: 4, unchangedMs: 2000 }), banners('+++')],
    { selected: 'y', conflicts: ['several_active'] },
  ],
  [
    'two serve and both change: the selection stays',
    [page(), page({ manager: 'y', activeManager: 'y', collections: 4, unchangedMs: 2000 }), banners('+++')],
    { conflicts: ['several_active'] },
  ],
  [
    'two serve, and one never changed',
    [page({ hasIncreased: false }), page({ manager: 'y', activeManager: 'y', collections: 4 }), banners('+++')],
    { selected: 'y', conflicts: ['several_active'] },
  ],
  ['two addresses of one manager count once', [page(), page({ manager: 'y', collections: 10 }), banners('+++')], {}],
  [
    'the monitors name another serving manager as active',
    [page(), page({ manager: 'y', activeManager: 'y', collections: 4 }), banners('+++'), monitorReports('abc', 'y')],
    { selected: 'y', quorum: 'yes', conflicts: ['several_active'], areMonitorsTrusted: true },
  ],
  [
    'the monitors name an active manager that serves no page here',
    [page(), banners('+++'), monitorReports('abc', 'z')],
    { quorum: 'yes', conflicts: ['other_active'], areMonitorsTrusted: true },
  ],
  // Number of standbys.
  [
    'a standby that refuses connections, and a page that counts it',
    [page(), port('y', false)],
    { silentStandbys: ['y'] },
  ],
  ['one that refuses connections, and a page that counts none', [page({ standbys: 0 }), port('y', false)], {}],
  ['two that refuse connections, and a page that counts one', [page(), port('y', false), port('z', false)], {}],
  ['one responds, one refuses connections, and one is counted', [page(), port('y', true), port('z', false)], {}],
  ['a stale page does not count', [oldPage(), port('y', false)], { reasons: ['frozen'] }],
  // State of the quorum.
  ['commits move', [page(), banners('+++'), increasing('a')], { quorum: 'yes' }],
  ['one of three commits nothing', [page(), banners('+++'), stopped('c')], {}],
  [
    'two of three commit nothing',
    [page(), banners('+++'), stopped('b'), stopped('c')],
    { quorum: 'no', reasons: ['no_quorum'] },
  ],
  [
    'two of three do not commit, and one does',
    [page(), banners('+++'), increasing('a'), stopped('b'), stopped('c')],
    { quorum: 'yes' },
  ],
  ['two of three respond', [page(), banners('++-')], {}],
  ['two of four respond', [page(), banners('++--')], { quorum: 'no', reasons: ['no_quorum'] }],
  ['three of five respond', [page(), banners('+++--')], {}],
  [
    'one of three responds, without data about commits',
    [page(), banners('+--', 0)],
    { quorum: 'no', reasons: ['no_quorum'] },
  ],
  [
    'one of three just started to respond, and commits increased before',
    [page(), banners('+--', 0), increasing('a')],
    { quorum: 'unknown', reasons: ['quorum_unclear'] },
  ],
  [
    'one of three responds, and commits have increased since',
    [page(), banners('+--', 60), increasing('a')],
    { quorum: 'yes', conflicts: ['monitors_unreachable'] },
  ],
  [
    'one of three responds, and commits have stopped',
    [page(), banners('+--', 60), stopped('a', 59_000)],
    { quorum: 'no', reasons: ['no_quorum'] },
  ],
  [
    'none responds, and the manager continues to collect',
    [page(), banners('---', 60)],
    { quorum: 'unknown', conflicts: ['monitors_unreachable'] },
  ],
  ['all have just stopped responding', [page(), banners('---', 0)], { reasons: ['quorum_unclear'] }],
  [
    'none responds, and the manager has stopped',
    [page({ unchangedMs: 55_000, isIncreasing: false }), banners('---', 60)],
    { quorum: 'no', reasons: ['no_quorum'] },
  ],
  ['the only configured one of three is silent', [page(), banners('-')], {}, { monitorCount: 3 }],
  [
    'both configured ones of three are silent',
    [page({ hasIncreased: false }), banners('--', 60)],
    { quorum: 'no', reasons: ['no_quorum'] },
    { monitorCount: 3 },
  ],
  ['no monitor is configured', [page()], {}, { monitorCount: 3 }],
  [
    'one of four configured ones was replaced, and one of the other three restarts',
    [page(), banners('++--', 60)],
    {},
    { monitorCount: 3 },
  ],
  // Responses of the monitors to commands.
  [
    'a monitor reports its quorum',
    [page(), banners('++-'), monitorReports('ab')],
    { quorum: 'yes', areMonitorsTrusted: true },
  ],
  [
    'a monitor reports a quorum, most of which has been unreachable for a moment',
    [page(), banners('+--', 5), increasing('a', 9000), monitorReports('abc')],
    { reasons: ['quorum_unclear'] },
  ],
  [
    'it still does so after the time in which it detects a loss',
    [page(), banners('+--', 31), monitorReports('abc')],
    { quorum: 'yes', conflicts: ['monitors_unreachable'], areMonitorsTrusted: true },
  ],
  ['a monitor outside of the quorum, while the others may have one', [page(), banners('+++'), monitorReports('')], {}],
  ['one of three only reports itself', [page(), banners('+++'), monitorReports('a')], {}],
  [
    'the response takes precedence over commits that do not increase',
    [page(), banners('+++'), stopped('a'), stopped('b'), monitorReports('abc')],
    { quorum: 'yes', areMonitorsTrusted: true },
  ],
  // After a loss of the quorum.
  [
    'the quorum is back, and the page has not been updated since',
    [page({ isIncreasing: false }), banners('+++')],
    { reasons: ['no_quorum'] },
    { hadLostQuorum: true },
  ],
  ['the quorum is back, and the page has been updated', [page(), banners('+++')], {}, { hadLostQuorum: true }],
];

test.each<Case>(cases.map(([name, parts, expected, settings = {}]) => [name, parts, expected, settings]))(
  '%s',
  (_, parts, expected, settings) => {
    const evaluation = evaluate(merge(parts), {
      frozenAfterMs: 60_000,
      monitorCount: 0,
      selected: 'x',
      hadLostQuorum: false,
      ...settings,
    });
    const { selected, conflicts, areMonitorsTrusted, quorum, reasons, silentStandbys } = evaluation;
    expect({
      selected,
      quorum,
      areMonitorsTrusted,
      silentStandbys,
      reasons: [...reasons],
      conflicts: [...conflicts],
    }).toEqual({
      ...healthy,
      ...expected,
    });
  },
);

test('a monitor that does not respond is missing, unless a manager reports it in the quorum', () => {
  const settings = { frozenAfterMs: 60_000, monitorCount: 0, hadLostQuorum: false };
  const listAbsent = (...parts: readonly Part[]) => evaluate(merge(parts), settings).downMonitors;
  expect(listAbsent(page(), banners('++-'))).toEqual(['c']);
  // The page only counts if it was certainly collected after c stopped responding.
  const quorum = ['a', 'b', 'c'];
  expect(listAbsent(page({ quorum }), banners('++-'))).toEqual([]);
  expect(listAbsent(page({ quorum }), banners('++-', 20))).toEqual(['c']);
  expect(listAbsent(oldPage({ quorum }), banners('++-'))).toEqual(['c']);
});
