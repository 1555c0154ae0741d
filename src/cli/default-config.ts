import { existsSync } from 'node:fs';

export const DEFAULT_CONFIG = 'rackwatch.yaml';

/** Folder of the configuration in the Debian package, the systemd unit and the container. */
export const SERVICE_FOLDER = '/etc/rackwatch';

/** The configuration in the working directory, or else that of the service, whose folder this user may not enter. */
export function findConfig(): string | undefined {
  if (existsSync(DEFAULT_CONFIG)) return DEFAULT_CONFIG;
  return existsSync(SERVICE_FOLDER) ? `${SERVICE_FOLDER}/${DEFAULT_CONFIG}` : undefined;
}
