import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { parseCommandLine } from '../../src/cli/command-line.ts';
import { buildCatalogue } from '../support/catalogue.ts';
import { labelsOf } from '../support/promql.ts';
import { callsOf, runbookCommands } from './runbooks.ts';

const catalogue = buildCatalogue();
/** Commands of vtysh and switches that the runbooks contain literally. */
const consoleCommand = /^show /;
const shellCommands = runbookCommands.filter(({ line }) => !consoleCommand.test(line));

/** Defines each argument as a function, which only parses it. */
const PARSE = 'for line; do eval "parsed() { :\n$line\n}" || echo "$line"; done';

test('every command has valid shell syntax', () => {
  expect(shellCommands.length).toBeGreaterThan(200);
  // bash prints a warning if the locale of the user is not installed.
  const env = { PATH: process.env.PATH };
  const parse = (...lines: readonly string[]) => {
    const { stderr, stdout } = spawnSync('bash', ['--norc', '-c', PARSE, 'bash', ...lines], { encoding: 'utf8', env });
    return stdout + stderr;
  };
  expect(parse("echo 'x")).toContain("echo 'x");
  expect(parse(...shellCommands.map(({ line }) => line))).toBe('');
});

test('commands do not use names of the demo', () => {
  const demoName = /\b(infra|abydos|langara|orilla|frr\d|192\.0\.2\.\d+)\b/;
  expect(runbookCommands.filter(({ line }) => demoName.test(line))).toEqual([]);
});

test('URLs for curl contain no characters with a special meaning', () => {
  const addresses = callsOf('curl').flatMap((call) => call.match(/https?:[^\s']*/g) ?? []);
  expect(addresses.length).toBeGreaterThan(10);
  expect(addresses.filter((address) => /[[\]{}<>"|\\^`]/.test(address))).toEqual([]);
});

test('requests to rackwatch, Prometheus and Alertmanager have a login', () => {
  const requests = [...callsOf('curl'), ...callsOf('promtool')].filter((call) => /:(9947|909[03])\b/.test(call));
  expect(requests.length).toBeGreaterThan(15);
  expect(requests.filter((call) => !call.startsWith('curl -su rackwatch '))).toEqual([]);
});

test('queries for Prometheus use existing series', () => {
  const queries = callsOf('curl').flatMap((call) => /--data-urlencode 'query=(.+)'$/.exec(call)?.[1] ?? []);
  expect(queries.length).toBeGreaterThan(4);
  expect(queries.flatMap((query) => labelsOf(query, catalogue).problems)).toEqual([]);
});

test('the metrics in commands exist', () => {
  const greps = shellCommands.flatMap(
    ({ line }) => /\/metrics \| grep (?:-E )?(?:'([^']+)'|(\S+))/.exec(line)?.slice(1, 3) ?? [],
  );
  const names = [...catalogue.keys()];
  const patterns = greps
    .flatMap((text) => text?.split(/\|(?![^(]*\))/) ?? [])
    .map((text) => text.replace(/(\.\*(?!_)|\{| ).*$/, ''));
  expect(patterns.length).toBeGreaterThan(8);
  expect(patterns.filter((pattern) => !names.some((name) => new RegExp(pattern).test(name)))).toEqual([]);
});

test('runbooks use existing commands and options of rackwatch', () => {
  const calls = callsOf('rackwatch');
  expect(calls.length).toBeGreaterThan(2);
  for (const call of calls) expect(parseCommandLine(call.split(' ').slice(1)), call).toHaveProperty('name');
});

test('ipmitool commands do not hide sensors without thresholds', () => {
  const calls = callsOf('ipmitool');
  expect(calls.length).toBeGreaterThan(10);
  // The output of `sensor` has "na" for each missing threshold, so `grep -v na` would hide these sensors.
  expect(shellCommands.filter(({ line }) => /\bsensor \| grep -v/.test(line))).toEqual([]);
});
