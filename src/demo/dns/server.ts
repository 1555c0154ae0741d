import { createServer } from 'node:net';
import { listen, listenUdp, type RunningServer } from '../server.ts';

/** Listens on the same port for UDP and TCP. */
export async function startDnsServer(
  reply: (datagram: Buffer) => Buffer | undefined,
  isSilent: () => boolean,
): Promise<RunningServer> {
  const tcpServer = createServer((connection) => {
    connection.on('error', () => undefined);
    connection.once('data', (message: Buffer) => {
      const response = reply(message.subarray(2));
      const length = Buffer.alloc(2);
      length.writeUInt16BE(response?.length ?? 0);
      connection.end(response ? Buffer.concat([length, response]) : '');
    });
  });
  const udp = await listenUdp(reply);
  try {
    const tcp = await listen(tcpServer, udp.port, isSilent);
    return { port: udp.port, close: async () => void (await Promise.all([udp.close(), tcp.close()])) };
  } catch {
    // The TCP port is already in use, so retry with another port.
    await udp.close();
    return startDnsServer(reply, isSilent);
  }
}
