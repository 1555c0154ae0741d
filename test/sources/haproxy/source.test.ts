import { once } from 'node:events';
import { createServer } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { factsView } from '../../../src/engine/insight.ts';
import { readHaproxyStatus } from '../../../src/protocols/control/haproxy-status.ts';
import { haproxyFacts } from '../../../src/sources/haproxy/facts.ts';
import { haproxy } from '../../../src/sources/haproxy/index.ts';
import { readFixture } from '../../demo/recordings/recorded-fault.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { type OpenedSource, openSource } from '../open-source.ts';

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

async function listen(name: string, text: string): Promise<string> {
  const path = temporaryFile(name);
  const server = createServer((socket) => socket.once('data', () => socket.end(text))).listen(path);
  await once(server, 'listening');
  cleanups.push(() => server.close());
  return path;
}

/** A HAProxy with these responses, and its master process if it has one. */
async function open(text: string, master?: string): Promise<OpenedSource> {
  const socket = await listen('worker', text);
  const master_socket = master === undefined ? temporaryFile('master') : await listen('master', master);
  const source = openSource(haproxy, { servers: [{ name: 'h1', socket, master_socket }] });
  cleanups.push(() => source.close());
  return source;
}

const header = 'Version: 2.6.12\n\n# pxname,svname,status,type,act,addr,last_chk,\n';

test('counts servers by state, and reads their addresses', async () => {
  const source = await open(`${header}www,FRONTEND,OPEN,0,,,,
www,a,UP 1/3,2,1,10.0.0.1:80,"a ""word"", and another",
www,b,no check,2,1,[2001:db8::1]:80,,
www,c,MAINT (via x/y),2,1,10.0.0.3:80,,
www,d,DOWN 1/2,2,1,,,
www,BACKEND,UP,1,2,,,

`);
  const { failures, page, views } = await source.scrape();
  expect(failures).toEqual({});
  const counts = page.find('haproxy_backend_agg_server_status').map(({ labels, value }) => [labels['state'], value]);
  expect(Object.fromEntries(counts)).toEqual({ UP: 2, DOWN: 1, MAINT: 1, DRAIN: 0, NOLB: 0 });
  expect(page.value('haproxy_backend_active_servers', { proxy: 'www' })).toBe(2);
  // Reloads and sessions are unknown.
  expect(page.find('haproxy_failed_reloads')).toEqual([]);
  expect(page.find('haproxy_backend_current_sessions')).toEqual([]);
  const [facts] = factsView(views).of(haproxyFacts);
  expect(facts?.facts.servers?.map(({ address, isUp, name }) => [name, address, isUp])).toEqual([
    ['a', '10.0.0.1', true],
    ['b', '2001:db8::1', true],
    ['c', '10.0.0.3', false],
    ['d', '', false],
  ]);
});

test('a server without weight is drained, and the health of one in a new state is unknown', async () => {
  const source = await open(`Version: 2.6.12

# pxname,svname,status,type,weight,addr,
www,a,UP,2,0,10.0.0.1:80,
www,b,UP,2,1,[2001:DB8::1]:80,
www,c,PARKED,2,1,10.0.0.3:80,

`);
  const { page, views } = await source.scrape();
  const [balancer] = factsView(views).of(haproxyFacts);
  expect(balancer?.facts.servers).toEqual([
    { backend: 'www', name: 'a', address: '10.0.0.1', port: 80, isUp: false, isAdminDown: true },
    { backend: 'www', name: 'b', address: '2001:db8::1', port: 80, isUp: true },
  ]);
  // HAProxy also counts the drained server as UP.
  expect(page.value('haproxy_backend_agg_server_status', { state: 'UP' })).toBe(2);
});

test('a server whose name no longer resolves is down, and one in maintenance or drained is out', async () => {
  const source = await open(`Version: 2.6.12

# pxname,svname,status,type,stot,addr,
www,up,UP,2,9,10.0.0.1:80,
www,stopped,MAINT (resolution),2,7,10.0.0.2:80,
www,spare,MAINT (resolution),2,0,,
www,maintained,MAINT,2,7,10.0.0.3:80,
www,drained,DRAIN,2,7,10.0.0.4:80,
www,leaving,NOLB,2,7,10.0.0.5:80,

`);
  const [balancer] = factsView((await source.scrape()).views).of(haproxyFacts);
  expect(balancer?.facts.servers?.map(({ isAdminDown = false, isUp, name }) => [name, isUp, isAdminDown])).toEqual([
    ['up', true, false],
    ['stopped', false, false],
    ['maintained', false, true],
    ['drained', false, true],
    ['leaving', false, true],
  ]);
});

const unresolved = 'MAINT (resolution)';

