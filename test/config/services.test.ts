import { afterEach, expect, test } from 'vitest';
import { z } from 'zod';
import { openServices } from '../../src/config/services.ts';
import { factsView } from '../../src/engine/insight.ts';
import { createMemory } from '../../src/engine/memory.ts';
import type { AnySource } from '../../src/engine/source.ts';
import { dns } from '../../src/sources/dns/index.ts';
import { haproxy } from '../../src/sources/haproxy/index.ts';
import { unboundFacts } from '../../src/sources/unbound/facts.ts';
import { unbound } from '../../src/sources/unbound/index.ts';
import { openSource } from '../sources/open-source.ts';
import { generousTimeout } from '../support/eventually.ts';
import { type FakeHttp, httpOnSocket } from '../support/fakes/http-on-socket.ts';

const closing: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close();
});

interface Ran {
  readonly path: string;
  readonly command: readonly string[];
}

/** An LXD with one resolver, in which every program prints the same text. */
async function startLxd(stdout: string, ran: Ran[]): Promise<FakeHttp> {
  const instance = { name: 'dns1', project: 'infra', location: 'm1', status: 'Running', expanded_config: {} };
  const addresses = ['2001:db8::1', '10.0.0.5'].map((address) => ({ address, scope: 'global' }));
  const docker0 = { type: 'broadcast', host_name: '', addresses: [{ address: '172.17.0.1', scope: 'global' }] };
  const ended = { status_code: 200, metadata: { return: 0, output: { 1: '/1.0/instances/dns1/logs/out' } } };
  const answers: readonly (readonly [RegExp, unknown])[] = [
    [
      /^\/1\.0$/,
      { auth: 'trusted', environment: { server: 'lxd', server_clustered: true, server_name: 'm1' }, config: {} },
    ],
    [/^\/1\.0\/cluster\/members/, [{ server_name: 'm1', url: 'unix:///none', status: 'Online' }]],
    [/\/state/, { network: { docker0, eth0: { type: 'broadcast', host_name: 'veth1', addresses } } }],
    [/\/wait/, ended],
    [/^\/1\.0\/instances/, [instance]],
  ];
  const http = await httpOnSocket(async (request, response) => {
    const { method, url = '' } = request;
    if (method === 'POST') {
      const body = JSON.parse((await request.toArray()).join(''));
      ran.push({ path: url, command: body.command });
      return response
        .writeHead(202)
        .end(JSON.stringify({ type: 'async', status_code: 103, operation: '/1.0/operations/1', metadata: {} }));
    }
    if (method === 'GET' && url.includes('/logs/')) return response.end(stdout);
    const metadata = answers.find(([pattern]) => pattern.test(url))?.[1];
    return response.end(JSON.stringify({ type: 'sync', status_code: 200, metadata }));
  });
  closing.push(() => http.close());
  return http;
}

test('a service in an instance is read by its own program with a timeout', async () => {
  const ran: Ran[] = [];
  const lxd = await startLxd('thread0.num.queries=7\n', ran);
  const source = openSource(unbound, { lxd: { endpoints: [lxd.endpoint] }, instances: [{ name: 'dns*' }] });
  closing.push(() => source.close());
  const { failures, page, views } = await source.scrape();
  expect(failures).toEqual({});
  expect(page.value('unbound_instances')).toBe(1);
  expect(factsView(views).of(unboundFacts)[0]?.facts).toEqual({ found: 1, unmatchedRules: [] });
  const service = { project: 'infra', name: 'dns1', member: 'm1' };
  expect(page.value('unbound_queries_total', { ...service, thread: '0' })).toBe(7);
  expect(ran).toEqual([
    {
      path: '/1.0/instances/dns1/exec?project=infra',
      command: ['timeout', '5', 'unbound-control', 'stats_noreset'],
    },
  ]);
});

test('the endpoints of discovered services are reported', async () => {
  const lxd = await startLxd('', []);
  const config = z.parse(unbound.configSchema, { lxd: { endpoints: [lxd.endpoint] }, instances: [{ name: 'dns*' }] });
  const opened = openServices(config, [], []);
  closing.push(() => opened.close());
  const discover = () => opened.discover?.();
  expect(() => discover()).toThrow('have not been read yet');
  const [first] = opened.targets();
  if (first && 'find' in first.client) await first.client.find(generousTimeout(), createMemory());
  expect(discover()).toEqual([{ address: '10.0.0.5', member: 'm1', instance: { project: 'infra', name: 'dns1' } }]);
});

test.each<[string, AnySource, (servers: readonly object[]) => object]>([
  ['unbound', unbound, (servers) => ({ servers: servers.map((server) => ({ ...server, socket: '/run/s' })) })],
  ['haproxy', haproxy, (servers) => ({ servers })],
  [
    'dns',
    dns,
    (servers) => ({
      resolvers: { names: ['a'], servers: servers.map((server) => ({ ...server, address: '192.0.2.1' })) },
    }),
  ],
])(
  'rejects two servers of %s with the same name, unless their projects or members differ',
  (_name, { configSchema }, keysOf) => {
    const apart = [
      { name: 'a', project: 'x' },
      { name: 'a', project: 'y' },
      { name: 'a', member: 'm1' },
      { name: 'a' },
    ];
    expect(configSchema.safeParse(keysOf(apart)).error).toBeUndefined();
    const { error } = configSchema.safeParse(keysOf([...apart, { name: 'a', member: 'm1' }]));
    expect(error?.issues.map(({ message }) => message)).toEqual(['two servers have the same name']);
  },
);

test('listed services with the same name are distinguished by their members', async () => {
  const servers = ['m1', 'm2', 'm3'].map((member) => ({
    name: member === 'm3' ? 'alone' : 'unbound',
    member,
    socket: '/nowhere',
  }));
  const opened = openSource(unbound, { servers });
  const { views } = await opened.scrape();
  await opened.close();
  expect(views.map(({ target }) => target)).toEqual(['unbound on m1', 'unbound on m2', 'alone']);
});
