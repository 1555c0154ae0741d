import pino from 'pino';
import { z } from 'zod';
import { targetSettings } from '../../../src/config/settings.ts';
import { type Clock, systemClock } from '../../../src/engine/clock.ts';
import { factsView } from '../../../src/engine/insight.ts';
import type { Failure } from '../../../src/engine/snapshot.ts';
import { TargetPool } from '../../../src/engine/target-pool.ts';
import { expose } from '../../../src/engine/text/exposition.ts';
import { type FrrFacts, frrFacts } from '../../../src/sources/frr/facts.ts';
import { frr } from '../../../src/sources/frr/index.ts';

export interface Page {
  /** Exposed metrics of the source. */
  readonly text: string;
  /** Values by series. */
  readonly samples: ReadonlyMap<string, number>;
  readonly failures: Readonly<Record<string, Failure>>;
  readonly facts: readonly Partial<FrrFacts>[];
}

export interface OpenFrr {
  /** Runs a cycle of each router without cached results. */
  scrape(): Promise<Page>;
  close(): Promise<void>;
}

/** Opens the source with a configuration in the user's format. */
export function openFrr(config: object, { clock = systemClock }: { clock?: Clock } = {}): OpenFrr {
  const log = pino({ enabled: false });
  const schema = z.strictObject({ ...frr.configSchema.shape, ...targetSettings(frr.collectors) });
  const settings = schema.parse({ min_age: '0s', ...config });
  const pool = new TargetPool([{ source: frr, settings }], { log, clock });
  return {
    async scrape() {
      const views = await pool.read(clock.monotonic() + 60_000);
      const snapshots = views.flatMap(({ lastCycle }) => lastCycle ?? []);
      const text = Buffer.concat(expose(snapshots.flatMap(({ texts }) => texts))).toString('utf8');
      const outcomes = snapshots.flatMap((snapshot) => snapshot.outcomes.map((outcome) => ({ snapshot, outcome })));
      return {
        text,
        samples: parseSamples(text),
        failures: Object.fromEntries(
          outcomes.flatMap(({ snapshot, outcome: { collector, failure } }) =>
            failure ? [[`${snapshot.target}/${collector}`, failure]] : [],
          ),
        ),
        facts: factsView(views)
          .of(frrFacts)
          .map(({ facts }) => facts),
      };
    },
    close: () => pool.close(),
  };
}

export function parseSamples(text: string): Map<string, number> {
  const samples = new Map<string, number>();
  for (const line of text.split('\n')) {
    if (line === '' || line.startsWith('#')) continue;
    const end = line.lastIndexOf(' ');
    samples.set(line.slice(0, end), Number(line.slice(end + 1)));
  }
  return samples;
}
