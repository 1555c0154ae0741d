// Forwards datagrams to ADDRESS PORT. Answers each message of the parent process with the number of requests since the
// last one.
import { createSocket } from 'node:dgram';
import { once } from 'node:events';

const [address, port] = process.argv.slice(2);
const server = createSocket('udp4');
const upstreamSockets = new Map();
let count = 0;

server.on('message', (bytes, client) => {
  count++;
  let upstream = upstreamSockets.get(client.port);
  if (!upstream) {
    upstream = createSocket('udp4');
    upstream.on('message', (answer) => server.send(answer, client.port, client.address));
    upstreamSockets.set(client.port, upstream);
  }
  upstream.send(bytes, Number(port), address);
});
process.on('message', () => {
  process.send({ count });
  count = 0;
});
process.on('disconnect', () => process.exit());
server.bind(0, '127.0.0.1');
await once(server, 'listening');
process.send({ port: server.address().port });
