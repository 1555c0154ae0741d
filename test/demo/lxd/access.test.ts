import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { members } from '../../../src/demo/rack.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { type Answer, connect, type Rack } from './connect.ts';

let rack: Rack;
beforeAll(async () => {
  rack = await connect();
});
afterAll(() => rack.part.close());

const forbidden = readFileSync(new URL('../../fixtures/lxd-5.0.2/forbidden.json', import.meta.url), 'utf8').trim();

async function expectUntrusted(ask: (path: string) => Promise<Answer>): Promise<void> {
  const info = await ask('/1.0');
  expect(info.status).toBe(200);
  expect(JSON.parse(info.text).metadata).toMatchObject({ auth: 'untrusted', api_version: '1.0' });
  expect(JSON.parse(info.text).metadata).not.toHaveProperty('environment');
  for (const path of ['/1.0/metrics', '/1.0/instances?recursion=2&all-projects=true', '/1.0/cluster/members', '/x']) {
    const answer = await ask(path);
    expect(answer).toMatchObject({ status: 403, contentType: 'application/json' });
    expect(answer.text.trim()).toBe(forbidden);
  }
}

test('a client without a certificate only learns that it is not trusted', () =>
  expectUntrusted((path) => rack.ask(path, 'abydos', {})));

test('a client with an unknown certificate gets the same response', async () => {
  const { certificate, key } = await createIdentity({ commonName: 'rackwatch', usage: 'client' });
  return expectUntrusted((path) => rack.ask(path, 'langara', { cert: certificate, key }));
});

test('all members trust the known certificate', async () => {
  for (const { name } of members) {
    expect(await rack.get('/1.0', name)).toMatchObject({
      auth: 'trusted',
      environment: { server: 'lxd', server_clustered: true, server_name: name },
    });
  }
});

test('all members use the certificate of the cluster and report it', async () => {
  const fingerprint = new X509Certificate(rack.ca).fingerprint256.replaceAll(':', '').toLowerCase();
  for (const { name } of members) {
    const { environment } = await rack.get('/1.0', name);
    expect(environment).toMatchObject({ certificate: rack.ca, certificate_fingerprint: fingerprint });
  }
});

test('rejects unknown paths and changes like LXD', async () => {
  const refused = async (path: string, method?: string) => {
    const { status, text } = await rack.ask(path, 'abydos', undefined, method);
    const body = JSON.parse(text);
    expect(body).toMatchObject({ type: 'error', status: '', status_code: 0, operation: '', metadata: null });
    expect(body.error_code).toBe(status);
    return [status, body.error];
  };
  expect(await refused('/1.0/nosuch')).toEqual([404, 'not found']);
  expect(await refused('/1.0/projects/nosuch/state')).toEqual([404, 'Project not found']);
  expect(await refused('/1.0/instances?project=nosuch')).toEqual([404, 'Project not found']);
  expect(await refused('/1.0/networks?project=nosuch')).toEqual([404, 'Project not found']);
  expect(await refused('/1.0/storage-pools/nosuch/resources')).toEqual([404, 'Storage pool not found']);
  expect(await refused('/1.0/resources?target=nosuch')).toEqual([404, 'Cluster member not found']);
  expect(await refused('/1.0/cluster/members/nosuch/state')).toEqual([404, 'Cluster member not found']);
  expect(await refused('/1.0/networks/nosuch/forwards')).toEqual([404, 'Network not found']);
  expect(await refused('/1.0/networks/nosuch/state')).toEqual([404, 'Network interface "nosuch" not found']);
  expect(await refused('/1.0/instances', 'POST')).toEqual([404, 'Method "POST" not found']);
});

test('a dead member is silent, is reported by the others, and returns at the same address', async () => {
  rack.state.kill('orilla');
  const unanswered = rack.ask('/1.0', 'orilla').catch(() => 'reset');
  for (const path of [
    '/1.0/resources?target=orilla',
    '/1.0/metrics?target=orilla',
    '/1.0/cluster/members/orilla/state',
  ]) {
    const { status, text } = await rack.ask(path, 'abydos');
    expect(status).toBe(500);
    expect(JSON.parse(text).error).toBe('Missing event connection with target cluster member');
  }
  expect(await Promise.race([unanswered, 'pending'])).toBe('pending');
  rack.state.revive('orilla');
  expect(await unanswered).toBe('reset');
  expect(await rack.get('/1.0', 'orilla')).toMatchObject({ auth: 'trusted' });
});
