import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { describeLab, labRoot, run, until } from '../../support/labs/lab.ts';
import {
  appctl,
  type Db,
  freeze,
  type Host,
  hosts,
  isolate,
  kill,
  nbctl,
  ovnSource,
  populate,
  remote,
  schemas,
  serverName,
  serverPid,
  socketPath,
  startDatabases,
  startOne,
  stopOvn,
  thaw,
  waitConnected,
} from '../../support/labs/ovn.ts';
import { type Page, seriesOf } from '../../support/labs/page.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

const names = { nb: 'northbound', sb: 'southbound' } as const;
const dbs: readonly Db[] = ['nb', 'sb'];

const serverLabels = (db: Db, host: Host) => ({ db: names[db], server: serverName(db, host) });
const valuesOf = (page: Page, family: string, db: Db) =>
  hosts.map((host) => page.value(family, serverLabels(db, host)));
const isHealthy = (page: Page) =>
  dbs.every(
    (db) =>
      page.value('ovn_db_servers_connected', { db: names[db] }) === 3 &&
      valuesOf(page, 'ovn_db_leader', db).filter((value) => value === 1).length === 1,
  ) && page.value('ovn_nb_cfg') !== undefined;

/** All samples from the content of the databases, which a failed server must not change. */
const contentOf = (page: Page) =>
  page.samples
    .filter(({ name }) => /^ovn_(network_|gateway_(?!moves)|bfd_)/.test(name))
    .map((sample) => `${seriesOf(sample)} ${sample.value}`)
    .sort();

const cfgFamilies = ['ovn_nb_cfg', 'ovn_sb_cfg', 'ovn_hv_cfg'];

