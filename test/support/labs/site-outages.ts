import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { script } from './lab.ts';
import { install, record } from './ordinary-work/watch.ts';
import type { Rackwatch } from './rackwatch.ts';

const slow = { timeout: 600_000 };
const SITE = 'http://shop.example.net';

/** No receiver, derived probes, the site, and the DNS of both bridges if `init` asks. */
const answers = ['', 'y', 'shop.example.net', 'y', 'y'];

interface Watcher {
  readonly output: string;
  readonly rackwatch: Rackwatch;
  day: ReturnType<typeof record>;
}

/**
 * Common outages of a web site behind a reverse proxy. One rackwatch runs on the server, and one on another host.
 * @param release `lxd`, or that of Incus. Its standalone server must run.
 */
export function testSiteOutages(release: 'lxd' | '6' | '7'): void {
  const step = async (...args: string[]) =>
    (await script('ordinary-work', 'sites.sh', { args: [release, ...args], timeoutMs: 600_000 })).trim();
  const root = mkdtempSync(join(tmpdir(), 'rackwatch-sites-'));
  let [onServer, elsewhere] = [] as unknown as [Watcher, Watcher];
  let repairs = 0;
  const onBoth = <T>(act: (watcher: Watcher) => T) => Promise.all([onServer, elsewhere].map(act));
  const headlines = () => onBoth(async ({ rackwatch }) => (await rackwatch.verdict()).sentence);

  async function watch(namespace?: string): Promise<Watcher> {
    const folder = mkdtempSync(join(root, 'host-'));
    const { output, serve } = install(['--full-access', '--token', await step('token')], folder, {
      answers,
      namespace,
    });
    const rackwatch = await serve();
    return { output, rackwatch, day: record(() => rackwatch.url) };
  }

  /** @returns the mails of each host */
  async function pass(minutes: number, skipSeconds: number) {
    await onBoth(({ day }) => day.pass(minutes, skipSeconds));
    return onBoth(({ day }) => day.mails());
  }

  async function repair(...args: string[]): Promise<void> {
    await step(...args);
    await expectRecovery(1);
  }

  async function expectRecovery(faultCount: number): Promise<void> {
    const resolved = Array(faultCount).fill(expect.stringMatching(/^resolved /));
    expect(await pass(10, 120)).toEqual([resolved, resolved]);
    // A fourth loss would be a fault of its own, unless the probe has passed for 15 rounds in between.
    if (++repairs % 3 === 0) await pass(24, 120);
    expect(await headlines()).toEqual(['All is well.', 'All is well.']);
    for (const watcher of [onServer, elsewhere]) watcher.day = record(() => watcher.rackwatch.url);
  }

  beforeAll(async () => {
    await step('build');
    onServer = await watch(await step('namespace'));
    elsewhere = await watch();
  }, 900_000);

  afterAll(async () => {
    for (const watcher of [onServer, elsewhere]) await watcher?.rackwatch.stop();
    rmSync(root, { recursive: true });
  });

  test('init links the site to its instance, and offers the DNS of the bridges only on the server', slow, async () => {
    for (const { output } of [onServer, elsewhere])
      expect(output).toContain(`✓ ${SITE} returns 200.\n  It is served by proxy. The probe goes straight to 10.`);
    expect(onServer.output.match(/^✓ The DNS server for \w+/gm)).toHaveLength(2);
    expect(elsewhere.output).not.toContain('DNS server');
    expect(await pass(6, 120)).toEqual([[], []]);
  });

  test('the deletion of a network is not an outage', slow, async () => {
    await step('delete_spare');
    expect(await pass(4, 60)).toEqual([[], []]);
    const verdict = await onServer.rackwatch.verdict();
    expect(verdict.sentence).toBe('All is well.');
    expect(JSON.stringify(verdict)).toContain('remove spare from `sources.dns.resolvers`');
    // Each further query would wait for its timeout.
    await step('create_spare');
  });

  test.each([
    ['forwarded packets are dropped', 'drop_forwarded', 'allow_forwarded', 504, 'itself answers'],
    [
      'the database does not start',
      'restart_db_without_service',
      'start_db_service',
      502,
      /db.* started or restarted just before/,
    ],
    [
      'the application has a new address',
      'renumber_app',
      'reload_proxy',
      '50[24]',
      /app.* started or restarted just before/,
    ],
  ])('if %s, both hosts send one message about the site', slow, async (_, cause, mend, status, hint) => {
    await step(cause);
    const mail = [expect.stringMatching(/^critical probe.*shop/)];
    expect(await pass(4, 30)).toEqual([mail, mail]);
    const headline = expect.stringMatching(`^Broken: ${SITE} of proxy returns ${status}.$`);
    expect(await headlines()).toEqual([headline, headline]);
    expect(onServer.day.outage('probe')).toMatch(hint);
    await repair(mend);
  });

  test('if dnsmasq is dead, the server names it, and the command of DnsServiceDown repairs it', slow, async () => {
    await step('stop_resolving');
    const mails = [[expect.stringMatching(/^critical dns/)], [expect.stringMatching(/^critical probe.*shop/)]];
    expect(await pass(4, 30)).toEqual(mails);
    const outage = onServer.day.outage('dns') ?? '';
    expect(outage).toMatch(/the DNS server of the network \w+br9 does not answer.*shop.example.net/i);
    const [, command = ''] = /Restart the dnsmasq of \w+br9[^`]*`(?:lxc|incus) ([^`]+)`/.exec(outage) ?? [];
    await repair('client', ...command.split(' '));
  });

  test(
    'if the proxy device is dead, both hosts name it, and the command of ProbeFailing repairs it',
    slow,
    async () => {
      await step('kill_proxy_device');
      const mail = [expect.stringMatching(/^critical probe/)];
      expect(await pass(4, 30)).toEqual([mail, mail]);
      const outages = await onBoth(({ day }) => day.outage('probe') ?? '');
      for (const outage of outages) expect(outage).toContain("The proxy device web doesn't listen");
      const [, command = ''] = /Restart (?:default\/)?proxy: `(?:lxc|incus) ([^`]+)`/.exec(outages[0] ?? '') ?? [];
      await repair('client', ...command.split(' '));
    },
  );

  test('a bridge that cannot start is one incident, without a fault of its DNS', slow, async () => {
    await step('boot_beside_resolver');
    const mail = [expect.stringMatching(/^critical /)];
    expect(await pass(8, 60)).toEqual([mail, mail]);
    const { parts, sentence } = await onServer.rackwatch.verdict();
    expect(sentence).toContain('is not started');
    expect(parts.flatMap(({ findings }) => findings).filter(({ check }) => check.startsWith('Dns'))).toEqual([]);
    // The bridge `spare` can't start either. It has no instances, so it is a fault of its own.
    const warning = ['warning NetworkUnavailable'];
    expect(await pass(8, 120)).toEqual([warning, warning]);
    await step('free_dns_port');
    await expectRecovery(2);
  });
}
