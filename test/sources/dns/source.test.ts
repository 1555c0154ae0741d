import { afterEach, expect, test } from 'vitest';
import { startDemoRack } from '../../../src/demo/index.ts';
import { factsView } from '../../../src/engine/insight.ts';
import { dnsFacts } from '../../../src/sources/dns/facts.ts';
import { dns } from '../../../src/sources/dns/index.ts';
import { startFakeDns } from '../../support/fakes/dns-server.ts';
import { type FakeHttp, httpOnSocket } from '../../support/fakes/http-on-socket.ts';
import { withFastTimers } from '../../support/fast-timers.ts';
import { freePort } from '../../support/free-port.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { type OpenedSource, openSource } from '../open-source.ts';

const cleanups: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

const open = (config: object): OpenedSource => {
  const source = openSource(dns, config);
  cleanups.push(() => source.close());
  return source;
};

test('the page of the simulated rack', async () => {
  const rack = await startDemoRack();
  cleanups.push(() => rack.close());
  rack.state.faults.deadDnsServers.add('infra/dns2');
  rack.state.faults.staleZones.set('infra/dns3', Date.UTC(2026, 0, 1));
  rack.state.faults.expiredZones.add('infra/dns1');
  const source = open(rack.sources['dns'] as object);
  const { failures, text } = await withFastTimers(() => source.scrape());
  expect(failures).toEqual({});
  // Without values that differ in each run: times, and the serial, which is the current minute.
  const comparable = text
    .replaceAll(/^(dns_response_seconds\{.*\}) .*$/gm, '$1 SECONDS')
    .replaceAll(/^(dns_zone_serial\{.*\}) (?!29453760$).*$/gm, '$1 MINUTE');
  await expect(comparable).toMatchFileSnapshot('golden/demo.prom');
});

const soa = { zones: ['a.example'] };

/** An LXD with two members and these instances. They share one address, and each has other ones of its own. */
async function startLxd(instances: () => readonly object[]): Promise<FakeHttp> {
  const members = ['m1', 'm2'].map((name) => ({
    server_name: name,
    url: `unix://${temporaryFile('member')}`,
    status: 'Online',
  }));
  const environment = { server: 'lxd', server_clustered: true, server_name: 'm1' };
  const answerTo = (path: string): unknown => {
    if (path === '/1.0') return { auth: 'trusted', environment, config: {} };
    if (path.startsWith('/1.0/cluster/members')) return members;
    const [, name] = /^\/1\.0\/instances\/ns(\d)\/state\?project=infra$/.exec(path) ?? [];
    if (name === undefined) return instances();
    const address = (text: string) => ({ family: 'inet', address: text, scope: 'global' });
    return {
      network: {
        // LXD sorts interfaces by name.
        docker0: { type: 'broadcast', host_name: '', addresses: [address(`127.0.17.${name}`)] },
        eth0: { type: 'broadcast', host_name: 'veth1', addresses: [address('127.0.0.53'), address(`127.0.0.${name}`)] },
        lo: { type: 'loopback', host_name: '', addresses: [address('127.0.0.9')] },
      },
    };
  };
  const http = await httpOnSocket(({ url = '' }, response) =>
    response.end(JSON.stringify({ type: 'sync', status_code: 200, metadata: answerTo(url) })),
  );
  cleanups.push(() => http.close());
  return http;
}

const instance = (name: string, properties: object = {}) => ({
  name,
  project: 'infra',
  location: 'm1',
  status: 'Running',
  profiles: ['default'],
  expanded_config: { 'user.service': 'dns' },
  ...properties,
});

test.each<[string, object, readonly string[]]>([
  ['a name', { name: 'ns*' }, ['ns1', 'ns2']],
  ['a name and a project', { name: 'ns*', project: 'web' }, []],
  ['a profile', { profile: 'd?fault' }, []],
  ['another profile', { profile: 'edge' }, ['ns2']],
  ['a key', { config: { 'user.service': 'dns' } }, ['ns1', 'ns2']],
  ['a key with another value', { config: { 'user.service': 'ntp' } }, []],
])('finds instances by %s', async (_name, rule, expected) => {
  const lxd = await startLxd(() => [
    instance('ns1'),
    instance('ns2', { profiles: ['edge'], location: 'm2' }),
    instance('ns3', { status: 'Stopped' }),
    instance('www1', { expanded_config: {} }),
  ]);
  // No server listens on this port, but `dns_up` contains every server that was queried.
  const { failures, page, views } = await open({
    lxd: { endpoints: [lxd.endpoint] },
    authoritative: { ...soa, instances: [rule], port: await freePort() },
  }).scrape();
  expect(failures).toEqual({});
  expect(page.value('dns_instances', { role: 'authoritative' })).toBe(expected.length);
  expect(factsView(views).of(dnsFacts)[0]?.facts.instanceCounts).toEqual(new Map([['authoritative', expected.length]]));
  expect(page.labelValues('dns_up', 'name')).toEqual(expected);
  if (expected.includes('ns2')) expect(page.value('dns_up', { name: 'ns2', member: 'm2', project: 'infra' })).toBe(0);
});

