import { expect, test } from 'vitest';
import { dns } from '../../src/insights/dns.ts';
import { servesDns } from '../../src/model/services/dns.ts';
import { valuesOf, viewOf } from './targets.ts';

interface Given {
  readonly group?: string;
  readonly serial?: number;
  readonly sinceMs?: number;
  readonly primary?: string;
  readonly role?: string;
  readonly answers?: boolean;
  readonly nsid?: string;
  readonly right?: boolean;
  readonly up?: boolean;
}

const server = (
  name: string,
  { answers = true, group = 'authoritative', nsid, right = true, role = 'authoritative', up = true, ...zone }: Given,
) => ({
  target: `${role} ${name}`,
  up,
  facts: {
    server: {
      project: 'infra',
      name,
      member: 'm1',
      role,
      group,
      hasAnswered: answers,
      ...(nsid === undefined ? {} : { nsid }),
    },
    serials: new Map(zone.serial === undefined ? [] : [['z', { sinceMs: 0, ...zone }]]),
    isCorrectByDomain: new Map([['z', right]]),
  },
});

const lags = (...servers: readonly Given[]) =>
  [...valuesOf(dns, { dns: servers.map((zones, index) => server(`ns${index}`, zones)) })]
    .filter(([series]) => series.startsWith('dns_zone_serial_lag'))
    .map(([, value]) => value);

test.each([
  ['all the same', [7, 7], [0, 0]],
  ['one behind', [2026112201, 2026112203, 2026112203], [2, 0, 0]],
  ['after the serial has wrapped around', [4294967295, 1], [2, 0]],
  ['alone', [5], [0]],
])('serials: %s', (_name, serials, expected) => {
  expect(lags(...serials.map((serial) => ({ serial })))).toEqual(expected);
});

test('a server that was not read and an anycast address are not compared', () => {
  expect(lags({ serial: 1 }, { serial: 9, up: false }, { serial: 9, role: 'anycast' })).toEqual([0]);
});

test('split horizon: only serials of one group are compared', () => {
  const [inside, outside] = ['authoritative.0', 'authoritative.1'];
  expect(
    lags(
      { serial: 5, group: inside },
      { serial: 4, group: inside },
      { serial: 3000, group: outside },
      { serial: 3000, group: outside },
    ),
  ).toEqual([0, 1, 0, 0]);
});

test('servers that are primaries of their own have independent serials', () => {
  const [dc1, dc2] = ['dc1.corp.example', 'dc2.corp.example'];
  expect(lags({ serial: 4711, primary: dc1 }, { serial: 52, primary: dc2 })).toEqual([]);
  // Two secondaries, one with a version of the former primary.
  expect(lags({ serial: 5, primary: dc1 }, { serial: 5, primary: dc1 }, { serial: 4, primary: dc2 })).toEqual([
    0, 0, 1,
  ]);
});

test.each([
  ['one of our servers', ['a', 'b'], 'b', 1],
  ['a stranger', ['a', 'b'], 'c', 0],
  ['perhaps one of our servers, which does not send its NSID', ['a', undefined], 'c', undefined],
])('the server at the anycast address is %s', (_name, own, answering, expected) => {
  const servers = own.map((nsid, index) => server(`ns${index}`, nsid === undefined ? {} : { nsid }));
  const values = valuesOf(dns, { dns: [...servers, server('192.0.2.53', { role: 'anycast', nsid: answering })] });
  expect(values.get('dns_anycast_server_known{name="192.0.2.53"}')).toBe(expected);
});

const MINUTE = 60_000;
const newest = { serial: 2, sinceMs: 0 };

test.each<[string, Given, Given, number, boolean]>([
  ['the same version as the others', newest, newest, 60, true],
  ['no answer', { answers: false, right: false }, newest, 1, false],
  ['a new version that is being transferred', { serial: 1 }, newest, 4, true],
  ['an outdated version', { serial: 1 }, newest, 6, false],
  ['wrong, while another server is right', { right: false }, {}, 1, false],
  ['wrong on all servers', { right: false }, { right: false }, 1, true],
])('an origin serves: %s', (_name, own, other, minutes, expected) => {
  const view = viewOf({ dns: [server('ns0', own), server('ns1', other)] });
  expect(servesDns(view, { name: 'ns0', project: 'infra' }, minutes * MINUTE)).toBe(expected);
  expect(servesDns(view, { name: 'ns0', project: 'other' }, minutes * MINUTE)).toBeUndefined();
});

test.each<[string, readonly string[] | undefined, readonly string[], number | undefined]>([
  ['a DS record matches', ['1 13 2 aa', '2 13 2 bb'], ['2 13 2 bb'], 1],
  ['none matches', ['1 13 2 aa'], ['2 13 2 bb'], 0],
  ['the parent has no DS record', [], ['2 13 2 bb'], undefined],
  ['no resolver finds the parent', undefined, ['2 13 2 bb'], undefined],
  ['the zone is not signed', ['1 13 2 aa'], [], undefined],
])('the chain of trust: %s', (_name, parent, keys, expected) => {
  const withRecords = (target: ReturnType<typeof server>, records: readonly string[] | undefined) => ({
    ...target,
    facts: { ...target.facts, delegations: new Map(records ? [['z', records]] : []) },
  });
  const values = valuesOf(dns, {
    dns: [withRecords(server('ns0', {}), keys), withRecords(server('cache', { role: 'resolver' }), parent)],
  });
  expect(values.get('dns_zone_ds_matches{project="infra",name="ns0",member="m1",role="authoritative",zone="z"}')).toBe(
    expected,
  );
});
