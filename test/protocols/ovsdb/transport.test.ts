import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { Session } from '../../../src/protocols/ovsdb/session.ts';
import { connect, parseRemote, serverOf } from '../../../src/protocols/ovsdb/transport.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { temporaryFile } from '../../support/temporary.ts';

/** Closes each connection at its first bytes, like ovsdb-server 3.1 if only one side uses TLS. */
async function startClosingServer(): Promise<number> {
  const server = createServer((socket) => socket.on('error', () => undefined).once('data', () => socket.end()));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

test('reports a TLS port that is used without TLS', async () => {
  const remote = { kind: 'tcp', host: '127.0.0.1', port: await startClosingServer() } as const;
  const stream = await connect(remote, undefined, generousTimeout());
  const options = { answerTimeoutMs: 10_000, idleMs: 10_000, maxMessageBytes: 1000, onNotification: () => undefined };
  const response = new Session(stream, options).request('list_dbs', []);
  await expect(response).rejects.toMatchObject({
    code: 'connect',
    message: expect.stringContaining('use ssl: instead of tcp:'),
  });
});

test('reports a port without TLS that is used with TLS', async () => {
  const remote = { kind: 'ssl', host: '127.0.0.1', port: await startClosingServer() } as const;
  const authority = temporaryFile('ca.pem');
  const { certificate } = await createIdentity({ commonName: 'ca', usage: 'server', hosts: ['127.0.0.1'] });
  writeFileSync(authority, certificate);
  const files = { authority, client: undefined, serverNames: [] };
  const stream = connect(remote, files, generousTimeout());
  await expect(stream).rejects.toMatchObject({
    code: 'tls',
    message: expect.stringContaining('use tcp: instead of ssl:'),
  });
});

test.each([
  ['tcp:10.0.0.11:6641', { kind: 'tcp', host: '10.0.0.11', port: 6641 }],
  ['tcp://10.0.0.11:6641', { kind: 'tcp', host: '10.0.0.11', port: 6641 }],
  ['ssl:ovn1.example:6642', { kind: 'ssl', host: 'ovn1.example', port: 6642 }],
  ['ssl:[2001:db8::1]:6642', { kind: 'ssl', host: '2001:db8::1', port: 6642 }],
  ['unix:/run/ovn/ovnnb_db.sock', { kind: 'unix', path: '/run/ovn/ovnnb_db.sock' }],
])('reads %s', (text, remote) => {
  expect(parseRemote(text)).toEqual(remote);
});

test.each([
  '',
  '10.0.0.11:6641',
  'tcp:10.0.0.11',
  'ptcp:6641',
  'tcp:10.0.0.11:0',
  'tcp:10.0.0.11:65536',
  'unix:run/x',
  'tcp:2001:db8::1:6641',
])('rejects %s', (text) => {
  expect(() => parseRemote(text)).toThrow(expect.objectContaining({ code: 'not_found' }));
});

test('names a server by its address', () => {
  expect(serverOf('ssl:[2001:db8::1]:6642')).toBe('[2001:db8::1]:6642');
  expect(serverOf('tcp://10.0.0.11:6641')).toBe('10.0.0.11:6641');
  expect(serverOf('unix:/run/ovn/ovnnb_db.sock')).toBe('/run/ovn/ovnnb_db.sock');
});
