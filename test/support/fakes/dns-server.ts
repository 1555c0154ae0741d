import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import { freePort } from '../free-port.ts';

export interface FakeDns {
  readonly port: number;
  /** Number of queries received over UDP and TCP. */
  readonly queries: { udp: number; tcp: number };
  close(): Promise<void>;
}

export interface FakeAnswers {
  /** Datagrams of the response; empty for no response. `count` is the number of UDP queries including this one. */
  udp(question: Buffer, count: number): readonly Buffer[];
  /** Data that are written before the connection is closed, with a length prefix. `question` has none. */
  tcp?(question: Buffer, count: number): Buffer | 'reset' | 'silence';
}

/** A DNS server with configurable responses on one port of 127.0.0.1, UDP and TCP. */
export async function startFakeDns({ tcp = () => Buffer.alloc(0), udp }: FakeAnswers): Promise<FakeDns> {
  const queries = { udp: 0, tcp: 0 };
  const server: Server = createServer((connection) => {
    connection.on('error', () => connection.destroy());
    connection.once('data', (question: Buffer) => {
      queries.tcp++;
      const answer = tcp(question.subarray(2), queries.tcp);
      if (answer === 'reset') connection.resetAndDestroy();
      else if (answer !== 'silence') connection.end(answer);
    });
  });
  const port = await freePort();
  server.listen(port, '127.0.0.1');
  await once(server, 'listening');
  const socket: Socket = createSocket('udp4');
  socket.on('message', (question, from) => {
    queries.udp++;
    for (const answer of udp(question, queries.udp)) socket.send(answer, from.port, from.address);
  });
  socket.bind(port, '127.0.0.1');
  await once(socket, 'listening');
  const close = async () => {
    await Promise.all([
      new Promise<void>((resolve) => socket.close(() => resolve())),
      new Promise<void>((resolve) => void server.close(() => resolve())),
    ]);
  };
  return { port, queries, close };
}
