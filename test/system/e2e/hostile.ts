import { createHash } from 'node:crypto';
import { createSocket, type Socket as DatagramSocket } from 'node:dgram';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { createIdentity } from '../../../src/self-signed.ts';
import { seed } from '../../support/seed.ts';

let noiseCount = 0;

/** Random bytes that only depend on the seed and the number of calls. */
const noise = (outputLength: number): Buffer =>
  createHash('shake128', { outputLength }).update(`${seed} ${noiseCount++}`).digest();

const CHUNK = Buffer.from('ceph_health_status 0\n'.repeat(3000));
/** Limits each connection to 12 MB/s, to leave CPU time for others. */
const CHUNK_INTERVAL_MS = 5;
const BYTE_INTERVAL_MS = 100;

function repeat(socket: Socket, everyMs: number, next: () => Buffer | string): void {
  const timer = setInterval(() => socket.write(next()), everyMs);
  socket.on('close', () => clearInterval(timer));
}

const http = (body: string, head = `content-length: ${Buffer.byteLength(body)}\r\n`, status = '200 OK'): string =>
  `HTTP/1.1 ${status}\r\n${head}\r\n${body}`;
const labels = Array.from({ length: 100_000 }, (_, i) => `l${i}="1"`).join();
const longText = 'x'.repeat(20_000);

/** Behaviour for all connections, independent of protocol and request. */
const behaviours = {
  hangsUp: (socket) => socket.destroy(),
  endless: (socket) => {
    socket.write(http('', 'content-type: text/plain\r\n'));
    repeat(socket, CHUNK_INTERVAL_MS, () => CHUNK);
  },
  drips: (socket) => {
    const text = http('{'.repeat(1000));
    let offset = 0;
    repeat(socket, BYTE_INTERVAL_MS, () => text[offset++] ?? '{');
  },
  endsEarly: (socket) => socket.end(http('{"type":"sync"', 'content-length: 1000\r\n')),
  redirects: (socket) => socket.end(http('', 'location: /elsewhere\r\ncontent-length: 0\r\n', '302 Found')),
  labelBombs: (socket) =>
    socket.end(
      http(
        `ceph_a{${labels}} 1\nceph_b{a="${longText}",a="2"} 1\nceph_c{__proto__="x",member="orilla"} -1\nrackwatch_verdict 1\nceph_d 1e999\nup 0\n`,
      ),
    ),
  nests: (socket) => socket.end(http('[{"a":'.repeat(200_000))),
  oddKeys: (socket) =>
    socket.end(
      http(`{"__proto__":{"up":1},"constructor":1,"type":"sync","type":7,"metadata":[null,1e999],"a":"${longText}"}`),
    ),
  babbles: (socket) => socket.end(noise(50_000)),
} satisfies Record<string, (socket: Socket) => void>;

export type Behaviour = keyof typeof behaviours;
export const allBehaviours = Object.keys(behaviours) as readonly Behaviour[];

export interface Hostile {
  behaviour: Behaviour;
  /** Number of requests that were answered. */
  answered: number;
  /** For TCP, TLS with `certificate`, and UDP. */
  readonly ports: { readonly tcp: number; readonly tls: number; readonly udp: number };
  readonly certificate: string;
  close(): Promise<void>;
}

/** A peer that violates every protocol. */
export async function startHostile(): Promise<Hostile> {
  const { certificate, key } = await createIdentity({ commonName: 'hostile', usage: 'server', hosts: ['127.0.0.1'] });
  const open = new Set<Socket>();
  const answer = (socket: Socket) => {
    open.add(socket);
    socket.on('error', () => undefined).on('close', () => open.delete(socket));
    socket.once('data', () => {
      hostile.answered++;
      behaviours[hostile.behaviour](socket);
    });
  };
  const tcp = await listen(createServer(answer));
  const tls = await listen(createTlsServer({ cert: certificate, key }, answer).on('tlsClientError', () => undefined));
  const udp = createSocket('udp4');
  udp.on('message', (_, { address, port }) => udp.send(noise(1400), port, address));
  udp.bind(0, '127.0.0.1');
  await once(udp, 'listening');
  const hostile: Hostile = {
    behaviour: 'hangsUp',
    answered: 0,
    ports: { tcp: portOf(tcp), tls: portOf(tls), udp: udp.address().port },
    certificate,
    close: async () => {
      for (const server of [tcp, tls]) server.close();
      for (const socket of open) socket.destroy();
      udp.close();
    },
  };
  return hostile;
}

async function listen(server: Server): Promise<Server> {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return server;
}

const portOf = (server: Server | DatagramSocket): number => (server.address() as AddressInfo).port;
