import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { InstanceReader } from '../../../../src/protocols/lxd/instance-reader.ts';
import type { LxdApi, Query } from '../../../../src/protocols/lxd/server.ts';
import { readInstanceFacts } from '../../../../src/sources/lxd/collectors/instance-facts.ts';
import { isUrgent } from '../../../../src/verdict/incidents/urgency.ts';
import { observe, START_MS } from '../../../verdict/events/observing.ts';
import { network } from '../../../verdict/guests.ts';
import { lxd } from '../../../verdict/small-cluster.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => void vi.useRealTimers());

const SCRAPE_SECONDS = 15;
const { signal } = new AbortController();

const defaults = {
  type: 'container',
  startedAtMs: START_MS - 86_400_000,
  hasIpv4: true,
  /** The prefix of its IPv6 address. */
  ipv6: 'fd42::',
  /** The address of a second interface. */
  eth1: '',
  device: {},
  processes: 9,
  isUnreadable: false,
};
type Guest = typeof defaults;

const link = (hwaddr: string, ...all: (string | false)[]) => ({
  hwaddr,
  addresses: [
    ...all.filter(Boolean).map((address) => ({ address, scope: 'global' })),
    { address: 'fe80::1', scope: 'link' },
  ],
});

function toResponse({ device, eth1, hasIpv4, ipv6, processes, startedAtMs, type }: Guest, index: number) {
  const eth0 = link('a', hasIpv4 && `10.94.${index >> 7}.${2 + (index % 128)}`, ipv6 && `${ipv6}${index + 2}`);
  return {
    ...{ project: 'p', name: `c${index}`, location: 'a', status: 'Running', type },
    last_used_at: new Date(startedAtMs).toISOString(),
    expanded_config: { 'volatile.uuid': `c${index}` },
    expanded_devices: {
      eth0: { type: 'nic', network: 'n', hwaddr: 'a', ...device },
      ...(eth1 && { eth1: { type: 'nic', nictype: 'macvlan', parent: 'lan', hwaddr: 'b' } }),
    },
    state: { processes, network: { eth0, eth1: link('b', eth1), docker0: link('c', '172.17.0.1') } },
  };
}

/** Instances on a default bridge. The checks see them through the real cache of states. */
function startServer(initial: Partial<Guest> = {}, count = 1) {
  const guests = Array.from({ length: count }, () => ({ ...defaults, ...initial }));
  const requests = { all: 0, single: 0 };
  const get = async (path: string, _: AbortSignal, { recursion }: Query = {}) => {
    const index = /\/c(\d+)$/.exec(path)?.[1];
    if (index || recursion === 2) {
      requests[index ? 'single' : 'all']++;
      if (guests.some(({ isUnreadable }) => isUnreadable)) throw new Error('no state');
    }
    return index ? toResponse(guests[Number(index)] as Guest, Number(index)) : guests.map(toResponse);
  };
  const api = { ...({ get } as Partial<LxdApi> as LxdApi), ages: { getsEvents: true, list: 60_000 }, members: [] };
  const [serving, config] = [observe(), {}];
  let [reader, nowMs] = [new InstanceReader(), START_MS];
  async function read() {
    vi.advanceTimersByTime(1000 * SCRAPE_SECONDS);
    nowMs += 1000 * SCRAPE_SECONDS;
    return reader.read(api, { signal, timeoutMs: 10_000, onStateFailure: () => undefined });
  }
  async function scrape() {
    const instances = (await read()).map((one) => readInstanceFacts(one, '', () => undefined, 'incus'));
    return serving.read(lxd({ instances, networks: [network({}, config)] }), SCRAPE_SECONDS / 60);
  }
  function change(changes: Partial<Guest>) {
    for (const guest of guests) Object.assign(guest, changes);
  }
  return {
    ...{ change, config, scrape },
    restart(changes: Partial<Guest>) {
      change({ ...changes, startedAtMs: nowMs });
      reader.invalidateList();
    },
    stepClock: serving.stepClock,
    async restartRackwatch() {
      await serving.restart();
      reader = new InstanceReader();
    },
    /** Lets the time pass, and returns the second at which each state was first seen. */
    async states(seconds: number) {
      const firstSeen: Record<string, number> = {};
      for (let at = SCRAPE_SECONDS; at <= seconds; at += SCRAPE_SECONDS) {
        const { state } = (await scrape()).verdict;
        firstSeen[state] ??= at;
      }
      return firstSeen;
    },
    /** Lets the time pass without checks, and counts the requests for states. */
    async requests(minutes: number) {
      Object.assign(requests, { all: 0, single: 0 });
      for (let at = 0; at < 60 * minutes; at += SCRAPE_SECONDS) await read();
      return requests;
    },
  };
}

/** Its next scrape reads all states. */
async function healthyServer(initial: Partial<Guest> = {}, count = 1) {
  const server = startServer(initial, count);
  expect(await server.states(300)).toEqual(WELL);
  return server;
}

const WELL = { ok: 15 };
const DEGRADED = { ok: 15, degraded: 375 };
const LOST = { hasIpv4: false };
const BACK = { hasIpv4: true };
const young = { startedAtMs: START_MS - 600_000 };
const fixed = { device: { 'ipv4.address': '10.94.0.2' } };

