import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import pino from 'pino';
import { afterEach, expect, test } from 'vitest';
import { z } from 'zod';
import { systemClock } from '../../src/engine/clock.ts';
import { codeOf } from '../../src/engine/errors.ts';
import type { LxdCluster } from '../../src/protocols/lxd/cluster.ts';
import { lxd } from '../../src/sources/lxd/index.ts';
import { generousTimeout } from '../support/eventually.ts';
import { openFrr } from './frr/open-frr.ts';

const path = (name: string) => fileURLToPath(new URL(`bmc/fixtures/tls/${name}`, import.meta.url));

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

const syncResponse = (metadata: unknown) => JSON.stringify({ type: 'sync', status_code: 200, metadata });
const info = {
  auth: 'trusted',
  api_extensions: [],
  environment: { server: 'lxd', server_clustered: true, server_name: 'm1', server_version: '5.0.2' },
};

const BANNER = 'FRRouting 8.4.4 (frr01) on Linux(6.1.0).\nCopyright 1996-2005 Kunihiro Ishiguro, et al.\n';

/** An LXD with a vtysh in every instance, which only prints its version. `log` contains the requests. */
async function startLxd(certificate: string, members: () => readonly string[] = () => []) {
  const log: string[] = [];
  const files = { cert: readFileSync(path(certificate)), key: readFileSync(path('server.key')) };
  const server: Server = createServer(
    { ...files, requestCert: true, rejectUnauthorized: false },
    (request, response) => {
      const { pathname } = new URL(request.url ?? '', 'https://lxd');
      log.push(`${request.method} ${pathname}`);
      const memberList = members().map((url, index) => ({ server_name: `m${index}`, url, status: 'Online' }));
      if (pathname === '/1.0') response.end(syncResponse(info));
      else if (pathname === '/1.0/cluster/members') response.end(syncResponse(memberList));
      else if (pathname.endsWith('/exec'))
        response.end(JSON.stringify({ type: 'async', status_code: 100, operation: '/1.0/operations/1', metadata: {} }));
      else if (pathname === '/1.0/operations/1/wait')
        response.end(syncResponse({ status_code: 200, metadata: { return: 0, output: { '1': '/1.0/out', '2': '' } } }));
      else if (pathname === '/1.0/out' && request.method === 'GET') response.end(BANNER);
      else response.end(syncResponse({}));
    },
  );
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const close = () => {
    server.closeAllConnections();
    server.close();
  };
  cleanups.push(close);
  return { url: `https://127.0.0.1:${(server.address() as AddressInfo).port}`, log, close };
}

const identity = { certificate: path('server.crt'), key_file: path('server.key') };

/** Result of the source `lxd`, and of a router with `frr: lxd:`. */
async function connectBoth(access: object) {
  const schema = z.strictObject(lxd.configSchema.shape);
  const io = { clock: systemClock, log: pino({ enabled: false }) };
  const opened = lxd.open(schema.parse({ ...identity, ...access }) as never, io as never);
  cleanups.push(() => opened.close());
  const client = opened.targets()[0]?.client as LxdCluster;
  const lxdResult = await client.getServerInfo(generousTimeout()).then(() => 'ok', codeOf);
  const routers = [{ name: 'r1', lxd: { project: 'default', instance: 'r1' } }];
  const frr = openFrr({ timeout: '10s', lxd: { ...identity, ...access }, routers });
  cleanups.push(() => frr.close());
  const { failures } = await frr.scrape();
  // The fake only prints a version, so a connected client gets invalid replies.
  const codes = new Set(Object.values(failures).map(({ code }) => code));
  return [lxdResult, codes.has('tls') || codes.has('connect') ? [...codes][0] : 'ok'];
}

test.each([
  ['signed by a CA', 'server.crt'],
  ['that expired', 'expired.crt'],
  ['for another host name', 'other-address.crt'],
])('a pinned certificate %s works for the sources lxd and frr', async (_, certificate) => {
  const { url } = await startLxd(certificate);
  expect(await connectBoth({ endpoints: [url], server_certificate: path(certificate) })).toEqual(['ok', 'ok']);
});

test.each([
  ['a CA that signed it', 'server.crt', { ca_file: path('ca.crt') }, 'ok'],
  ['another pin', 'server.crt', { server_certificate: path('expired.crt') }, 'tls'],
  ['the fingerprint of its CA', 'server.crt', { server_certificate: path('ca.crt') }, 'tls'],
  ['a CA, for an expired certificate', 'expired.crt', { ca_file: path('ca.crt') }, 'tls'],
])('%s has the same result for both sources', async (_, certificate, trust, expected) => {
  const { url } = await startLxd(certificate);
  expect(await connectBoth({ endpoints: [url], ...trust })).toEqual([expected, expected]);
});

test('a router is reached through a member that is not in the configuration', async () => {
  const urls: string[] = [];
  const first = await startLxd('server.crt', () => urls);
  const second = await startLxd('server.crt', () => urls);
  urls.push(first.url, second.url);
  const access = { ...identity, endpoints: [first.url], server_certificate: path('server.crt') };
  const frr = openFrr({ timeout: '10s', lxd: access, routers: [{ name: 'r1', lxd: { instance: 'r1' } }] });
  cleanups.push(() => frr.close());
  await frr.scrape();
  expect(second.log).toEqual([]);
  first.close();
  await frr.scrape();
  expect(second.log).toContain('POST /1.0/instances/r1/exec');
});
