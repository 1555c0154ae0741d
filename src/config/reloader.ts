import type { Logger } from 'pino';
import type { WallClock } from '../engine/clock.ts';
import { describeError } from '../engine/errors.ts';
import type { AnyInsight } from '../engine/insight.ts';
import type { AnySource } from '../engine/source.ts';
import { loadConfig } from './load.ts';
import type { Config } from './schema.ts';

export interface ReloadOptions {
  /** File that `reload` reads. Without it, a reload fails. */
  readonly configFile?: string;
  /** Applied to each reloaded configuration. `serve` selects its sources and its state file with it. It can throw. */
  readonly pick?: (config: Config) => Config;
  readonly sources: readonly AnySource[];
  readonly insights: readonly AnyInsight[];
  readonly log: Logger;
}

/** Maximum length of the error message for an invalid configuration, which has one line per problem. */
export const MAX_CONFIG_ERROR_LENGTH = 20_000;

/** A reload does not apply these. */
export const keysOfStart = ['listen', 'web_config_file'] as const;

/** Reloads the configuration file, one reload at a time, and keeps the result of the last one. */
export class Reloader {
  readonly state: { successful: boolean; lastSuccessAt: number };
  readonly #options: ReloadOptions;
  readonly #clock: WallClock;
  readonly #apply: (config: Config) => Promise<unknown>;
  /** Resolves when the most recently started reload has finished, even if it failed. */
  #finished: Promise<void> = Promise.resolve();
  #queued: Promise<void> | undefined;

  /** @param apply switches to the configuration at once or throws; resolves when the old one is no longer in use */
  constructor(options: ReloadOptions, clock: WallClock, apply: (config: Config) => Promise<unknown>) {
    this.#options = options;
    this.#clock = clock;
    this.#apply = apply;
    this.state = { successful: true, lastSuccessAt: clock.now() };
  }

  /** Calls that arrive during a reload are merged into one queued reload, which reads the file again afterwards. */
  reload(): Promise<void> {
    this.#queued ??= this.#finished.then(() => {
      this.#queued = undefined;
      const reloading = this.#reloadNow();
      this.#finished = reloading.catch(() => undefined);
      return reloading;
    });
    return this.#queued;
  }

  async #reloadNow(): Promise<void> {
    const { configFile, insights, log, pick = (config) => config, sources } = this.#options;
    try {
      if (!configFile) throw new Error('there is no configuration file to reload');
      const retiring = this.#apply(pick(loadConfig(configFile, sources, insights)));
      Object.assign(this.state, { successful: true, lastSuccessAt: this.#clock.now() });
      log.info('configuration reloaded');
      await retiring;
    } catch (error) {
      this.state.successful = false;
      const reason = describeError(error, MAX_CONFIG_ERROR_LENGTH);
      log.error({ reason }, 'configuration not reloaded; keeping the old one');
      throw error;
    }
  }
}
