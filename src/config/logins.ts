import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Secret } from '../protocols/secret.ts';
import { secretFile } from './secret.ts';

/** The user for people, and for the commands that ask the running rackwatch. */
export const OWN_USER = 'rackwatch';

/** The user for Prometheus, which can only read metrics. The toolkit's format has no roles, so the name decides. */
export const METRICS_USER = 'rackwatch-metrics';

/** The place is fixed, because the exporter toolkit's format has no key for a password file. */
export const passwordFileOf = (webConfigFile: string): string => join(dirname(webConfigFile), 'secrets/web.password');

export const metricsPasswordFileOf = (configFile: string): string =>
  join(dirname(configFile), 'secrets/metrics.password');

export const findPassword = (file: string | undefined): Secret | undefined =>
  file && existsSync(file) ? secretFile().parse(file) : undefined;

/** The password of `OWN_USER`. Undefined if it was not saved, as with a web configuration that `init` did not write. */
export const findOwnPassword = (webConfigFile: string | undefined): Secret | undefined =>
  findPassword(webConfigFile && passwordFileOf(webConfigFile));
