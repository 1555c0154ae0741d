import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { checkStateFolder } from '../../config/inspect.ts';
import { SERVICE_STATE_FOLDER } from '../../config/state-location.ts';
import { hasServiceUnit, systemHost } from '../host.ts';

/**
 * Whether `serve` can create the default state folder, and write to it. `check` leaves that out, because it also runs
 * on read-only copies of a configuration, as in CI.
 * @param configProblems those of `check`, which covers a configured `state_file`
 */
export function findStateProblems(stateFile: string, configProblems: readonly string[]): readonly string[] {
  if (configProblems.some((line) => line.includes(': expectations.state_file: '))) return [];
  const folder = dirname(stateFile);
  // systemd creates this folder, and gives it to the service.
  if (folder === SERVICE_STATE_FOLDER && hasServiceUnit(systemHost)) return [];
  const path = existsSync(folder) ? stateFile : folder;
  const { fault } = checkStateFolder(path);
  if (fault === undefined) return [];
  return [`${path} ${fault}. serve would lose its state at each restart: set expectations.state_file`];
}
