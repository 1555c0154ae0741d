import { tryReadText } from '../config/configured-file.ts';
import { loadHttpOptions } from '../config/http-access.ts';
import { loadConfig } from '../config/load.ts';
import { LOCAL_ALERTMANAGER, LOCAL_PROMETHEUS } from '../config/notify.ts';
import type { Config } from '../config/schema.ts';
import { insights } from '../insights/index.ts';
import { JsonApi } from '../protocols/prometheus/api.ts';
import { sources } from '../sources/index.ts';
import { findConfig } from './default-config.ts';
import type { CliOptions } from './options.ts';

export interface OptionalConfig {
  readonly config?: Config;
  /** Why an existing file cannot be used. It doesn't quote the file, which may contain secrets. */
  readonly problem?: string;
}

/**
 * For commands that also run on hosts without a configuration, and for users who cannot read it.
 * @throws if the file that `--config` names cannot be used
 */
export function tryLoadConfig(options: CliOptions): OptionalConfig {
  if (options.config !== undefined) return { config: loadConfig(options.config, sources, insights) };
  const file = findConfig();
  if (file === undefined) return {};
  const { fault } = tryReadText(file);
  if (fault !== undefined) return fault.startsWith('does not exist') ? {} : { problem: `${file} ${fault}` };
  try {
    return { config: loadConfig(file, sources, insights) };
  } catch {
    return { problem: `${file} is not valid (run rackwatch check)` };
  }
}

const localAddresses = { alertmanager: LOCAL_ALERTMANAGER, prometheus: LOCAL_PROMETHEUS };

/** These commands read all rules and targets of a Prometheus, which may have many other jobs. */
const maxBodyBytes = 256 * 1024 * 1024;

/**
 * Uses the address of the flag, of `links`, or of this host, in that order. The login and the TLS settings of `links`
 * only go to the address in `links`.
 */
export function openMonitoringApi(
  program: keyof typeof localAddresses,
  options: CliOptions,
  { config, problem }: OptionalConfig,
): JsonApi {
  const [flag, link] = [options[program], config?.links[program]];
  if (flag !== undefined) return new JsonApi({ url: flag, maxBodyBytes });
  if (config && link) return new JsonApi({ url: link, maxBodyBytes, ...loadHttpOptions(config.links) });
  const url = localAddresses[program];
  if (problem) process.stderr.write(`rackwatch: ${problem}, so links.${program} is not known. Trying ${url}.\n`);
  return new JsonApi({ url, maxBodyBytes });
}
