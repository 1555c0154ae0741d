import { join } from 'node:path';
import type { Config } from '../../config/schema.ts';
import type { Passwords } from '../create-logins.ts';
import {
  type DebianSetup,
  describeLogins,
  findComposeObstacles,
  findDebianObstacles,
  listRequiredLogins,
} from './login-obstacles.ts';
import { hasUsers, renderMonitoringLogins } from './monitoring-logins.ts';
import { describeOldPassword, keepOldPassword } from './scrape-access.ts';
import type { Destination } from './written-files.ts';

/* The files of the logins in each setup, relative to prometheus.yml, and the lines to print about them. */

/** With `isHalfDone`, a second run has to follow the reload. */
export function planDebianLogins(config: Config, passwords: Passwords, setup: DebianSetup, isReloadPending: boolean) {
  const folder = join(setup.destination.folder, 'prometheus');
  const obstacles = findDebianObstacles(setup);
  const possible = listRequiredLogins(folder, obstacles);
  const required = possible.filter((program) => !isReloadPending || hasUsers(folder, program));
  const oldPassword = keepOldPassword(folder, isReloadPending);
  const isHalfDone = isReloadPending && (required.length < possible.length || oldPassword.length > 0);
  const notes = [
    ...describeLogins(folder, required, obstacles, passwords),
    ...describeOldPassword(folder, oldPassword),
  ];
  // Only the health check of a container logs in with promtool.
  const logins = renderMonitoringLogins(config, passwords, required);
  const files = [...logins.filter(({ path }) => !path.endsWith('prometheus-client.yml')), ...oldPassword];
  return { files, isHalfDone, notes: isHalfDone ? [] : notes };
}

/** @param isGuest whether Prometheus has its own copies, and reads nothing in this folder */
export function planComposeLogins(config: Config, passwords: Passwords, destination: Destination, isGuest: boolean) {
  const folder = join(destination.folder, 'alerts');
  const obstacles = findComposeObstacles(destination);
  const required = listRequiredLogins(folder, obstacles);
  const oldPassword = isGuest ? [] : keepOldPassword(folder);
  const notes = [
    ...describeLogins(folder, required, obstacles, passwords),
    ...describeOldPassword(folder, oldPassword),
  ];
  return { files: [...renderMonitoringLogins(config, passwords, required), ...oldPassword], notes };
}
