import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { faultsByName } from '../../../src/checks/index.ts';
import { describeMessage, messagesOf, sentTo } from '../../alerts/messages/play.ts';
import { evaluate } from '../../alerts/messages/prometheus.ts';
import { timeOfScrape } from '../../alerts/messages/recording.ts';
import { ask, type FrrVersion, socketsOf, startFrr, stopFrr, vtysh } from '../../support/labs/frr.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import { Page } from '../../support/labs/page.ts';
import { type Running, start } from '../../support/labs/process.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

const routers = ['r1', 'r2', 'r3'];
const daemons = ['zebra', 'bgpd', 'bfdd', 'vrrpd', 'watchfrr'];

/** Plays the scrapes through the shipped rules and routes. Adds the alerts of the last one whose delay is not over yet. */
function mailsFor(texts: readonly string[]): readonly string[] {
  const scrapes = texts.map((text, step) => ({ step, at: timeOfScrape(step), text, cards: [] }));
  const timeline = evaluate([{ scrapes, steps: scrapes.length + 4 }]);
  const pending = new Page(texts.at(-1) ?? '')
    .find('rackwatch_alert', { phase: 'pending' })
    .filter(({ labels }) => !labels['explained_by'])
    .map(({ labels: { alert = '' } }) => `${faultsByName.get(alert)?.alert.severity} ${alert}`)
    .filter((text) => /^(critical|warning) /.test(text));
  return [...sentTo('mail', messagesOf(timeline)).map(describeMessage), ...new Set(pending)];
}

function testFailover(version: FrrVersion): void {
  const proxies: Running[] = [];
  let rackwatch: Rackwatch;
  const setPort = (port: string, ...settings: string[]) =>
    run('ip', ['-n', `frr${version}-sw`, 'link', 'set', port, ...settings]);
  const isMaster = async (router: string) =>
    (await ask<{ v4: { status: string } }[]>(version, router, 'show vrrp json'))[0]?.v4.status === 'Master';
  const untilHealthy = () =>
    until(
      async () => {
        const { text } = await rackwatch.scrape();
        expect((await rackwatch.verdict()).incidents).toEqual([]);
        return (await isMaster('r1')) && text;
      },
      { what: 'the routers are healthy', everyMs: 1000, timeoutMs: 180_000 },
    );

  /** The ports keep their carrier, so nothing closes the router's connections. */
  async function dropPackets(router: string): Promise<void> {
    for (const bridge of ['tr', 'uplink']) {
      await setPort(`${bridge}-${router}`, 'nomaster');
      onTestFinished(async () => void (await setPort(`${bridge}-${router}`, 'master', bridge)));
    }
  }

  /** A unix socket would still answer, so rackwatch reads each daemon over the uplink. */
  function publishSockets(name: string, index: number) {
    const entries = daemons.map((daemon, offset) => {
      const ends = [`TCP-LISTEN:${3000 + offset},fork`, `UNIX:${socketsOf(version, name)}/${daemon}.vty`];
      proxies.push(start('vty-proxy', 'ip', ['netns', 'exec', `frr${version}-${name}`, 'socat', ...ends]));
      return [daemon, `tcp:198.51.100.${11 + index}:${3000 + offset}`];
    });
    return { name, sockets: Object.fromEntries(entries) };
  }

  beforeAll(async () => {
    await startFrr(version, { CONFIG: 'healthy' });
    for (const router of routers)
      await vtysh(version, router, 'configure', 'router bgp 64512', 'no neighbor HOSTS peer-group');
    // The lab's routers share one host name, so only a description identifies a peer.
    for (const router of ['r2', 'r3'])
      await vtysh(version, router, 'configure', 'router bgp 64512', 'neighbor 198.51.100.11 description r1');
    const frr = { routers: routers.map(publishSockets), roles: { transit: ['CORE'] } };
    rackwatch = await startRackwatch({ sources: { frr } }, `frr${version}-h1`);
  }, 500_000);

  afterAll(async () => {
    await rackwatch?.stop();
    await Promise.all(proxies.map((proxy) => proxy.stop()));
    await stopFrr(version);
  });

  test('a silent VRRP master is one incident and one notification', { timeout: 400_000 }, async () => {
    const texts = [await untilHealthy()];
    await dropPackets('r1');
    await until(() => isMaster('r2'), { what: 'r2 has taken over' });
    // These scrapes end while the read of r1 is still pending.
    const scrapeUntil = (what: string, pattern: RegExp) =>
      until(
        async () => {
          const { text } = await rackwatch.scrape({ timeoutSeconds: 2 });
          texts.push(text);
          expect(text).not.toMatch(/^rackwatch_finding\{.*state="broken"/m);
          return pattern.test(text);
        },
        { what, everyMs: 2000 },
      );
    await scrapeUntil('the last answer of r1 contradicts r2', /^frr_vrrp_masters\{.* 2$/m);
    await scrapeUntil('r1 is silent', /^rackwatch_finding\{check="TargetSilent".*state="degraded"/m);
    await scrapeUntil('its sessions are down', /^rackwatch_finding\{check="BgpSessionDown"/m);
    const { incidents, sentence } = await rackwatch.verdict();
    expect(incidents, sentence).toHaveLength(1);
    expect(sentence).toContain('router r1 does not answer');
    expect(texts.at(-1)).not.toContain('check="VrrpMasterCount"');
    expect(mailsFor(texts)).toEqual(['warning FrrRouterSilent']);
  });

  test('a silent third router does not hide a split brain', { timeout: 400_000 }, async () => {
    await untilHealthy();
    await dropPackets('r3');
    for (const router of ['r1', 'r2']) await setPort(`uplink-${router}`, 'type', 'bridge_slave', 'isolated', 'on');
    expect((await rackwatch.verdictUntil('broken', 'VrrpMasterCount')).sentence).toContain('has 2 masters');
  });
}

describeLab(['frr', 'promtool'], () => testFailover('8'));
describeLab(['frr', 'frr103', 'promtool'], () => testFailover('10'));
