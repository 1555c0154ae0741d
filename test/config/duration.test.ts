import { describe, expect, test } from 'vitest';
import { createLimits } from '../../src/checks/framework/limits.ts';
import { duration } from '../../src/config/duration.ts';
import { loadConfig } from '../../src/config/load.ts';
import { loadWebConfig } from '../../src/http/web-config.ts';
import { parseOptions } from '../../src/reboot/options.ts';
import { sources } from '../../src/sources/index.ts';
import { parseEnd } from '../../src/verdict/silences/acceptances/until.ts';
import { configFile, oneSource } from '../cli/program.ts';
import { FakeCluster } from '../reboot/fake-cluster.ts';
import { fakeHost } from '../reboot/fake-host.ts';

const load = (line: string) => loadConfig(configFile(`${line}\n${oneSource}`), sources);
const loadInterval = (text: string) =>
  loadWebConfig(configFile(`rate_limit: { interval: "${text}", burst: 1 }`)).rateLimit?.intervalMs;
const host = fakeHost(new FakeCluster());

/** Each returns milliseconds, or throws. */
const readers: Readonly<Record<string, (text: string) => number | undefined>> = {
  'keys and preflight --wait': (text) => duration().parse(text),
  'rate_limit.interval': loadInterval,
  'accept --until': (text) => parseEnd(text, '--until', 0).untilMs,
  'rackwatch-reboot --wait': (text) => parseOptions(['a', `--wait=${text}`], host)?.waitMs,
  'rackwatch-reboot --until': (text) =>
    Number(parseOptions(['a', `--until=${text}`], host)?.lastStartMs) - host.monotonic(),
};

describe.each(Object.entries(readers))('%s', (_name, read) => {
  test.each([
    ['500ms', 500],
    ['30s', 30_000],
    ['5m', 300_000],
    ['05m', 300_000],
    ['1h', 3_600_000],
    ['7d', 604_800_000],
    ['2w', 1_209_600_000],
    ['1y', 31_536_000_000],
    ['1h30m', 5_400_000],
    ['1m1s1ms', 61_001],
    ['30m1h', 5_400_000],
    ['1h1h', 7_200_000],
    ['1D8H', 115_200_000],
    ['1.1h', 3_960_000],
    ['1000us1000µs1000000ns', 3],
  ])('%s is %d ms', (text, ms) => {
    expect(read(text)).toBe(ms);
  });

  test.each(['', '5', 's', '-1s', '5 s', '5min', '1M', '1,5h', '1h30'])('rejects %j', (text) => {
    expect(() => read(text)).toThrow();
  });
});

test.each(['0s', '0', 0])('%j is no time', (value) => {
  expect(duration().parse(value)).toBe(0);
});

test('timers get whole milliseconds, and the rate limit keeps the fraction', () => {
  expect([duration().parse('500us'), loadInterval('500us')]).toEqual([1, 0.5]);
});

test.each([
  ['90s', 90],
  ['30m1h', 5400],
  ['1.5h', 5400],
  ['1D', 86_400],
  ['0', 0],
])('the delay %s has %i seconds', (text, seconds) => {
  expect(createLimits(load(`limits: { CephOsdDown.for: ${text} }`).limits).delayMsOf('CephOsdDown')).toBe(
    1000 * seconds,
  );
});
