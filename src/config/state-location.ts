import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, extname, join, relative, resolve } from 'node:path';

/** Folder of the configuration in the Debian package, the systemd unit and the container. */
export const SERVICE_FOLDER = '/etc/rackwatch';

/** The only folder to which that service can write. */
export const SERVICE_STATE_FOLDER = '/var/lib/rackwatch';

/** Next to any other configuration. */
export const STATE_FOLDER = 'state';

export const realPathOf = (file: string): string => (existsSync(file) ? realpathSync(file) : resolve(file));

/**
 * The default of `expectations.state_file`. Neither the user nor the working directory affects it, so a command finds
 * the files of the service, even under sudo. A link is only followed to the configuration of the service, because
 * any other target may change with each deployment.
 * @param stateDirectory systemd sets it for `StateDirectory=`, and separates several folders with colons
 * @param serviceFolder `SERVICE_FOLDER`, except in tests
 */
export function defaultStateFile(
  configFile: string,
  stateDirectory = process.env['STATE_DIRECTORY'],
  serviceFolder = SERVICE_FOLDER,
): string {
  const target = realPathOf(configFile);
  const file = target === join(serviceFolder, 'rackwatch.yaml') ? target : resolve(configFile);
  const isOfService = file.startsWith(`${serviceFolder}/`);
  const usualFolder = isOfService ? SERVICE_STATE_FOLDER : join(dirname(file), STATE_FOLDER);
  const folder = resolve(stateDirectory?.split(':')[0] || usualFolder);
  // Such a folder belongs to one service, whose configuration may get a new name at each change, as on NixOS.
  if (folder !== usualFolder) return join(folder, 'state.json');
  // The configurations of several clusters can share a folder.
  const path = isOfService ? relative(serviceFolder, file) : basename(file);
  const name = path.slice(0, path.length - extname(path).length).replaceAll('/', '-');
  return join(folder, name === 'rackwatch' ? 'state.json' : `state-${name}.json`);
}