test.each<[string, readonly (readonly [name: string, domain: string, status: string])[], readonly string[]]>([
  [
    'DNS returns fewer addresses than there are slots',
    [
      ['a1', 'a.example', 'UP'],
      ['a2', 'a.example', unresolved],
    ],
    ['a1'],
  ],
  [
    'DNS returns no address for any slot',
    [
      ['a1', 'a.example', unresolved],
      ['a2', 'a.example', unresolved],
    ],
    ['a1', 'a2'],
  ],
  [
    'the name of one server no longer resolves',
    [
      ['a', 'a.example', 'UP'],
      ['b', 'b.example', unresolved],
    ],
    ['a', 'b'],
  ],
])('omits unused slots of a server template: %s', async (_name, servers, expected) => {
  const stat = servers.map(([name, , status]) => `www,${name},${status},2,,,,\n`).join('');
  const state = servers.map(([name, domain]) => `3 www ${name} ${domain} -\n`).join('');
  const source = await open(`${header}${stat}\n1\n# be_id be_name srv_name srv_fqdn srvrecord\n${state}\n`);
  const [balancer] = factsView((await source.scrape()).views).of(haproxyFacts);
  expect(balancer?.facts.servers?.map(({ name }) => name)).toEqual(expected);
});

test.each([
  ['UP', []],
  ['DOWN', ['a1', 'a2']],
])('slots that were never used, in a backend that is %s, if the domain names are unknown', async (status, expected) => {
  const slots = ['a1', 'a2'].map((name) => `www,${name},${unresolved},2,0,\n`).join('');
  const source = await open(
    `Version: 2.6.12\n\n# pxname,svname,status,type,stot,\n${slots}www,BACKEND,${status},1,0,\n\n`,
  );
  const [balancer] = factsView((await source.scrape()).views).of(haproxyFacts);
  expect(balancer?.facts.servers?.map(({ name }) => name)).toEqual(expected);
});

test('reads frontends, connections of the process, old workers and agents', async () => {
  const source = await open(
    `Version: 2.6.12
Maxconn: 2000
CurrConns: 1900

# pxname,svname,status,type,scur,slim,agent_status,
shop,FRONTEND,PAUSED,0,1,100,,
www,FRONTEND,OPEN,0,2,,,
www,a,UP,2,,,L7OK,
www,b,UP,2,,,* L4CON,

`,
    `#<PID> <type> <reloads> <uptime> <version>
1 master 3 [failed: 1] 0d01h00m00s 2.6.12
# workers
9 worker 0 0d00h10m01s 2.6.12
# old workers
7 worker 1 0d00h20m01s 2.6.12
8 worker 2 0d00h30m01s 2.6.12
# programs

`,
  );
  const { page, views } = await source.scrape();
  expect(page.value('haproxy_frontend_status', { proxy: 'shop', state: 'DOWN' })).toBe(1);
  expect(page.value('haproxy_frontend_status', { proxy: 'www', state: 'DOWN' })).toBe(0);
  expect(page.value('haproxy_process_current_connections')).toBe(1900);
  expect(page.value('haproxy_process_max_connections')).toBe(2000);
  expect(page.value('haproxy_old_workers')).toBe(2);
  const [balancer] = factsView(views).of(haproxyFacts);
  expect(balancer?.facts).toMatchObject({
    failedReloads: 1,
    oldWorkers: 2,
    frontends: [
      { name: '', isOpen: true, sessions: 1900, limit: 2000 },
      { name: 'shop', isOpen: false, sessions: 1, limit: 100 },
      { name: 'www', isOpen: true, sessions: 2 },
    ],
  });
  expect(balancer?.facts.servers?.map(({ isAgentCheckFailing = false }) => isAgentCheckFailing)).toEqual([false, true]);
});

test('a master process that denies access does not affect data other than reloads', async () => {
  const source = await open(`${header}www,a,UP,2,1,10.0.0.1:80,,\n\n`, 'error: not for you');
  const { failures, page } = await source.scrape();
  expect(failures).toEqual({});
  expect(page.value('haproxy_up')).toBe(1);
  expect(page.find('haproxy_failed_reloads')).toEqual([]);
});

test('a thousand servers have as many series as their backends', async () => {
  const servers = Array.from({ length: 1000 }, (_, i) => `back${i % 20},server${i},UP,2,1,10.0.0.1:80,,\n`);
  const source = await open(`${header}${servers.join('')}\n`);
  const { page, text } = await source.scrape();
  expect(page.find('haproxy_backend_agg_server_status', { state: 'UP' }).map(({ value }) => value)).toEqual(
    Array.from({ length: 20 }, () => 50),
  );
  expect(text.length).toBeLessThan(120_000);
});

test('reports output that is not a table, with its text', () => {
  expect(() => readHaproxyStatus('Permission denied\n')).toThrow('unexpected response to show stat: Permission denied');
});

test('stopped servers in maintenance or drain are not faulty, and neither are their agents', async () => {
  const source = await open(readFixture('haproxy-2.6.12/maintenance.txt'));
  const [balancer] = factsView((await source.scrape()).views).of(haproxyFacts);
  expect(
    balancer?.facts.servers?.map(({ name, isAdminDown, isAgentCheckFailing }) => [
      name,
      isAdminDown,
      isAgentCheckFailing,
    ]),
  ).toEqual([
    ['maint', true, undefined],
    ['drained', true, undefined],
    // An agent or a slow start can also lower the weight, so it is no proof of a drain.
    ['zero', undefined, undefined],
  ]);
});
