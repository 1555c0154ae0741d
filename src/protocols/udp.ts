import { createSocket, type Socket } from 'node:dgram';
import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { SourceError } from '../engine/errors.ts';

/**
 * Opens a connected UDP socket: the kernel drops datagrams from other hosts and reports closed ports immediately.
 * @param host IP address or host name, which is resolved on every call
 */
export async function connectUdp(host: string, port: number): Promise<Socket> {
  const { address, family } = await lookup(host).catch((error) => {
    throw new SourceError('connect', `${host} cannot be resolved`, { cause: error });
  });
  const socket = createSocket(family === 6 ? 'udp6' : 'udp4');
  try {
    socket.connect(port, address);
    await once(socket, 'connect');
    return socket;
  } catch (error) {
    socket.close();
    throw new SourceError('connect', `UDP to ${host}:${port} failed`, { cause: error });
  }
}
