import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { systemLookups } from '../../../src/cli/init/lookups.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { startFakeManager } from '../../support/fakes/ceph-manager.ts';

const { certificate: cert, key } = await createIdentity({ commonName: 'ovn', usage: 'server' });

const answerWith = (text: string) => (socket: Socket) =>
  socket
    .on('error', () => undefined)
    .resume()
    .end(text);
const tlsServer = (maxVersion: 'TLSv1.2' | 'TLSv1.3') =>
  createTlsServer({ cert, key, ca: cert, requestCert: true, maxVersion });

test.each<readonly [string, () => Server, string | undefined]>([
  ['plain OVSDB', () => createServer(answerWith('{"id":0,"result":[],"error":null}')), 'tcp'],
  ['TLS 1.3 that requires a certificate', () => tlsServer('TLSv1.3'), 'ssl'],
  ['TLS 1.2 that requires a certificate', () => tlsServer('TLSv1.2'), 'ssl'],
  ['another program', () => createServer(answerWith('SSH-2.0-OpenSSH\r\n')), undefined],
])('recognises %s on the port of a database', async (_name, create, scheme) => {
  const server = create().listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  expect(await systemLookups.findDatabase('127.0.0.1', (server.address() as AddressInfo).port)).toBe(scheme);
});

test.each([
  ['ceph_health_status 0.0\n', 'ceph_health_status 0.0\n'],
  ['node_load1 1\n', undefined],
])('takes only the page of Ceph for a manager: %j', async (body, expected) => {
  const { close, url } = await startFakeManager({ kind: 'active', body });
  onTestFinished(close);
  expect(await systemLookups.readManager(url)).toBe(expected);
});
