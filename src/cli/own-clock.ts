import type { App } from '../app.ts';
import type { Config } from '../config/schema.ts';
import { delay, systemClock } from '../engine/clock.ts';
import { describeError } from '../engine/errors.ts';
import type { SourceSettings } from '../engine/source.ts';

const MIN_INTERVAL_MS = 1000;

/** How often to look at `read_interval` while it is false, because a reload can change it. */
const DISABLED_INTERVAL_MS = 5000;

/** Reads the targets that nobody scrapes, at once and then every `read_interval`, until `signal` aborts. Never rejects. */
export async function readOnOwnClock(
  app: Pick<App, 'config' | 'log' | 'readUnscraped'>,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    const intervalMs = intervalOf(app.config);
    const nextAt = systemClock.monotonic() + (intervalMs ?? DISABLED_INTERVAL_MS);
    try {
      if (intervalMs !== undefined) await app.readUnscraped(intervalMs, signal);
    } catch (error) {
      app.log.error({ reason: describeError(error) }, 'cannot evaluate the targets');
    }
    await delay(nextAt - systemClock.monotonic(), signal);
  }
}

/** Shorter than `read_interval` if the data of a source would otherwise expire between two reads. */
function intervalOf({ read_interval: intervalMs, sources }: Config): number | undefined {
  if (intervalMs === false) return undefined;
  const limits = Object.values(sources).flatMap((source) => (source ? (source as SourceSettings).stale_after / 4 : []));
  return Math.max(MIN_INTERVAL_MS, Math.min(intervalMs, ...limits));
}
