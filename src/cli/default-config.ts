import { existsSync } from 'node:fs';

export const DEFAULT_CONFIG = 'rackwatch.yaml';

/** Folder of the configuration in the Debian package, the systemd unit and the container. */
export const SERVICE_FOLDER = '/etc/rackwatch';

/** The configuration in the working directory, or else that of the service. Undefined if neither exists. */
export const findConfig = (): string | undefined =>
  [DEFAULT_CONFIG, `${SERVICE_FOLDER}/${DEFAULT_CONFIG}`].find((file) => existsSync(file));
