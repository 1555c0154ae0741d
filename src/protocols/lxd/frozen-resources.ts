import type { ServerInfo } from './api.ts';

/**
 * Incus 6.0.4, 6.0.5 and 6.10 to 6.17 return their first answer to `/1.0/resources` until the daemon restarts, because
 * the test of their cache is inverted (lxc/incus, commits 8a480afc5e and 5ed516ab3f). Memory usage, load, carriers and
 * speeds in it are then out of date.
 * @returns the name of the release, such as `Incus 6.0.4`, if it is one of these
 */
export const releaseWithFrozenResources = ({ environment }: Pick<ServerInfo, 'environment'>): string | undefined =>
  environment?.server === 'incus' && /^6\.(0\.[45]|1[0-7])(?!\d)/.test(environment.server_version)
    ? `Incus ${environment.server_version}`
    : undefined;
