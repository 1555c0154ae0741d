import { dirname, join } from 'node:path';
import type { ServerName } from './api.ts';

/** Where the packages of LXD and Incus have their socket. */
const sockets: readonly { readonly path: string; readonly server: ServerName }[] = [
  { path: '/var/snap/lxd/common/lxd/unix.socket', server: 'lxd' },
  { path: '/var/lib/lxd/unix.socket', server: 'lxd' },
  { path: '/var/lib/incus/unix.socket', server: 'incus' },
  { path: '/run/incus/unix.socket', server: 'incus' },
];

type Exists = (path: string) => boolean;

export const findLocalSocket = (exists: Exists) => sockets.find(({ path }) => exists(path));

/**
 * The socket of the server that has taken over from the one behind these endpoints. `lxd-to-incus` moves the database,
 * whereas a server that is only stopped still has it.
 */
export function findSuccessorSocket(endpoints: readonly string[], exists: Exists) {
  const hasMoved = (endpoint: string) =>
    sockets.some(
      ({ path }) => endpoint === `unix://${path}` && !exists(path) && !exists(join(dirname(path), 'database')),
    );
  return endpoints.every(hasMoved) ? findLocalSocket(exists) : undefined;
}
