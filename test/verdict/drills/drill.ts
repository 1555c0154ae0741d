import { vi } from 'vitest';
import type { App } from '../../../src/app.ts';
import { readOnOwnClock } from '../../../src/cli/own-clock.ts';
import type { RackState } from '../../../src/demo/state.ts';
import type { LogEntry } from '../../../src/verdict/history/log-entry.ts';
import type { Verdict } from '../../../src/verdict/incidents/verdict.ts';
import { cheapLxd } from '../../support/scenarios/setups.ts';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';
import { type WatchedDemo, watchDemo } from '../../support/scenarios/watched-demo.ts';

/* Plays a change of the demo while rackwatch reads it at the default intervals, and records every verdict. */

/** Its second counts from the failure. */
export type Step = readonly [second: number, act: (state: RackState, demo: WatchedDemo) => void];

export interface Drill {
  /** In the order of their time. */
  readonly steps: readonly Step[];
  readonly endSecond: number;
}

export interface Reads {
  /** Seconds from a read of all sources until the failure. The slowest sources are read once a minute. */
  readonly offset: number;
  /** Each source has a scrape job of its own, and these are spread over the interval. */
  readonly isStaggered?: boolean;
  /** Default: all. */
  readonly sources?: readonly string[];
}

export interface Recording {
  /** From the first step on. */
  readonly verdicts: readonly (Verdict & { readonly second: number })[];
  readonly history: readonly LogEntry[];
  /** When the first outage began to notify. */
  readonly notifiedSecond: number | undefined;
}

const INTERVAL_MS = 15_000;
const STEP_MS = 500;

/** Returns a function that stops the reads. */
function startReads(app: App, { isStaggered }: Reads): () => void {
  const stop = new AbortController();
  if (!isStaggered) void readOnOwnClock(app, stop.signal);
  const sources = isStaggered ? app.sourceNames.toSorted() : [];
  for (const [index, source] of sources.entries()) {
    const scrape = () => {
      if (stop.signal.aborted) return;
      setTimeout(scrape, INTERVAL_MS);
      void app.scrape(app.deadline(), { sources: [source], targets: [] });
    };
    setTimeout(scrape, 1000 * Math.floor((index * INTERVAL_MS) / 1000 / sources.length));
  }
  return () => stop.abort();
}

export async function play({ endSecond, steps }: Drill, reads: Reads): Promise<Recording> {
  const keysOf = (source: string) => ({ min_age: undefined, ...(source === 'lxd' && cheapLxd) });
  const demo = await watchDemo({ only: reads.sources, keysOf });
  const firstSecond = steps[0]?.[0] ?? 0;
  // The first minute lets rackwatch discover all targets.
  const failureMs = Date.now() + 60_000 * (1 + Math.floor(-firstSecond / 60)) + 1000 * reads.offset;
  const { evaluator } = demo.app;
  const verdicts: Recording['verdicts'][number][] = [];
  let notifiedSecond: number | undefined;
  const add = evaluator.records.add.bind(evaluator.records);
  vi.spyOn(evaluator.records, 'add').mockImplementation((result, ...rest) => {
    add(result, ...rest);
    const second = (Date.now() - failureMs) / 1000;
    if (second >= firstSecond) verdicts.push({ ...result.verdict, second });
    if (evaluator.openOutages.length > 0) notifiedSecond ??= second;
  });
  const stopReads = startReads(demo.app, reads);
  try {
    for (const [second, act] of [...steps, [endSecond, () => undefined] as const]) {
      while (Date.now() < failureMs + 1000 * second) await passTimeTo(Date.now() + STEP_MS);
      act(demo.state, demo);
    }
    return { verdicts, history: evaluator.records.history.entries, notifiedSecond };
  } finally {
    stopReads();
    await demo.close();
  }
}
