import { tryReadText } from '../config/configured-file.ts';
import { loadConfig } from '../config/load.ts';
import { loadLinkOptions, localOptions } from '../config/monitoring-access.ts';
import { LOCAL_ALERTMANAGER } from '../config/notify.ts';
import type { Config } from '../config/schema.ts';
import { stripBrackets } from '../engine/brackets.ts';
import { insights } from '../insights/index.ts';
import { JsonApi } from '../protocols/prometheus/api.ts';
import { sources } from '../sources/index.ts';
import { findConfig } from './default-config.ts';
import { isLoopback } from './listen-address.ts';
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

/** Alertmanager may also have the alerts of many other clusters. */
const maxBodyBytes = 256 * 1024 * 1024;

const isOnThisHost = (url: string): boolean => isLoopback(stripBrackets(URL.parse(url)?.hostname ?? ''));

/**
 * Uses the address of the flag, of `links`, or of this host, in that order. The login and the TLS settings of `links`
 * only go to the address in `links`. The generated login also goes to loopback.
 */
export function openAlertmanager({ alertmanager: flag }: CliOptions, { config, problem }: OptionalConfig): JsonApi {
  const link = config?.links.alertmanager;
  const local = config && localOptions(config, 'alertmanager');
  if (flag !== undefined) return new JsonApi({ url: flag, maxBodyBytes, ...(isOnThisHost(flag) && local) });
  if (config && link) return new JsonApi({ url: link, maxBodyBytes, ...loadLinkOptions(config, 'alertmanager') });
  if (problem)
    process.stderr.write(
      `rackwatch: ${problem}, so links.alertmanager and its login are not known. Trying ${LOCAL_ALERTMANAGER}.\n`,
    );
  return new JsonApi({ url: LOCAL_ALERTMANAGER, maxBodyBytes, ...local });
}
