import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { bracketIPv6 } from '../../engine/brackets.ts';
import { codeOf, SourceError } from '../../engine/errors.ts';

/** Address of a monitor for messenger v2. */
export interface MonitorEndpoint {
  readonly host: string;
  readonly port: number;
}

/** Returns the connected socket, and the resolved address and port of the monitor, which the login needs. */
export async function dialTcp({ host, port }: MonitorEndpoint, signal: AbortSignal) {
  let socket: Socket | undefined;
  try {
    const { address } = await lookup(host);
    socket = connect({ host: address, port, noDelay: true });
    await once(socket, 'connect', { signal });
    return { stream: socket, host: address, port };
  } catch (error) {
    socket?.destroy();
    if (signal.aborted) throw new SourceError('timeout', 'connection timed out');
    throw new SourceError(codeOf(error), `TCP to ${host}:${port} failed`, { cause: error });
  }
}

export const formatEndpoint = ({ host, port }: MonitorEndpoint): string => `${bracketIPv6(host)}:${port}`;
