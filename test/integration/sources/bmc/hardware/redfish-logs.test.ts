import type { ServerResponse } from 'node:http';
import { afterEach, describe, expect, test } from 'vitest';
import { type RedfishFake, startRedfish } from '../../../../support/fakes/bmc/redfish.ts';
import { deadline } from '../../../../support/fakes/bmc/simulated.ts';

// Event logs that are too long for one response.

const V = '/redfish/v1';
const ENTRIES = `${V}/Managers/1/LogServices/Log1/Entries`;
const PAGE = 50;

let running: RedfishFake | undefined;
afterEach(() => running?.close());

/** A log of warnings in pages of fifty entries. Every hundredth entry is critical. */
async function start(size: number, form: 'whole' | 'links' = 'whole') {
  running = await startRedfish();
  const { faults, resources } = running;
  const log = { size };
  const entry = (id: number) => ({
    ...{ '@odata.id': `${ENTRIES}/${id}`, Id: String(id) },
    Severity: id % 100 === 0 ? 'Critical' : 'Warning',
  });
  const reply = (response: ServerResponse, from: number) => {
    const ids = Array.from({ length: Math.min(PAGE, log.size - from) }, (_, i) => from + i + 1);
    const members = ids.map((id) => (form === 'whole' ? entry(id) : { '@odata.id': `${ENTRIES}/${id}` }));
    const next = from + PAGE < log.size ? { 'Members@odata.nextLink': `${ENTRIES}?$skip=${from + PAGE}` } : {};
    response.end(JSON.stringify({ 'Members@odata.count': log.size, Members: members, ...next }));
  };
  for (let from = 0; from < size + PAGE; from += PAGE)
    faults.set(from === 0 ? ENTRIES : `${ENTRIES}?$skip=${from}`, (response) => reply(response, from));
  if (form === 'links') for (let id = 1; id <= size + PAGE; id++) resources[`${ENTRIES}/${id}`] = entry(id);
  return { ...running, state: log, lost: [] as string[] };
}

type Started = Awaited<ReturnType<typeof start>>;

async function read({ bmc, clock, log: requests, lost }: Started) {
  const before = requests.length;
  clock.time += 30_000;
  const reported = await bmc.eventLog(deadline(), (path) => void lost.push(path));
  const severities = Object.fromEntries(
    (reported?.severities ?? []).map(({ entries, severity }) => [severity, entries]),
  );
  const requestCount = requests.slice(before).filter((line) => line.includes('/Entries')).length;
  return { entries: reported?.entries, severities, requestCount };
}

/** Reads until the severities are known. */
async function readAll(started: Started) {
  const readings = [await read(started)];
  while (Object.keys(readings.at(-1)?.severities ?? {}).length === 0 && readings.length < 100)
    readings.push(await read(started));
  return readings;
}

describe('a log of 8,191 entries', () => {
  test('reports its length immediately, and its severities after a read in the background', async () => {
    const readings = await readAll(await start(8191));
    expect(new Set(readings.map(({ entries }) => entries))).toEqual(new Set([8191]));
    expect(Math.max(...readings.map(({ requestCount }) => requestCount))).toBeLessThanOrEqual(11);
    expect(readings).toHaveLength(17);
    expect(readings.at(-1)?.severities).toEqual({ ok: 0, warning: 8110, critical: 81 });
  });

  test('that is cleared meanwhile reports its current entries', async () => {
    const started = await start(8191);
    await read(started);
    started.state.size = 3;
    for (let i = 0; i < 9; i++) await read(started);
    expect((await read(started)).severities).toEqual({ ok: 0, warning: 3, critical: 0 });
  });
});

test('the counts of a long log remain until it has been read again', async () => {
  const started = await start(999);
  await readAll(started);
  started.state.size = 1000;
  const seen = [];
  for (let i = 0; i < 20; i++) seen.push((await read(started)).severities['critical']);
  expect(new Set(seen)).toEqual(new Set([9, 10]));
  expect(seen.at(-1)).toBe(10);
});

test('entries that are only links are read individually and once', async () => {
  const started = await start(120, 'links');
  const readings = await readAll(started);
  expect(readings.at(-1)?.severities).toEqual({ ok: 0, warning: 119, critical: 1 });
  started.state.size = 121;
  const later = [];
  for (let i = 0; i < 12; i++) later.push(await read(started));
  expect(later.at(-1)?.severities).toEqual({ ok: 0, warning: 120, critical: 1 });
  expect(later.reduce((sum, { requestCount }) => sum + requestCount, 0)).toBeLessThan(10);
});

