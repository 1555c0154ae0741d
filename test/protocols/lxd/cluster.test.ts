import type { RequestListener } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';
import { codeOf } from '../../../src/engine/errors.ts';
import { LxdCluster } from '../../../src/protocols/lxd/cluster.ts';
import { LxdMember } from '../../../src/protocols/lxd/member.ts';
import { LxdServer } from '../../../src/protocols/lxd/server.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { httpOnSocket } from '../../support/fakes/http-on-socket.ts';

const maxBodyBytes = 10_000;
const sync = (metadata: unknown) => JSON.stringify({ type: 'sync', status_code: 200, metadata });
const rejectWith =
  (status: number): RequestListener =>
  (_request, response) =>
    response.writeHead(status).end(JSON.stringify({ type: 'error', error_code: status, error: 'no' }));

test('prefers the server that responded last', async () => {
  const busy = await httpOnSocket(rejectWith(503));
  const ready = await httpOnSocket((_request, response) => response.end(sync({})));
  const cluster = new LxdCluster({ endpoints: [busy.endpoint, ready.endpoint], maxBodyBytes });
  for (const path of ['/a', '/b', '/c']) await cluster.get(path, generousTimeout());
  expect(busy.requests).toEqual(['/a']);
  expect(ready.requests).toEqual(['/a', '/b', '/c']);
  await Promise.all([cluster.close(), busy.close(), ready.close()]);
});

const identity = await createIdentity({ commonName: 'rackwatch', usage: 'client' });

test.each([
  ['keeps the endpoints for an identity that only reads the metrics', { metrics: { identity } }, 1],
  ['lists no members without an identity', {}, 0],
])('a cluster that does not trust the certificate %s', async (_, options, members) => {
  const http = await httpOnSocket((request, response) =>
    request.url === '/1.0' ? response.end(sync({ auth: 'untrusted' })) : rejectWith(403)(request, response as never),
  );
  const cluster = new LxdCluster({ endpoints: [http.endpoint], identity, maxBodyBytes, ...options });
  const error = await cluster.topology(generousTimeout()).catch((reason: unknown) => reason);
  expect([codeOf(error), cluster.members.length]).toEqual(['auth', members]);
  await Promise.all([cluster.close(), http.close()]);
});

test('the clock of a member is only taken from its own response, not from a forwarded one', async () => {
  const http = await httpOnSocket((_request, response) => response.end(sync({})));
  const api = new LxdServer({ endpoint: http.endpoint, maxBodyBytes });
  const cluster = new LxdCluster({ endpoints: [http.endpoint], maxBodyBytes });
  const offsets = [undefined, 'm2'].map(async (target) => {
    const member = new LxdMember({ name: 'm2', url: http.endpoint, cluster, api, target });
    return (await member.getServerInfo(generousTimeout())).clockOffsetSeconds;
  });
  expect(await Promise.all(offsets)).toEqual([expect.any(Number), undefined]);
  await Promise.all([api.close(), cluster.close(), http.close()]);
});

test('the instances of a renamed member have its new name at the next read', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  let name = 'm1';
  const http = await httpOnSocket(({ url = '' }, response) => {
    const environment = { server: 'lxd', server_clustered: true, server_name: name };
    const answers: Readonly<Record<string, unknown>> = {
      '/1.0': { auth: 'trusted', api_extensions: [], environment },
      '/1.0/cluster/members': [{ server_name: name, url: 'https://192.0.2.1:8443', status: 'Online' }],
      '/1.0/projects': [{ name: 'default' }],
      '/1.0/instances': [{ name: 'web', project: 'default', location: name, status: 'Stopped', config: {} }],
    };
    response.end(sync(answers[url.replace(/\?.*/, '')] ?? []));
  });
  const cluster = new LxdCluster({ endpoints: [http.endpoint], maxBodyBytes });
  const readLocation = async () => {
    const options = { signal: generousTimeout(), timeoutMs: 60_000, onStateFailure: () => undefined };
    await cluster.topology(options.signal);
    return (await cluster.instances.read(cluster, options))[0]?.location;
  };
  expect(await readLocation()).toBe('m1');
  name = 'abydos';
  vi.advanceTimersByTime(10_000);
  expect(await readLocation()).toBe('abydos');
  await Promise.all([cluster.close(), http.close()]);
});
