import { dirname } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeLab, until } from '../../support/labs/lab.ts';
import { freezeServer, lxdSource, socket, startSingle, stopSingle, thawServer } from '../../support/labs/lxd.ts';
import type { Page } from '../../support/labs/page.ts';
import { type Running, start } from '../../support/labs/process.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

const config = (settings: object = {}) => ({ sources: { lxd: { ...lxdSource(['s1']), ...settings } } });

const isComplete = (page: Page): boolean =>
  page.find('lxd_procs_total').length === 5 &&
  page.find('lxd_instance_info').length === 6 &&
  page.find('rackwatch_collector_success').every(({ value }) => value === 1);

/** Scrapes continuously and concurrently until it is stopped, and returns all pages. */
function scrapeWithoutPause(rackwatch: Rackwatch, scrapers: number): () => Promise<Page[]> {
  const pages: Page[] = [];
  let isOver = false;
  const scrapeRepeatedly = async () => {
    while (!isOver) pages.push(await rackwatch.scrape());
  };
  const scraping = Promise.all(Array.from({ length: scrapers }, scrapeRepeatedly));
  return async () => {
    isOver = true;
    await scraping;
    return pages;
  };
}

describeLab('lxd', () => {
  let rackwatch: Rackwatch;

  beforeAll(async () => {
    await startSingle();
  });

  afterAll(async () => {
    await rackwatch?.stop();
    await stopSingle();
  });

  test('a reload under load is applied completely or not at all', async () => {
    rackwatch = await startRackwatch(config({ min_age: '200ms' }));
    await rackwatch.scrapeUntil('a complete first page', isComplete);
    const endScraping = scrapeWithoutPause(rackwatch, 4);

    rackwatch.configure('sources: { lxd: { endpoints: [https://10.199.0.10:8443], certificat: x } }');
    const rejected = await rackwatch.reload();
    expect(rejected.status).toBe(422);
    expect(rejected.text).toMatch(/rackwatch\.yaml:1:\d+: sources\.lxd.*certificat/s);
    process.kill(rackwatch.pid, 'SIGHUP');
    await until(() => rackwatch.log().match(/^.*\bcertificat\b/gm)?.length === 2, {
      what: 'SIGHUP is rejected as well',
    });
    const pageBefore = await rackwatch.scrape();
    expect(pageBefore.value('rackwatch_config_last_reload_successful')).toBe(0);
    expect(isComplete(pageBefore)).toBe(true);

    rackwatch.configure(config({ min_age: '200ms', links: [{ device: 'eth0', role: 'uplink' }] }));
    expect(await rackwatch.reload()).toMatchObject({ status: 200 });
    const pageAfter = await rackwatch.scrapeUntil(
      'the new configuration',
      (page) => page.find('lxd_link_up').length === 1,
    );
    expect(pageAfter.value('rackwatch_config_last_reload_successful')).toBe(1);
    expect(pageAfter.value('rackwatch_config_last_reload_success_timestamp_seconds')).toBeGreaterThan(
      pageBefore.value('rackwatch_config_last_reload_success_timestamp_seconds') ?? 0,
    );

    const pages = await endScraping();
    expect(pages.length).toBeGreaterThan(4);
    for (const page of pages) {
      expect(page.find('lxd_procs_total')).toHaveLength(5);
      expect(page.find('lxd_instance_info')).toHaveLength(6);
    }
  });

  test('two concurrent scrapers cause one cycle of LXD requests', async () => {
    await rackwatch.stop();
    rackwatch = await startRackwatch(config({ min_age: '200ms' }));
    const requests = await listenToRequests();
    await requests.during(() => rackwatch.scrapeUntil('a complete first page', isComplete));
    // After the event stream is connected, the instances are listed again, and then not for a minute.
    await requests.during(() => rackwatch.scrape());
    const alone = await requests.during(() => rackwatch.scrape());
    const together = await requests.during(() => Promise.all([rackwatch.scrape(), rackwatch.scrape()]));
    await requests.stop();
    expect(alone).toContain('/1.0/metrics');
    expect(together.toSorted()).toEqual(alone.toSorted());
  });

  test('SIGTERM ends the process while LXD hangs, and a waiting scrape is answered', async () => {
    await rackwatch.stop();
    rackwatch = await startRackwatch(config({ min_age: '200ms' }));
    await rackwatch.scrapeUntil('a complete first page', isComplete);
    freezeServer('s1');
    try {
      const waiting = rackwatch.scrape({ timeoutSeconds: 3 });
      await until(() => rackwatch.scrape({ query: '?source=rackwatch' }), {
        what: 'rackwatch still answers immediately',
      });
      const ended = rackwatch.stop();
      expect((await waiting).find('lxd_procs_total')).toHaveLength(5);
      expect(await ended).toBe(0);
    } finally {
      thawServer('s1');
    }
  });
});

/** Requests over HTTPS according to the log of LXD. */
async function listenToRequests() {
  const monitor: Running = start('lxc-monitor', 'lxc', ['monitor', '--type=logging', '--format=json'], {
    env: { LXD_DIR: dirname(socket('s1')) },
  });
  const loggedUrls = () =>
    monitor
      .output()
      .split('\n')
      .slice(0, -1)
      .filter((line) => line.includes('"Handling API request"') && line.includes('"protocol":"tls"'))
      .map((line) => (JSON.parse(line) as { metadata: { context: { url: string } } }).metadata.context.url);
  return {
    /** Waits longer than the requests take, because the log is delayed. The data of rackwatch is stale then. */
    async during(work: () => Promise<unknown>): Promise<readonly string[]> {
      const countBefore = loggedUrls().length;
      await work();
      let previousCount = -1;
      const isOver = () => {
        const count = loggedUrls().length;
        const isSettled = count === previousCount && count > countBefore;
        previousCount = count;
        return isSettled;
      };
      await until(isOver, { what: 'LXD has logged the requests', everyMs: 1500 });
      return loggedUrls().slice(countBefore);
    },
    stop: monitor.stop,
  };
}