test('queries each instance at its unique address', async () => {
  const server = await startFakeDns({ udp: (question) => [question] });
  cleanups.push(() => server.close());
  const lxd = await startLxd(() => [instance('ns1'), instance('ns2')]);
  const source = open({
    lxd: { endpoints: [lxd.endpoint] },
    authoritative: { ...soa, instances: [{ name: '*' }], port: server.port },
  });
  const { page } = await withFastTimers(() => source.scrape());
  // ns1 is 127.0.0.1, where the fake only returns the query. No server listens at 127.0.0.2.
  expect(page.find('dns_unanswered').map(({ labels }) => [labels['name'], labels['reason']])).toEqual([
    ['ns1', 'timeout'],
    ['ns2', 'connect'],
  ]);
});

test('an instance that matches two groups belongs to the first one', async () => {
  const lxd = await startLxd(() => [instance('ns1'), instance('ns2'), instance('ns3')]);
  const port = await freePort();
  const { failures, page, views } = await open({
    lxd: { endpoints: [lxd.endpoint] },
    authoritative: [
      { zones: ['a.example'], instances: [{ name: 'ns1' }, { name: 'ns2' }], port },
      { zones: ['b.example'], instances: [{ name: 'ns2' }, { name: 'ns3' }, { name: 'ns4' }], port },
    ],
  }).scrape();
  expect(failures).toEqual({});
  expect(page.value('dns_instances', { role: 'authoritative' })).toBe(3);
  expect(page.find('dns_answer_correct').map(({ labels }) => `${labels['name']} ${labels['zone']}`)).toEqual([
    'ns1 a.example',
    'ns2 a.example',
    'ns3 b.example',
  ]);
  const facts = factsView(views).of(dnsFacts);
  expect(facts.flatMap(({ facts: { server } }) => server?.group ?? [])).toEqual([
    'authoritative.0',
    'authoritative.0',
    'authoritative.1',
  ]);
  expect(facts[0]?.facts.unmatchedRules?.get('authoritative.1')).toEqual([2]);
});

/** Public key of the DNSKEY record in RFC 4034, section 5.4. */
const rfcKey =
  'AQOeiiR0GOMYkDshWoSKz9XzfwJr1AYtsmx3TGkJaNXVbfi/2pHm822aJ5iI9BMzNXxeYCmZDRD99WYwYqUSdjMmmAphXdvxegXd/M5+X7OrzKBaMbCVdFLUUh6DhweJBjEVv5f2wwjM9XzcnOf+EPbtG9DMBmADjFDc2w/rljwvFw==';
const DNSKEY = 48;
const DS = 43;
const RRSIG = 46;
/** Type and data of the records in each response. */
const recordsOf: Readonly<Record<number, readonly (readonly [type: number, data: Buffer])[]>> = {
  [DNSKEY]: [
    [DNSKEY, Buffer.concat([Buffer.from('01000305', 'hex'), Buffer.from(rfcKey, 'base64')])],
    // For the type DNSKEY, algorithm 5, 3 labels, TTL, expiration, inception, key tag, signer, signature.
    [RRSIG, Buffer.from('0030050300000e100000080000000100ec4500ab', 'hex')],
  ],
  [DS]: [[DS, Buffer.from('ec4505012bb183af5f22588179a53b0a98631fad1a292118', 'hex')]],
};

test.each([
  ['a parent with a DS record', 0, [['60485 5 1 2bb183af5f22588179a53b0a98631fad1a292118']]],
  ['a parent that returns an error', 2, []],
  ['a parent without the zone', 3, [[]]],
])('reads the keys of a zone, and %s', async (_name, code, expected) => {
  const server = await startFakeDns({
    udp: (question) => {
      const end = question.indexOf(0, 12) + 5;
      const type = question.readUInt16BE(end - 4);
      const isFailing = type === DS && code !== 0;
      const records = (isFailing ? undefined : recordsOf[type]) ?? [];
      const head = Buffer.from([0, 0, 0x84, isFailing ? code : 0, 0, 1, 0, records.length, 0, 0, 0, 0]);
      question.copy(head, 0, 0, 2);
      const answers = records.flatMap(([recordType, data]) => [
        Buffer.from([0xc0, 12, 0, recordType, 0, 1, 0, 0, 0, 60, 0, data.length]),
        data,
      ]);
      return [Buffer.concat([head, question.subarray(12, end), ...answers])];
    },
  });
  cleanups.push(() => server.close());
  const address = { address: '127.0.0.1', port: server.port };
  const { views } = await open({
    authoritative: { zones: ['dskey.example.com'], servers: [{ name: 'ns', ...address }] },
    resolvers: { names: ['www.example.com'], servers: [{ name: 'cache', ...address }] },
  }).scrape();
  const [keys, parent] = factsView(views).of(dnsFacts);
  expect(keys?.facts.delegations?.get('dskey.example.com')).toContain(
    '60485 5 1 2bb183af5f22588179a53b0a98631fad1a292118',
  );
  expect(keys?.facts.signatures).toEqual(new Map([['dskey.example.com', { from: 0x100, until: 0x800 }]]));
  expect([...(parent?.facts.delegations?.values() ?? [])]).toEqual(expected);
});

