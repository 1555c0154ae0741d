import { App, type AppOptions } from '../app.ts';
import { ConfigError } from '../config/problems.ts';
import type { Config } from '../config/schema.ts';
import type { SourceSettings } from '../engine/source.ts';
import { insights } from '../insights/index.ts';
import { sources } from '../sources/index.ts';
import { partialStateFile } from '../verdict/expectations/state-file.ts';
import { checkConfigFiles } from './check-files.ts';

/** Creates the application. @throws ConfigError with key and line of each problem, if the configuration is the cause */
export function openApp(configFile: string, options: Omit<AppOptions, 'sources' | 'insights'>): App {
  try {
    return new App({ ...options, sources, insights });
  } catch (error) {
    const { problems } = checkConfigFiles(configFile);
    throw problems.length > 0 ? new ConfigError(problems) : error;
  }
}

/** Processes that share a configuration each need their own state file. With a common one, they would miss the other sources. */
export function pickSourcesAndStateFile(config: Config, names: readonly string[], configFile: string): Config {
  const pickedConfig = pickSources(config, names, configFile);
  const { expectations } = config;
  if (names.length === 0) return pickedConfig;
  return {
    ...pickedConfig,
    expectations: { ...expectations, state_file: partialStateFile(expectations.state_file, names) },
  };
}

/** Returns the configuration with only the named sources, or unchanged if `names` is empty. */
export function pickSources(config: Config, names: readonly string[], configFile: string): Config {
  const unknown = names.filter((name) => !config.sources[name]);
  if (unknown.length > 0) throw new Error(`source ${unknown.join(', ')} is not configured in ${configFile}`);
  if (names.length === 0) return config;
  return { ...config, sources: Object.fromEntries(names.map((name) => [name, config.sources[name]])) };
}

/** Maximum time to read all targets. It allows two cycles: one discovers the LXD members, and the next reads them. */
export function fullReadTimeoutMs({ sources }: Config): number {
  const timeouts = Object.values(sources).map((settings) => (settings as SourceSettings | undefined)?.timeout ?? 0);
  return 2 * Math.max(0, ...timeouts) + 1500;
}
