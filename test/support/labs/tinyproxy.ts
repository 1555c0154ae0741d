import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { createIdentity } from '../../../src/self-signed.ts';
import { freePort } from '../free-port.ts';
import { temporaryFile } from '../temporary.ts';
import { ANSWER } from './http-sink.ts';
import { until } from './lab.ts';
import { start } from './process.ts';

interface ProxiedRequest {
  readonly host: string;
  /** With the query. */
  readonly path: string;
  readonly headers: string;
  readonly body: string;
}

/** Plays the servers with these names, with and without TLS, as the upstream of a proxy. */
async function openInternet(hosts: readonly string[]) {
  const requests: ProxiedRequest[] = [];
  const record: RequestListener = async (request, response) => {
    const { host, pathname, search } = new URL(request.url ?? '', `http://${request.headers.host}`);
    requests.push({ host, path: pathname + search, headers: request.rawHeaders.join('\n'), body: await text(request) });
    response.writeHead(200, { 'content-type': 'application/json', connection: 'close' }).end(ANSWER);
  };
  const { certificate: cert, key } = await createIdentity({ commonName: 'internet', usage: 'server', hosts });
  const tlsServer = createTlsServer({ cert, key }, record);
  const server = createServer(record).on('connect', (_request, socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    tlsServer.emit('connection', socket);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const caFile = temporaryFile('ca.crt');
  writeFileSync(caFile, cert);
  return { requests, caFile, port: (server.address() as AddressInfo).port };
}

/**
 * Starts tinyproxy in front of mocks of these hosts. A lab has no DNS and no route, so only the proxy can reach them.
 * @param login user and password, with a space between them
 */
export async function startTinyproxy(hosts: readonly string[], login?: string) {
  const { caFile, port: upstream, requests } = await openInternet(hosts);
  const [port, file] = [await freePort(), temporaryFile('tinyproxy.conf')];
  const lines = ['Listen 127.0.0.1', `Port ${port}`, 'LogLevel Info', `Upstream http 127.0.0.1:${upstream}`];
  writeFileSync(file, [...lines, login ? `BasicAuth ${login}\n` : ''].join('\n'));
  const child = start('tinyproxy', 'tinyproxy', ['-d', '-c', file]);
  onTestFinished(async () => void (await child.stop()));
  await until(() => child.output().includes('Accepting connections'), { what: 'tinyproxy is ready' });
  return { address: `127.0.0.1:${port}`, caFile, requests, log: child.output };
}
