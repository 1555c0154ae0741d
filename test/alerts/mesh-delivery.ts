import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { post } from '../cli/configure/installation.ts';
import { freePort } from '../support/free-port.ts';
import { type Alertmanager, startAlertmanager } from '../support/labs/alertmanager.ts';
import { until } from '../support/labs/lab.ts';
import type { AlertLab } from '../support/labs/needs.ts';
import { copyShipped } from './copies.ts';
import { openReceivers, PAGER_KEY, type Receivers } from './receivers.ts';
import { alerts, type LabelSet } from './shipped.ts';

/** More than the `group_interval` of mails. */
const timeoutMs = 420_000;

/** An alert with the labels of its rule, and with its name as its summary. */
function alertOf(alertname: string, own: LabelSet = {}) {
  const labels: Record<string, string> = { alertname, cluster: 'rack1', ...own };
  for (const [name, template] of Object.entries(alerts.find(({ alert }) => alert === alertname)?.labels ?? {}))
    labels[name] = template.replace(/\{\{ \$labels\.(\w+) \}\}/, (_, label) => own[label] ?? '');
  return { labels, annotations: { summary: alertname } };
}

type Alert = ReturnType<typeof alertOf>;

const transitLost = alertOf('BgpTransitLost', { vrf: 'default', afi: 'ipv4' });
const supplyFailed = alertOf('BmcPsuFailed', { member: 'abydos', psu: 'PS2' });
const osdDown = alertOf('CephOsdDown', { member: 'langara', osd: '5' });
const offline = alertOf('MemberOffline', { member: 'orilla' });
const healed = alertOf('MemberHealedAway', { member: 'orilla' });

/**
 * Posts alerts to two Alertmanagers with the shipped file, and counts the messages. It runs in real time, because with
 * shortened intervals a busy machine makes the second one repeat a message.
 */
export function testMeshDelivery(lab: AlertLab): void {
  const mesh: Alertmanager[] = [];
  let silence = '';
  let receivers: Receivers;

  beforeAll(async () => {
    receivers = await openReceivers();
    const file = join(copyShipped(1, {}, receivers.replacements).folder, 'alertmanager.yml');
    while (mesh.length < 2) {
      const options = { lab, file, caFile: receivers.caFile, peers: mesh.map(({ peer }) => peer) };
      mesh.push(await startAlertmanager({ ...options, port: await freePort(), peerTimeoutSeconds: 15 }));
    }
  });

  afterAll(async () => {
    await Promise.all(mesh.map((alertmanager) => alertmanager.stop()));
    await receivers?.close();
  });

  const send = (some: readonly Alert[], remainingMs: number) => {
    const times = { startsAt: new Date(), endsAt: new Date(Date.now() + remainingMs) };
    const dated = some.map((alert) => ({ ...alert, ...times }));
    return Promise.all(mesh.map((alertmanager) => post(alertmanager, dated)));
  };
  const fire = (...some: readonly Alert[]) => send(some, 3_600_000);
  const resolve = (...some: readonly Alert[]) => send(some, 0);
  const mailsOf = (name: string) => receivers.inbox.mails.filter(({ subject }) => subject.includes(name));
  const pagesOf = (name: string) => receivers.inbox.pages.filter(({ payload }) => payload.summary.includes(name));
  const statesOf = async (name: string) =>
    (await mesh.at(-1)?.alerts())?.filter(({ labels }) => labels['alertname'] === name).map(({ status }) => status);

  test('a silence reaches the other Alertmanager', async () => {
    const output = await mesh[0]?.amtool('silence', 'add', 'member=langara', '--author=me', '--comment=upgrade');
    // The latest release prints a warning first.
    silence = /\b[0-9a-f]{8}-[0-9a-f-]{27}\b/.exec(output ?? '')?.[0] ?? '';
    await fire(osdDown);
    await until(async () => (await statesOf('CephOsdDown'))?.[0]?.silencedBy.length, { what: 'the alert is silenced' });
  });

  test('a page arrives after two rejections', async () => {
    receivers.inbox.refuse(2);
    await fire(alertOf('Watchdog'), transitLost, supplyFailed, offline);
    const page = await until(() => pagesOf('BgpTransitLost')[0], { what: 'a page', timeoutMs });
    expect(page).toMatchObject({ routing_key: PAGER_KEY, payload: { severity: 'critical', component: 'frr' } });
    expect(receivers.inbox.refused()).toBe(2);
  });

  test('a warning becomes a mail, with a login and encryption', async () => {
    const mail = await until(() => mailsOf('BmcPsuFailed')[0], { what: 'a mail', timeoutMs });
    expect(mail).toMatchObject({ to: 'operator@example.net', secure: true, user: 'rackwatch@example.net' });
  });

  test('the healing of a member updates its incident at the pager, and opens no other', async () => {
    await fire(healed);
    const [first, update] = await until(() => pagesOf('Member').length > 1 && pagesOf('Member'), {
      what: 'the update',
      timeoutMs,
    });
    expect(update?.payload.custom_details['alerts']).toContain('MemberHealedAway');
    expect(update?.dedup_key).toBe(first?.dedup_key);
  });

  test('repairs resolve pages with the same key, and the end of a silence releases its mail', async () => {
    await until(() => mailsOf('MemberHealedAway')[0], { what: 'the mail about the healing', timeoutMs });
    expect(mailsOf('CephOsdDown')).toEqual([]);
    await mesh[0]?.amtool('silence', 'expire', silence);
    await resolve(transitLost, supplyFailed, offline, healed);
    await until(() => mailsOf('No longer reported: ').length >= 4 && mailsOf('CephOsdDown')[0], {
      what: 'the mails',
      timeoutMs,
    });
    for (const pages of [pagesOf('BgpTransitLost'), pagesOf('Member')])
      expect(pages.at(-1)).toMatchObject({ event_action: 'resolve', dedup_key: pages[0]?.dedup_key });
  });

  test('two Alertmanagers have sent each message once', async () => {
    // Pings are further apart than the time for which the second Alertmanager waits for the first.
    const { mails, pages, pings } = receivers.inbox;
    const before = pings();
    await until(() => pings() >= before + 2, { what: 'two pings of the dead man’s switch', timeoutMs });
    const repaired = ['BgpTransitLost', 'BmcPsuFailed', 'MemberHealedAway', 'MemberOffline'];
    expect(mails.map(({ subject }) => subject.replace(' [rack1]', '')).sort()).toEqual(
      ['CephOsdDown', ...repaired, ...repaired.map((name) => `No longer reported: ${name}`)].sort(),
    );
    expect(pages.map(({ event_action }) => event_action).join(' ')).toBe('trigger trigger trigger resolve resolve');
  });

  test('one of two Alertmanagers stops, and no page is lost', async () => {
    await mesh.shift()?.stop();
    // Both alerts belong to one component, but each has its own page.
    await fire(alertOf('OvnDatabaseNoQuorum', { db: 'northbound' }), alertOf('OvnGatewayUnbound', { network: 'web' }));
    await until(() => pagesOf('Ovn').length >= 2, { what: 'pages from the other Alertmanager', timeoutMs });
    expect(new Set(pagesOf('Ovn').map(({ dedup_key }) => dedup_key)).size).toBe(2);
  });
}
