import { createHash } from 'node:crypto';
import { dirname, resolve } from 'node:path';
import type { Logger } from 'pino';
import { systemClock } from '../engine/clock.ts';
import { describeError } from '../engine/errors.ts';
import type { AnyInsight } from '../engine/insight.ts';
import type { AnySource, SourceSettings } from '../engine/source.ts';
import type { ConfiguredSource } from '../engine/target-pool.ts';
import { withClusterConnection } from './cluster-connection.ts';
import { tryReadText } from './configured-file.ts';
import { resolvePaths } from './file-paths.ts';
import { fingerprintOf } from './fingerprint.ts';
import { inspectFiles, inspectHosts } from './inspect.ts';
import { ConfigError, formatProblems, type Problem, readYaml, validate } from './problems.ts';
import { type Config, configSchema } from './schema.ts';
import { expandShortForms } from './short-forms.ts';
import { defaultStateFile } from './state-location.ts';

/** Reads and validates a configuration file. @throws ConfigError */
export const loadConfig = (file: string, sources: readonly AnySource[], insights: readonly AnyInsight[] = []): Config =>
  readConfigFile(file, sources, insights).config;

function readConfigFile(file: string, sources: readonly AnySource[], insights: readonly AnyInsight[]) {
  const { fault, text } = tryReadText(file);
  if (fault !== undefined) throw new ConfigError([`${file} ${fault}`]);
  return readConfigText(text, file, sources, insights);
}

/** Validates the text as if it were in the file. @throws ConfigError */
export function readConfigText(
  text: string,
  file: string,
  sources: readonly AnySource[],
  insights: readonly AnyInsight[],
) {
  const yaml = readYaml(text, file);
  const schema = configSchema(sources, insights);
  const value = resolvePaths(expandShortForms(schema, yaml.value), dirname(file));
  const valid = validate(schema, yaml, withClusterConnection(value));
  const { state_file = defaultStateFile(file) } =
    (value as { expectations?: { state_file?: string } }).expectations ?? {};
  const config: Config = { ...valid, expectations: { ...valid.expectations, state_file }, file: resolve(file) };
  return { config, value, yaml };
}

/** Like `loadConfig`, but also checks the referenced files, environment variables and hosts. @throws ConfigError */
export function checkConfig(
  file: string,
  sources: readonly AnySource[],
  insights: readonly AnyInsight[],
  nowMs = Date.now(),
) {
  const { config, value, yaml } = readConfigFile(file, sources, insights);
  const { problems: fileProblems, warnings } = inspectFiles(value, nowMs);
  const problems = [...fileProblems, ...inspectHosts(value)];
  // Omit the error from opening a source if a problem with one of its keys is already reported.
  const sourceProblems = inspectSources(configuredSources(config, sources)).filter(
    ({ path }) => !problems.some((problem) => path.every((step, depth) => problem.path[depth] === step)),
  );
  return {
    config,
    problems: formatProblems(yaml, [...problems, ...sourceProblems]),
    warnings: formatProblems(yaml, warnings),
  };
}

/** Each method does nothing. A silent logger of pino would load twenty modules. */
const silentLog = new Proxy({} as Logger, { get: () => () => undefined });

/** Opens each source as `rackwatch serve` does, and closes it before it connects. */
function inspectSources(configured: readonly ConfiguredSource[]): readonly Problem[] {
  const io = { log: silentLog, clock: systemClock };
  return configured.flatMap(({ members = new Map<string, string>(), settings, source }) => {
    try {
      void source.open({ ...settings, members }, io).close();
      return [];
    } catch (error) {
      return [{ path: ['sources', source.name], message: describeError(error) }];
    }
  });
}

export function configuredSources(config: Config, sources: readonly AnySource[]): ConfiguredSource[] {
  return sources.flatMap((source) => {
    const settings = config.sources[source.name] as SourceSettings | undefined;
    if (!settings) return [];
    const members = membersByHostName(config, source);
    const fingerprint = fingerprintOf({ source: source.name, settings, members, log: config.log });
    return [{ source, settings, members, fingerprint }];
  });
}

/** Maps the host names that a source uses to member names, as configured under `members:`. */
function membersByHostName({ members }: Config, { memberKey }: AnySource): ReadonlyMap<string, string> {
  const byName = new Map<string, string>();
  for (const [member, names] of Object.entries(members)) {
    const name = memberKey && names[memberKey.key];
    if (name !== undefined) byName.set(name, member);
  }
  return byName;
}

export interface ConfiguredInsight {
  readonly insight: AnyInsight;
  /** Settings of the insight, with defaults applied. */
  readonly config: unknown;
}

export function configuredInsights(config: Config, insights: readonly AnyInsight[]): ConfiguredInsight[] {
  return insights.flatMap((insight) => {
    const settings = config.insights[insight.name] ?? true;
    if (settings === false) return [];
    return [{ insight, config: settings === true ? (insight.configSchema?.parse({}) ?? {}) : settings }];
  });
}

/** A digest of the settings of each configured source. It does not include secrets. */
export function settingsDigests(config: Config, sources: readonly AnySource[]): Readonly<Record<string, string>> {
  return Object.fromEntries(
    configuredSources(config, sources).map(({ settings, source }) => [
      source.name,
      createHash('sha256').update(JSON.stringify(settings)).digest('base64url').slice(0, 16),
    ]),
  );
}
