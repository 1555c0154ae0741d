import { execFile } from 'node:child_process';
import { createServer as createHttpServer } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo, Server } from 'node:net';
import { createServer } from 'node:net';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { createIdentity } from '../src/self-signed.ts';
import { freePort } from './support/free-port.ts';

const program = fileURLToPath(new URL('../dist/healthy.js', import.meta.url));
const servers: Server[] = [];
afterAll(() => {
  for (const server of servers) server.close();
});

async function listen(server: Server, host = '127.0.0.1'): Promise<number> {
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, host, resolve));
  return (server.address() as AddressInfo).port;
}

const check = (port: number, host = '127.0.0.1'): Promise<number> =>
  new Promise((resolve) => {
    execFile(process.execPath, [program, `${host}:${port}`], (error) => resolve(Number(error?.code ?? 0)));
  });

test('a server that rejects the request is alive', async () => {
  const guarded = await listen(createHttpServer((_request, response) => response.writeHead(401).end()));
  const { certificate: cert, key } = await createIdentity({ commonName: 'rack', usage: 'server' });
  const encrypted = await listen(createTlsServer({ cert, key, requestCert: true }));
  expect(await Promise.all([guarded, encrypted].map((port) => check(port)))).toEqual([0, 0]);
});

test('a server that hangs or is missing is not alive', async () => {
  const hung = await listen(createServer(() => undefined));
  expect(await Promise.all([hung, await freePort()].map((port) => check(port)))).toEqual([1, 1]);
});

test('an IPv6 address has brackets, as in `listen`', async () => {
  const port = await listen(
    createHttpServer((_request, response) => response.end()),
    '::1',
  );
  expect(await check(port, '[::1]')).toBe(0);
  expect(await check(await freePort(), '[::1]')).toBe(1);
});
