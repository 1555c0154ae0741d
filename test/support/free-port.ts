import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { tryLock } from './try-lock.ts';

/** Below the range for automatic ports (ip_local_port_range, from 32768). */
const [FIRST, END] = [20_000, 32_768];

/**
 * Returns a free local port for TCP and UDP, because Alertmanager's mesh needs both. It is reserved for this process
 * until it ends, and not used for outgoing connections, so that a daemon can use it later.
 */
export async function freePort(): Promise<number> {
  for (;;) {
    const port = FIRST + Math.floor(Math.random() * (END - FIRST));
    if ((await tryLock(`port-${port}`)) && (await isFree(port))) return port;
  }
}

async function isFree(port: number): Promise<boolean> {
  const server = createServer().listen(port, '127.0.0.1');
  const socket = createSocket('udp4').bind(port, '127.0.0.1');
  const areBound = await Promise.all([server, socket].map((emitter) => once(emitter, 'listening'))).then(
    () => true,
    () => false,
  );
  await Promise.all([server, socket].map((open) => new Promise<void>((resolve) => open.close(() => resolve()))));
  return areBound;
}
