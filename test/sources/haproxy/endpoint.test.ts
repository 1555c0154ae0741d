import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { type AddressInfo, createServer as createTcpServer } from 'node:net';
import { afterEach, describe, expect, test } from 'vitest';
import type { CheckContext } from '../../../src/checks/framework/check.ts';
import { haproxyFaults } from '../../../src/checks/services/haproxy.ts';
import { factsView } from '../../../src/engine/insight.ts';
import { listUnreported } from '../../../src/model/watching/unreported.ts';
import { haproxyFacts } from '../../../src/sources/haproxy/facts.ts';
import { haproxy } from '../../../src/sources/haproxy/index.ts';
import { freePort } from '../../support/free-port.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { openSource } from '../open-source.ts';

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

/** An HTTP server on a port of this host. */
async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  cleanups.push(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/metrics`;
}

function open(balancer: object) {
  const source = openSource(haproxy, { servers: [{ name: 'h1', ...balancer }] });
  cleanups.push(() => source.close());
  return source;
}

/** In the format of HAProxy 2.6, with fewer families. */
const metricsPage = `# HELP haproxy_process_max_connections Hard limit on the number of per-process connections
# TYPE haproxy_process_max_connections gauge
haproxy_process_max_connections 2000
# HELP haproxy_process_current_connections Current number of connections on this worker process
# TYPE haproxy_process_current_connections gauge
haproxy_process_current_connections 12
# TYPE haproxy_process_build_info gauge
haproxy_process_build_info{version="2.6.12-1+deb12u3"} 1
# TYPE haproxy_frontend_status gauge
haproxy_frontend_status{proxy="www",state="DOWN"} 0
haproxy_frontend_status{proxy="www",state="UP"} 1
haproxy_frontend_status{proxy="old",state="DOWN"} 1
haproxy_frontend_status{proxy="old",state="UP"} 0
# TYPE haproxy_frontend_http_responses_total counter
haproxy_frontend_http_responses_total{proxy="www",code="2xx"} 7
# TYPE haproxy_backend_status gauge
haproxy_backend_status{proxy="web",state="DOWN"} 1
haproxy_backend_status{proxy="web",state="UP"} 0
# TYPE haproxy_backend_response_time_average_seconds gauge
haproxy_backend_response_time_average_seconds{proxy="web"} 0.035000
# TYPE haproxy_server_status gauge
haproxy_server_status{proxy="web",server="a",state="DOWN"} 1
haproxy_server_status{proxy="web",server="a",state="UP"} 0
haproxy_server_status{proxy="web",server="a",state="MAINT"} 0
haproxy_server_status{proxy="web",server="b",state="DOWN"} 0
haproxy_server_status{proxy="web",server="b",state="UP"} 0
haproxy_server_status{proxy="web",server="b",state="MAINT"} 1
# TYPE haproxy_server_check_code gauge
haproxy_server_check_code{proxy="web",server="a"} NaN
`;

describe('HAProxy through its own metrics', () => {
  test('authenticates with a user and a password', async () => {
    const password_file = temporaryFile('password');
    writeFileSync(password_file, 'secret\n');
    const expected = `Basic ${Buffer.from('monitor:secret').toString('base64')}`;
    const metrics = await serve(({ headers }, response) => {
      response.statusCode = headers.authorization === expected ? 200 : 401;
      response.end(response.statusCode === 200 ? metricsPage : '');
    });
    const { failures, page, views } = await open({ metrics, user: 'monitor', password_file }).scrape();
    expect(failures).toEqual({});
    expect(page.value('haproxy_up')).toBe(1);
    expect(page.labelValues('haproxy_process_build_info', 'version')).toEqual(['2.6.12-1+deb12u3']);
    expect(page.value('haproxy_process_max_connections')).toBe(2000);
    expect(page.value('haproxy_frontend_http_responses_total', { proxy: 'www', code: '2xx' })).toBe(7);
    expect(page.value('haproxy_backend_status', { proxy: 'web', state: 'DOWN' })).toBe(1);
    expect(page.value('haproxy_backend_response_time_average_seconds')).toBe(0.035);
    expect(page.value('haproxy_backend_agg_server_status', { proxy: 'web', state: 'MAINT' })).toBe(1);

    const [balancer] = factsView(views).of(haproxyFacts);
    expect(balancer?.facts.servers).toEqual([
      { backend: 'web', name: 'a', address: '', isUp: false },
      { backend: 'web', name: 'b', address: '', isUp: false, isAdminDown: true },
    ]);

    const unauthorized = await open({ metrics }).scrape();
    expect(unauthorized.failures['h1/proxies']?.code).toBe('auth');
    expect(unauthorized.page.find('haproxy_up')).toEqual([]);
  });

  test('missing values are unknown', async () => {
    const metrics = await serve((_, response) => response.end(metricsPage));
    const { page, views } = await open({ metrics }).scrape();
    // These metrics also report a disabled frontend as UP.
    expect(page.find('haproxy_frontend_status', { proxy: 'www' })).toEqual([]);
    expect(page.value('haproxy_frontend_status', { proxy: 'old', state: 'DOWN' })).toBe(1);
    expect(page.find('haproxy_failed_reloads')).toEqual([]);
    const facts = factsView(views);
    expect(listUnreported(facts).map(({ subject, target }) => [subject, target])).toEqual([
      ['stopped_frontends', 'h1'],
      ['certificates', 'h1'],
    ]);
    const stopped = haproxyFaults.find(({ name }) => name === 'HaproxyFrontendStopped');
    const findings = stopped?.check?.find({ facts } as CheckContext);
    expect(findings?.map(({ text }) => text)).toEqual(['the frontend old on h1 is stopped and refuses clients']);
  });

  test('redirects are not followed, and credentials are not sent elsewhere', async () => {
    const credentials: unknown[] = [];
    const otherUrl = await serve(({ headers }, response) => {
      credentials.push(headers.authorization);
      response.end(metricsPage);
    });
    const metrics = await serve((_, response) => response.writeHead(302, { location: otherUrl }).end());
    const { failures } = await open({ metrics, user: 'monitor', password: { env: 'HOME' } }).scrape();
    expect(failures['h1/proxies']?.message).toContain(`it redirects to ${otherUrl}`);
    expect(credentials).toEqual([]);
  });

  test.each([
    ['another page', '<html></html>', 'protocol'],
    ['metrics of another program', '# TYPE up gauge\nup 1\n', 'protocol'],
    [
      'a release before 2.4',
      '# TYPE haproxy_server_status gauge\nhaproxy_server_status{proxy="a",server="b"} 1\n',
      'unsupported',
    ],
  ])('%s is an error', async (_what, text, code) => {
    const metrics = await serve((_, response) => response.end(text));
    const { failures } = await open({ metrics }).scrape();
    expect(failures['h1/proxies']?.code).toBe(code);
  });

  test('is down if no server listens', async () => {
    const { failures, page } = await open({ metrics: `http://127.0.0.1:${await freePort()}/metrics` }).scrape();
    expect(failures).toEqual({});
    expect(page.value('haproxy_up')).toBe(0);
  });
});

