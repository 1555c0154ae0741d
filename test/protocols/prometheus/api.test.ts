import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { JsonApi } from '../../../src/protocols/prometheus/api.ts';
import { generousTimeout } from '../../support/eventually.ts';

test.each([
  ['too_large', '/api/v2/alerts: the response has more than 100000 lists', `[${'[],'.repeat(100_000)}[]]`],
  ['protocol', 'the response to /api/v2/alerts is not JSON', '<html>'],
])('reports %s: %s', async (code, message, body) => {
  const server = createServer((_request, response) => response.end(body)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const api = new JsonApi({ url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` });
  onTestFinished(async () => {
    await api.close();
    server.close();
  });
  await expect(api.get('/api/v2/alerts?active=true', generousTimeout())).rejects.toMatchObject({
    code,
    message: expect.stringContaining(message),
  });
});

test.each([
  [undefined, [undefined], 'ok'],
  ['Basic generated', [undefined, 'Basic generated'], 'ok'],
  ['Basic other', [undefined, 'Basic generated'], expect.stringContaining('it requires a user and a password')],
])('a server that expects %s only gets the fallback login after a 401', async (expected, sent, result) => {
  const logins: unknown[] = [];
  const server = createServer(({ headers: { authorization } }, response) => {
    logins.push(authorization);
    response.writeHead(authorization === expected ? 200 : 401).end('ok');
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const api = new JsonApi({ url, fallbackAuthorization: () => 'Basic generated' });
  onTestFinished(async () => {
    await api.close();
    server.close();
  });
  expect([await api.getText('/', generousTimeout()).catch(String), logins]).toEqual([result, sent]);
});
