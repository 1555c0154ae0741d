import { expect, test } from 'vitest';
import { statisticsToSamples } from '../../../src/config/service-statistics.ts';
import { readStatistics } from '../../../src/protocols/control/statistics.ts';
import { readZoneStatus } from '../../../src/protocols/control/zone-status.ts';
import { families } from '../../../src/sources/nsd/collectors/statistics.ts';

test("statistics become samples with the names of NSD's own endpoint", () => {
  const text = `server0.queries=5
num.queries=5
num.type.A=3
53.10.in-addr.arpa.num.queries=2
53.10.in-addr.arpa.num.type.A=2
size.db.mem=2888
`;
  const samples = statisticsToSamples(families, readStatistics(text)).map(({ labels, metric, value }) => [
    metric.name,
    labels,
    value,
  ]);
  expect(samples).toEqual([
    ['nsd_queries_total', { server: '0' }, 5],
    ['nsd_queries_by_type_total', { type: 'A' }, 3],
    ['nsd_zonestats_queries_total', { zone: '53.10.in-addr.arpa' }, 2],
    ['nsd_size_db_in_mem_bytes', {}, 2888],
  ]);
});

test('reads catalog zones in the format of NSD 4.15', () => {
  const text = `zone:\tgood.example
\tcatalog: consumer (serial: 7, # members: 2)
\tstate: ok
zone:\tbad.example
\tcatalog: consumer
\tcatalog-invalid: version TXT RR not found
\tstate: ok
zone:\tproducer.example
\tcatalog: producer (serial: 7, # members: 2)
\tcatalog-invalid: a catalog producer cannot be a secondary zone\tstate: refreshing
`;
  expect(readZoneStatus(text).map(({ isValidCatalog, state, zone }) => [zone, state, isValidCatalog])).toEqual([
    ['good.example', 'ok', true],
    ['bad.example', 'ok', false],
    ['producer.example', 'refreshing', false],
  ]);
});

test('reads the state of each zone in the format of any release', () => {
  const text = `zone:\ta.example
\tstate: master
zone:\tb.example
\tpattern: p
\tcatalog-member-id: "x.zones.c.example."
\tstate: refreshing
\tserved-serial: none
\tcommit-serial: none
\twait: "25 sec between attempts"
zone:\tc.example
\tstate: old-serial
\tserved-serial: "2026112201 since 2026-11-22T07:57:41"
\tcommit-serial: "2026112202 since 2026-11-22T07:58:41"
`;
  expect(readZoneStatus(text)).toEqual([
    { zone: 'a.example', state: 'primary', serials: {} },
    { zone: 'b.example', state: 'refreshing', serials: {} },
    { zone: 'c.example', state: 'old-serial', serials: { served: 2026112201, commit: 2026112202 } },
  ]);
});
