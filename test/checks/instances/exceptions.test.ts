import { expect, test } from 'vitest';
import { preparePreflight } from '../../../src/preflight/preflight.ts';
import { selectSeries } from '../../../src/verdict/alerts/series.ts';
import { allFindingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { rowsOf } from '../../ui/render.ts';
import { failure } from '../../verdict/events/observing.ts';
import { guest } from '../../verdict/guests.ts';
import { type Day, day, faultsOf, LINK_LOCAL } from '../../verdict/instances/day.ts';
import { INNER } from '../probes/cluster.ts';

const keys = (values: Readonly<Record<string, string>>, more = {}) => ({
  minutes: 61,
  config: {
    ...Object.fromEntries(Object.entries(values).map(([key, value]) => [`user.rackwatch.${key}`, value])),
    ...more,
  },
});
const mayStop = keys({ may_stop: 'true' }, { 'boot.autostart': 'true' });

const withDisk = (usedBytes: number) => ({
  disks: [{ project: 'p', name: 'web', mountOrDevice: 'root', isRoot: true, usedBytes, sizeBytes: 100 }],
});

test.each(['stop', 'end'] as const)('may_stop excuses a %s with its derived probe, also in the uptime', async (how) => {
  const web = day({ ...mayStop, port: 'open' });
  web[how]();
  web.after(8);
  await web.restartRackwatch();
  const { input, verdict } = web.after(30);
  expect([verdict.sentence, selectSeries(allFindingsOf(verdict), input).size]).toEqual(['All is well.', 0]);
  expect(verdict.availability.map(({ condition }) => condition)).toEqual(['up', 'stopped', 'stopped']);
  expect(verdict.notVerified.map(({ subject }) => subject)).toContain('some faults of p/web');
});

test('may_stop does not excuse a failed start', () => {
  const web = day(mayStop);
  web.stop();
  web.after(8);
  web.facts = { failedOperations: [failure('Starting instance', 'no space left', { at: web.now() })] };
  expect(faultsOf(web.after(4))).toEqual(['broken InstanceDown']);
});

test.each([
  [{ may_stop: 'true' }, (web: Day) => web.end()],
  [{ InstanceEndedByItself: 'false' }, (web: Day) => web.end()],
  [{ InstanceDown: 'false' }, (web: Day) => web.stopWithHost()],
  [{ ProbeFailing: 'false' }, (web: Day) => Object.assign(web, { isOpen: false })],
])('%j hides a derived probe, but no configured one', (values, cause) => {
  const faults = (['open', 'configured'] as const).map((port) => {
    const web = day({ ...keys(values), port });
    cause(web);
    return faultsOf(web.after(12));
  });
  expect(faults).toEqual([[], ['broken ProbeFailing']]);
});

test.each([
  ['0.97', 95, 0],
  ['0.97', 98, 1],
  ['false', 100, 0],
  [' Off ', 100, 0],
  ['0.5', 60, 0],
  ['0.5', 95, 1],
  ['97', 95, 1],
  ['0', 95, 1],
])('InstanceDiskNearlyFull="%s" at %i percent gives %i faults', (value, used, count) => {
  const web = day(keys({ instancediskNearlyFull: value }));
  web.facts = withDisk(used);
  expect(web.after(4).findings).toHaveLength(count);
});

test('the other thresholds can be raised too', () => {
  const faults = [
    {},
    { InstanceMemoryExhausted: '1', InstanceProcessesExhausted: '0.99', InstanceRestartLoop: '9' },
  ].map((values) => {
    const web = day(keys(values, { 'limits.processes': '10' }));
    web.facts = { restarts: new Map() };
    web.after(1);
    const memoryWithoutCache = [{ project: 'p', name: 'web', bytes: 99, totalBytes: 100, readBytesPerSecond: 0 }];
    web.facts = { memoryWithoutCache, restarts: new Map([['p/web', 5]]) };
    return web.after(12).findings.length;
  });
  expect(faults).toEqual([3, 0]);
});

test('the keys of an instance hide neither the fault of its neighbour nor that of its network', () => {
  const off = keys({ InstanceAddressDuplicate: 'false', InstanceAddressLost: 'false', MemberOffline: 'false' });
  const web = day(off);
  web.others = [guest('db', INNER)];
  expect(web.after(12).findings.map(({ name }) => name)).toEqual(['p/db']);
  web.others = [guest('db', '10.94.0.3')];
  web.after(1);
  web.addresses = [LINK_LOCAL];
  web.others = [guest('db', '10.94.0.3', {}, { state: { processes: 1, network: {} }, expanded_config: off.config })];
  expect(web.after(30).findings.map(({ name }) => name)).toEqual(['default/n on a']);
});

test('preflight gives the same result with and without the keys', () => {
  const [strict, excused] = [{}, { may_stop: 'true', InstanceDiskNearlyFull: '0.99' }].map((values) => {
    const web = day(keys(values, { 'boot.autostart': 'true' }));
    web.facts = withDisk(95);
    web.end();
    const { input, verdict } = web.after(8);
    return preparePreflight(input, { findings: allFindingsOf(verdict) })('b');
  });
  expect(strict?.notes.flatMap(({ check }) => check ?? [])).toEqual(
    expect.arrayContaining(['InstanceDown', 'InstanceDiskNearlyFull']),
  );
  expect(excused).toEqual(strict);
});

test('the page of the instance shows what applies, and names what it cannot read', () => {
  const values = {
    may_stop: 'yes',
    InstanceDiskNearlyFull: '0.98',
    InstanceMemoryExhausted: '0.5',
    InstanceProcessesExhausted: '95 %',
    InstanceOutOfMemory: 'false',
    'InstanceDown.for': '1h',
    MemberOffline: 'false',
    '<b>': '<i>',
  };
  const page = day(keys(values)).after(1).page('/instances/p/web');
  expect(page).not.toMatch(/<b>=|=<i>/);
  expect(rowsOf(page, 'Exceptions').map(([, effect]) => effect)).toEqual([
    'a stop is no fault',
    'the threshold is 0.98 instead of 0.9',
    'no effect: a key can only raise the threshold of 0.97',
    'not understood: expected false, or a number above 0 and up to 1',
    'switched off',
    'not understood: only limits in the configuration can set a delay',
    'not understood: an instance cannot change this fault',
    'not understood: expected may_stop or the name of a fault',
  ]);
});
