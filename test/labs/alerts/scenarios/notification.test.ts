import { afterAll, beforeAll, expect, test } from 'vitest';
import { type AlertingStack, startAlertingStack } from '../../../alerts/alerting-stack.ts';
import { PAGER_KEY } from '../../../alerts/receivers.ts';
import { describeLab, until } from '../../../support/labs/lab.ts';
import { slowdown } from '../../../support/labs/slowdown.ts';

/** Factor by which all intervals are shortened. */
const SPEED = 20 / slowdown;

const SUMMARY = 'No session with any provider (ipv4) [rack1]';

/** Only waits for messages: rackwatch keeps its own delays here, so their number depends on the machine. */
describeLab('alertmanager', () => {
  let stack: AlertingStack;

  beforeAll(async () => {
    stack = await startAlertingStack(SPEED);
  });

  afterAll(async () => {
    await stack?.close();
  });

  test('the mail contains the fault, its severity, the first step and links', async () => {
    stack.state.faults.failedSupplies.add('abydos/PS2');
    const findMail = () => stack.inbox.mails.find(({ subject }) => subject.includes('PS2'));
    const { html, subject, text } = await until(findMail, { what: 'a mail about the power supply' });
    expect(subject).toBe('Power supply PS2 of abydos has failed [rack1]');
    expect(text.split('\n').filter(Boolean)).toEqual([
      'WARNING: Power supply PS2 of abydos has failed',
      expect.stringMatching(/^abydos only has its other power supply\. ipmitool/),
      'The overall state is degraded.',
      expect.stringMatching(/^since \d{4}-\d\d-\d\d \d\d:\d\d (UTC|[+-]\d{4})$/),
      'runbook: https://git.example.net/rackwatch/alerts/runbooks/BmcPsuFailed.md',
      expect.stringMatching(
        /^dashboard: https:\/\/grafana\.example\.net\/d\/rackwatch-hardware\?from=\d+&to=now&viewPanel=\d+&var-cluster=rack1&var-member=abydos$/,
      ),
      expect.stringMatching(/^query: http:.*\/graph\?g0\.expr=.*bmc_psu_failed/),
      expect.stringMatching(/^Silence: http:.*\/#\/silences\/new\?filter=%7Balertname%3D%22BmcPsuFailed%22%2C.*%7D$/),
    ]);
    expect(html).toContain('name="viewport"');
    expect(html).toContain('<a href="https://git.example.net/rackwatch/alerts/runbooks/BmcPsuFailed.md"');
  });

  test('a fault of the demo reaches pager and mail through the shipped rules and routes', async () => {
    expect(stack.differences).toEqual([]);
    for (const peer of ['192.0.2.1', '192.0.2.2']) stack.state.faults.downPeers.add(peer);
    const { mails, pages } = stack.inbox;
    const page = await until(() => pages.find(({ payload }) => payload.class === 'BgpTransitLost'), { what: 'a page' });
    const mail = await until(() => mails.find(({ text }) => text.includes('/BgpTransitLost.md')), { what: 'a mail' });
    expect(page).toMatchObject({
      routing_key: PAGER_KEY,
      event_action: 'trigger',
      payload: {
        summary: SUMMARY,
        severity: 'critical',
        custom_details: { alerts: expect.stringContaining('no internet access') },
      },
      links: [
        { text: 'Runbook', href: 'https://git.example.net/rackwatch/alerts/runbooks/BgpTransitLost.md' },
        {
          text: 'Dashboard',
          href: expect.stringMatching(/^https:\/\/grafana\.example\.net\/d\/rackwatch-routing\?.*&var-cluster=rack1$/),
        },
      ],
    });
    expect(mail.to).toBe('operator@example.net');
    expect(mail.text).toContain('CRITICAL: No session with any provider (ipv4)');
  });

  test('the mail about a dead member starts with its alert, and has the overall state', async () => {
    stack.state.resetAll();
    stack.state.kill('langara');
    const findMail = () => stack.inbox.mails.find(({ text }) => text.includes('/MemberOffline.md'));
    const { text } = await until(findMail, { what: 'a mail about the member' });
    expect(text.split('\n')[0]).toContain('Member langara is offline');
    expect(text).toMatch(/\bbroken\b.*\d+.*\blangara\b/);
  });
});
