import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Secret } from '../protocols/secret.ts';
import { secretFile } from './secret.ts';

/** The user for people, and for the commands that ask the running rackwatch. */
export const OWN_USER = 'rackwatch';

/** For Prometheus at rackwatch, and for programs at Prometheus. The toolkit has no roles, so this name limits it to metrics. */
export const METRICS_USER = 'rackwatch-metrics';

/** Any user of Alertmanager can add silences, so this one is valid nowhere else. */
export const ALERTS_USER = 'rackwatch-alerts';

/** The place is fixed, because the exporter toolkit's format has no key for a password file. */
export const passwordFileOf = (webConfigFile: string): string => join(dirname(webConfigFile), 'secrets/web.password');

export const metricsPasswordFileOf = (configFile: string): string =>
  join(dirname(configFile), 'secrets/metrics.password');

export const alertsPasswordFileOf = (configFile: string): string =>
  join(dirname(configFile), 'secrets/alerts.password');

export const findPassword = (file: string | undefined): Secret | undefined =>
  file && existsSync(file) ? secretFile().parse(file) : undefined;

/** The password of `OWN_USER`. Undefined if it was not saved, as with a web configuration that `init` did not write. */
export const findOwnPassword = (webConfigFile: string | undefined): Secret | undefined =>
  findPassword(webConfigFile && passwordFileOf(webConfigFile));
