import { cpSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { slowdown } from '../support/labs/slowdown.ts';
import { alertsFolder, listShipped, readShipped, secondsOf } from './shipped.ts';

/** Replacements for addresses and secrets of the shipped files. */
export type Replacements = Readonly<Record<string, string>>;

/** Copies of the shipped files with other addresses, secrets and durations. */
export interface Copies {
  readonly folder: string;
  /** Content of `prometheus.yml`. */
  readonly prometheus: string;
  /** Lines with any other change. Must be empty. */
  readonly differences: readonly string[];
}

const duration = /\b(?:\d+[smhd])+\b/g;

/** Minimum scrape and evaluation interval on a busy machine, independent of the factor. */
const SCRAPE_MS = 1500 * slowdown;

/**
 * Minimum `group_interval` of the pager. If it is not longer than the peer timeout of support/labs/alertmanager.ts, the
 * second Alertmanager repeats a page after the first one has resolved it.
 */
const PAGER_INTERVAL_MS = 5000 * slowdown;

const minIntervalMs = (line: string, scrapeMs: number): number => {
  if (line.includes('group_interval: 1m')) return PAGER_INTERVAL_MS;
  if (/scrape_interval|scrape_timeout|refresh_interval/.test(line)) return scrapeMs;
  return line.includes('evaluation_interval') ? SCRAPE_MS : 0;
};

/** Shortens all intervals by `factor`, within the limits of the machine. A scrape takes up to `scrapeMs`. */
export function shortenIntervals(text: string, factor: number, scrapeMs = SCRAPE_MS): string {
  const scaled = (milliseconds: number) => `${Math.max(1, Math.round(milliseconds))}ms`;
  return text
    .split('\n')
    .map((line) => {
      const minMs = minIntervalMs(line, scrapeMs);
      const [code = '', ...comment] = line.split(/(?= # )/);
      if (/^\s*(#|summary|description)/.test(code)) return line;
      const short = code.replaceAll(duration, (text) =>
        secondsOf(text) === 0 ? text : scaled(Math.max((secondsOf(text) * 1000) / factor, minMs)),
      );
      return [short, ...comment].join('');
    })
    .join('\n');
}

const replace = (text: string, replacements: Replacements): string =>
  Object.entries(replacements).reduce((result, [from, to]) => result.replaceAll(from, to), text);

export function copyShipped(
  factor: number,
  prometheus: Replacements,
  alertmanager: Replacements,
  scrapeMs = SCRAPE_MS,
): Copies {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-alerts-'));
  cpSync(alertsFolder, folder, { recursive: true });
  const write = (path: string, replacements: Replacements) => {
    const text = replace(shortenIntervals(readShipped(path), factor, scrapeMs), replacements);
    writeFileSync(join(folder, path), text);
    return text;
  };
  for (const file of listShipped('rules', '.yml')) write(`rules/${file}`, {});
  write('prometheus-ha.yml', prometheus);
  const written = write('prometheus.yml', prometheus);
  return {
    folder,
    prometheus: written,
    differences: [
      ...differences(readShipped('prometheus.yml'), written, prometheus),
      ...differences(readShipped('alertmanager.yml'), write('alertmanager.yml', alertmanager), alertmanager),
    ],
  };
}

/** Returns lines that differ from the shipped files in more than durations and replacements. */
export function differences(shipped: string, copy: string, replacements: Replacements): string[] {
  const withoutDurations = (text: string) => text.replaceAll(/\b\d+ms\b|\b(?:\d+[smhd])+\b/g, 'T').split('\n');
  const expected = withoutDurations(replace(shipped, replacements));
  const lines = withoutDurations(copy);
  if (expected.length !== lines.length) return [`${lines.length} lines instead of ${expected.length}`];
  return lines.filter((line, index) => line !== expected[index]);
}
