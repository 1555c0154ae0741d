import { describe, expect, test } from 'vitest';
import { SourceError } from '../../../../src/engine/errors.ts';
import { SelReader } from '../../../../src/protocols/ipmi/sel-reader.ts';
import { useBoard } from '../../../support/fakes/bmc/simulated.ts';

type SelState = Awaited<ReturnType<SelReader['read']>>;

// The system event log of a simulated board.

const start = useBoard();

const startWithFullLog = () =>
  start((run) => (netFn, command, data, privilege) => {
    const answer = run(netFn, command, data, privilege);
    // Three entries, and no space for more.
    if (netFn === 10 && command === 0x40) answer.splice(2, 4, 3, 0, 0, 0);
    return answer;
  });

const event = (sensorType: number, deasserted = false) => ({
  sensorType,
  sensorNumber: 1,
  deasserted,
  readingType: 0x6f,
  data: [0, 0xff, 0xff] as const,
});

test('reads the whole log once, and then only new entries', async () => {
  let reads = 0;
  const { ask, board } = start((run) => (netFn, command, data, privilege) => {
    if (netFn === 10 && command === 0x43) reads++;
    return run(netFn, command, data, privilege);
  });
  const reader = new SelReader();
  expect(Object.fromEntries((await reader.read(ask)).counts ?? [])).toEqual({ power_supply: 1, memory: 1 });
  expect(reads).toBe(3);
  await reader.read(ask);
  expect(reads).toBe(3);
  board.events.push(event(0x04), event(0x04, true));
  const { counts, info } = await reader.read(ask);
  expect(Object.fromEntries(counts ?? [])).toEqual({ power_supply: 1, memory: 1, fan: 1 });
  expect(info.entries).toBe(5);
  expect(reads).toBe(6);
});

test('counters start at 0 after the log was cleared, as after a restart of rackwatch', async () => {
  let erasures = 0;
  const { ask, board } = start((run) => (netFn, command, data, privilege) => {
    const answer = run(netFn, command, data, privilege);
    if (netFn === 10 && command === 0x40) answer[10] = erasures;
    return answer;
  });
  const reader = new SelReader();
  await reader.read(ask);
  board.events.splice(0, 3, event(0x04));
  erasures = 1;
  const { counts } = await reader.read(ask);
  expect(Object.fromEntries(counts ?? [])).toEqual({ fan: 1 });
  expect((await new SelReader().read(ask)).counts).toEqual(counts);
});

test('a log that drops its oldest entries, as in OpenBMC, does not count as cleared', async () => {
  let dropped = 0;
  const { ask, board } = start((run) => (netFn, command, data, privilege) => {
    const answer = run(netFn, command, data, privilege);
    // There are fewer entries, and the others keep their ids.
    if (netFn === 10 && command === 0x40) answer[2] = (answer[2] ?? 0) - dropped;
    return answer;
  });
  const reader = new SelReader();
  await reader.read(ask);
  dropped = 2;
  const { counts, held } = await reader.read(ask);
  expect(Object.fromEntries(counts ?? [])).toEqual({ power_supply: 1, memory: 1 });
  expect(held).toEqual([{ kind: 'memory', severity: 'noncritical', entries: 1 }]);
  board.events.push(event(0x04));
  expect((await reader.read(ask)).counts?.get('fan')).toBe(1);
});

test('a long log has counters immediately, which only count new entries', async () => {
  const { ask, board } = start();
  for (let i = 0; i < 8188; i++) board.events.push(event(0x0d));
  const reader = new SelReader();
  const before = await reader.read(ask);
  expect([before.info.entries, before.counts?.size]).toEqual([8191, 0]);
  board.events.push(event(0x0c));
  expect(Object.fromEntries((await reader.read(ask)).counts ?? [])).toEqual({ memory: 1 });
});

test('reads many new entries over several calls', async () => {
  const { ask, board } = start();
  const reader = new SelReader();
  await reader.read(ask);
  for (let i = 0; i < 150; i++) board.events.push(event(0x0d));
  const counts = [];
  for (let i = 0; i < 3; i++) counts.push((await reader.read(ask)).counts?.get('drive') ?? 0);
  expect(counts).toEqual([64, 128, 150]);
});

test('detects a cleared log on a board without an erase timestamp', async () => {
  const { ask, board } = start();
  const reader = new SelReader();
  await reader.read(ask);
  board.events.splice(0, 3, event(0x04), event(0x0c));
  expect(Object.fromEntries((await reader.read(ask)).counts ?? [])).toEqual({ memory: 1, fan: 1 });
});

