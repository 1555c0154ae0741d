import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { runCli } from '../../src/cli/run.ts';
import type { Preflight } from '../../src/preflight/preflight.ts';
import { withFastTimers } from '../support/fast-timers.ts';
import { rackwatch } from './program.ts';

const reason = {
  when: 'now',
  isUnknown: false,
  text: 'osd.1 of b is down',
  check: 'CephOsdDown',
  thing: 'osd.1',
  remedy: 'start osd.1',
} as const;
const identity = { server: 'lxd', certificate: 'ab12', cephFsid: '05263375', osds: [] };
const lists = {
  reasons: [],
  conditions: [],
  notes: [],
  moves: [],
  stops: [],
  units: [],
  unrequestedStops: [],
  identity,
};
const yes: Preflight = { member: 'a', answer: 'yes', ...lists };
const no: Preflight = { ...yes, answer: 'no', reasons: [reason] };

let server: Server;
let answers: readonly Preflight[];
let refusal: readonly [status: number, text: string];
let output: string;
const urls: (string | undefined)[] = [];

beforeEach(async () => {
  output = '';
  urls.length = 0;
  refusal = [404, 'there is no member a\n'];
  const note = (text: string | Uint8Array) => {
    output += String(text);
    return true;
  };
  vi.spyOn(process.stdout, 'write').mockImplementation(note);
  vi.spyOn(process.stderr, 'write').mockImplementation(note);
  server = createServer(({ url }, response) => {
    urls.push(url);
    if (answers.length === 0) response.writeHead(refusal[0], { 'content-type': 'text/plain' }).end(refusal[1]);
    else response.end(JSON.stringify(answers[Math.min(urls.length, answers.length) - 1]));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
});
afterEach(async () => {
  vi.restoreAllMocks();
  await new Promise((resolve) => server.close(resolve));
});

const run = (...args: string[]) =>
  runCli(['preflight', 'a', '--url', `http://127.0.0.1:${(server.address() as AddressInfo).port}`, ...args]);

test.each([
  ['yes', yes, 0],
  ['no', no, 1],
  ['unknown', { ...yes, answer: 'unknown', reasons: [{ ...reason, isUnknown: true }] } as const, 3],
])('the exit code shows %s', async (_, answer, status) => {
  answers = [answer];
  expect(await run()).toBe(status);
  expect(urls).toEqual(['/api/preflight?member=a']);
  expect(output).toContain(answer.reasons[0]?.text ?? 'a can be rebooted');
});

test('a yes prints its conditions, its notes as plain text, and the instances that stop', async () => {
  const conditions = [{ kind: 'quorum', text: 'Ceph keeps 2 of 3 monitors, and needs 2' }] as const;
  answers = [{ ...yes, conditions, notes: [{ text: 'PWS\nRev 1\u001b[31m has failed' }], stops: ['p/frr1'] }];
  await run();
  expect(output.split('\n')).toEqual([
    'yes: a can be rebooted',
    '  holds: Ceph keeps 2 of 3 monitors, and needs 2',
    '  note: PWS Rev 1 [31m has failed',
    '1 instance would stop until it is back: p/frr1',
    '',
  ]);
});

test('a reason is printed with what would end it', async () => {
  answers = [no];
  await run();
  expect(output).toContain('  already: osd.1 of b is down\n    to end this: start osd.1\n');
});

test.each(Object.keys(lists))('a yes without %s, as from an older rackwatch, is unknown', async (field) => {
  answers = [{ ...yes, [field]: undefined }];
  expect([await run(), output]).toEqual([3, expect.stringContaining('restart rackwatch after an upgrade')]);
});

const withUnits = (units: Readonly<Record<string, boolean>>): Preflight => ({
  ...yes,
  units: Object.entries(units).map(([thing, works]) => ({ thing, works })),
});

test('--list-running prints only the ids of what works to stdout', async () => {
  answers = [withUnits({ 'osd.0': true, 'osd.1': false, 'router.a,b c': true })];
  expect(await run('--list-running')).toBe(0);
  expect(vi.mocked(process.stdout.write).mock.calls).toEqual([['osd.0,router.a%2Cb%20c\n']]);
});

test.each([
  ['all is back', { 'osd.0': true, 'osd.1': false, 'instance.p.www': true }, 0],
  ['an OSD is down', { 'osd.0': false, 'instance.p.www': true }, 1],
  ['an OSD is not listed', { 'instance.p.www': true }, 1],
  ['an instance is stopped', { 'osd.0': true, 'instance.p.www': false }, 1],
  ['an instance was deleted', { 'osd.0': true }, 0],
])('--expect: %s', async (_, units, status) => {
  answers = [withUnits(units)];
  expect(await run('--expect', 'osd.0,instance.p.www')).toBe(status);
  expect(output.includes('is not back on a')).toBe(status === 1);
});

test('--json prints the response of the API', async () => {
  answers = [no];
  expect(await run('--json')).toBe(1);
  expect(JSON.parse(output)).toEqual(no);
});

test.each([
  [401, '0s', 3],
  [401, '1h', 1],
  [403, '1h', 1],
])('after the status %i, --wait %s asks no more', async (status, wait, code) => {
  [answers, refusal] = [[], [status, '']];
  expect([await run('--json', '--wait', wait), urls.length]).toEqual([code, 1]);
  expect(JSON.parse(output)).toMatchObject({ answer: 'unknown', reasons: [{ isLoginRefused: true }] });
});

test('no response does not mean yes', async () => {
  expect(await runCli(['preflight', 'a', '--url', 'http://127.0.0.1:1'])).toBe(3);
  expect(output).toMatch(/^unknown: .*\n.*rackwatch does not answer: .*ECONNREFUSED/);
});

test('--json has the same keys without a response', async () => {
  expect(await runCli(['preflight', 'a', '--json', '--url', 'http://127.0.0.1:1'])).toBe(3);
  const answer = JSON.parse(output) as Preflight;
  expect(Object.keys(answer).sort()).toEqual(Object.keys(yes).sort());
  expect(answer.reasons).toMatchObject([{ isUnknown: true, check: 'RackwatchDown' }]);
});

test('a refused host name is named with its remedy', async () => {
  answers = [];
  refusal = [403, 'Host a.example.net is not allowed. Add it to "hosts".\n'];
  expect(await run()).toBe(3);
  expect(output).toContain('Add it to "hosts"');
});

test('fails at once for an unknown member, also with --wait', async () => {
  answers = [];
  expect(await run('--wait', '30m')).toBe(1);
  expect(urls).toHaveLength(1);
  expect(output).toContain('there is no member a');
});

test.each([
  [['--wait', 'soon'], '--wait soon: not a duration'],
  [['--url', '127.0.0.1:9947'], '--url 127.0.0.1:9947: not an address'],
])('rejects %s with a message', async (options, sentence) => {
  expect(await runCli(['preflight', 'a', ...options])).toBe(1);
  expect(output).toContain(sentence);
});

test('--wait fails with 1 after its timeout', async () => {
  answers = [no];
  expect(await run('--wait', '50ms')).toBe(1);
});

test('--wait keeps the process alive', async () => {
  const { code } = await rackwatch('preflight', 'a', '--url', 'http://127.0.0.1:1', '--wait', '1s');
  expect(code).toBe(1);
});

test('--wait ends with the first yes, and prints what it waits for', async () => {
  answers = [no, yes];
  expect(await withFastTimers(() => run('--wait', '30m'))).toBe(0);
  expect(urls).toHaveLength(2);
  expect(output).toContain('waiting because osd.1 of b is down');
});