test.each([
  ['has lasted', {}],
  ['is declared', { ...young, ...fixed }],
  ['was the only address', { ipv6: '' }],
  ['belongs to a virtual machine', { type: 'virtual-machine' }],
  ['leaves private IPv6 on two interfaces', { eth1: 'fd43::2' }],
  ['came from the LAN', { device: { network: undefined, nictype: 'bridged', parent: 'br0' } }],
])('the next read confirms the loss and shows the return of an address that %s', async (_, guest) => {
  const server = await healthyServer(guest);
  server.change(LOST);
  expect(await server.states(615)).toEqual({ ok: 15, broken: 75 });
  server.change(BACK);
  expect(await server.states(60)).toEqual({ broken: 15, ok: 60 });
});

test.each([-3_600_000, 3_600_000])('a step of the clock by %d ms does not delay the fault', async (stepMs) => {
  const server = await healthyServer();
  server.change(LOST);
  await server.scrape();
  server.stepClock(stepMs);
  expect(await server.states(600)).toEqual({ ok: 15, broken: 60 });
});

test.each([
  ['IPv4 address', LOST],
  ['address', { ...LOST, ipv6: '' }],
])('a bridge that hands out no %s is one critical outage from the start', async (what, change) => {
  const server = await healthyServer({}, 4);
  server.change(change);
  expect(await server.states(60)).toEqual(WELL);
  const { incidents } = (await server.scrape()).verdict;
  expect(incidents).toMatchObject([
    { state: 'broken', what: `instances get no ${what} from the network default/n on a` },
  ]);
  expect(incidents.map(isUrgent)).toEqual([true]);
});

test('DHCP fails after a reboot of the server on which rackwatch runs', async () => {
  const server = await healthyServer({}, 4);
  server.restart(LOST);
  await server.restartRackwatch();
  expect(await server.states(615)).toEqual({ ok: 15, broken: 135 });
  server.change(BACK);
  expect(await server.states(60)).toEqual({ broken: 15, ok: 60 });
});

describe('no outage', () => {
  test.each([
    ['a public IPv6 address remains', { ipv6: '2001:db8::' }, {}, DEGRADED],
    ['another interface has IPv4', { eth1: '192.0.2.7' }, {}, DEGRADED],
    ['another interface has public IPv6', { eth1: '2001:db8::7' }, {}, DEGRADED],
    ['DHCP is switched off', {}, { 'ipv4.dhcp': 'false' }, DEGRADED],
    ['IPv4 is switched off', {}, { 'ipv4.address': 'none' }, WELL],
    ['the address has not lasted', young, {}, WELL],
    ['the instance never had IPv4', LOST, {}, WELL],
    ['a declared address never came', { ...LOST, ...fixed }, {}, { ok: 15, degraded: 75 }],
  ])('if %s', async (_, guest, config, expected) => {
    const server = await healthyServer(guest);
    Object.assign(server.config, config);
    server.change(LOST);
    expect(await server.states(900)).toEqual(expected);
  });

  test.each([
    ['a new lease', BACK],
    ['failed reads', { isUnreadable: true }],
    ['a silent agent', { processes: -1 }],
  ])('if one read without IPv4 is followed by %s', async (_, change) => {
    const server = await healthyServer({}, 2);
    server.change(LOST);
    await server.scrape();
    server.change(change);
    expect(await server.states(900)).toEqual(WELL);
  });

  test('if DHCP takes two minutes after a restart, also during the wait', async () => {
    const server = await healthyServer({}, 2);
    for (let restarts = 0; restarts < 2; restarts++) {
      server.restart(LOST);
      expect(await server.states(120)).toEqual(WELL);
    }
    server.change(BACK);
    expect(await server.states(600)).toEqual(WELL);
  });

  test('if a virtual machine takes minutes to start its agent, and then to get a lease', async () => {
    const server = await healthyServer({ type: 'virtual-machine' });
    server.restart({ ...LOST, processes: -1 });
    expect(await server.states(180)).toEqual(WELL);
    server.change({ processes: 9 });
    expect(await server.states(120)).toEqual(WELL);
    server.change(BACK);
    expect(await server.states(600)).toEqual(WELL);
  });

  test.each([
    [300, 'ok'],
    [600, 'degraded'],
  ])('until a second read shows that the other address is lost too, %i s later', async (seconds, state) => {
    const server = await healthyServer({ eth1: '192.0.2.7' });
    server.change(LOST);
    await server.states(seconds);
    server.change({ eth1: 'fd43::2' });
    expect(await server.states(90)).toEqual({ [state]: 15, broken: 75 });
  });
});

describe('the cost of 1,000 instances', () => {
  test('that lose IPv4 is three more lists, ten states a minute, and one list for the repair', async () => {
    const server = startServer({}, 1000);
    expect(await server.requests(5)).toEqual({ all: 1, single: 0 });
    server.change(LOST);
    expect(await server.requests(4)).toEqual({ all: 4, single: 0 });
    expect(await server.requests(10)).toEqual({ all: 2, single: 80 });
    server.change(BACK);
    expect(await server.requests(0.5)).toEqual({ all: 1, single: 10 });
    expect(await server.requests(10)).toEqual({ all: 2, single: 0 });
  });

  test('that never had IPv4 is back to normal after an hour', async () => {
    const server = startServer(LOST, 1000);
    expect(await server.requests(60)).toEqual({ all: 15, single: 450 });
    expect(await server.requests(10)).toEqual({ all: 2, single: 0 });
  });

  test('with ipv4.address=none is normal', async () => {
    const server = startServer({ ...LOST, device: { 'ipv4.address': 'none' } }, 1000);
    expect(await server.requests(10)).toEqual({ all: 2, single: 0 });
  });
});