const groupWith = (name: string) => ({ ...soa, servers: [{ name, address: '::1' }] });

test.each([
  ['neither zones nor names', {}],
  ['one server in two groups', { authoritative: [groupWith('x'), groupWith('x')] }],
  ['rules without access', { authoritative: { ...soa, instances: [{ name: 'ns1' }] } }],
  ['a rule that matches every instance', { authoritative: { ...soa, instances: [{}] } }],
  ['no server', { authoritative: soa }],
  ['an invalid name', { authoritative: { zones: ['a b'], servers: [{ name: 'x', address: '::1' }] } }],
])('rejects the configuration: %s', (_name, config) => {
  expect(() => openSource(dns, config)).toThrow();
});

/** Responds for `a.example` with one record, of this type only, and refuses other names. */
const respondWith =
  (type: number, data: readonly number[], flags = 0x8180) =>
  (query: Buffer): readonly Buffer[] => {
    const end = query.indexOf(0, 12) + 5;
    const isExpectedName = query[12] === 1;
    const hasRecord = isExpectedName && query.readUInt16BE(end - 4) === type;
    const answer = Buffer.from(query.subarray(0, end));
    answer.writeUInt16BE(isExpectedName ? flags : 0x8185, 2);
    answer.writeUInt16BE(Number(hasRecord), 6);
    answer.writeUInt16BE(0, 10);
    const record = [0xc0, 12, 0, type, 0, 1, 0, 0, 0, 60, 0, data.length, ...data];
    return [Buffer.concat([answer, Buffer.from(hasRecord ? record : [])])];
  };

test.each([
  ['AAAA', 28, new Array<number>(16).fill(1)],
  ['PTR', 12, [0]],
  ['SRV', 33, [0, 0, 0, 0, 0, 80, 0]],
])(
  'a name with only a record of type %s is correct, and a resolver that refuses others is not',
  async (_name, type, data) => {
    const { close, port } = await startFakeDns({ udp: respondWith(type, data) });
    cleanups.push(close);
    const servers = [{ name: 'r1', address: '127.0.0.1', port }];
    const { text } = await open({ resolvers: { names: ['a.example'], servers } }).scrape();
    expect(text).toMatch(/^dns_answer_correct\{.*\} 1$/m);
    expect(text).toMatch(/^dns_recursion_up\{.*\} 0$/m);
  },
);

test('a resolver that only has its own names may have no upstream server', async () => {
  // dnsmasq has authority for the names of its hosts.
  const { close, port } = await startFakeDns({ udp: respondWith(28, new Array<number>(16).fill(1), 0x8580) });
  cleanups.push(close);
  const servers = [{ name: 'r1', address: '127.0.0.1', port }];
  const { page } = await open({ resolvers: { names: ['a.example'], servers } }).scrape();
  expect(page.value('dns_answer_correct', { domain: 'a.example' })).toBe(1);
  expect(page.find('dns_recursion_up')).toEqual([]);
});

test('a resolver answers by TCP, although the servers of the first name do not answer', async () => {
  const respond = respondWith(1, [192, 0, 2, 1]);
  const isRecursive = (query: Buffer) => ((query[2] ?? 0) & 1) === 1;
  const { close, port } = await startFakeDns({
    udp: respond,
    tcp: (query) => {
      const answer = isRecursive(query) ? Buffer.alloc(0) : Buffer.concat(respond(query));
      return Buffer.concat([Buffer.from([answer.length >> 8, answer.length]), answer]);
    },
  });
  cleanups.push(close);
  const servers = [{ name: 'r1', address: '127.0.0.1', port }];
  const { page } = await open({ resolvers: { names: ['a.example'], servers } }).scrape();
  expect(page.value('dns_tcp_up', { name: 'r1' })).toBe(1);
});