test('an unreadable page is named, and read again five minutes later', async () => {
  const started = await start(200);
  const page = `${ENTRIES}?$skip=100`;
  const answer = started.faults.get(page) as (response: ServerResponse) => void;
  started.faults.set(page, (response) => void response.writeHead(500).end());
  await read(started);
  await read(started);
  expect(started.lost).toEqual([page]);
  started.faults.set(page, answer);
  const readings = await readAll(started);
  expect(readings.length).toBeGreaterThan(5);
  expect(readings.at(-1)?.severities).toEqual({ ok: 0, warning: 198, critical: 2 });
});

test('a missing page of a log is reported', async () => {
  const started = await start(120);
  const page = `${ENTRIES}?$skip=${PAGE}`;
  started.faults.set(page, (response) => void response.writeHead(404).end());
  expect((await read(started)).severities).toEqual({});
  expect(started.lost).toEqual([page]);
});

test('two logs with the same name are separate', async () => {
  running = await startRedfish();
  const services = `${V}/Systems/1/LogServices`;
  const system = { Id: '1', LogServices: { '@odata.id': services } };
  Object.assign(running.resources, {
    [`${V}/Systems/1`]: system,
    [services]: { Members: [{ '@odata.id': `${services}/Log1` }] },
    [`${services}/Log1`]: { Id: 'Log1', Entries: { '@odata.id': `${services}/Log1/Entries` } },
    [`${services}/Log1/Entries`]: { Members: [{ Id: '1', Severity: 'Critical' }] },
  });
  const { severities = [] } = (await running.bmc.eventLog(deadline())) ?? {};
  expect(severities.filter(({ severity }) => severity === 'critical')).toMatchObject([
    { log: 'Log1', entries: 0 },
    { log: 'Log1#2', entries: 1 },
  ]);
});

test('a log is read once, although manager and system link to it in two forms', async () => {
  running = await startRedfish();
  const services = `${V}/Systems/1/LogServices`;
  Object.assign(running.resources, {
    [`${V}/Managers/1`]: { Id: '1', LogServices: { '@odata.id': `${V}/Managers/1/LogServices` } },
    [`${V}/Managers/1/LogServices`]: { Members: [{ Id: 'SEL', Entries: { '@odata.id': `${services}/SEL/Entries/` } }] },
    [`${V}/Systems/1`]: { Id: '1', LogServices: { '@odata.id': services } },
    [services]: { Members: [{ Id: 'SEL', Entries: { '@odata.id': `${services}/SEL/Entries` } }] },
    [`${services}/SEL/Entries`]: { Members: [{ Id: '1', Severity: 'Critical' }] },
  });
  const { severities = [] } = (await running.bmc.eventLog(deadline())) ?? {};
  expect(severities.map(({ log, severity }) => `${log} ${severity}`)).toEqual([
    'SEL ok',
    'SEL warning',
    'SEL critical',
  ]);
});

test('a full log that renumbers its entries counts a new critical one, although it replaces another', async () => {
  running = await startRedfish();
  const { bmc, clock, faults } = running;
  const severities = ['Critical', 'Critical', 'OK', 'Critical', 'OK'];
  const countFrom = async (first: number) => {
    const members = [0, 1, 2].map((index) => ({
      ...{ '@odata.id': `${ENTRIES}/${index}`, Id: String(index) },
      ...{ Severity: severities[first + index], Created: `2026-01-0${first + index + 1}T00:00:00Z` },
    }));
    faults.set(ENTRIES, (response) => void response.end(JSON.stringify({ Members: members })));
    clock.time += 300_000;
    return (await bmc.eventLog(deadline()))?.recent.length;
  };
  expect([await countFrom(0), await countFrom(1), await countFrom(2)]).toEqual([0, 1, 1]);
});

test.each(['StandardLog', 'PlatformLog'])(
  "a critical entry in Lenovo's %s is a fault, and a login is not",
  async (Id) => {
    running = await startRedfish();
    const { bmc, clock, resources } = running;
    const services = `${V}/Systems/1/LogServices`;
    const path = `${services}/${Id}/Entries`;
    resources[`${V}/Systems/1`] = { Id: '1', LogServices: { '@odata.id': services } };
    resources[services] = { Members: [{ Id, Entries: { '@odata.id': path } }] };
    resources[path] = { Members: [] };
    await bmc.eventLog(deadline());
    resources[path] = {
      Members: [
        { Id: '1', Severity: 'OK', Message: 'Remote Login Successful.' },
        { Id: '2', Severity: 'Critical', Message: 'Power Supply 1 has Failed.' },
      ],
    };
    clock.time += 300_000;
    expect((await bmc.eventLog(deadline()))?.recent).toMatchObject([
      { fault: 'critical', text: expect.stringContaining('Power Supply 1') },
    ]);
  },
);