test('reads HAProxy through an address and port', async () => {
  const response = 'Version: 2.6.12\n\n# pxname,svname,status,type,addr,\nwww,a,UP,2,10.0.0.1:80,\n\n';
  const server = createTcpServer((socket) => socket.once('data', () => socket.end(response))).listen(0, '127.0.0.1');
  await once(server, 'listening');
  cleanups.push(() => server.close());
  const { port } = server.address() as AddressInfo;
  const source = open({ address: '127.0.0.1', port });
  const { failures, page } = await source.scrape();
  expect(failures).toEqual({});
  expect(page.value('haproxy_backend_agg_server_status', { proxy: 'www', state: 'UP' })).toBe(1);
  await once(server.close(), 'close');
  const { views } = await source.scrape();
  const silent = { answers: false, formerServers: [{ backend: 'www', name: 'a' }] };
  expect(views.map(({ snapshot }) => snapshot?.facts)).toMatchObject([silent]);
});

test.each([
  [
    'two types of access',
    { socket: '/run/a', metrics: 'http://127.0.0.1/metrics' },
    'socket and metrics are mutually exclusive',
  ],
  ['an address without a port', { address: '127.0.0.1' }, 'address and port must be set together'],
  ['a password for a socket', { socket: '/run/a', user: 'a', password: { env: 'HOME' } }, 'are mutually exclusive'],
  ['only a password', { user: 'a', password: { env: 'HOME' } }, 'user needs metrics'],
  ['no URL', { metrics: '10.0.0.5' }, 'not a URL such as'],
])('rejects the configuration: %s', (_name, balancer, message) => {
  expect(() => openSource(haproxy, { servers: [{ name: 'h1', ...balancer }] })).toThrow(message);
});
