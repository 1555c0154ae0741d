import { expect, test } from 'vitest';
import { statisticsToSamples } from '../../../src/config/service-statistics.ts';
import { readStatistics } from '../../../src/protocols/control/statistics.ts';
import { families } from '../../../src/sources/unbound/families.ts';
import { unbound } from '../../../src/sources/unbound/index.ts';
import { openSource } from '../open-source.ts';

test('statistics become samples with the names of unbound_exporter', () => {
  const text = `thread0.num.queries=12
thread11.num.queries=3
thread0.num.queries_timed_out=2
total.num.queries=15
num.query.type.TYPE65=4
num.answer.rcode.nodata=1
time.up=1.5
num.query.tls.resume=1
rubbish
mem.cache.rrset=-1x
`;
  const samples = statisticsToSamples(families, readStatistics(text)).map(({ labels, metric, value }) => [
    metric.name,
    labels,
    value,
  ]);
  expect(samples).toEqual([
    ['unbound_queries_total', { thread: '0' }, 12],
    ['unbound_queries_total', { thread: '11' }, 3],
    ['unbound_queries_timed_out_total', { thread: '0' }, 2],
    ['unbound_query_types_total', { type: 'TYPE65' }, 4],
    ['unbound_answer_rcodes_total', { rcode: 'nodata' }, 1],
    ['unbound_time_up_seconds_total', {}, 1.5],
  ]);
});

const server = { name: 'a' };
const files = { certificate: 'c', key_file: 'k', server_certificate: 's' };

test.each<[string, object]>([
  ['neither instances nor servers', {}],
  ['instances without access to LXD', { instances: [{ name: 'dns*' }] }],
  ['a server without socket or address', { servers: [server] }],
  ['a server with a socket and an address', { servers: [{ ...server, socket: '/s', address: '::1', ...files }] }],
  ['an address without certificates', { servers: [{ ...server, address: '::1' }] }],
  ['a socket with a certificate', { servers: [{ ...server, socket: '/s', certificate: 'c' }] }],
])('rejects the configuration: %s', (_name, config) => {
  expect(() => openSource(unbound, config)).toThrow();
});