describeLab(['ovn', 'promtool'], () => {
  let rackwatch: Rackwatch;
  let before: readonly string[];

  beforeAll(async () => {
    await startDatabases();
    await populate();
    await nbctl('--wait=sb', 'sync');
    const unixctl = {
      northbound: socketPath(1, 'nb.ctl'),
      southbound: socketPath(1, 'sb.ctl'),
      northd: socketPath(1, 'northd.ctl'),
    };
    rackwatch = await startRackwatch({
      sources: { ovn: { ...ovnSource(), unixctl, min_age: '0s', stale_after: '10s' } },
    });
  });
  afterAll(async () => {
    await rackwatch?.stop();
    await stopOvn();
  });
  beforeEach(async () => {
    before = contentOf(await rackwatch.scrapeUntil('all six servers work', isHealthy));
    expect(before.length).toBeGreaterThan(50);
  });
  afterEach(() => startDatabases());

  const leaderOf = async (db: Db): Promise<Host> => {
    const page = await rackwatch.scrape();
    return hosts.find((host) => page.value('ovn_db_leader', serverLabels(db, host)) === 1) as Host;
  };
  const expectContent = (page: Page) => expect(contentOf(page)).toEqual(before);

  test('Prometheus accepts the page', async () => {
    const page = await rackwatch.scrape();
    const live = `${labRoot}/ovn/page.prom`;
    writeFileSync(live, page.text);
    const golden = fileURLToPath(new URL('../../sources/ovn/golden/ovn.prom', import.meta.url));
    for (const file of [live, golden]) {
      // prom-client chooses the names of process metrics.
      const remarks = await run('bash', ['-c', `promtool check metrics < ${file} 2>&1 | grep -v '^nodejs_' || true`]);
      expect(remarks).toBe('');
    }
    expect(page.find('rackwatch_collector_success', { source: 'ovn' }).map(({ value }) => value)).not.toContain(0);
    expect(page.value('ovn_raft_role', { ...serverLabels('nb', 1), role: 'leader' })).toBe(
      page.value('ovn_db_leader', serverLabels('nb', 1)),
    );
    expect(page.value('ovn_northd_status', { status: 'active' })).toBe(1);
  });

  test('a follower is killed', async () => {
    const follower = (((await leaderOf('nb')) % 3) + 1) as Host;
    await kill(serverPid(follower, 'nb'));
    const page = await rackwatch.scrapeUntil(
      'it is down',
      (p) => p.value('ovn_db_up', serverLabels('nb', follower)) === 0,
    );
    expect(page.find('ovn_db_connected', serverLabels('nb', follower))).toEqual([]);
    expect(page.value('ovn_db_servers_connected', { db: 'northbound' })).toBe(2);
    expectContent(page);
  });

  test.each(dbs)('the leader of %s is killed', async (db) => {
    const leader = await leaderOf(db);
    await kill(serverPid(leader, db));
    const page = await rackwatch.scrapeUntil(
      'there is another leader',
      (p) => p.value('ovn_db_up', serverLabels(db, leader)) === 0 && valuesOf(p, 'ovn_db_leader', db).includes(1),
    );
    expect(page.value('ovn_db_servers_connected', { db: names[db] })).toBe(2);
    expectContent(page);
  });

  test('the leader hangs: it accepts connections and does not respond', async () => {
    const leader = await leaderOf('nb');
    const pid = serverPid(leader, 'nb');
    freeze(pid);
    try {
      const page = await rackwatch.scrapeUntil(
        'there is another leader',
        (p) => p.value('ovn_db_up', serverLabels('nb', leader)) === 0 && valuesOf(p, 'ovn_db_leader', 'nb').includes(1),
      );
      expect(page.value('ovn_db_feeding', serverLabels('nb', leader))).toBe(0);
      expectContent(page);
    } finally {
      thaw(pid);
    }
  });

  test('a server is isolated: it responds with outdated data', async () => {
    const page = await rackwatch.scrape();
    const feeding = hosts.find((host) => page.value('ovn_db_feeding', serverLabels('nb', host)) === 1) as Host;
    await isolate('nb', feeding);
    const isolated = await rackwatch.scrapeUntil(
      'it has no connection to the cluster',
      (p) => p.value('ovn_db_connected', serverLabels('nb', feeding)) === 0,
    );
    expect(isolated.value('ovn_db_up', serverLabels('nb', feeding))).toBe(1);
    const changed = await until(
      async () => {
        await nbctl('set', 'NB_Global', '.', `options:drill=${Date.now()}`, '--', 'ls-add', 'lxd-net77-ls-int');
        return rackwatch.scrapeUntil(
          'the change is visible',
          (p) => p.value('ovn_network_switches', { network: 'lxd-net77' }) === 1,
        );
      },
      { what: 'a change after the isolation' },
    );
    expect(changed.value('ovn_db_feeding', serverLabels('nb', feeding))).toBe(0);
    expect(changed.value('ovn_db_feed_moves_total', { db: 'northbound' })).toBeGreaterThan(0);
    const leaders = await rackwatch.scrapeUntil(
      'there is one leader, and not the isolated server',
      (p) =>
        valuesOf(p, 'ovn_db_leader', 'nb').filter((value) => value === 1).length === 1 &&
        p.value('ovn_db_leader', serverLabels('nb', feeding)) === 0,
    );
    expect(leaders.value('ovn_db_servers_connected', { db: 'northbound' })).toBe(2);
    await nbctl('ls-del', 'lxd-net77-ls-int');
    await kill(serverPid(feeding, 'nb'));
  });

  test('the quorum is lost: the remaining server is not read, and the last values expire', async () => {
    await kill(serverPid(2, 'nb'));
    await kill(serverPid(3, 'nb'));
    const first = await rackwatch.scrapeUntil(
      'the remaining server has no connection to the cluster',
      (p) => p.value('ovn_db_connected', serverLabels('nb', 1)) === 0,
    );
    expect(first.value('rackwatch_collector_success', { source: 'ovn', collector: 'networks' })).toBe(0);
    const page = await rackwatch.scrapeUntil('the last values have expired', (p) => p.find('ovn_nb_cfg').length === 0);
    expect(valuesOf(page, 'ovn_db_up', 'nb')).toEqual([1, 0, 0]);
    expect(page.find('ovn_network_switches')).toEqual([]);
    expect(page.find('ovn_gateway_unbound')).toHaveLength(4);
    expect(page.value('rackwatch_collector_success', { source: 'ovn', collector: 'networks' })).toBe(0);
    expect(page.value('rackwatch_collector_success', { source: 'ovn', collector: 'gateways' })).toBe(1);
    await startDatabases();
    expectContent(await rackwatch.scrapeUntil('all is well again', isHealthy));
  });

  test('all six are restarted one after the other, without a wrong value', async () => {
    let done = false;
    let pages = 0;
    const wrong: string[] = [];
    const cfg = (page: Page) => cfgFamilies.map((family) => `${family} ${page.value(family)}`);
    const lines = [...before, ...cfg(await rackwatch.scrape())];
    const expected = new Map(lines.map((line) => [line.slice(0, line.lastIndexOf(' ')), line]));
    const watch = async () => {
      while (!done) {
        const page = await rackwatch.scrape({ query: '?source=ovn' });
        // While rackwatch switches to another server, values can be missing.
        const counters = cfg(page).filter((line) => !line.endsWith(' undefined'));
        for (const line of [...contentOf(page), ...counters]) {
          if (expected.get(line.slice(0, line.lastIndexOf(' '))) !== line) wrong.push(line);
        }
        pages++;
        await new Promise((resolve) => setTimeout(resolve, 100));
      }
    };
    const watching = watch().catch((error) => wrong.push(String(error)));
    for (const host of hosts) {
      for (const db of dbs) {
        await kill(serverPid(host, db));
        await startOne(host, db);
        await waitConnected(db, host);
      }
    }
    const page = await rackwatch.scrapeUntil('all is well again', isHealthy);
    done = true;
    await watching;
    expectContent(page);
    expect(wrong).toEqual([]);
    expect(pages).toBeGreaterThan(10);
    await nbctl('--wait=sb', 'sync');
    const counters = await nbctl('get', 'NB_Global', '.', 'nb_cfg', 'sb_cfg', 'hv_cfg');
    const after = await rackwatch.scrape();
    expect(cfgFamilies.map((family) => after.value(family))).toEqual(counters.trim().split('\n').map(Number));
    expect(cfg(after)).not.toEqual(lines.slice(before.length));
  });

  test('the schema is converted while the database is monitored', async () => {
    const file = `${labRoot}/ovn/converted.ovsschema`;
    const schema = JSON.parse(readFileSync('/usr/share/ovn/ovn-nb.ovsschema', 'utf8'));
    writeFileSync(file, JSON.stringify({ ...schema, version: '7.0.99', cksum: undefined }));
    await run('ovsdb-client', ['-t', '60', 'convert', hosts.map((host) => remote('nb', host)).join(','), file]);
    const page = await rackwatch.scrapeUntil(
      'the new version is visible',
      (p) =>
        p.labelValues('ovn_db_info', 'schema_version', { db: 'northbound' }).join() === '7.0.99' &&
        p.value('ovn_nb_cfg') !== undefined,
    );
    expectContent(page);
    expect(schemas.nb).toBe(schema.name);
  });

  // The last test, because the election timer remains changed.
  test('two servers lead for a moment: the isolated one has not detected the loss yet', {
    timeout: 300_000,
  }, async () => {
    const leaders = (page: Page) => hosts.filter((host) => page.value('ovn_db_leader', serverLabels('nb', host)) === 1);
    // A longer election timer extends this moment. Each change can only double it.
    for (const timer of ['2000', '4000']) await setElectionTimer(timer);
    // The timers are random, so either the old leader steps down first or the others elect a new one first.
    let two: Page | undefined;
    for (let attempt = 0; !two && attempt < 8; attempt++) {
      await startDatabases();
      const [old] = leaders(await rackwatch.scrapeUntil('all six servers work', isHealthy)) as [Host];
      await isolate('nb', old);
      const page = await until(
        async () => {
          const now = await rackwatch.scrape();
          const [first] = leaders(now);
          return first !== undefined && (leaders(now).length === 2 || first !== old) && now;
        },
        { what: 'there is another leader', everyMs: 50 },
      );
      if (leaders(page).length === 2) {
        two = page;
        expect(leaders(page)).toContain(old);
      }
      const settled = await rackwatch.scrapeUntil(
        'the old one has stepped down',
        (now) => leaders(now).length === 1 && now.value('ovn_db_connected', serverLabels('nb', old)) === 0,
      );
      expect(leaders(settled)).not.toContain(old);
      expectContent(settled);
      await kill(serverPid(old, 'nb'));
    }
    expect(valuesOf(two as Page, 'ovn_db_up', 'nb')).toEqual([1, 1, 1]);
    expectContent(two as Page);
  });

  async function setElectionTimer(timer: string): Promise<void> {
    const status = (host: Host) => appctl(socketPath(host, 'nb.ctl'), 'cluster/status', schemas.nb);
    await appctl(socketPath(await leaderOf('nb'), 'nb.ctl'), 'cluster/change-election-timer', schemas.nb, timer);
    await until(
      async () => (await Promise.all(hosts.map(status))).every((text) => text.includes(`Election timer: ${timer}`)),
      { what: `all have an election timer of ${timer}` },
    );
  }
});
