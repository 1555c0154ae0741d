import { type Clock, toWall, wallOffset } from '../../engine/clock.ts';
import { type Memory, numbersIn } from '../../engine/memory.ts';
import type { ZoneSerial } from './facts.ts';

const KIND = 'zone_serial';

/** Some zones have a new serial at each read. An older version shows just as well that another server is behind. */
const MIN_INTERVAL_MS = 600_000;
/** A version that has lasted this long is always stored. */
const STABLE_MS = 60_000;

/** The versions that a server had before a restart of rackwatch, by zone, with monotonic times. */
export function recallSerials(memory: Memory, clock: Clock): Map<string, ZoneSerial> {
  const serials = new Map<string, ZoneSerial>();
  for (const [zone, value] of memory.get(KIND)) {
    const [serial, atMs, decreasedFrom] = numbersIn(value);
    if (serial === undefined || atMs === undefined) continue;
    const version = { serial, sinceMs: Math.min(clock.monotonic(), atMs - wallOffset(clock)) };
    serials.set(zone, decreasedFrom === undefined ? version : { ...version, decreasedFrom });
  }
  return serials;
}

export function rememberSerials(memory: Memory, serials: ReadonlyMap<string, ZoneSerial>, clock: Clock): void {
  const stored = memory.get(KIND);
  const entries = Array.from(serials, ([zone, { decreasedFrom, serial, sinceMs }]) => {
    const old = stored.get(zone) ?? '';
    const [, atMs = Number.NaN, oldDecrease] = numbersIn(old);
    const isRecent = Math.abs(clock.now() - atMs) < MIN_INTERVAL_MS && oldDecrease === decreasedFrom;
    const isChanging = clock.monotonic() - sinceMs < STABLE_MS;
    return [
      zone,
      isRecent && isChanging ? old : `${serial} ${toWall(clock, sinceMs)} ${decreasedFrom ?? ''}`.trim(),
    ] as const;
  });
  memory.set(KIND, entries);
}
