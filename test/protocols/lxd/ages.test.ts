import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { LxdCluster } from '../../../src/protocols/lxd/cluster.ts';
import { listNetworks } from '../../../src/protocols/lxd/network-list.ts';
import { listPools } from '../../../src/protocols/lxd/pool-list.ts';
import { serveLxd } from '../../sources/lxd/fake-cluster.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => void vi.useRealTimers());

const { signal } = new AbortController();
const WARNINGS = '/1.0/warnings?recursion=1';
const POOLS = '/1.0/storage-pools?recursion=1';
const NETWORKS = '/1.0/networks?recursion=1&project=p';
const BALANCERS = '/1.0/networks/n/load-balancers?recursion=1&project=p';
const HEALTH = '/1.0/networks/n/load-balancers/192.0.2.1/state?project=p';

/** A standalone Incus, after its first scrape. */
async function start(config: object | null = {}) {
  const environment = { server: 'incus', server_name: 's1', server_clustered: false };
  const extensions = ['network_load_balancer', 'network_load_balancer_state'];
  const http = await serveLxd({
    '/1.0': { auth: 'trusted', api_extensions: extensions, config, environment },
    '/1.0/instances?recursion=2&all-projects=true': [],
    '/1.0/instances?recursion=1&all-projects=true': [],
    [WARNINGS]: [],
    [POOLS]: [],
    [NETWORKS]: [{ name: 'n', type: 'ovn', managed: true }],
    [BALANCERS]: [{ listen_address: '192.0.2.1', config: { healthcheck: 'true' } }],
    [HEALTH]: {},
  });
  const cluster = new LxdCluster({ endpoints: [http.endpoint], maxBodyBytes: 1e6 });
  onTestFinished(() => cluster.close().then(http.close));
  cluster.events.isConnected = true;
  /** Returns the requests of a slow scrape. */
  const scrapeAfter = async (ms: number) => {
    const { length } = http.requests;
    vi.advanceTimersByTime(ms);
    cluster.ages.startScrape();
    await cluster.warnings(signal);
    vi.advanceTimersByTime(2000);
    await listPools(cluster, signal);
    await listNetworks(cluster, 'p', signal);
    return http.requests.slice(length);
  };
  await scrapeAfter(0);
  return { cluster, http, scrapeAfter };
}

test('reads /1.0 once per scrape, and the health of pools, networks and backends once a minute', async () => {
  const { scrapeAfter } = await start();
  expect(await scrapeAfter(61_000)).toEqual(['/1.0', WARNINGS, POOLS, NETWORKS, HEALTH]);
});

test('does not rely on the events of an identity that cannot read the configuration', async () => {
  const { scrapeAfter } = await start(null);
  expect(await scrapeAfter(61_000)).toContain(BALANCERS);
});

test('keeps a list that was read right after an event for one minute', async () => {
  const { cluster, scrapeAfter } = await start();
  vi.advanceTimersByTime(61_000);
  cluster.ages.noteChange();
  expect(await scrapeAfter(0)).toContain(BALANCERS);
  expect(await scrapeAfter(61_000)).toContain(BALANCERS);
  expect(await scrapeAfter(61_000)).not.toContain(BALANCERS);
});

test('a fresh read requests everything, also a list that was being read', async () => {
  const { cluster, http, scrapeAfter } = await start();
  const read = () => cluster.instances.read(cluster, { signal, timeoutMs: 60_000, onStateFailure: () => undefined });
  const pending = read();
  cluster.expireCaches();
  await pending;
  expect(await scrapeAfter(0)).toHaveLength(6);
  await read();
  expect(http.requests.at(-1)).toContain('/1.0/instances?recursion=1');
});
