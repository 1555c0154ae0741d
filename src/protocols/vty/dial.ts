import { once } from 'node:events';
import { connect } from 'node:net';
import type { Duplex } from 'node:stream';
import { delay } from '../../engine/clock.ts';
import { SourceError } from '../../engine/errors.ts';

/** A unix socket, or the address of a proxy. */
export type VtyAddress = { readonly path: string } | { readonly host: string; readonly port: number };

/** Time without data until the first keep-alive probe. Ten more probes follow, one per second (fixed by libuv). */
const KEEP_ALIVE_MS = 15_000;

const MIN_RETRY_MS = 5;
const MAX_RETRY_MS = 320;

/**
 * Connects to the vty socket of a daemon. Retries on EAGAIN, which can occur while the daemon is busy, because FRR has
 * a listen backlog of only 5.
 */
export async function dialVty(address: VtyAddress, signal: AbortSignal): Promise<Duplex> {
  for (let retryMs = MIN_RETRY_MS; ; retryMs = Math.min(retryMs * 2, MAX_RETRY_MS)) {
    try {
      return await openSocket(address, signal);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code !== 'EAGAIN' || signal.aborted) throw explainDialError(error as NodeJS.ErrnoException, address);
    }
    await delay(retryMs, signal);
  }
}

async function openSocket(address: VtyAddress, signal: AbortSignal): Promise<Duplex> {
  // Keep-alive detects a host that lost power during a reply.
  const socket = connect(
    'path' in address ? address : { ...address, keepAlive: true, keepAliveInitialDelay: KEEP_ALIVE_MS },
  );
  try {
    await once(socket, 'connect', { signal });
    return socket;
  } catch (error) {
    socket.destroy();
    throw signal.aborted ? new SourceError('timeout', 'connection timed out') : error;
  }
}

function explainDialError(error: NodeJS.ErrnoException, address: VtyAddress): unknown {
  const target = 'path' in address ? address.path : `${address.host}:${address.port}`;
  if (error.code === 'EACCES')
    return new SourceError('forbidden', `${target}: only root and the group frrvty may use it`, { cause: error });
  if (error.code === 'ENOENT') return new SourceError('not_found', `${target} does not exist`, { cause: error });
  return error;
}
