import { chownSync, existsSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { runCli } from '../../src/cli/run.ts';
import { temporaryFile } from '../support/temporary.ts';
import { oneSource } from './program.ts';

let config: string;
let state: string;
let output: string;
beforeEach(() => {
  config = temporaryFile('rackwatch.yaml');
  state = join(dirname(config), 'state.json');
  writeFileSync(config, `${oneSource}expectations: { state_file: ${state} }\n`);
  output = '';
  const note = (text: string | Uint8Array) => {
    output += String(text);
    return true;
  };
  vi.spyOn(process.stdout, 'write').mockImplementation(note);
  vi.spyOn(process.stderr, 'write').mockImplementation(note);
  const missing = { source: 'frr', target: 'r1', sinceMs: 1, missingSinceMs: Date.UTC(2026, 10, 30) };
  const things = [
    { ...missing, kind: 'bgp_peer', name: 'default 192.0.2.1' },
    { ...missing, kind: 'daemon', name: 'bfdd' },
    { ...missing, kind: 'bfd_session', name: 'default 192.0.2.1', of: { kind: 'daemon', name: 'bfdd' } },
    { source: 'frr', target: 'r1', kind: 'daemon', name: 'zebra', sinceMs: 1 },
  ];
  writeFileSync(state, JSON.stringify({ version: 1, sources: {}, things }));
});
afterEach(() => vi.restoreAllMocks());

const accept = (...args: string[]) => runCli(['accept', '--config', config, ...args]);
const left = () =>
  readFileSync(`${state}.accept`, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

test('lists missing things without accepting them if no name is given', async () => {
  expect(await accept()).toBe(0);
  expect(output).toBe(
    'frr r1: bgp_peer default 192.0.2.1, since 2026-11-30T00:00:00.000Z\nfrr r1: daemon bfdd, since 2026-11-30T00:00:00.000Z\n',
  );
  expect(existsSync(`${state}.accept`)).toBe(false);
});

test('accepts one missing thing, or all', async () => {
  expect(await accept('--kind', 'daemon', '--target', 'r1')).toBe(0);
  expect(left()).toEqual([{ source: 'frr', target: 'r1', kind: 'daemon', name: 'bfdd' }]);
  expect(await accept('--all')).toBe(0);
  expect(left()).toHaveLength(3);
});

test('things missed by a process with some of the sources are listed and accepted as well', async () => {
  const part = `${state}.part-bmc-switch`;
  const thing = { source: 'bmc', target: 'b1', kind: 'sensor', name: 'FAN1', sinceMs: 1, missingSinceMs: 2 };
  writeFileSync(part, JSON.stringify({ version: 1, sources: {}, things: [thing] }));
  expect(await accept('--name', 'FAN1')).toBe(0);
  expect(JSON.parse(readFileSync(`${part}.accept`, 'utf8'))).toEqual({
    source: 'bmc',
    target: 'b1',
    kind: 'sensor',
    name: 'FAN1',
  });
  expect(existsSync(`${state}.accept`)).toBe(false);
  expect(await accept()).toBe(0);
  expect(output.match(/FAN1/g)).toHaveLength(2);
});

test('the user of the service can read what root accepts', async () => {
  if (process.getuid?.() === 0) chownSync(state, 4711, 4712);
  await accept('--all');
  await accept('BmcPsuFailed', 'supply.a.PS1', '--until', '2999-01-31');
  const ownerOf = (file: string) => [statSync(file).uid, statSync(file).gid];
  for (const suffix of ['.accept', '.accepted']) expect(ownerOf(`${state}${suffix}`), suffix).toEqual(ownerOf(state));
});

test('the owner of a file does not change if a link to it has the name of the acceptances', async () => {
  const other = temporaryFile('other');
  writeFileSync(other, '');
  symlinkSync(other, `${state}.accept`);
  if (process.getuid?.() === 0) chownSync(state, 4711, 4712);
  await accept('--all');
  expect(statSync(other).uid).toBe(process.getuid?.());
});

test('an unknown name is an error', async () => {
  expect(await accept('--name', 'zebra')).toBe(1);
  expect(output).toContain('no missing thing matches');
});

test('accepts a finding by check and thing until a date', async () => {
  expect(await accept('BmcPsuFailed', 'supply.a.PS1', '--until', '2999-01-31')).toBe(0);
  const untilMs = new Date('2999-01-31T23:59:59').getTime();
  expect(JSON.parse(readFileSync(`${state}.accepted`, 'utf8'))).toEqual({
    check: 'BmcPsuFailed',
    thing: 'supply.a.PS1',
    untilMs,
  });
});

test('accepts that a target does not answer', async () => {
  expect(await accept('BmcSilent', 'target.bmc.a', '--until', '2999-01-31')).toBe(0);
});

test.each([
  [['BmcPsuFailt', 'supply.a.PS1', '--until', '2999-01-31'], 'did you mean BmcPsuFailed?'],
  [['BmcPsuFailed', 'supply.a.PS1'], '--until END'],
  [['BmcPsuFailed', 'supply.a.PS1', '--until', 'tomorrow'], 'not a date'],
  [['BmcPsuFailed', 'supply.a.PS1', '--until', '2999-02-31'], 'not a date'],
  [['BmcPsuFailed', 'supply.a.PS1', '--until', '2999-02-29'], 'not a date'],
  [['BmcPsuFailed', 'supply.a.PS1', '--until', '2020-01-31'], 'this date is in the past'],
])('rejects %j with a reason', async (args, reason) => {
  expect(await accept(...args)).toBe(1);
  expect(output).toContain(reason);
  expect(existsSync(`${state}.accepted`)).toBe(false);
});
