import { afterAll, beforeAll, expect, test } from 'vitest';
import { networks } from '../../../../src/demo/rack.ts';
import { type AlertingStack, startAlertingStack } from '../../../alerts/alerting-stack.ts';
import { PAGER_KEY } from '../../../alerts/receivers.ts';
import { readShipped } from '../../../alerts/shipped.ts';
import { until } from '../../../support/labs/lab.ts';
import type { AlertLab } from '../../../support/labs/needs.ts';
import { slowdown } from '../../../support/labs/slowdown.ts';
import { waitForSummary } from './summary.ts';

/** Factor by which all intervals are shortened. */
const SPEED = 20 / slowdown;

/**
 * Tests of the delivery of alerts from the simulated rack to receivers, with these releases of Prometheus and
 * Alertmanager.
 */
export function testDelivery(lab: AlertLab): void {
  let stack: AlertingStack;

  beforeAll(async () => {
    stack = await startAlertingStack(SPEED, 2, lab);
  });

  afterAll(async () => {
    await stack?.close();
  });

  const mailsAbout = (text: string) => stack.inbox.mails.filter(({ subject }) => subject.includes(text));
  const mailsOf = (alert: string) => stack.inbox.mails.filter(({ text }) => text.includes(`/runbooks/${alert}.md`));
  const pagesOf = (alert: string) => stack.inbox.pages.filter(({ payload }) => payload.class === alert);
  const alertsNamed = async (name: string) =>
    (await stack.alertmanagers.at(-1)?.alerts())?.filter(({ labels }) => labels['alertname'] === name) ?? [];

  /** Longer than the interval of the dead man's switch, so that all pending notifications are sent. */
  const settle = async () => {
    const pingsBefore = stack.inbox.pings();
    await until(() => stack.inbox.pings() >= pingsBefore + 4, {
      what: 'the dead man’s switch was pinged four times',
      timeoutMs: 110_000,
    });
  };

  test('runs the shipped files with other addresses, secrets and times', () => {
    expect(stack.differences).toEqual([]);
  });

  test('a healthy rack notifies nobody, and pings the dead man’s switch', async () => {
    await settle();
    expect(stack.inbox.mails.map(({ subject }) => subject)).toEqual([]);
    expect(stack.inbox.pages).toEqual([]);
  });

  test('a failed power supply becomes one mail, although every fourth scrape is lost from now on', async () => {
    stack.loseScrapes();
    const began = Date.now();
    stack.state.faults.failedSupplies.add('abydos/PS2');
    await until(() => mailsAbout('PS2').length > 0, { what: 'a mail about the power supply' });
    report('the power supply', began, mailsAbout('PS2')[0]);
    expect(mailsAbout('PS2')[0]).toMatchObject({
      to: 'operator@example.net',
      subject: expect.stringContaining(await waitForSummary(stack.prometheus, 'BmcPsuFailed')),
      secure: true,
      user: 'rackwatch@example.net',
    });
    expect(stack.inbox.pages).toEqual([]);
  });

  test('lost transit reaches the pager after two rejections, mutes alerts on its parts, and resolves with the same key', async () => {
    stack.inbox.refuse(2);
    const began = Date.now();
    for (const peer of ['192.0.2.1', '192.0.2.2']) stack.state.faults.downPeers.add(peer);
    await until(() => pagesOf('BgpTransitLost').length > 0, { what: 'a page' });
    report('the transit', began, pagesOf('BgpTransitLost')[0]);
    const summary = await waitForSummary(stack.prometheus, 'BgpTransitLost');
    expect(stack.inbox.refused()).toBe(2);
    await until(async () => (await alertsNamed('BgpTransitPeerDown')).length === 2, {
      what: 'the parts have alerts as well',
    });
    for (const alert of await alertsNamed('BgpTransitPeerDown')) expect(alert.status.inhibitedBy).toHaveLength(1);
    await settle();
    expect(mailsOf('BgpTransitPeerDown')).toEqual([]);
    expect(pagesOf('BgpTransitLost')).toHaveLength(1);
    // The alert would have been resolved by then if lost scrapes ended it.
    expect(mailsAbout('PS2')).toHaveLength(1);
    stack.state.faults.downPeers.clear();
    stack.state.faults.failedSupplies.delete('abydos/PS2');
    await until(() => pagesOf('BgpTransitLost').length > 1, { what: 'the page is resolved' });
    await until(() => mailsAbout('PS2').length > 1, { what: 'a mail about the repair' });
    await settle();
    const subjects = mailsAbout('PS2').map(({ subject }) => subject);
    expect(subjects.slice(1)).toEqual([`Resolved: ${subjects[0]}`]);
    const [trigger, ...laterPages] = pagesOf('BgpTransitLost');
    expect(trigger).toMatchObject({
      routing_key: PAGER_KEY,
      event_action: 'trigger',
      payload: {
        summary: expect.stringContaining(summary),
        severity: 'critical',
        component: 'frr',
        custom_details: { alerts: expect.stringContaining(summary) },
      },
      links: [
        { href: 'https://git.example.net/rackwatch/alerts/runbooks/BgpTransitLost.md' },
        {
          href: expect.stringMatching(/^https:\/\/grafana\.example\.net\/d\/rackwatch-routing\?.*&var-cluster=rack1$/),
        },
      ],
    });
    expect(laterPages).toMatchObject([{ event_action: 'resolve', dedup_key: trigger?.dedup_key }]);
  });

  test('the lost scrapes are reported as well', async () => {
    await until(() => mailsOf('RackwatchScrapesFailing').length > 0, { what: 'a mail about the scrapes' });
  });

  test('silences for a maintenance without LXD mute alerts until they end', async () => {
    const first = stack.alertmanagers[0];
    const ids: string[] = [];
    for (const [, command = ''] of readShipped('README.md').matchAll(/^amtool (silence add .*)$/gm)) {
      const args = command.replaceAll('HOST', 'langara').replaceAll("'", '').split(' ');
      // The latest release prints a warning first.
      ids.push(/\b[0-9a-f]{8}-[0-9a-f-]{27}\b/.exec((await first?.amtool(...args)) ?? '')?.[0] ?? '');
    }
    expect(ids).toHaveLength(2);
    stack.state.faults.downOsds.add(5);
    const isSilenced = async () =>
      (await alertsNamed('CephOsdDown')).some(({ status }) => status.silencedBy.length > 0);
    await until(isSilenced, { what: 'the alert is silenced on the other Alertmanager' });
    await settle();
    expect(mailsOf('CephOsdDown')).toEqual([]);
    await first?.amtool('silence', 'expire', ...ids);
    await until(() => mailsOf('CephOsdDown').length > 0, { what: 'the delayed mail' });
  });

  test('one of two Alertmanagers stops, and no notification is lost', async () => {
    await stack.alertmanagers[0]?.stop();
    stack.state.faults.downDatabases.add('OVN_Northbound/langara').add('OVN_Northbound/orilla');
    stack.state.faults.unboundNetworks.add(networks[2]?.name ?? '');
    // Both alerts belong to one component, but each has its own page.
    for (const alert of ['OvnDatabaseNoQuorum', 'OvnGatewayUnbound'])
      await until(() => pagesOf(alert).length > 0, { what: `a page from the other Alertmanager: ${alert}` });
    await settle();
    expect(new Set(stack.inbox.pages.map(({ dedup_key }) => dedup_key)).size).toBe(3);
  });

  test('two Alertmanagers have sent each notification once', () => {
    const pages = stack.inbox.pages.map(
      ({ dedup_key, event_action, payload }) => `${event_action} ${dedup_key} ${payload.custom_details['alerts']}`,
    );
    const mails = stack.inbox.mails.map(({ text }) => text);
    expect(pages.length).toBeGreaterThan(2);
    expect(new Set(pages).size).toBe(pages.length);
    expect(new Set(mails).size).toBe(mails.length);
  });
}

function report(name: string, beganMs: number, message: { readonly at: number } | undefined): void {
  const seconds = (((message?.at ?? Number.NaN) - beganMs) * SPEED) / 1000;
  process.stdout.write(`${name}: notified after ${Math.round(seconds)} s of simulated time\n`);
}
