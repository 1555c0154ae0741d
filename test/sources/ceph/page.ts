import pino from 'pino';
import { targetSettings } from '../../../src/config/settings.ts';
import { factsView } from '../../../src/engine/insight.ts';
import type { UnreachedAddress } from '../../../src/engine/source.ts';
import { TargetPool } from '../../../src/engine/target-pool.ts';
import { expose } from '../../../src/engine/text/exposition.ts';
import { type CephFacts, cephFacts } from '../../../src/sources/ceph/facts.ts';
import { ceph } from '../../../src/sources/ceph/index.ts';
import { clockOf } from '../../support/clock.ts';

/** A page of metrics, parsed without the program's code: the series is the text before the last space. */
export class Page {
  readonly text: string;
  readonly #series: ReadonlyMap<string, number>;

  constructor(text: string) {
    this.text = text;
    const samples = text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
    this.#series = new Map(
      samples.map((line) => [line.slice(0, line.lastIndexOf(' ')), Number(line.slice(line.lastIndexOf(' ') + 1))]),
    );
  }

  value(series: string): number | undefined {
    return this.#series.get(series);
  }

  /** All series with this name. */
  family(name: string): readonly (readonly [series: string, value: number])[] {
    return [...this.#series].filter(([series]) => series === name || series.startsWith(`${name}{`));
  }

  /** Names of all families with series. */
  get families(): ReadonlySet<string> {
    return new Set([...this.#series.keys()].map((series) => series.split('{', 1)[0] as string));
  }
}

export interface WatchedCeph {
  /** Runs a cycle and returns the exposed metrics. */
  scrape(): Promise<Page>;
  /** Errors of the last cycle, by collector. */
  failures(): Readonly<Record<string, string>>;
  /** Addresses that doctor reports as unreachable. */
  unreached(): Promise<readonly UnreachedAddress[]>;
  /** Facts for insights. */
  facts(): Partial<CephFacts>;
  /** Waits for the reads outside of the cycle. */
  finishReads(): Promise<void>;
  /** Advances the program's clock. */
  advance(ms: number): void;
  close(): Promise<void>;
}

/**
 * Opens a Ceph source without other sources, by default with the native metrics. Every scrape runs a new cycle.
 * @param members members of LXD by Ceph's name of the host
 */
export function watchCeph(
  config: Readonly<Record<string, unknown>>,
  members: ReadonlyMap<string, string> = new Map(),
): WatchedCeph {
  const schema = ceph.configSchema.extend(targetSettings(ceph.collectors, ceph.defaults));
  const settings = schema.parse({ min_age: '0s', collectors: { families: true }, ...config });
  let offset = 0;
  const clock = clockOf(() => Date.now() + offset);
  const pool = new TargetPool([{ source: ceph, settings, members }], { log: pino({ level: 'silent' }), clock });
  return {
    async scrape() {
      await pool.read(clock.monotonic() + 2 * settings.timeout);
      return new Page(expose(pool.views().flatMap((view) => view.snapshot?.texts ?? [])).join(''));
    },
    failures: () =>
      Object.fromEntries(
        pool
          .views()
          .flatMap((view) => view.lastCycle?.outcomes ?? [])
          .flatMap(({ collector, failure }) => (failure ? [[collector, `${failure.code}: ${failure.message}`]] : [])),
      ),
    unreached: async () => (await pool.describe()).flatMap(({ unreached }) => unreached ?? []),
    facts: () => factsView(pool.views()).of(cephFacts)[0]?.facts ?? {},
    advance: (ms) => {
      offset += ms;
    },
    finishReads: () => pool.finishReads(),
    close: () => pool.close(),
  };
}
