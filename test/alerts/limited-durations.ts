import { slowdown } from '../support/labs/slowdown.ts';
import { secondsOf } from './shipped.ts';

/** Maximum `for` and range in the copies of the rules, in seconds. */
const MAX_FOR_SECONDS = 3 * slowdown;
const MIN_RANGE_SECONDS = 12 * slowdown;
const MAX_RANGE_SECONDS = 60 * slowdown;

const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value));

/**
 * Limits `for` and `offset` to three seconds and ranges to a minute, so that slow alerts fire during a test and the shortest range
 * contains three scrapes. Expressions are otherwise unchanged.
 */
export function limitDurations(rules: string, factor: number): string {
  const limitFor = (duration: string) => `${Math.round(Math.min(MAX_FOR_SECONDS, secondsOf(duration)) * 1000)}ms`;
  const limitRange = (duration: string) =>
    `${Math.round(clamp(secondsOf(duration) / factor, MIN_RANGE_SECONDS, MAX_RANGE_SECONDS) * 1000)}ms`;
  return rules
    .split('\n')
    .map((line) => {
      if (/^\s*(#|summary|description)/.test(line)) return line;
      return line
        .replace(
          /(^\s*(?:for|keep_firing_for): | offset )(\d\w+)/,
          (_, key: string, duration: string) => key + limitFor(duration),
        )
        .replaceAll(/\[(\d+[a-z]\w*)(:\w+)?\]/g, (_, duration: string, step?: string) =>
          step === undefined ? `[${limitRange(duration)}]` : `[${limitRange(duration)}:2000ms]`,
        );
    })
    .join('\n');
}
