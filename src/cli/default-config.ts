import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { SERVICE_FOLDER } from '../config/state-location.ts';

export const DEFAULT_CONFIG = 'rackwatch.yaml';

/** The configuration in the working directory, or else that of the service, whose folder this user may not enter. */
export function findConfig(): string | undefined {
  if (existsSync(DEFAULT_CONFIG)) return DEFAULT_CONFIG;
  return existsSync(SERVICE_FOLDER) ? `${SERVICE_FOLDER}/${DEFAULT_CONFIG}` : undefined;
}

/** Only the tarball and the Debian package have this script, which starts their own Node. */
export const LAUNCHER = fileURLToPath(new URL('../../bin/rackwatch', import.meta.url));

/** The file that `init` writes without --config. With the tarball and the Debian package, root sets up the service. */
export const configOfInit = (isRoot = process.getuid?.() === 0): string =>
  (isRoot && existsSync(LAUNCHER) ? findConfig() : undefined) ?? DEFAULT_CONFIG;
