import { createServer, type Server } from 'node:net';

/**
 * Reserves a name in this network namespace; returns nothing if another process has it. The lock is a socket in Linux's abstract
 * namespace, which the kernel closes when the process ends.
 */
export function tryLock(name: string): Promise<Server | undefined> {
  return new Promise((resolve, reject) => {
    const server = createServer().unref();
    server.once('error', (error: NodeJS.ErrnoException) =>
      error.code === 'EADDRINUSE' ? resolve(undefined) : reject(error),
    );
    server.listen(`\0rackwatch-${name}`, () => resolve(server));
  });
}
