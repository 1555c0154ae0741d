import { afterAll, beforeAll, expect, test } from 'vitest';
import { type AlertingStack, startAlertingStack } from '../../../alerts/alerting-stack.ts';
import { PAGER_KEY } from '../../../alerts/receivers.ts';
import { describeLab, until } from '../../../support/labs/lab.ts';
import { slowdown } from '../../../support/labs/slowdown.ts';

/** Factor by which all intervals are shortened. */
const SPEED = 20 / slowdown;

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
    expect(subject).toBe('power supply PS2 of abydos has failed [rack1]');
    expect(text.split('\n').filter(Boolean)).toEqual([
      'WARNING: power supply PS2 of abydos has failed',
      expect.stringMatching(/^Replace the power supply PS2 of abydos\./),
      'The overall state is degraded.',
      expect.stringMatching(/^since \d{4}-\d\d-\d\d \d\d:\d\d (UTC|[+-]\d{4})$/),
      expect.stringMatching(/^open or accept: https:\/\/rackwatch\.example\.net\/faults\/BmcPsuFailed\?member=abydos/i),
      'runbook: https://rackwatch.example.net/runbooks/BmcPsuFailed.md',
      expect.stringMatching(
        /^dashboard: https:\/\/grafana\.example\.net\/d\/rackwatch-hardware\?from=\d+&to=now&viewPanel=\d+&var-cluster=rack1&var-member=abydos$/,
      ),
      expect.stringMatching(/^query: http:.*\/graph\?g0\.expr=.*BmcPsuFailed/),
      expect.stringMatching(/^Silence: http:.*\/#\/silences\/new\?filter=%7Balertname%3D%22BmcPsuFailed%22%2C.*%7D$/),
    ]);
    expect(html).toContain('name="viewport"');
    expect(html).toContain('<a href="https://rackwatch.example.net/runbooks/BmcPsuFailed.md"');
  });

  test('an outage of the demo reaches pager and mail through the shipped rules and routes', async () => {
    expect(stack.differences).toEqual([]);
    for (const peer of ['192.0.2.1', '192.0.2.2']) stack.state.faults.downPeers.add(peer);
    const { mails, pages } = stack.inbox;
    const page = await until(() => pages.find(({ payload }) => payload.class === 'Outage'), {
      what: 'a page',
      timeoutMs: 120_000,
    });
    const mail = await until(() => mails.find(({ subject }) => subject === page.payload.summary), { what: 'a mail' });
    expect(page).toMatchObject({
      routing_key: PAGER_KEY,
      event_action: 'trigger',
      payload: {
        summary: expect.stringMatching(
          /^6 BGP sessions are down, and the cluster has no internet access .* \[rack1\]$/,
        ),
        severity: 'critical',
        custom_details: {
          alerts: expect.stringMatching(
            /^Check the WAN links.*\nSince \d\d:\d\d .*\nOpen or accept: https.*\nRunbook: /,
          ),
        },
      },
      links: [
        { text: 'Runbook', href: 'https://rackwatch.example.net/runbooks/BgpTransitSessionDown.md' },
        {
          text: 'Dashboard',
          href: expect.stringMatching(/^https:\/\/grafana\.example\.net\/d\/rackwatch-cluster\?.*&var-cluster=rack1$/),
        },
      ],
    });
    expect(mail.to).toBe('operator@example.net');
    expect(mail.text).toMatch(/^CRITICAL: Check the WAN links, then call the provider\./);
  });
});
