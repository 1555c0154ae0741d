import { afterAll, beforeAll, expect, test } from 'vitest';
import { type AlertingStack, startAlertingStack } from '../../../alerts/alerting-stack.ts';
import { PAGER_KEY } from '../../../alerts/receivers.ts';
import { describeLab, until } from '../../../support/labs/lab.ts';
import { slowdown } from '../../../support/labs/slowdown.ts';

/** Factor by which all intervals are shortened. */
const SPEED = 20 / slowdown;

const SUMMARY = 'No session with any provider (ipv4) [rack1]';

/** Only waits for messages. The scenarios in test/system count them, and require that no others are sent. */
describeLab('alertmanager', () => {
  let stack: AlertingStack;

  beforeAll(async () => {
    stack = await startAlertingStack(SPEED);
  });

  afterAll(async () => {
    await stack?.close();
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
      payload: { summary: SUMMARY, severity: 'critical' },
    });
    expect(mail.to).toBe('operator@example.net');
    expect(mail.text).toContain('CRITICAL: No session with any provider (ipv4)');
  });
});