test('an empty log has 0 entries and no counts', async () => {
  const { ask, board } = start();
  board.events.splice(0);
  const state = await new SelReader().read(ask);
  expect(state.counts?.size).toBe(0);
  expect(state.info.entries).toBe(0);
});

test('continues at the end of a full log that overwrites its oldest entries', async () => {
  const { ask, board } = startWithFullLog();
  const reader = new SelReader();
  await reader.read(ask);
  board.events.splice(0, 2);
  expect((await reader.read(ask)).counts?.get('memory')).toBe(1);
  board.events.push(event(0x04));
  expect((await reader.read(ask)).counts?.get('fan')).toBe(1);
});

describe('existing entries', () => {
  /** As a table, for short expectations. */
  const countByGroup = ({ held }: SelState) =>
    held && Object.fromEntries(held.map(({ entries, kind, severity }) => [`${kind} ${severity}`, entries]));

  test('of a log with 8,191 entries are read in parts, and do not count as new', async () => {
    let maxRequests = 0;
    let requests = 0;
    const { ask, board } = start((run) => (netFn, command, data, privilege) => {
      requests++;
      return run(netFn, command, data, privilege);
    });
    for (let i = 0; i < 8188; i++) board.events.push(event(0x0d));
    const reader = new SelReader();
    const states: SelState[] = [];
    while (!states.at(-1)?.held && states.length < 100) {
      requests = 0;
      if (states.length === 10) board.events.push(event(0x0c));
      states.push(await reader.read(ask));
      maxRequests = Math.max(maxRequests, requests);
    }
    expect([states.length, maxRequests]).toEqual([64, 131]);
    expect(states.map(({ counts }) => counts?.get('drive'))).toEqual(states.map(() => undefined));
    expect(states.at(-1)?.counts?.get('memory')).toBe(1);
    expect(countByGroup(states.at(-1) as SelState)).toEqual({
      ...{ 'power_supply ok': 1, 'power_supply critical': 1, 'memory noncritical': 2, 'drive ok': 8188 },
    });
  });

  test('of a log that is cleared during the read are dropped', async () => {
    const { ask, board } = start();
    for (let i = 0; i < 300; i++) board.events.push(event(0x0d));
    const reader = new SelReader();
    expect(countByGroup(await reader.read(ask))).toBeUndefined();
    board.events.splice(0, 303, event(0x0c));
    const state = await reader.read(ask);
    expect(countByGroup(state)).toEqual({ 'memory noncritical': 1 });
    expect(Object.fromEntries(state.counts ?? [])).toEqual({ memory: 1 });
  });

  test('of a slow board are read in several parts', async () => {
    const { ask, board } = start();
    for (let i = 0; i < 97; i++) board.events.push(event(0x0d));
    const reader = new SelReader();
    /** Answers this number of requests, and then times out. */
    const limit = (answers: number) => () => {
      let left = answers;
      return (request: Parameters<typeof ask>[0]) =>
        left-- > 0 ? ask(request) : Promise.reject(new SourceError('timeout', 'the request timed out'));
    };
    let calls = 0;
    for (let state: SelState | undefined; !state?.held; calls++) state = await reader.read(ask, limit(9));
    expect(calls).toBe(12);
    expect((await reader.read(ask)).held?.reduce((sum, { entries }) => sum + entries, 0)).toBe(100);
  });

  test('that a full log has overwritten are not counted', async () => {
    const { ask, board } = startWithFullLog();
    const reader = new SelReader();
    const before = countByGroup(await reader.read(ask));
    expect(Object.values(before ?? {})).toEqual([1, 1, 1]);
    board.events.push(event(0x04), event(0x04));
    expect(countByGroup(await reader.read(ask))).toMatchObject({ 'fan undefined': 2 });
  });
});

test('an unreadable entry does not affect the others', async () => {
  const { ask, board } = start(
    (run) => (netFn, command, data, privilege) =>
      netFn === 10 && command === 0x43 && data.readUInt16LE(2) === 2 ? [0xff] : run(netFn, command, data, privilege),
  );
  const reader = new SelReader();
  const before = (await reader.read(ask)).counts;
  board.events.push(event(0x04));
  const after = (await reader.read(ask)).counts;
  expect([...(before?.values() ?? [])].length).toBeGreaterThan(0);
  expect(Object.fromEntries(after ?? [])).toEqual({ ...Object.fromEntries(before ?? []), fan: 1 });
});
