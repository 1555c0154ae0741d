import { performance } from 'node:perf_hooks';

/** Begins a measurement. The result tells whether this process has been short of CPU time since. */
export type CpuWatch = () => () => boolean;

/** A process that waits for a silent target is idle most of the time. */
const MIN_BUSY_SHARE = 0.7;
/** A shorter delay rarely causes a timeout. */
const MIN_MS = 2000;
/** Below this share of the time in which it had work, a quota or other processes have held it back. */
const MIN_CPU_SHARE = 0.4;
/** With a whole core, a burst of work is normal. */
const MAX_BURST_MS = 8000;

export interface CpuUse {
  readonly elapsedMs: number;
  /** The time in which the event loop had work, whether or not it could run. */
  readonly busyMs: number;
  readonly cpuMs: number;
}

export const isShortOfCpu = ({ busyMs, cpuMs, elapsedMs }: CpuUse): boolean =>
  elapsedMs >= MIN_MS &&
  busyMs >= MIN_BUSY_SHARE * elapsedMs &&
  (cpuMs < MIN_CPU_SHARE * busyMs || busyMs >= MAX_BURST_MS);

/** Reads also fail just after a shortage, such as on a connection whose timer has expired. */
const AFTERMATH_MS = 20_000;

/** Needs no timer, so an idle process stays asleep. */
export function createCpuWatch(): CpuWatch {
  let shortAt = Number.NEGATIVE_INFINITY;
  return () => {
    const loop = performance.eventLoopUtilization();
    const cpu = process.cpuUsage();
    return () => {
      const { active, idle } = performance.eventLoopUtilization(loop);
      const { system, user } = process.cpuUsage(cpu);
      if (isShortOfCpu({ elapsedMs: active + idle, busyMs: active, cpuMs: (system + user) / 1000 }))
        shortAt = performance.now();
      return performance.now() - shortAt < AFTERMATH_MS;
    };
  };
}
