import pino from 'pino';
import { z } from 'zod';
import { targetSettings } from '../../src/config/settings.ts';
import { type Clock, systemClock } from '../../src/engine/clock.ts';
import type { Failure } from '../../src/engine/snapshot.ts';
import type { AnySource, SourceSettings } from '../../src/engine/source.ts';
import type { TargetView } from '../../src/engine/target.ts';
import { TargetPool } from '../../src/engine/target-pool.ts';
import { expose } from '../../src/engine/text/exposition.ts';
import { Page } from '../support/labs/page.ts';

export interface Scrape {
  readonly page: Page;
  readonly text: string;
  /** By target and collector: `infra/ns1/answers`. */
  readonly failures: Readonly<Record<string, Failure>>;
  readonly views: readonly TargetView[];
}

export interface OpenedSource {
  /** Runs a cycle of each target without cached results. */
  scrape(): Promise<Scrape>;
  close(): Promise<void>;
}

/** Opens a source with a configuration in the user's format. */
export function openSource(source: AnySource, config: object, clock: Clock = systemClock): OpenedSource {
  const schema = (source.configSchema as z.ZodObject).safeExtend(targetSettings(source.collectors, source.defaults));
  const settings = z.parse(schema, { min_age: '0s', ...config }) as SourceSettings;
  const pool = new TargetPool([{ source, settings }], { log: pino({ enabled: false }), clock });
  return {
    async scrape() {
      const views = await pool.read(clock.monotonic() + 60_000);
      const snapshots = views.flatMap(({ lastCycle }) => lastCycle ?? []);
      const text = Buffer.concat(expose(snapshots.flatMap(({ texts }) => texts))).toString('utf8');
      const failures = snapshots.flatMap(({ outcomes, target }) =>
        outcomes.flatMap(({ collector, failure }) => (failure ? [[`${target}/${collector}`, failure] as const] : [])),
      );
      return { page: new Page(text), text, failures: Object.fromEntries(failures), views };
    },
    close: () => pool.close(),
  };
}
